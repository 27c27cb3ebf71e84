/** Canaries as steps: the pods that a weight needs, the errors that users see, abort and promotion. */
import { expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { rulesOfRoutes } from '../edge/configuration.ts'
import { ingressFor, lostBy, visitorOf } from '../edge/testing.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from '../testing.ts'
import { type CanaryPlan, podsFor } from './plan.ts'
import { weighted } from './weights.ts'

test.each([
  [10, 10, 1, { canary: 1, stable: 9 }],
  [3, 10, 1, { canary: 1, stable: 3 }],
  [3, 10, 0, { canary: 1, stable: 2 }],
  [3, 50, 0, { canary: 2, stable: 1 }],
  [4, 99, 0, { canary: 3, stable: 1 }],
  [4, 100, 1, { canary: 4, stable: 0 }],
])('%i pods with a weight of %i and a surge of %i', (replicas, weight, maxSurge, counts) => {
  expect(podsFor(replicas, weight, { maxSurge })).toEqual(counts)
})

const SERVICES = { stableService: 'web', canaryService: 'next' }
const action = { service: { name: 'root', port: { name: 'use-annotation' } } }

test.each([
  [
    'HTTPRoute',
    {
      rules: [
        {
          backendRefs: [
            { name: 'web', port: 80 },
            { name: 'next', port: 80, weight: 0 },
          ],
        },
      ],
    },
  ],
  [
    'VirtualService',
    { hosts: ['*'], http: [{ route: ['web', 'next.default.svc'].map((host) => ({ destination: { host } })) }] },
  ],
  ['Ingress', { rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend: action }] } }] }],
])('the weights of %s', (kind, spec) => {
  const route = { apiVersion: 'v1', kind, metadata: { name: 'shop', namespace: 'default' }, spec } as KubeObject
  const [rule] = rulesOfRoutes([weighted(route, SERVICES, 20, 80)])
  expect(rule?.backends.map(({ service, weight }) => `${service} ${weight}`)).toEqual([
    'default/web 80',
    'default/next 20',
  ])
})

const BAD = 'registry.example/web:bad'
const ROUTING = { resource: 'ingresses', name: 'web', ...SERVICES }

function canary(image: string, plan: CanaryPlan): TestCluster {
  const isRouted = plan.routing !== undefined
  const topology = isRouted ? { edges: ['ingress-nginx' as const], kinds: ['ingresses'] } : {}
  const world = new TestCluster({ topology, apps: { [BAD]: { answersErrors: true } } }).boot(
    deploymentOf('web', 3, { lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
    serviceOf('web'),
    ...(isRouted ? [serviceOf('next', { selector: { app: 'web' } }), ingressFor('ingress-nginx')] : []),
  )
  const every = { everyMicros: SECOND / 20, startMicros: world.cluster.kernel.now }
  world.cluster.startTraffic([isRouted ? visitorOf('web', 'ingress-nginx', every) : clientOf('web', every)])
  return world.step({ kind: 'canary', namespace: 'default', deployment: 'web', image, ...plan })
}

function lostIn(world: TestCluster, seconds: number): number {
  world.requests.length = 0
  return lostBy(world.run(seconds * SECOND)).length / world.requests.length
}

const images = (world: TestCluster) => world.pods('web').map(({ spec }) => spec.containers[0]?.image)

test.each([
  ['a route', { routing: ROUTING }, 0.1],
  ['the number of pods', {}, 0.25],
])('a bad version with a weight of 10 by %s, until it is aborted', (_, routing, share) => {
  const steps = [{ setWeight: 10, pauseMicros: 600 * SECOND }]
  const world = canary(BAD, { steps, abortAfterMicros: 40 * SECOND, ...routing }).run(10 * SECOND)
  expect(lostIn(world, 30)).toBeCloseTo(share, 1)
  expect(lostIn(world.run(8 * SECOND), 20)).toBe(0)
  // Only a route needs time to leave the pods of the canary.
  expect(images(world).includes(BAD)).toBe('routing' in routing)
  expect(lostIn(world, 20)).toBe(0)
  expect(images(world)).toEqual(Array(3).fill('registry.example/web:v1'))
  expect(world.lastCode).toBe(200)
})

test.each([{ routing: ROUTING }, {}])('a good version is promoted without a lost request: %j', (routing) => {
  const steps = [{ setWeight: 20, pauseMicros: 5 * SECOND }, { setWeight: 60 }]
  const world = canary('registry.example/web:v2', { steps, ...routing })
  expect(lostIn(world, 110)).toBe(0)
  expect(images(world)).toEqual(Array(3).fill('registry.example/web:v2'))
  expect(world.cluster.truth.get('services', 'default/web')?.spec.selector).toEqual({ app: 'web' })
  expect(world.lastCode).toBe(200)
})
