/** Clients outside behind a cloud load balancer: which nodes get their connections, and how long a node that cannot serve keeps them. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import { RecordingOut } from '../kernel/testing.ts'
import { Balancer } from './balancer.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { CheckPacket } from './wire.ts'

const HOOK = { lifecycle: { preStop: { sleep: { seconds: 10 } } } }

function worldWith(externalTrafficPolicy: 'Local' | 'Cluster', replicas = 2): TestCluster {
  const service = serviceOf('gate', { type: 'LoadBalancer', externalTrafficPolicy })
  const world = new TestCluster({ topology: { nodes: 4 } }).boot(deploymentOf('gate', replicas, HOOK), service)
  const client = clientOf('gate', { from: 'load-balancer', startMicros: world.cluster.kernel.now + 20 * SECOND })
  world.cluster.startTraffic([client])
  return world.run(25 * SECOND)
}

const lost = (world: TestCluster) => world.requests.filter(({ outcome }) => outcome !== 'ok')
const nodesAsked = (world: TestCluster) => [...new Set(world.requests.map(({ node }) => node))].toSorted()

test('policy Cluster: every node gets connections; policy Local: only those with a ready pod', () => {
  expect(nodesAsked(worldWith('Cluster').run(10 * SECOND))).toEqual(['node-0', 'node-1', 'node-2', 'node-3'])
  const local = worldWith('Local').run(10 * SECOND)
  const places = local.pods('gate').map(({ spec }) => spec.nodeName)
  expect(nodesAsked(local)).toEqual(places.toSorted())
  expect(lost(local)).toEqual([])
})

test.each([
  ['Cluster', []],
  ['Local', ['timed-out: dropped-by-node']],
] as const)('policy %s: what a rolling restart costs clients outside', (policy, expected) => {
  const world = worldWith(policy)
  world.step({ kind: 'restart-rollout', namespace: 'default', deployment: 'gate', token: 'x' }).run(60 * SECOND)
  const failures = lost(world)
  expect([...new Set(failures.map(({ outcome, cause }) => `${outcome}: ${cause}`))]).toEqual(expected)
  const until = Math.max(0, ...failures.map(({ startedAt }) => startedAt))
  expect(until).toBeLessThan(world.cluster.kernel.now - 20 * SECOND)
})

test('a node without power keeps its share of connections until the second check has failed', () => {
  const world = worldWith('Cluster')
  const crashedAt = world.cluster.kernel.now
  world.cluster.kernel.crashHost('node-3')
  world.run(40 * SECOND)
  const there = world.requests.filter(({ node, startedAt }) => node === 'node-3' && startedAt > crashedAt)
  expect(there.length).toBeGreaterThan(5)
  expect([...new Set(there.map(({ cause }) => cause))]).toEqual(['node-down'])
  const last = Math.max(...there.map(({ startedAt }) => startedAt))
  expect((last - crashedAt) / SECOND).toBeGreaterThan(10)
  expect((last - crashedAt) / SECOND).toBeLessThan(26)
})

test('with no healthy node at all every node gets connections', () => {
  const world = worldWith('Local')
  world.step({ kind: 'scale', namespace: 'default', deployment: 'gate', replicas: 0 }).run(40 * SECOND)
  world.requests.length = 0
  expect(nodesAsked(world.run(20 * SECOND))).toEqual(['node-0', 'node-1', 'node-2', 'node-3'])
  expect(lost(world)).toHaveLength(world.requests.length)
})

test('a node is asked every 10 s, out after two answers that did not come within 6 s, and in after one', () => {
  const out = new RecordingOut()
  const changes: [seconds: number, isHealthy: boolean][] = []
  const balancer = new Balancer({
    registered: () => [0],
    wireOfNode: () => 2,
    isFit: () => true,
    onHealth: (_node, isHealthy) => changes.push([out.now / SECOND, isHealthy]),
  })
  balancer.start(out)
  for (let second = 1; second <= 50; second++) {
    out.advance(SECOND)
    const isUp = second < 15 || second > 35
    for (const { message } of out.take()) if (isUp) balancer.onAnswer(message as CheckPacket)
  }
  expect(changes).toEqual([
    [10, true],
    [36, false],
    [40, true],
  ])
})
