/** The flags of `seatrial check`, and the values of those that decide how many trials run and of what. */
import { COMES_UP } from '../../check/occasions/comes-up.ts'
import { OCCASIONS } from '../../check/occasions/index.ts'
import { upgrade } from '../../check/occasions/upgrade.ts'
import type { SettingsFlags } from '../../runner/input/settings.ts'
import { parseBudget, parseCount, parseSeed } from '../../runner/parse-values.ts'
import type { SessionFlags } from '../../runner/session.ts'
import { suggest, UserError } from '../../trial/index.ts'
import type { OutputFlags } from '../campaign/outputs.ts'

export interface CheckFlags extends SessionFlags, OutputFlags, SettingsFlags {
  readonly seed?: string
  readonly trials?: string
  /** Real time for each cluster, after which nothing new begins. */
  readonly budget?: string
  /** Ids of the only occasions to try, each word with commas or without. */
  readonly occasions?: readonly string[]
  /** The manifests that run now: files, a folder or a git revision. */
  readonly from?: string
  /** commander's `--no-advice`: no changes are looked for. */
  readonly advice?: boolean
  /** Files of values for Helm charts. */
  readonly values?: readonly string[]
  /** Every finding in full. */
  readonly all?: boolean
  /** Fail if anything was not tested. */
  readonly strict?: boolean
  /** Write the changes that were tried into the files. */
  readonly fix?: boolean
  readonly acceptAll?: boolean
}

export interface TrialOptions {
  readonly seed: number
  /** Of each occasion. */
  readonly trials?: number
  /** Ids of the only occasions to try. */
  readonly occasions?: readonly string[]
}

/** @throws UserError */
export function trialOptions({ seed, trials, occasions, from, fix, advice }: CheckFlags): TrialOptions {
  if (fix === true && advice === false)
    throw new UserError({
      what: '--no-advice looks for no fix to write',
      where: '--fix',
      mend: 'leave out one of them',
    })
  return {
    seed: seed === undefined ? 1 : parseSeed(seed),
    ...(trials === undefined ? {} : { trials: parseCount(trials, '--trials') }),
    ...(occasions === undefined ? {} : { occasions: parseOccasions(occasions, from !== undefined) }),
  }
}

const BUDGET = '10m'

/** Tells, for each cluster, when its time is over. @throws UserError */
export function timeBoxes({ budget = BUDGET }: CheckFlags): () => () => boolean {
  const millis = parseBudget(budget, '--budget') / 1_000
  return () => {
    const end = performance.now() + millis
    return () => performance.now() >= end
  }
}

/** `drain rollout` or `drain,rollout`. @throws UserError */
function parseOccasions(words: readonly string[], hasBefore: boolean): readonly string[] {
  const where = '--occasions'
  const ids = words.flatMap((word) => word.split(',')).filter((word) => word !== '')
  const known = OCCASIONS.map(({ id }) => id)
  for (const id of ids) {
    // Everything else begins once the manifests are up.
    if (id === COMES_UP.id) continue
    if (!known.includes(id))
      throw new UserError({ what: `there is no occasion "${id}"`, where, mend: suggest(id, known) })
    if (id === upgrade.id && !hasBefore)
      throw new UserError({ what: 'an upgrade begins with what runs now', where, mend: 'name it with --from' })
  }
  return ids
}
