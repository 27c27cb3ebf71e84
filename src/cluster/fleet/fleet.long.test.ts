/** Nodes that shut down, are upgraded, or are removed by the autoscaler. */
import { describe, expect, test } from 'vitest'
import { type FactOf, type FactType, type Micros, SECOND } from '../../kernel/index.ts'
import { type Deployment, findCondition, type KubeObject, type PodSpec } from '../../objects/index.ts'
import { deploymentOf, TestCluster } from '../testing.ts'
import { completeTopology, type Topology } from '../topology.ts'
import { upgradeMistakes } from './mistakes.ts'

const LEAN = { etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1 } as const
const capacity = { cpu: '4', memory: '8Gi', pods: '110' }

function withPod(deployment: Deployment, more: Partial<PodSpec>, annotations = {}): Deployment {
  const { metadata, spec } = deployment.spec.template
  const template = { metadata: { ...metadata, annotations }, spec: { ...spec, ...more } }
  return { ...deployment, spec: { ...deployment.spec, template } }
}

function hooked(name: string, seconds: number, priorityClassName?: string): Deployment {
  const deployment = deploymentOf(name, 1, { lifecycle: { preStop: { sleep: { seconds } } } })
  return withPod(deployment, priorityClassName === undefined ? {} : { priorityClassName })
}

function budget(maxUnavailable: number): KubeObject {
  const spec = { maxUnavailable, selector: { matchLabels: { app: 'web' } } }
  const metadata = { name: 'web', namespace: 'default' }
  return { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec } as KubeObject
}

/** The facts of a type from now on, with the whole seconds since now. */
function follow<T extends FactType>({ cluster: { kernel } }: TestCluster, type: T) {
  const from = kernel.now
  const seen: (FactOf<T> & { second: Micros })[] = []
  kernel.subscribe(type, (fact, _process, at) => {
    seen.push({ ...(fact as FactOf<T>), second: Math.floor((at - from) / SECOND) })
  })
  return seen
}

const nodesOf = ({ cluster }: TestCluster) =>
  [...cluster.truth.list('nodes')].map(({ metadata }) => metadata.name).sort()

describe('a shutdown', () => {
  const nodeShutdown = { shutdownGracePeriodSeconds: 30, shutdownGracePeriodCriticalPodsSeconds: 10 }
  const oneNode = (more: Partial<Topology> = { nodeShutdown }) =>
    new TestCluster({ topology: { ...LEAN, nodes: 1, kinds: ['priorityclasses'], ...more } })

  test('stops critical pods once the others have ended, and the machine once those have', () => {
    const world = oneNode().boot(hooked('web', 5), hooked('agent', 3, 'system-node-critical'))
    const [terms, off] = [follow(world, 'term-sent'), follow(world, 'host-crashed')]
    world.cluster.fleet.shutDown('node-0')
    world.run(40 * SECOND)
    expect(terms.map(({ container, second }) => [container, second])).toEqual([
      ['web', 5],
      ['agent', 8],
    ])
    expect(off.map(({ second }) => second)).toEqual([9])
    const ready = findCondition(world.cluster.truth.get('nodes', 'node-0')?.status?.conditions, 'Ready')
    expect(ready).toMatchObject({ status: 'False', message: 'node is shutting down' })
    const failed = world.pods('web').find(({ spec }) => spec.nodeName === 'node-0')
    expect(failed?.status).toMatchObject({ phase: 'Failed', reason: 'Terminated' })
    expect(findCondition(failed?.status?.conditions, 'DisruptionTarget')?.reason).toBe('TerminationByKubelet')
  })

  test('cuts a hook short at the end of its period', () => {
    const world = oneNode().boot(hooked('web', 25), hooked('agent', 3, 'system-node-critical'))
    const stops = follow(world, 'termination-started')
    const terms = follow(world, 'term-sent')
    world.cluster.fleet.shutDown('node-0')
    world.run(40 * SECOND)
    expect(stops.map(({ graceSeconds, second }) => [graceSeconds, second])).toEqual([
      [20, 0],
      [10, 20],
    ])
    expect(terms[0]).toMatchObject({ container: 'web', second: 20 })
  })

  test('is a loss of power where kubelets are not set up for it', () => {
    const world = oneNode({}).boot(hooked('web', 5))
    const terms = follow(world, 'term-sent')
    world.cluster.fleet.shutDown('node-0')
    expect(world.cluster.kernel.isUp('node-0')).toBe(false)
    expect(world.run(10 * SECOND) && terms).toEqual([])
  })
})

