/** How long nodes still send traffic to a deleted pod, by release and by the number of Services. */
import { expect, test } from 'vitest'
import type { Micros } from '../kernel/index.ts'
import { MILLISECOND, SECOND } from '../kernel/index.ts'
import { deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'

const LEAN = { etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1, nodes: 2, zones: 1 } as const

/** The time from the moment at which the endpoints mark a deleted pod as terminating until the last node has removed it. */
function staleMicros(topology: Partial<Topology>, otherServices: number): Micros {
  const others = Array.from({ length: otherServices }, (_, index) =>
    serviceOf(`other-${index}`, { selector: undefined }),
  )
  const world = new TestCluster({ topology: { ...LEAN, ...topology }, observeInformers: false })
  const { cluster } = world
  world.boot(...others, deploymentOf('web', 2), serviceOf('web'))
  let address = ''
  let saidAt: Micros = 0
  let droppedAt: Micros = 0
  const leadsThere = (node: string) =>
    cluster
      .networkOf(node)
      .plans.get('default/web')
      ?.ports.some(({ endpoints }) => endpoints.some(({ text, ready }) => ready && text.startsWith(`${address}:`)))
  cluster.truth.onChange('endpointslices', ({ current }) => {
    const leaving = current?.endpoints.find(({ conditions }) => conditions?.terminating === true)
    if (leaving === undefined || address !== '') return
    address = leaving.addresses[0] ?? ''
    saidAt = cluster.kernel.now
    expect([leadsThere('node-0'), leadsThere('node-1')]).toEqual([true, true])
  })
  cluster.kernel.subscribe('proxy-synced', (_fact, _process, at) => {
    if (address !== '' && droppedAt === 0 && !leadsThere('node-0') && !leadsThere('node-1')) droppedAt = at
  })
  world.step({ kind: 'delete-pod', namespace: 'default', deployment: 'web', index: 0 }).run(10 * SECOND)
  if (droppedAt === 0) throw new Error('the pod was not taken out of the rules')
  return droppedAt - saidAt
}

test('syncs take time once a release is named, and more with 2,000 other Services', () => {
  expect(staleMicros({}, 0)).toBeLessThan(20 * MILLISECOND)
  const few = staleMicros({ kubernetes: '1.36' }, 0)
  expect(few).toBeGreaterThan(50 * MILLISECOND)
  const many = staleMicros({ kubernetes: '1.36', proxyMode: 'ipvs' }, 2000)
  expect(many - few).toBeGreaterThan(850 * MILLISECOND)
})
