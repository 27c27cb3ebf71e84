/** Services of type LoadBalancer in a cloud: their external address, their targets, and what keeps them until the balancer is gone. */
import { expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import type { Service } from '../../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from '../testing.ts'
import { CLEANUP_FINALIZER } from './service-controller.ts'

function cloudWith(spec: Partial<Service['spec']> = {}): TestCluster {
  const gate = serviceOf('gate', { type: 'LoadBalancer', ...spec })
  return new TestCluster({ topology: { cloud: 'on' } }).boot(deploymentOf('gate', 2), gate)
}

const gateIn = ({ cluster }: TestCluster) => cluster.truth.get('services', 'default/gate')
const addressesOf = (service: Service | undefined) =>
  ((service?.status?.loadBalancer as { ingress?: { ip: string }[] } | undefined)?.ingress ?? []).map(({ ip }) => ip)

function asked(world: TestCluster, seconds: number) {
  world.requests.length = 0
  world.run(seconds * SECOND)
  return new Set(world.requests.map(({ outcome, cause }) => cause ?? outcome))
}

test('it gets an address and a finalizer, loses both as another type, and stays until its balancer is gone', () => {
  const world = cloudWith().run(45 * SECOND)
  expect(addressesOf(gateIn(world))).toEqual([expect.stringMatching(/^198\.51\.100\./)])
  expect(gateIn(world)?.metadata.finalizers).toEqual([CLEANUP_FINALIZER])
  const change = (type: string) =>
    ({ kind: 'patch', resource: 'services', namespace: 'default', name: 'gate', patch: { spec: { type } } }) as const
  world.step(change('ClusterIP')).run(15 * SECOND)
  expect(addressesOf(gateIn(world))).toEqual([])
  expect(gateIn(world)?.metadata.finalizers ?? []).toEqual([])
  world.step(change('LoadBalancer')).run(45 * SECOND)
  world.step({ kind: 'delete', resource: 'services', namespace: 'default', name: 'gate' }).run(SECOND)
  expect(gateIn(world)?.metadata.deletionTimestamp).toBeDefined()
  world.run(12 * SECOND)
  expect(gateIn(world)).toBeUndefined()
})

/** Seconds from a step until the cloud has done its part. */
function lasting(world: TestCluster, isDone: () => boolean): number {
  let seconds = 0
  for (; !isDone() && seconds < 100; seconds += 0.5) world.run(SECOND / 2)
  return seconds
}

test('the cloud takes its time: 10 to 40 s for a new balancer, 2 to 10 s for other nodes', () => {
  const world = new TestCluster({ topology: { cloud: 'on' } }).boot(deploymentOf('gate', 2))
  world.step({ kind: 'apply', object: serviceOf('gate', { type: 'LoadBalancer' }) })
  expect(lasting(world, () => addressesOf(gateIn(world)).length > 0)).toBe(21.5)
  const client = clientOf('gate', {
    from: 'load-balancer',
    everyMicros: SECOND / 20,
    startMicros: world.cluster.kernel.now,
  })
  world.cluster.startTraffic([client])
  world.run(20 * SECOND)
  const patch = { metadata: { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } } }
  world.step({ kind: 'patch', resource: 'nodes', name: 'node-1', patch })
  const isSpared = () => {
    const latest = world.requests.slice(-9)
    return latest.every(({ node }) => node !== 'node-1')
  }
  expect(lasting(world, isSpared)).toBe(5.5)
})

test('clients get in once the balancer is there, through the nodes that are its targets', () => {
  const world = cloudWith()
  const client = clientOf('gate', { from: 'load-balancer', startMicros: world.cluster.kernel.now })
  world.cluster.startTraffic([client])
  world.run(70 * SECOND)
  expect(asked(world, 10)).toEqual(new Set(['ok']))
  const label = { 'node.kubernetes.io/exclude-from-external-load-balancers': '' }
  const patch = { metadata: { labels: label } }
  world.step({ kind: 'patch', resource: 'nodes', name: 'node-1', patch }).run(12 * SECOND)
  asked(world, 10)
  expect(new Set(world.requests.map(({ node }) => node))).toEqual(new Set(['node-0', 'node-2']))
})

test.each([
  ['203.0.113.0/24', 'ok'],
  ['10.0.0.0/8', 'forbidden'],
])('loadBalancerSourceRanges %s: a client at 203.0.113.1 sees %s', (range, expected) => {
  const world = cloudWith({ loadBalancerSourceRanges: [range] }).run(60 * SECOND)
  world.cluster.startTraffic([clientOf('gate', { from: 'load-balancer', startMicros: world.cluster.kernel.now })])
  world.run(5 * SECOND)
  expect(asked(world, 10)).toEqual(new Set([expected]))
})
