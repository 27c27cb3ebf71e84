/** Claims about the way of a request fail on mistakes besides those of fixtures/catches: at an edge, behind its pods, and at the far end. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { PLANTED } from '../properties/planted.ts'
import { LEAN } from '../properties/suites/recipes.ts'
import { ingress, service, web } from '../properties/suites/workloads.ts'
import { SECOND } from '../src/kernel/index.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { parseScenario, runScenario, SCENARIO_FORMAT, SCENARIO_VERSION, type Scenario } from '../src/trial/index.ts'

const registry = standardRegistry()
for (const mistake of PLANTED) registry.defect(mistake)

const SCENARIO: Scenario = {
  ...{
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    name: 'edges',
    seed: '1',
    apps: {},
    faults: [],
    defects: [],
  },
  topology: { ...LEAN, edges: ['traefik'] },
  objects: [web({ replicas: 2, preStopSeconds: 8 }), service('web'), ingress('web', 'traefik')],
  workload: [
    { id: 'w1', atMicros: 30 * SECOND, kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' },
  ],
  traffic: [
    {
      ...{ id: 'c1', from: 'route', route: { edge: 'traefik', request: { host: 'shop.example', path: '/' } } },
      ...{ node: 'node-0', namespace: 'default', service: 'web', port: 80, protocol: 'TCP', keepAlive: false },
      ...{ everyMicros: SECOND / 20, startMicros: 25 * SECOND, timeoutMicros: 2 * SECOND },
    },
  ],
  durationMicros: 70 * SECOND,
  settleMicros: 60 * SECOND,
  properties: ['rollout-with-prestop-loses-no-request'],
}

test('an edge that sends requests to leaving pods loses some', () => {
  const passed = runScenario(SCENARIO, registry)
  expect([passed.verdict, passed.reached]).toEqual(['passed', SCENARIO.properties])
  const failed = runScenario({ ...SCENARIO, defects: ['planted-edge-keeps-leaving-pods'] }, registry)
  expect(failed.signature).toMatch(/^rollout-with-prestop-loses-no-request\/lost-/)
})

test('so it does for a client that reaches it through its pods', () => {
  const traffic = SCENARIO.traffic.map((client) => ({ ...client, from: 'pod' as const, service: 'proxy' }))
  const scenario = {
    ...SCENARIO,
    traffic,
    objects: [...SCENARIO.objects, web({ name: 'proxy', replicas: 1 }), service('proxy')],
  }
  expect(runScenario(scenario, registry).verdict).toBe('passed')
  const failed = runScenario({ ...scenario, defects: ['planted-edge-keeps-leaving-pods'] }, registry)
  expect(failed.signature).toMatch(/^rollout-with-prestop-loses-no-request\/lost-/)
})

test('policies must hold where a connection arrives, too', () => {
  const file = 'fixtures/catches/policies-hold-on-both-ends.json'
  const scenario = { ...parseScenario(readFileSync(file, 'utf8'), file), defects: ['planted-open-ingress'] }
  expect(runScenario(scenario, registry).signature).toMatch(/^policies-hold-on-both-ends\//)
})
