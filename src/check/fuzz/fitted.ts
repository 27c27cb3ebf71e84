/**
 * Fits drawn steps to a project: the machines that replace nodes, the clients, and the waits. A kept scenario is fitted in the same
 * way to manifests that have changed.
 */
import { namesOf, type WorkloadStep, workloadOf } from '../../cluster/index.ts'
import { MINUTE, type Micros, SECOND } from '../../kernel/index.ts'
import type { Scenario } from '../../trial/index.ts'
import { longestStart, longestUnseenStart, patienceFor } from '../observe/rest.ts'
import { clientsFor } from '../occasions/clients.ts'
import { withSuccessors } from '../occasions/replaced-nodes.ts'
import { timeNeeded } from '../occasions/time-needed.ts'
import { runningNodes } from '../subject/cluster.ts'
import { inventoryOf, workloadsOf } from '../subject/subject.ts'
import { slowestOf } from '../subject/ways.ts'
import type { DrawnStep } from './operations.ts'
import type { Programs, Project } from './project.ts'

/** The control plane and quick pods are up by then. */
const UP_MICROS: Micros = 15 * SECOND
const SETTLED_MICROS: Micros = 2 * SECOND
/** Longer than Kubernetes waits before it detaches a disk by force. */
const TIMEOUT_MICROS: Micros = 8 * MINUTE
/** A real machine takes minutes to join, but nothing happens meanwhile. */
const JOIN_MICROS: Micros = 5 * SECOND
/** Requests a second for each client. A pod without a preStop hook loses requests for some hundred milliseconds. */
const RATE = 2

type Fitted = Pick<
  Scenario,
  | 'topology'
  | 'programs'
  | 'objects'
  | 'manifests'
  | 'workload'
  | 'sequence'
  | 'traffic'
  | 'durationMicros'
  | 'accepted'
>

/** The earliest moment for steps and faults. */
export function beginOf({ objects }: Project, programs: Programs): Micros {
  return UP_MICROS + longestStart(workloadsOf(objects), programs)
}

/** Without faults, further replicas of the control plane change nothing for the pods, and double the events of a trial. */
const SINGLE_CONTROL_PLANE = { etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1 }

export interface Drawn {
  readonly programs: Programs
  readonly steps: readonly DrawnStep[]
  readonly isHighlyAvailable: boolean
}

export function fitted(project: Project, { programs, steps: drawn, isHighlyAvailable }: Drawn): Fitted {
  const { objects, origin, accepted } = project
  const inventory = inventoryOf(objects)
  const timeoutMicros = TIMEOUT_MICROS + timeNeeded({ ...inventory, programs, seed: 0 }, 0)
  const atMicros = beginOf(project, programs)
  const { steps, replaced, stopped } = possibleSteps(project, drawn)
  const topology = replaced.length === 0 ? project.topology : withSuccessors(project.topology, replaced, JOIN_MICROS)
  const successors = namesOf(topology).nodes.slice(project.topology.nodes)
  const workload = steps.map((step, index): WorkloadStep => {
    const placed = { ...step, id: `w${index + 1}`, atMicros }
    switch (placed.kind) {
      case 'restart-rollout':
        return { ...placed, token: placed.id }
      case 'drain':
        return { ...placed, timeoutMicros }
      case 'upgrade-nodes': {
        const surge = placed.surge && placed.nodes.flatMap((node) => successors[replaced.indexOf(node)] ?? [])
        return { ...placed, ...(surge && { surge }), patienceMicros: timeoutMicros }
      }
      default:
        return placed
    }
  })
  const unseenMicros = longestUnseenStart(inventory.workloads, programs) + slowestOf(topology.edges)
  const options = { startMicros: atMicros, without: stopped }
  const rate = RATE * Math.max(1, clientsFor(inventory, project.topology, options).length)
  return {
    topology: isHighlyAvailable ? topology : { ...topology, ...SINGLE_CONTROL_PLANE },
    programs,
    objects,
    manifests: origin,
    workload,
    sequence: {
      settledMicros: SETTLED_MICROS + unseenMicros,
      stuckMicros: patienceFor({ objects, programs }),
      timeoutMicros,
    },
    traffic: clientsFor(inventory, project.topology, { ...options, rate }),
    // Each step may wait for the cluster, for evictions and for pods that stop.
    durationMicros: atMicros + 3 * (workload.length + 1) * timeoutMicros,
    ...(accepted.length === 0 ? {} : { accepted }),
  }
}

/**
 * Leaves out steps on workloads and nodes that are not there, or no longer. One machine is never switched off: the clients run on
 * it.
 */
function possibleSteps({ objects, topology }: Project, drawn: readonly DrawnStep[]) {
  const workloads = workloadsOf(objects)
  const nodes = runningNodes(topology)
  const replaced: string[] = []
  const stopped = new Set<string>()
  const isThere = (node: string) => nodes.includes(node) && !replaced.includes(node)
  const steps = drawn.flatMap((step): DrawnStep[] => {
    if ('node' in step) return isThere(step.node) ? [step] : []
    if (step.kind === 'upgrade-nodes') {
      if (!step.nodes.every(isThere) || new Set([...stopped, ...step.nodes]).size >= nodes.length) return []
      for (const node of step.nodes) stopped.add(node)
      if (step.surge !== undefined) replaced.push(...step.nodes)
      return [step]
    }
    const named = workloadOf(step as WorkloadStep)
    if (named === undefined) return [step]
    const found = workloads.find(({ kind, key }) => kind === named.kind && key === `${named.namespace}/${named.name}`)
    if (found === undefined) return []
    return [step.kind === 'scale' ? { ...step, replicas: found.replicas + 1 } : step]
  })
  return { steps, replaced, stopped: [...stopped] }
}
