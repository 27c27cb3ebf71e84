/** NetworkPolicies between the clients of a cluster and its pods: on both ends, and with the differences between plugins. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import type { NetworkPolicy, PolicySpec } from '../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'
import type { TrafficClient } from './workload.ts'

const policyOf = (app: string, spec: PolicySpec): NetworkPolicy => ({
  ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: app, namespace: 'default' } },
  spec: { podSelector: { matchLabels: { app } }, ...spec },
})
const FRONT = { podSelector: { matchLabels: { app: 'front' } } }

const start = (networkPlugin?: Topology['networkPlugin'], ...policies: NetworkPolicy[]) =>
  new TestCluster({ topology: { kinds: ['networkpolicies'], ...(networkPlugin && { networkPlugin }) } }).boot(
    deploymentOf('web', 2),
    serviceOf('web'),
    ...policies,
  )

/** The outcomes of the client with this id since the last call. */
const seen = (world: TestCluster, id: string) => {
  const outcomes = world.requests.filter(({ client }) => client === id).map(({ outcome, cause }) => cause ?? outcome)
  return [...new Set(outcomes)].sort().join(' ')
}

const clientsOf = (world: TestCluster, clients: Record<string, Partial<TrafficClient>>) =>
  world.cluster.startTraffic(
    Object.entries(clients).map(([id, options]) =>
      clientOf('web', { id, startMicros: world.cluster.kernel.now, timeoutMicros: SECOND, ...options }),
    ),
  )

test('the target’s node lets in the pods that the policy names, on the port of the pods', () => {
  const world = start('calico', policyOf('web', { ingress: [{ from: [FRONT], ports: [{ port: 8080 }] }] }))
  clientsOf(world, {
    front: { labels: { app: 'front' } },
    plain: {},
    elsewhere: { labels: { app: 'front' }, clientNamespace: 'kube-system' },
  })
  world.run(10 * SECOND)
  expect(['front', 'plain', 'elsewhere'].map((id) => seen(world, id))).toEqual(['ok', 'forbidden', 'forbidden'])
})

test('the source’s node lets out what the policy allows', () => {
  const egress = (port: number) => policyOf('front', { policyTypes: ['Egress'], egress: [{ ports: [{ port }] }] })
  const outcomes = [80, 8080].map((port) => {
    const world = start('calico', egress(port))
    clientsOf(world, { front: { labels: { app: 'front' } }, plain: {} })
    return [seen(world.run(10 * SECOND), 'front'), seen(world, 'plain')]
  })
  expect(outcomes).toEqual([
    ['forbidden', 'ok'],
    ['ok', 'ok'],
  ])
})

test('a plugin without policies ignores them, and has no agents', () => {
  const world = start('none', policyOf('web', { ingress: [] }))
  clientsOf(world, { plain: {} })
  expect(seen(world.run(5 * SECOND), 'plain')).toBe('ok')
  expect(world.cluster.kernel.hasProcess('policy-agent-0')).toBe(false)
})

test.each([
  ['calico', 'forbidden ok'],
  ['kube-network-policies', 'ok'],
] as const)('%s: pods whose node has not heard of them', (plugin, expected) => {
  const world = start(plugin)
  for (const node of [0, 1, 2]) world.cluster.setInformerLag(`policy-agent-${node}`, 10 * SECOND)
  clientsOf(world, { plain: {} })
  world.step({ kind: 'scale', namespace: 'default', deployment: 'web', replicas: 6 }).run(8 * SECOND)
  expect(seen(world, 'plain')).toBe(expected)
  for (const node of [0, 1, 2]) world.cluster.setInformerLag(`policy-agent-${node}`, 0)
  world.run(5 * SECOND).requests.length = 0
  expect(seen(world.run(5 * SECOND), 'plain')).toBe('ok')
})

test.each([
  ['calico', 'ok'],
  ['cilium', 'forbidden ok'],
] as const)('%s: a policy that comes after a connection was opened', (plugin, expected) => {
  const world = start(plugin)
  clientsOf(world, { kept: { keepAlive: true } })
  world.run(3 * SECOND)
  world.step({ kind: 'apply', object: policyOf('web', { ingress: [] }) }).run(5 * SECOND)
  expect(seen(world, 'kept')).toBe(expected)
})

test('the rules stay while the agents are down, and a new agent replaces them once it knows everything', () => {
  const world = start('calico', policyOf('web', { ingress: [{ from: [FRONT] }] }))
  clientsOf(world, { front: { labels: { app: 'front' } }, plain: {} })
  world.run(3 * SECOND)
  for (const node of [0, 1, 2]) world.cluster.kernel.crash(world.cluster.process(`policy-agent-${node}`))
  world.run(5 * SECOND)
  for (const node of [0, 1, 2]) world.cluster.kernel.restart(world.cluster.process(`policy-agent-${node}`))
  world.run(5 * SECOND)
  expect([seen(world, 'front'), seen(world, 'plain')]).toEqual(['ok', 'forbidden'])
})
