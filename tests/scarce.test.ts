/** A pod without room fails a trial, unless the scenario says that room is scarce. That excuses no pod which has room. */
import { expect, test } from 'vitest'
import { PLANTED } from '../properties/planted.ts'
import { LEAN } from '../properties/suites/recipes.ts'
import { web } from '../properties/suites/workloads.ts'
import { SECOND } from '../src/kernel/index.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { runScenario } from '../src/trial/index.ts'
import { fakeScenario } from '../src/trial/testing.ts'

const registry = standardRegistry()
for (const mistake of PLANTED) registry.defect(mistake)

const threeOnTwoNodes = fakeScenario({
  topology: LEAN,
  objects: [web({ replicas: 3, cpu: '3' })],
  properties: ['eventually-stable-reconciliation', 'workloads-reach-their-size'],
  durationMicros: 15 * SECOND,
  settleMicros: 20 * SECOND,
})

test('a pod without room fails a plain scenario, and not a scarce one', () => {
  expect(runScenario(threeOnTwoNodes, registry).violation?.message).toContain('is bound to no node')
  expect(runScenario({ ...threeOnTwoNodes, scarce: true }, registry).verdict).toBe('passed')
})

test('a scarce scenario fails if the pods are missing for another reason', () => {
  const idle = { ...threeOnTwoNodes, scarce: true, defects: ['planted-idle-replicasets'] } as const
  expect(runScenario(idle, registry).violation?.message).toContain('has 0 pods, wants 3')
})
