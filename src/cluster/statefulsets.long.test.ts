/** StatefulSets in whole clusters: names that stay, and pods that nobody can stop. */
import { expect, test } from 'vitest'
import { MINUTE, SECOND } from '../kernel/index.ts'
import { isPodReady, neededKinds, type PodDisruptionBudget, type StatefulSet } from '../objects/index.ts'
import type { ClusterOptions } from './options.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'

function setOf(name: string, replicas: number, spec: Partial<StatefulSet['spec']> = {}): StatefulSet {
  const { template, selector } = deploymentOf(name, replicas).spec
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace: 'default' },
    spec: { replicas, serviceName: name, selector, template, ...spec },
  }
}

const on = { namespace: 'default', deployment: 'db', resource: 'statefulsets' } as const
const DISK = { requests: { storage: '1Gi' } }
const HEADLESS = serviceOf('db', { clusterIP: 'None' })

function budgetOf(app: string): PodDisruptionBudget {
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: app, namespace: 'default' },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app } } },
  }
}

function worldWith(apps: ClusterOptions['apps'] = {}): TestCluster {
  return new TestCluster({ topology: { kinds: ['statefulsets', 'controllerrevisions'], kubernetes: '1.36' }, apps })
}

/** Follows the containers that run, whatever the API says: `default/db-1 on node-2`. */
function runningIn({ cluster }: TestCluster): () => readonly string[] {
  const running = new Map<string, string>()
  cluster.kernel.subscribe('container-started', ({ containerId, podKey, node }) => {
    running.set(containerId, `${podKey} on ${node}`)
  })
  cluster.kernel.subscribe('container-exited', (fact) => {
    running.delete(fact.containerId)
  })
  return () => [...running.values()].sort()
}

/** Cuts a node off from everything else. Returns what ends it. */
function cutOff({ cluster }: TestCluster, node: string): () => void {
  const inside = new Set(cluster.processesNamed(node))
  const outside = new Set(cluster.allProcesses().filter((process) => !inside.has(process)))
  const { network } = cluster.kernel
  const out = network.addRule({ id: 'out', from: inside, to: outside, verdict: { kind: 'drop' } })
  const back = network.addRule({ id: 'back', from: outside, to: inside, verdict: { kind: 'drop' } })
  return () => {
    out.remove()
    back.remove()
  }
}

const podNamed = ({ cluster }: TestCluster, name: string) => cluster.truth.get('pods', `default/${name}`)

test('a client reaches one pod by its name, also after the pod moved', () => {
  const world = worldWith().boot(setOf('db', 3), HEADLESS)
  const { cluster } = world
  cluster.startTraffic([clientOf('db', { pod: 'db-1', startMicros: cluster.kernel.now })])
  world.run(3 * SECOND)
  const before = podNamed(world, 'db-1')
  expect(new Set(world.requests.map(({ outcome }) => outcome))).toEqual(new Set(['ok']))
  expect(new Set(world.requests.map(({ backend }) => backend))).toEqual(new Set([`${before?.status?.podIP}:8080`]))
  world
    .step({ kind: 'delete-pod', ...on, index: 1 })
    .settle()
    .run(40 * SECOND)
  const after = podNamed(world, 'db-1')
  expect(after?.metadata.uid).not.toBe(before?.metadata.uid)
  expect(world.requests.at(-1)).toMatchObject({ outcome: 'ok', backend: `${after?.status?.podIP}:8080` })
})

