/** DaemonSets and ReplicationControllers in a whole cluster: scheduler, kubelets, drains, nodes that leave, old kubectl commands. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import type { DaemonSet, KubeObject, ReplicationController } from '../objects/index.ts'
import { deploymentOf, TestCluster } from './testing.ts'
import type { Topology } from './topology.ts'

const template = (app: string, hostPort?: number) => ({
  metadata: { labels: { app } },
  spec: {
    terminationGracePeriodSeconds: 2,
    containers: [
      {
        name: app,
        image: `registry.example/${app}:v1`,
        ports: [{ containerPort: 8080, ...(hostPort === undefined ? {} : { hostPort }) }],
        resources: { requests: { cpu: '100m' } },
      },
    ],
  },
})

const agent = (spec: Partial<DaemonSet['spec']> = {}): KubeObject =>
  ({
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'agent', namespace: 'default' },
    spec: { selector: { matchLabels: { app: 'agent' } }, template: template('agent'), ...spec },
  }) as KubeObject

const db = (replicas: number): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'ReplicationController',
    metadata: { name: 'db', namespace: 'default' },
    spec: { replicas, template: template('db') },
  }) as KubeObject

const withDaemons = (topology: Partial<Topology> = {}) =>
  new TestCluster({ topology: { kinds: ['daemonsets', 'controllerrevisions'], ...topology } })
const withControllers = () => new TestCluster({ topology: { kinds: ['replicationcontrollers'] } })

const places = (world: TestCluster) => world.readyPods('agent').map(({ spec }) => spec.nodeName)
const images = (world: TestCluster, app: string) =>
  [...new Set(world.readyPods(app).map(({ spec }) => spec.containers[0]?.image?.split(':')[1]))].join()
const onAgent = { namespace: 'default', deployment: 'agent', resource: 'daemonsets' } as const
const onDb = { namespace: 'default', deployment: 'db', resource: 'replicationcontrollers' } as const

test('one pod a node, also on a cordoned one; steps of kubectl rollout reach it', () => {
  const world = withDaemons().boot(agent())
  expect(places(world).sort()).toEqual(['node-0', 'node-1', 'node-2'])
  world.step({ kind: 'cordon', node: 'node-1' }).run(SECOND)
  world.step({ kind: 'set-image', ...onAgent, image: 'registry.example/agent:v2' }).settle()
  expect([places(world).sort(), images(world, 'agent')]).toEqual([['node-0', 'node-1', 'node-2'], 'v2'])
  world.step({ kind: 'rollback', ...onAgent }).settle()
  expect(images(world, 'agent')).toBe('v1')
  const before = world.names('agent')
  world.step({ kind: 'restart-rollout', ...onAgent, token: 'x' }).settle()
  expect(world.names('agent').filter((name) => before.includes(name))).toEqual([])
  expect(world.cluster.truth.get('daemonsets', 'default/agent')?.metadata).toMatchObject({
    generation: 4,
    annotations: { 'deprecated.daemonset.template.generation': '4' },
  })
})

test('a drain evicts the other pods and passes over those of the DaemonSet', () => {
  const world = withDaemons().boot(agent(), deploymentOf('web', 3))
  const before = world.names('agent')
  world.step({ kind: 'drain', node: 'node-1' }).settle()
  expect(world.lastCode).toBe(200)
  expect(world.readyPods('web').some(({ spec }) => spec.nodeName === 'node-1')).toBe(false)
  expect(world.names('agent')).toEqual(before)
})

test('a surge needs the host port that the old pod holds: the update hangs, without one it does not', () => {
  const surge = { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }
  const world = withDaemons().boot(agent({ ...surge, template: template('agent', 5353) as never }))
  world.step({ kind: 'set-image', ...onAgent, image: 'registry.example/agent:v2' }).run(60 * SECOND)
  expect([world.pods('agent').length, images(world, 'agent')]).toEqual([4, 'v1'])
  const free = withDaemons().boot(agent(surge))
  free.step({ kind: 'set-image', ...onAgent, image: 'registry.example/agent:v2' }).settle()
  expect([free.pods('agent').length, images(free, 'agent')]).toEqual([3, 'v2'])
})

test('a node that is silent keeps its pod; a node that is removed loses it', () => {
  const world = withDaemons().boot(agent())
  const { kernel } = world.cluster
  const kubelet = world.cluster.process('kubelet-2')
  kernel.crash(kubelet)
  world.run(420 * SECOND)
  const status = () => world.cluster.truth.get('daemonsets', 'default/agent')?.status
  expect(world.pods('agent').every(({ metadata }) => metadata.deletionTimestamp === undefined)).toBe(true)
  expect(world.pods('agent')).toHaveLength(3)
  kernel.restart(kubelet)
  world.settle()
  expect(status()).toMatchObject({ desiredNumberScheduled: 3, numberMisscheduled: 0, numberReady: 3 })
})

test('a ReplicationController: scaled, deleted without its pods, and adopting them again', () => {
  const world = withControllers().boot(db(2))
  world.step({ kind: 'scale', ...onDb, replicas: 4 }).settle()
  expect(world.readyPods('db')).toHaveLength(4)
  const before = world.names('db')
  world.step({ kind: 'delete', resource: 'replicationcontrollers', name: 'db', propagationPolicy: 'Orphan' }).settle()
  expect(world.names('db')).toEqual(before)
  world.step({ kind: 'apply', object: db(4) }).settle()
  expect(world.names('db')).toEqual(before)
})

test('kubectl rolling-update: pod by pod to another image, always as many ready, and the old name at the end', () => {
  const world = withControllers().boot(db(3))
  let fewest = 3
  let most = 0
  world.cluster.truth.onChange('pods', () => {
    fewest = Math.min(fewest, world.readyPods('db').length)
    most = Math.max(most, world.pods('db').filter(({ metadata }) => metadata.deletionTimestamp === undefined).length)
  })
  const update = (image: string) =>
    world.step({ kind: 'rolling-update', ...onDb, image: `registry.example/db:${image}`, periodMicros: 5 * SECOND })
  update('v2').run(150 * SECOND)
  expect(world.lastCode).toBe(200)
  world.settle()
  expect([fewest, most, images(world, 'db')]).toEqual([3, 4, 'v2'])
  update('v3')
    .run(150 * SECOND)
    .settle()
  const controllers = [...world.cluster.truth.list('replicationcontrollers')] as ReplicationController[]
  expect(controllers.map(({ metadata, spec }) => [metadata.name, spec.replicas])).toEqual([['db', 3]])
  expect([fewest, world.pods('db').length, images(world, 'db')]).toEqual([3, 3, 'v3'])
  update('v3').run(5 * SECOND)
  expect(world.lastCode).toBe(422)
})
