// A check of a small operator from its run without faults to a finding that replays without the operator, and is gone once it is mended.
import { expect, test } from 'vitest'
import type { Mistake } from '../../../fixtures/operators/apps/operator.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { runScenario } from '../../trial/index.ts'
import { definitionOf } from '../life/definition.ts'
import { livesOf } from '../life/life.ts'
import { APP, appOperator } from '../testing.ts'
import { playAsk } from '../work/play-ask.ts'
import type { Play } from './ask.ts'
import { seenAgain } from './earlier.ts'
import { checkSample } from './operator-check.ts'

const registry = standardRegistry()
const playOf =
  (...mistakes: readonly Mistake[]): Play =>
  (ask) =>
    playAsk(appOperator(mistakes), ask, registry)

test('of many crashes the one that does harm is found, and kept', async () => {
  const [{ steps, ...life }] = livesOf(APP, definitionOf(APP, appOperator().objects))
  let isOver = false
  const play = playOf('status-before-secret')
  const { harms, families } = await checkSample([{ ...life, steps: steps.slice(0, 1) }], {
    ...{ play, workers: 1, seed: 1, earlier: [], onlyEarlier: false, fields: [] },
    isOver: () => isOver,
    onFound() {
      isOver = true
    },
  })
  expect(harms).toHaveLength(1)
  const [{ found, plan, life: short, story, scenario, traceHash }] = harms as [(typeof harms)[number]]
  expect(found.flaw.title).toBe('Secret shop is missing for good, after a crash')
  expect(plan?.faults).toMatchObject([{ kind: 'operator-crash', from: { verb: 'patch', subresource: 'status' } }])
  expect(families.get('crash')).toMatchObject({ failed: 1 })
  expect(story.map(({ text }) => text)).toEqual([
    'kubectl: apply App shop',
    'the operator is killed right after it has patched the status of App shop, and starts again',
    'the operator creates ConfigMap shop',
    'the operator creates Deployment shop',
    'the operator creates ConfigMap directory',
    'BROKEN: Secret shop is missing for good, after a crash',
  ])
  expect(scenario && runScenario(scenario, registry)).toMatchObject({ verdict: 'failed' })
  expect(traceHash).not.toBe('')

  const run = { life: short, ...(plan === undefined ? {} : { plan }) }
  expect(await seenAgain(run, found.finding.id, { play, seed: '1' })).toMatchObject({
    found: { finding: found.finding },
  })
  expect(await seenAgain(run, found.finding.id, { play: playOf(), seed: '1' })).toBeUndefined()
})
