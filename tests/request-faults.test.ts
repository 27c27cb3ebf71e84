/** Faults of single requests: what is stored, what the client hears, and when. */
import { expect, test } from 'vitest'
import { LEAN, SECOND } from '../properties/suites/recipes.ts'
import { web } from '../properties/suites/workloads.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { runScenario } from '../src/trial/index.ts'
import { fakeScenario } from '../src/trial/testing.ts'

const SCALED_AT = 12 * SECOND

/** The first creation of a pod after a Deployment was scaled up, with this fault upon its controller. */
function firstCreation(kind: string, parameters: object) {
  const fault = { id: 'f1', kind, atMicros: SCALED_AT - SECOND, durationMicros: 8 * SECOND }
  const scenario = fakeScenario({
    topology: { ...LEAN, nodes: 1, zones: 1 },
    objects: [web({ replicas: 0 })],
    workload: [{ id: 'w1', atMicros: SCALED_AT, kind: 'scale', namespace: 'default', deployment: 'web', replicas: 1 }],
    faults: [{ ...fault, parameters: { process: 'controller-manager-0', everyNth: 1, ...parameters } }],
    properties: ['workloads-reach-their-size'],
    durationMicros: 20 * SECOND,
    settleMicros: 120 * SECOND,
  })
  const creations: { code: number; at: number; pods: number }[] = []
  const { verdict } = runScenario(scenario, standardRegistry(), {
    prepare({ kernel, truth }) {
      kernel.subscribe('api-request', ({ verb, resource, code }, _process, at) => {
        if (verb === 'create' && resource === 'pods') creations.push({ code, at, pods: truth.count('pods') })
      })
    },
  })
  expect(verdict).toBe('passed')
  return creations[0]
}

test('with failing-answers the pod is stored, and its controller hears of an error', () => {
  expect(firstCreation('failing-answers', {})).toMatchObject({ code: 500, pods: 1 })
})

test('with slow-requests each request on the way to the pod waits, and succeeds', () => {
  const creation = firstCreation('slow-requests', { delayMicros: SECOND })
  expect(creation?.code).toBe(201)
  expect(creation?.at).toBeGreaterThan(SCALED_AT + 2 * SECOND)
})
