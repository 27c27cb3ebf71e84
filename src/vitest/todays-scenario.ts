/** Gives a pinned scenario the manifests as they are today, so that the test turns green with the fix. */
import { resolve } from 'node:path'
import { TodaysManifests } from '../runner/input/todays-manifests.ts'
import { UserError } from '../trial/index.ts'
import { readScenario, type TrialOptions } from './plan.ts'

/** @throws UserError if the scenario names manifests that are not there */
export async function withTodaysManifests(options: TrialOptions): Promise<TrialOptions> {
  if (options.scenario === undefined) return options
  const io = { folder: resolve(), environment: process.env, out() {}, err() {}, onInterrupt: () => () => {} }
  const {
    scenario,
    manifests,
    remark = '',
  } = await new TodaysManifests(io).renew({ scenario: readScenario(options.scenario) })
  if (manifests !== 'unavailable') return { ...options, scenario }
  throw new UserError({
    what: remark,
    where: 'scenario.manifests',
    mend: 'correct "paths", which start in the folder where Vitest runs; or take "manifests" out to test the old objects',
  })
}
