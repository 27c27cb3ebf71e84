/** DNS as pods behind kube-dns: names, search lists, lost pods, caches of nodes, and clients that look a name up once. */
import { expect, test } from 'vitest'
import { type Micros, SECOND } from '../kernel/index.ts'
import type { NameClient, NameLookedUp } from './name-client.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'

const start = (dns: Topology['dns'] = 'pods') =>
  new TestCluster({ topology: { dns } }).boot(deploymentOf('web', 2), serviceOf('web'))

/** Looks the name up ten times a second for so long. */
function lookUp(world: TestCluster, name: string, micros: Micros, options: Partial<NameClient> = {}) {
  const { kernel } = world.cluster
  const seen: NameLookedUp[] = []
  const { id = name } = options
  kernel.subscribe('name-looked-up', (fact) => {
    if (fact.client === id) seen.push(fact)
  })
  const client = {
    id,
    node: 'node-0',
    namespace: 'default',
    name,
    everyMicros: SECOND / 10,
    startMicros: kernel.now,
  }
  world.cluster.startNameClients([{ ...client, ...options }])
  world.run(micros)
  return seen
}

const unique = <T>(values: readonly T[]) => [...new Set(values)]

test('the names of the search list are tried first, unless the name has enough dots or one at its end', () => {
  const world = start()
  const tried = (name: string, options?: Partial<NameClient>) => {
    const seen = lookUp(world, name, 2 * SECOND, options)
    expect(unique(seen.map(({ outcome }) => outcome))).toEqual(['found'])
    return unique(seen.map((fact) => fact.tried))
  }
  expect(tried('web')).toEqual([1])
  expect(tried('web.default')).toEqual([2])
  expect(tried('web.default.svc.cluster.local')).toEqual([4])
  expect(tried('api.example.com')).toEqual([4])
  expect(tried('api.example.org', { ndots: 2 })).toEqual([1])
  expect(tried('api.example.net.')).toEqual([1])
})

test('while the node of a DNS pod is lost, names of the search list cost most of the time', () => {
  const seconds = (ndots: number) => {
    const world = start()
    const [pod] = [...world.cluster.truth.list('pods')].filter(
      ({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns',
    )
    const lost = pod?.spec.nodeName ?? ''
    const node = lost === 'node-0' ? 'node-1' : 'node-0'
    world.cluster.kernel.crashHost(lost)
    const seen = lookUp(world, 'api.example.com', 30 * SECOND, { node, ndots })
    expect(seen.length).toBeGreaterThan(50)
    return seen.reduce((sum, fact) => sum + fact.timeouts, 0) / seen.length
  }
  const [many, few] = [seconds(5), seconds(2)]
  expect(few).toBeGreaterThan(0.2)
  expect(many).toBeGreaterThan(1.5 * few)
})

test('a rollout of the DNS pods loses nothing, since they serve for 5 s after TERM', () => {
  const world = start()
  world.step({ kind: 'restart-rollout', namespace: 'kube-system', deployment: 'coredns', token: 'x' })
  const seen = lookUp(world, 'web', 60 * SECOND)
  expect(unique(seen.map(({ outcome, timeouts }) => `${outcome} ${timeouts}`))).toEqual(['found 0'])
})

test('the cache of a node answers while all DNS pods are away, for as long as it may', () => {
  const world = start('node-local')
  lookUp(world, 'web', 5 * SECOND)
  world.step({ kind: 'scale', namespace: 'kube-system', deployment: 'coredns', replicas: 0 }).run(10 * SECOND)
  const outcomes = lookUp(world, 'web', 40 * SECOND, { id: 'later' }).map(({ outcome }) => outcome)
  expect(unique(outcomes)).toEqual(['found', 'failed'])
})

test('the race of parallel queries costs 5 s as often as the topology says; the cache of a node avoids it', () => {
  const late = (dns: Topology['dns']) => {
    const world = new TestCluster({ topology: { dns, conntrackRace: 0.1 } }).boot(
      deploymentOf('web', 2),
      serviceOf('web'),
    )
    const seen = lookUp(world, 'web', 30 * SECOND)
    return seen.filter(({ timeouts }) => timeouts > 0).length / seen.length
  }
  expect(late('pods')).toBeCloseTo(0.1, 1)
  expect(late('node-local')).toBe(0)
})

test('a client that looks up a headless Service once keeps to pods that are gone', () => {
  const world = new TestCluster({ topology: { dns: 'pods' } }).boot(
    deploymentOf('web', 2),
    serviceOf('web', { clusterIP: 'None' }),
  )
  const startMicros = world.cluster.kernel.now
  world.cluster.startTraffic([
    clientOf('web', { id: 'again', startMicros }),
    clientOf('web', { id: 'once', looksUp: 'once', startMicros }),
  ])
  world.run(5 * SECOND)
  world.step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' }).run(60 * SECOND)
  world.requests.length = 0
  world.run(10 * SECOND)
  const outcomes = (id: string) =>
    unique(world.requests.filter(({ client }) => client === id).map((one) => one.outcome))
  expect(outcomes('again')).toEqual(['ok'])
  expect(outcomes('once')).not.toContain('ok')
})