describe('an upgrade', () => {
  const more = { nodes: 2, startMicros: 30 * SECOND, forUpgrades: true }
  const topology = { ...LEAN, nodePools: [{ nodes: 2, capacity, more }], kinds: ['poddisruptionbudgets'] }
  const upgrade = { kind: 'upgrade-nodes', nodes: ['node-0', 'node-1'] } as const

  test('with a surge replaces each node by one that has joined before', () => {
    const world = new TestCluster({ topology }).boot(deploymentOf('web', 2), budget(1))
    const [on, off] = [follow(world, 'host-restarted'), follow(world, 'host-crashed')]
    world.step({ ...upgrade, surge: ['node-2', 'node-3'] }).settle()
    expect(world.lastCode).toBe(200)
    expect(nodesOf(world)).toEqual(['node-2', 'node-3'])
    expect(world.readyPods('web')).toHaveLength(2)
    const order = [...on, ...off].toSorted((a, b) => a.second - b.second).map(({ host }) => host)
    expect(order).toEqual(['node-2', 'node-0', 'node-3', 'node-1'])
  })

  test('in place restarts each node, which then takes pods again', () => {
    const world = new TestCluster({ topology }).boot(deploymentOf('web', 2))
    const on = follow(world, 'host-restarted')
    world.step(upgrade).settle()
    expect(on.map(({ host }) => host)).toEqual(['node-0', 'node-1'])
    expect(world.readyPods('web').map(({ spec }) => spec.nodeName)).toEqual(['node-0', 'node-0'])
  })

  test.each([
    { force: false, end: { code: 429, node: 'node-0' }, restarts: 0 },
    { force: true, end: { code: 200 }, restarts: 2 },
  ])('that a budget holds up ends with $end.code if force is $force', ({ force, end, restarts }) => {
    const world = new TestCluster({ topology }).boot(deploymentOf('web', 2), budget(0))
    const on = follow(world, 'host-restarted')
    world.step({ ...upgrade, force, patienceMicros: 10 * SECOND }).settle(300 * SECOND)
    expect(world.facts.at(-1)?.fact).toMatchObject(end)
    expect(on).toHaveLength(restarts)
    expect(world.cluster.truth.get('nodes', 'node-0')?.spec?.unschedulable).toBeUndefined()
  })

  test('is refused if its surge names a machine that runs already', () => {
    const step = { ...upgrade, id: 'w1', atMicros: 0, surge: ['node-1', 'node-3'] }
    expect(upgradeMistakes(completeTopology(topology), [step])).toEqual([
      {
        path: '/workload/0/surge',
        what: '"node-1" is no machine that waits for an upgrade',
        mend: 'use node-2, node-3',
      },
    ])
  })
})

describe('the autoscaler', () => {
  const more = { nodes: 1, startMicros: 20 * SECOND, scaleDown: { leastNodes: 1, unneededMicros: 60 * SECOND } }
  const shrinking = () =>
    new TestCluster({
      topology: { ...LEAN, nodePools: [{ nodes: 2, capacity, more }], kinds: ['poddisruptionbudgets'] },
    })
  const web = deploymentOf('web', 2)
  const using = (cpu: string) => deploymentOf('web', 2, { resources: { requests: { cpu } } })
  const scratch = { volumes: [{ name: 'scratch', emptyDir: {} }] }
  const PREFIX = 'cluster-autoscaler.kubernetes.io/safe-to-evict'

  test('removes a node that it has not needed for long enough, and starts it again for pods without room', () => {
    const world = shrinking().boot(using('1500m'))
    expect(nodesOf(world.run(30 * SECOND))).toHaveLength(2)
    expect(nodesOf(world.run(60 * SECOND))).toHaveLength(1)
    expect(world.readyPods('web')).toHaveLength(2)
    world.step({ kind: 'scale', namespace: 'default', deployment: 'web', replicas: 6 }).run(50 * SECOND)
    expect(nodesOf(world)).toHaveLength(3)
    expect(world.readyPods('web')).toHaveLength(6)
  })

  test.each([
    { keeps: 'half of a node is requested', objects: [using('2')], reasons: [] },
    { keeps: 'pods have an emptyDir', objects: [withPod(web, scratch)], reasons: ['local-storage'] },
    { keeps: 'pods say so', objects: [withPod(web, {}, { [PREFIX]: 'false' })], reasons: ['annotation'] },
    { keeps: 'a budget lets no pod go', objects: [web, budget(0)], reasons: ['budget'] },
    {
      keeps: 'pods fit nowhere else',
      objects: [deploymentOf('web', 2, { ports: [{ name: 'http', containerPort: 8080, hostPort: 80 }] })],
      reasons: ['no-room'],
    },
  ])('keeps nodes if $keeps', ({ objects, reasons }) => {
    const world = shrinking()
    const kept = follow(world, 'machine-kept')
    expect(nodesOf(world.boot(...objects).run(90 * SECOND))).toHaveLength(2)
    expect([...new Set(kept.map(({ reason }) => reason))]).toEqual(reasons)
  })

  test('removes a node whose pods call their emptyDir expendable', () => {
    const world = shrinking().boot(withPod(web, scratch, { [`${PREFIX}-local-volumes`]: 'scratch' }))
    expect(nodesOf(world.run(90 * SECOND))).toHaveLength(1)
  })
})
