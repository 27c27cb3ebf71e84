/** Clients of a service in the modes of kube-proxy that have no rules, and with another scheduler of IPVS. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import { MAP_MODES } from '../proxy/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'

function answers(topology: Partial<Topology>, act: (world: TestCluster) => void = () => {}) {
  const world = new TestCluster({ topology }).boot(deploymentOf('web', 3), serviceOf('web'))
  const startMicros = world.cluster.kernel.now
  world.cluster.startTraffic([
    clientOf('web', { startMicros, everyMicros: 10_000 }),
    clientOf('web', { id: 'astray', port: 81, startMicros }),
  ])
  act(world)
  world.run(20 * SECOND)
  const of = (id: string) => world.requests.filter(({ client }) => client === id)
  return { web: of('client-of-web'), astray: of('astray') }
}

test.each(MAP_MODES)('%s: all pods of a service answer; an unknown port is silent', (proxyMode) => {
  const { web, astray } = answers({ proxyMode })
  expect(new Set(web.map(({ outcome }) => outcome))).toEqual(new Set(['ok']))
  expect(new Set(web.map(({ backend }) => backend)).size).toBe(3)
  expect(new Set(astray.map(({ outcome }) => outcome))).toEqual(new Set(['timed-out']))
})

test('IPVS mode with the scheduler sh: a client stays with one pod', () => {
  const { web } = answers({ proxyMode: 'ipvs', ipvsScheduler: 'sh' })
  expect(new Set(web.map(({ backend }) => backend)).size).toBe(1)
})

test.each([
  ['iptables', 'are refused'],
  ['userspace', 'reach another pod'],
] as const)('%s: requests to a pod that has just gone %s', (proxyMode, expected) => {
  const { web } = answers({ proxyMode, kubernetes: '1.36' }, (world) => {
    for (let deleted = 0; deleted < 3; deleted++)
      world.run(3 * SECOND).step({ kind: 'delete-pod', namespace: 'default', deployment: 'web', index: 0 })
  })
  const lost = web.filter(({ outcome }) => outcome !== 'ok')
  if (expected === 'are refused') expect(lost.length).toBeGreaterThan(0)
  else expect(lost).toEqual([])
})
