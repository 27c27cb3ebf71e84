// An own invariant that holds in the baseline and that only one of many crashes violates.
import { expect, test } from 'vitest'
import type { Mistake } from '../../../fixtures/operators/apps/operator.ts'
import { InvariantTally } from '../../check/invariants/tally.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { runScenario } from '../../trial/index.ts'
import { eventually, property, some } from '../../trial/temporal/index.ts'
import { definitionOf } from '../life/definition.ts'
import { livesOf } from '../life/life.ts'
import { APP, appOperator } from '../testing.ts'
import { playAsk } from '../work/play-ask.ts'
import { type CheckOptions, checkSample, type OperatorHarm } from './operator-check.ts'

const secretComes = property({
  id: 'secret-comes',
  claim: 'the App gets its Secret',
  formula: eventually(some('secrets', 'of the App', ({ metadata }) => metadata.name === 'shop')),
})
const registry = standardRegistry().property(secretComes)

async function check(mistakes: readonly Mistake[], earlier: CheckOptions['earlier']) {
  const [{ steps, ...life }] = livesOf(APP, definitionOf(APP, appOperator().objects))
  const tally = new InvariantTally([secretComes])
  let turns = 0
  const outcome = await checkSample([{ ...life, steps: steps.slice(0, 1) }], {
    play: (ask) => playAsk(appOperator(mistakes), ask, registry, { own: [secretComes.id] }),
    workers: 1,
    seed: 1,
    fields: [],
    earlier,
    onlyEarlier: earlier.length > 0,
    invariants: { all: [secretComes], tally },
    isOver: () => tally.outcomes()[0]?.verdict === 'violated' || ++turns > 30,
  })
  return { ...outcome, invariants: tally.outcomes() }
}

test('it is shrunk to that crash, replays without the operator, and is gone with the fix', async () => {
  const { harms } = await check(['status-before-secret'], [])
  const [{ found, life, plan, families, scenario, own }] = harms as [OperatorHarm]
  expect(found.flaw.title).toBe('The invariant secret-comes does not hold: the App gets its Secret')
  expect(plan?.faults).toMatchObject([{ kind: 'operator-crash', from: { verb: 'patch', subresource: 'status' } }])
  expect([...families]).toEqual(['crash'])
  expect(runScenario(scenario!, registry)).toMatchObject({ verdict: 'failed', signature: own!.signature })

  const earlier = [{ finding: secretComes.id, run: { life, plan: plan!, seed: own!.seed } }]
  expect(await check([], earlier)).toMatchObject({ harms: [], gone: earlier, invariants: [{ verdict: 'held' }] })
})
