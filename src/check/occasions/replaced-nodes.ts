/** Nodes that the cluster itself drains, in clusters that do so: an upgrade of one after the other, an autoscaler that shrinks a pool. */
import { SCALE_DOWN_DISABLED } from '../../cluster/fleet/unneeded.ts'
import { type NodePool, namesOf, type Topology, type WorkloadStep } from '../../cluster/index.ts'
import { machinesOf, type NodeMachine } from '../../cluster/machines.ts'
import { MINUTE, type Micros, SECOND } from '../../kernel/index.ts'
import type { Taint } from '../../objects/index.ts'
import { runningNodes } from '../subject/cluster.ts'
import { upgradesOf } from '../subject/node-life.ts'
import type { CheckSubject } from '../subject/subject.ts'
import { nodeShutdown, spotInterruption } from './leaving-nodes.ts'
import { drains, NO_PODS, usedNodes } from './nodes.ts'
import { type Ask, beginsAt, happening, type Occasion, type Start } from './occasion.ts'

const HOST_NAME = 'kubernetes.io/hostname'
/** Keeps a node empty until the pods have their places. */
const NOT_YET: Taint = { key: 'seatrial.dev/not-yet', effect: 'NoSchedule' }
/** The most nodes to upgrade or to remove. One more stays as it is, for the clients. */
const NODES_MAXIMUM = 3
/** From the order of a new machine until it has power, where the user's autoscaler does not say. */
const SURGE_MICROS: Micros = MINUTE
/** The wait for a budget, besides the time that pods need to start. */
const PATIENCE_MICROS: Micros = 2 * MINUTE
/** Requests a second: these runs are long, and a drain has shown the short gaps. */
const RATE = 25
/** The autoscaler looks every 10 s, and waits 5 s before it evicts. */
const NOTICED_MICROS: Micros = 30 * SECOND

export const nodeUpgrade: Occasion = {
  id: 'node-upgrade',
  title: 'upgrade of the nodes',
  isPlanned: true,
  followsSettings: true,
  isFor: (subject) => upgradesOf(subject) !== undefined,
  trialsFor: () => 2,
  runs(subject, start, seed) {
    const running = runningNodes(subject.topology)
    const used = usedNodes(start).filter((node) => running.includes(node))
    if (used.length === 0) return NO_PODS
    const nodes = used.slice(0, Math.min(NODES_MAXIMUM, running.length - 1))
    if (nodes.length === 0) return 'there is only one node'
    const topology = upgradesOf(subject) === 'surge' ? withSuccessors(subject.topology, nodes) : subject.topology
    const surge = namesOf(topology).nodes.slice(subject.topology.nodes)
    const patienceMicros = PATIENCE_MICROS + start.upMicros
    const step: WorkloadStep = {
      id: 'w1',
      atMicros: beginsAt(start),
      kind: 'upgrade-nodes',
      nodes,
      surge,
      patienceMicros,
    }
    const clients = { without: [...nodes, ...surge], rate: RATE }
    const limitMicros = nodes.length * 3 * patienceMicros
    return [
      happening({ ...subject, topology }, start, {
        occasion: 'node-upgrade',
        seed,
        workload: [step],
        clients,
        limitMicros,
      }),
    ]
  },
}

export const scaleDown: Occasion = {
  id: 'scale-down',
  title: 'the autoscaler removes a node',
  isPlanned: true,
  followsSettings: true,
  isFor: ({ topology }) => topology.nodePools?.some(({ more }) => more !== undefined) === true,
  trialsFor: () => 1,
  runs(subject, start, seed) {
    const { nodePools = [] } = subject.topology
    const machines = machinesOf(subject.topology)
    const poolOf = (node: string) => machines[namesOf(subject.topology).nodes.indexOf(node)]?.pool ?? 0
    const running = runningNodes(subject.topology)
    const nodes = usedNodes(start).filter(
      (node) => running.includes(node) && nodePools[poolOf(node)]?.more !== undefined,
    )
    if (nodes.length === 0) return 'no pod runs on a node that the autoscaler may remove'
    return nodes.slice(0, NODES_MAXIMUM).map((node) => {
      const others = running.filter((other) => other !== node && poolOf(other) === poolOf(node))
      return removing(subject, start, seed, node, others)
    })
  },
}

/**
 * A run in which the autoscaler may remove this node, and not the others of its pool. Once the pods are up, the pool has one node more than
 * its least, as after a busy hour.
 */
function removing(subject: CheckSubject, start: Start, seed: number, node: string, others: readonly string[]): Ask {
  const atMicros = beginsAt(start)
  const { nodePools = [], nodes } = subject.topology
  const { capacity, labels, taints, pool: own } = machineOf(subject.topology, node)
  const shrinking = nodePools.map((pool, index): NodePool => {
    const scaleDown = { leastNodes: pool.nodes - 1, unneededMicros: atMicros }
    return index === own && pool.more !== undefined ? { ...pool, more: { ...pool.more, scaleDown } } : pool
  })
  const added: NodePool = { nodes: 1, capacity, labels, taints: [...taints, NOT_YET] }
  const topology = { ...subject.topology, nodes: nodes + 1, nodePools: [...shrinking, added] }
  const kept = { metadata: { annotations: { [SCALE_DOWN_DISABLED]: 'true' } } }
  const patches = [
    ...others.map((name) => ({ name, patch: kept })),
    { name: `node-${nodes}`, patch: { spec: { taints } } },
  ]
  const workload = patches.map(
    (one, index): WorkloadStep => ({
      id: `w${index + 1}`,
      atMicros: start.upMicros,
      kind: 'patch',
      resource: 'nodes',
      ...one,
    }),
  )
  const clients = { without: [node], rate: RATE }
  const ask = happening({ ...subject, topology }, start, { occasion: 'scale-down', seed, workload, clients })
  return { ...ask, options: { ...ask.options, leastMicros: 2 * atMicros + NOTICED_MICROS } }
}

/** The machine of a node, without the host name that it may have. */
function machineOf(topology: Topology, node: string): NodeMachine {
  const machine = machinesOf(topology)[namesOf(topology).nodes.indexOf(node)] as NodeMachine
  const { [HOST_NAME]: _name, ...labels } = machine.labels
  return { ...machine, labels }
}

/** True for the occasions that stop the pods of a node in good order: a pod goes before the next one is there. */
export function evicts(occasion: string): boolean {
  return [drains, nodeUpgrade, scaleDown, spotInterruption, nodeShutdown].some(({ id }) => id === occasion)
}

/** The cluster with a machine for each of these nodes that is like it and in its zone. The other nodes keep their names. */
export function withSuccessors(topology: Topology, nodes: readonly string[], joinMicros?: Micros): Topology {
  const { nodePools = [{ nodes: topology.nodes, capacity: topology.nodeCapacity }] } = topology
  const successors = nodes.map((node): NodePool => {
    const { capacity, labels, taints, pool } = machineOf(topology, node)
    const startMicros = joinMicros ?? nodePools[pool]?.more?.startMicros ?? SURGE_MICROS
    return { nodes: 0, capacity, labels, taints, more: { nodes: 1, startMicros, forUpgrades: true } }
  })
  return { ...topology, nodes: topology.nodes + nodes.length, nodePools: [...nodePools, ...successors] }
}