test('a pod on a lost node keeps its name; a forced deletion makes a second one beside it', () => {
  const world = worldWith()
  const running = runningIn(world)
  world.boot(setOf('db', 3), HEADLESS)
  const first = podNamed(world, 'db-0')
  const node = first?.spec.nodeName ?? ''
  const heal = cutOff(world, node)
  world.run(20 * MINUTE)
  expect(podNamed(world, 'db-0')?.metadata).toMatchObject({
    uid: first?.metadata.uid,
    deletionTimestamp: expect.any(String),
  })
  expect(running().filter((entry) => entry.startsWith('default/db-0'))).toEqual([`default/db-0 on ${node}`])
  world.step({ kind: 'delete-pod', ...on, index: 0, gracePeriodSeconds: 0 }).run(30 * SECOND)
  expect(running().filter((entry) => entry.startsWith('default/db-0'))).toHaveLength(2)
  heal()
  world.settle().run(5 * SECOND)
  expect(running()).toHaveLength(3)
  expect(new Set(running().map((entry) => entry.split(' ')[0])).size).toBe(3)
})

test('a version that never gets ready stays after it was undone, until somebody deletes its pod', () => {
  const image = 'registry.example/db:broken'
  const world = worldWith({ [image]: { exitAfterMicros: SECOND, exitCode: 1 } }).boot(setOf('db', 2), HEADLESS)
  world.step({ kind: 'set-image', ...on, image }).run(30 * SECOND)
  world.step({ kind: 'rollback', ...on }).run(2 * MINUTE)
  const imageOf = (name: string) => podNamed(world, name)?.spec.containers[0]?.image
  expect([imageOf('db-0'), imageOf('db-1')]).toEqual(['registry.example/db:v1', image])
  expect(world.cluster.unconverged()[0]).toMatch(
    /^statefulset default\/db has 1 of 2 pods ready: db-1 is CrashLoopBackOff/,
  )
  world.step({ kind: 'delete-pod', ...on, index: 1 }).settle()
  expect([imageOf('db-0'), imageOf('db-1')]).toEqual(['registry.example/db:v1', 'registry.example/db:v1'])
})

test('people scale it, restart it and drain its nodes like those of any other workload', () => {
  const world = worldWith().boot(setOf('db', 2), HEADLESS, budgetOf('db'))
  world.step({ kind: 'scale', ...on, replicas: 3 }).settle()
  expect(world.readyPods('db')).toHaveLength(3)
  const before = world.pods('db').map(({ metadata }) => metadata.uid)
  world.step({ kind: 'restart-rollout', ...on, token: 'now' }).settle()
  expect(world.readyPods('db').filter(({ metadata }) => before.includes(metadata.uid))).toEqual([])
  let fewest = 3
  world.cluster.truth.onChange('pods', () => {
    fewest = Math.min(fewest, world.pods('db').filter((pod) => isPodReady(pod)).length)
  })
  world.step({ kind: 'drain', node: podNamed(world, 'db-1')?.spec.nodeName ?? '' }).settle()
  expect(world.lastCode).toBe(200)
  expect([world.readyPods('db').length, fewest]).toEqual([3, 2])
})

test('each pod has a disk of its own, which follows it to another node', () => {
  const data = { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: DISK } } as const
  const set = setOf('db', 2, { volumeClaimTemplates: [data] })
  const world = new TestCluster({ topology: { kinds: neededKinds([set]), kubernetes: '1.36', zones: 1 } })
  world.boot(set, HEADLESS).settle()
  const diskOf = (name: string) =>
    world.cluster.truth.get('persistentvolumeclaims', `default/data-${name}`)?.spec.volumeName
  const [first, second] = [diskOf('db-0'), diskOf('db-1')]
  expect(new Set([first, second, undefined]).size).toBe(3)
  const before = podNamed(world, 'db-0')?.spec.nodeName ?? ''
  world.step({ kind: 'drain', node: before }).settle()
  expect(podNamed(world, 'db-0')?.spec.nodeName).not.toBe(before)
  expect([diskOf('db-0'), diskOf('db-1')]).toEqual([first, second])
  const attached = [...world.cluster.truth.list('volumeattachments')].map(({ spec }) => [
    spec.source.persistentVolumeName,
    spec.nodeName,
  ])
  expect(attached).toContainEqual([first, podNamed(world, 'db-0')?.spec.nodeName])
})
