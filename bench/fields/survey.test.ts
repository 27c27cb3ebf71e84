/** The survey of fields finds what scenarios have, and the claim that a field stands on. */
import { expect, test } from 'vitest'
import { LEAN } from '../../properties/suites/recipes.ts'
import { budget, service, web } from '../../properties/suites/workloads.ts'
import { SECOND } from '../../src/kernel/index.ts'
import { standardRegistry } from '../../src/standard-registry.ts'
import { fakeScenario } from '../../src/trial/testing.ts'
import { modelledFields } from './modelled.ts'
import { claimOn, survey } from './survey.ts'

const scenario = fakeScenario({
  topology: LEAN,
  objects: [web({ replicas: 2 }), budget('web'), service('web')],
  workload: [
    {
      id: 'w1',
      atMicros: 12 * SECOND,
      kind: 'patch',
      resource: 'deployments',
      name: 'web',
      patch: { spec: { minReadySeconds: 1 } },
    },
  ],
  durationMicros: 15 * SECOND,
  settleMicros: 60 * SECOND,
})

test('the fields of a template are those of a Pod, and a patch has its fields only in passing', () => {
  const uses = survey([scenario])
  expect(modelledFields()).toEqual(expect.arrayContaining([...uses.keys()]))
  expect(uses.get('Pod spec.containers.readinessProbe.periodSeconds')?.scenarios).toEqual([scenario])
  expect(uses.get('Deployment spec.minReadySeconds')?.scenarios).toEqual([])
  expect(uses.has('Deployment spec.paused')).toBe(false)
  expect(uses.get('Service spec.type')).toMatchObject({
    values: new Set(['ClusterIP']),
    supported: expect.arrayContaining(['NodePort']),
  })
})

test('a field that the components ignore breaks its claim, and one that the scenario does not need breaks none', () => {
  const registry = standardRegistry()
  expect(claimOn('PodDisruptionBudget spec.maxUnavailable', [scenario], 1, registry).claim).toMatch(
    /statuses-are-true|work-goes-on/,
  )
  expect(claimOn('Deployment spec.paused', [scenario], 1, registry)).toEqual({ hasEffect: false })
})
