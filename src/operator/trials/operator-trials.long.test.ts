// A claim about an operator that only a fault breaks: the trials find it, and shrink it to a short story.
import { expect, test } from 'vitest'
import type { Mistake } from '../../../fixtures/operators/apps/operator.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { runScenario } from '../../trial/index.ts'
import { definitionOf } from '../life/definition.ts'
import { lifeOf } from '../life/life.ts'
import { APP, appOperator } from '../testing.ts'
import type { OperatorCluster } from './cluster-view.ts'
import { OperatorTrials } from './operator-trials.ts'

const registry = standardRegistry()
const named = ({ metadata }: { readonly metadata: { readonly name: string } }) => metadata.name.startsWith('shop')
const holds = (cluster: OperatorCluster) => cluster.list('deployments').filter(named).length <= 1

function trialsOf(mistakes: readonly Mistake[]): OperatorTrials {
  const installed = appOperator(mistakes)
  const life = lifeOf(APP, definitionOf(APP, installed.objects))
  const [create] = life.steps
  const steps = create === undefined ? [] : [create]
  const options = { registry, holds, properties: [], answers: undefined, seed: 1, trials: 8 }
  return new OperatorTrials(installed, { ...life, steps }, { ...options, faults: ['late-news'] })
}

test('delayed watch events show a generated name', async () => {
  const failure = await trialsOf(['generated-name']).run()
  expect(failure?.title).toBe('what the test claims does not hold')
  expect(failure?.faults).toMatchObject([{ kind: 'late-news', parameters: { resource: 'deployments' } }])
  const story = failure?.story.map(({ text }) => text) ?? []
  expect(story.length).toBeLessThanOrEqual(12)
  expect(story).toContain('kubectl: apply App shop')
  expect(story.filter((line) => line.startsWith('the operator creates Deployment')).length).toBeGreaterThan(1)
  if (failure === undefined) return
  expect(runScenario({ ...failure.scenario, properties: ['pod-phase-is-final'] }, registry)).toMatchObject({
    traceHash: failure.traceHash,
  })
})
