/** Requests that come through an edge: the way to the pods, rollouts, retries, health checks, and changed routes. */
import { expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import type { KubeObject, Resource } from '../../objects/index.ts'
import { deploymentOf, serviceOf, TestCluster } from '../testing.ts'
import type { EdgeClass } from './classes.ts'
import type { EdgeAttempt, EdgeHealth } from './packets.ts'
import { behindEdge, ingressFor, lostBy, visitorOf } from './testing.ts'

test.each<readonly [edge: EdgeClass, hook: number | undefined, why: readonly string[]]>([
  ['traefik', undefined, ['refused: no-listener', 'timed-out: no-pod']],
  ['traefik', 5, []],
  ['aws-alb', 5, ['refused: no-listener', 'timed-out: no-pod']],
  ['aws-alb', 30, []],
])('a rollout behind %s, with a hook of %s s', (edge, hook, why) => {
  const world = behindEdge({ edge, hook })
  world
    .step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' })
    .run((60 + 3 * (hook ?? 0)) * SECOND)
  expect([...new Set(lostBy(world))].toSorted()).toEqual(why)
  expect(world.requests.length).toBeGreaterThan(1_000)
})

test('ingress-nginx goes on to the next pod if one refuses', () => {
  const world = behindEdge({ edge: 'ingress-nginx', everyMicros: SECOND / 100 })
  const attempts: EdgeAttempt[] = []
  world.cluster.kernel.subscribe('edge-attempt', (fact) => attempts.push(fact))
  world.requests.length = 0
  world.step({ kind: 'delete-pod', namespace: 'default', deployment: 'web', index: 0 }).run(2 * SECOND)
  expect(lostBy(world)).toEqual([])
  // The pod that is going refuses until the proxy knows.
  expect(attempts.length).toBeGreaterThan(world.requests.length)
})

test('a balancer gives a pod up after two checks without a response, and takes it back after two with one', () => {
  const world = behindEdge({ edge: 'aws-alb' })
  const news: [seconds: number, health: EdgeHealth][] = []
  const { kernel } = world.cluster
  const [pod] = world.pods('web')
  const [address, node = ''] = [`${pod?.status?.podIP}:8080`, pod?.spec.nodeName]
  const begin = kernel.now
  kernel.subscribe('edge-health', (fact, _process, at) => news.push([(at - begin) / SECOND, fact]))
  const cut = [...world.cluster.processesNamed(node)].filter((process) => kernel.nameOf(process).startsWith('wire'))
  for (const process of cut) kernel.pause(process)
  world.run(35 * SECOND)
  world.requests.length = 0
  world.run(5 * SECOND)
  expect(lostBy(world)).toEqual([])
  expect(new Set(world.requests.map(({ backend }) => backend))).not.toContain(address)
  for (const process of cut) kernel.resume(process)
  world.run(35 * SECOND)
  const own = news.filter(([, { backend }]) => backend === address).map(([at, { healthy }]) => [at, healthy] as const)
  expect(own.map(([, healthy]) => healthy)).toEqual([false, true])
  const [[lostAt], [foundAt]] = own as [[number, boolean], [number, boolean]]
  expect(lostAt).toBeGreaterThan(15)
  expect(lostAt).toBeLessThan(35)
  expect(foundAt).toBeGreaterThan(50)
})

test.each([
  [2, ['reset: deregistered']],
  [10, []],
])('a deregistration delay of %i s, with requests that take 4 s', (seconds, lost) => {
  const ingress = ingressFor('aws-alb')
  const annotations = {
    ...ingress.metadata.annotations,
    'alb.ingress.kubernetes.io/target-group-attributes': `deregistration_delay.timeout_seconds=${seconds}`,
  }
  const probeless = { readinessProbe: undefined, lifecycle: { preStop: { sleep: { seconds: 29 } } } }
  const topology = { edges: ['aws-alb' as const], kinds: ['ingresses'] }
  const world = new TestCluster({ topology, apps: { 'registry.example/web:v1': { requestMicros: 4 * SECOND } } })
    .boot(deploymentOf('web', 2, probeless), serviceOf('web'), {
      ...ingress,
      metadata: { ...ingress.metadata, annotations },
    })
    .run(30 * SECOND)
  world.cluster.startTraffic([
    visitorOf('web', 'aws-alb', { timeoutMicros: 20 * SECOND, startMicros: world.cluster.kernel.now }),
  ])
  world.step({ kind: 'scale', namespace: 'default', deployment: 'web', replicas: 1 }).run(35 * SECOND)
  expect([...new Set(lostBy(world))]).toEqual(lost)
})

const ROUTE = {
  apiVersion: 'gateway.networking.k8s.io/v1',
  kind: 'HTTPRoute',
  metadata: { name: 'shop', namespace: 'default' },
  spec: {
    hostnames: ['shop.example'],
    rules: [
      {
        backendRefs: [
          { name: 'web', port: 80, weight: 90 },
          { name: 'next', port: 80, weight: 10 },
        ],
      },
    ],
  },
} as unknown as KubeObject

test('a changed HTTPRoute moves the requests by its weights; other hosts lead nowhere', () => {
  const resource = 'httproutes.gateway.networking.k8s.io' as Resource
  const world = new TestCluster({ topology: { edges: ['envoy'], kinds: [resource] } }).boot(
    ...['web', 'next'].flatMap((name) => [deploymentOf(name, 2), serviceOf(name)]),
    ROUTE,
  )
  const every = { everyMicros: SECOND / 50, startMicros: world.cluster.kernel.now }
  const elsewhere = visitorOf('web', 'envoy', { ...every, id: 'lost' }, { host: 'other.example', path: '/' })
  world.cluster.startTraffic([visitorOf('web', 'envoy', every), elsewhere])
  const shareOfNext = () => {
    world.requests.length = 0
    world.run(40 * SECOND)
    const next = world.pods('next').map(({ status }) => `${status?.podIP}:8080`)
    const own = world.requests.filter(({ client }) => client !== 'lost')
    return own.filter(({ backend }) => next.includes(backend)).length / own.length
  }
  expect(shareOfNext()).toBeCloseTo(0.1, 1)
  expect(new Set(world.requests.filter(({ client }) => client === 'lost').map(({ cause }) => cause))).toEqual(
    new Set(['no-route']),
  )
  const patch = { spec: { rules: [{ backendRefs: [{ name: 'next', port: 80 }] }] } }
  world.step({ kind: 'patch', resource, namespace: 'default', name: 'shop', patch }).run(2 * SECOND)
  expect(shareOfNext()).toBe(1)
})
