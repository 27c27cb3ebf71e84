/** `trafficDistribution`: clients reach pods of their own zone or node, as long as there are any. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'

const start = (trafficDistribution: string, proxyMode: Topology['proxyMode'] = 'iptables') =>
  new TestCluster({ topology: { kubernetes: '1.35', nodes: 4, zones: 2, proxyMode } }).boot(
    deploymentOf('web', 8),
    serviceOf('web', { trafficDistribution }),
  )

/** The nodes that requests of a client on node-0 come to, and how many requests were lost. */
function reached(world: TestCluster) {
  world.requests.length = 0
  world.run(15 * SECOND)
  const nodes = world.requests.map(({ backend }) => {
    const pod = world.pods('web').find(({ status }) => backend.startsWith(`${status?.podIP}:`))
    return pod?.spec.nodeName
  })
  return [...new Set(nodes)].sort().join(' ')
}

test.each([
  ['PreferClose', 'iptables', 'node-0 node-2'],
  ['PreferSameZone', 'ipvs', 'node-0 node-2'],
  ['PreferSameZone', 'nftables', 'node-0 node-2'],
  ['PreferSameNode', 'iptables', 'node-0'],
] as const)('%s in %s mode', (distribution, proxyMode, expected) => {
  const world = start(distribution, proxyMode)
  world.cluster.startTraffic([clientOf('web', { startMicros: world.cluster.kernel.now, everyMicros: SECOND / 10 })])
  expect(reached(world)).toBe(expected)
  // Without a ready endpoint nearby, clients use those that there are.
  world.step({ kind: 'cordon', node: 'node-0' }).step({ kind: 'cordon', node: 'node-2' })
  world.step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' }).run(60 * SECOND)
  expect(reached(world)).toBe('node-1 node-3')
})
