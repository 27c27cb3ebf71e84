/** Edges that run as pods: the whole way of a request, the drain of those pods, and reloads against hot updates. */
import { expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import type { Resource } from '../../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from '../testing.ts'
import type { TrafficClient } from '../workload.ts'
import type { EdgeClass } from './classes.ts'
import { ingressFor, lostBy } from './testing.ts'

const hookOf = (seconds: number) => (seconds === 0 ? {} : { lifecycle: { preStop: { sleep: { seconds } } } })

/** A load balancer leads to the nodes with pods of `proxy`, and these pass requests on to `web`. */
function throughPods(edge: EdgeClass, hooks: { proxy: number; web: number }, more: Partial<TrafficClient> = {}) {
  const world = new TestCluster({ topology: { edges: [edge], kinds: ['ingresses'] } }).boot(
    deploymentOf('proxy', 2, hookOf(hooks.proxy)),
    serviceOf('proxy', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    deploymentOf('web', 2, hookOf(hooks.web)),
    serviceOf('web'),
    ingressFor(edge),
  )
  const route = { edge, request: { host: 'shop.example', path: '/' } }
  const startMicros = world.cluster.kernel.now + 25 * SECOND
  world.cluster.startTraffic([
    clientOf('proxy', { from: 'load-balancer', route, everyMicros: SECOND / 10, startMicros, ...more }),
  ])
  return world.run(27 * SECOND)
}

test.each([
  [0, true],
  [28, false],
])('the drain of a node with a pod of the edge, whose hook takes %i s: requests are lost: %s', (proxy, isLost) => {
  const world = throughPods('traefik', { proxy, web: 5 })
  world.step({ kind: 'drain', node: world.pods('proxy')[0]?.spec.nodeName ?? '' }).run(45 * SECOND)
  expect(lostBy(world).length > 0).toBe(isLost)
  const answered = world.requests.filter(({ outcome }) => outcome === 'ok')
  expect(new Set(answered.map(({ upstream }) => upstream?.service))).toEqual(new Set(['default/web']))
})

test('a pod behind the edge that stops too early makes the edge answer with an error', () => {
  const world = throughPods('traefik', { proxy: 0, web: 0 }, { everyMicros: SECOND / 100 })
  world.step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' }).run(15 * SECOND)
  const lost = world.requests.filter(({ cause }) => cause === 'dependency')
  expect(lost.map(({ upstream }) => upstream?.cause)).toContain('no-listener')
})

test.each([
  ['ingress-nginx', 1],
  ['envoy', 0],
] as const)('%s keeps connections while endpoints change, and ends %i for a changed route', (edge, ended) => {
  const world = throughPods(edge, { proxy: 0, web: 5 }, { keepAlive: true })
  const opened = () => {
    world.requests.length = 0
    return world.run(15 * SECOND).requests.filter((request) => request.opened).length
  }
  world.step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' })
  expect(opened()).toBe(0)
  const patch = { spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } } }
  world.step({ kind: 'patch', resource: 'ingresses' as Resource, namespace: 'default', name: 'web', patch })
  expect(opened()).toBe(ended)
})
