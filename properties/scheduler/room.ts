/** A plain model of which pods fit on which nodes, from the stored objects: requests, node selectors, taints and cordons. */
import type { Cluster } from '../../src/cluster/index.ts'
import {
  countedIn,
  countedRequests,
  isConditionTrue,
  isPodTerminal,
  type Labels,
  milliValue,
  type Node,
  type Pod,
  podRequests,
  type Taint,
  wholeValue,
} from '../../src/objects/index.ts'
import { rulesAllow } from './rules.ts'

export function priorityOf({ spec }: Pod): number {
  return spec.priority ?? 0
}

/** The pods that take up room, by node. */
export function podsByNode(cluster: Cluster): ReadonlyMap<string, readonly Pod[]> {
  const found = new Map<string, Pod[]>()
  for (const pod of cluster.truth.list('pods')) {
    const { nodeName } = pod.spec
    if (nodeName === undefined || isPodTerminal(pod)) continue
    const pods = found.get(nodeName)
    if (pods === undefined) found.set(nodeName, [pod])
    else pods.push(pod)
  }
  return found
}

/** True for a pod that any node with enough room can take, apart from its selector and the node's taints. */
export function isPlain({ spec }: Pod): boolean {
  const { affinity, topologySpreadConstraints, volumes = [], containers, nodeName, schedulingGates = [] } = spec
  if (affinity !== undefined || topologySpreadConstraints !== undefined || nodeName !== undefined) return false
  if (schedulingGates.length > 0 || volumes.some((volume) => 'persistentVolumeClaim' in (volume as object)))
    return false
  return !containers.some(({ ports = [] }) => ports.some(({ hostPort = 0 }) => hostPort !== 0))
}

/**
 * A node for the pod beside the placed ones. A plain pod may take the room of pods with a lower priority. `by`: `room` leaves out the
 * rules of `rules.ts`.
 */
export function placeFor(cluster: Cluster, pod: Pod, placed: readonly Pod[], by: 'rules' | 'room'): string | undefined {
  const { truth, topology } = cluster
  const preempts =
    topology.kinds?.includes('priorityclasses') === true && isPlain(pod) && pod.spec.preemptionPolicy !== 'Never'
  const staying = preempts ? placed.filter((other) => priorityOf(other) >= priorityOf(pod)) : placed
  for (const node of truth.list('nodes')) {
    const { name } = node.metadata
    if (cluster.isLost(name) || !cluster.hasStarted(name)) continue
    const others = staying.filter(({ spec }) => spec.nodeName === name)
    if (fits(pod, node, others) && (by === 'room' || rulesAllow(truth, pod, node, staying))) return name
  }
  return undefined
}

/** Whether a plain pod fits on the node beside these others. */
export function fits(pod: Pod, node: Node, others: readonly Pod[]): boolean {
  if (!isOpenTo(pod, node)) return false
  const all = [...others, pod]
  const allocatable = node.status?.allocatable ?? {}
  if (all.length > wholeValue(allocatable.pods ?? '0')) return false
  const requests = all.map(({ spec }) => podRequests(spec))
  const milliCpu = requests.reduce((sum, request) => sum + request.milliCpu, 0)
  const memoryBytes = requests.reduce((sum, request) => sum + request.memoryBytes, 0)
  if (milliCpu > milliValue(allocatable.cpu ?? '0') || memoryBytes > wholeValue(allocatable.memory ?? '0')) return false
  const offered = countedIn(allocatable)
  for (const name of countedRequests(pod.spec).keys()) {
    const taken = all.reduce((sum, { spec }) => sum + (countedRequests(spec).get(name) ?? 0), 0)
    if (taken > (offered.get(name) ?? 0)) return false
  }
  return true
}

function isOpenTo({ spec }: Pod, { metadata, spec: node, status }: Node): boolean {
  if (node.unschedulable === true || metadata.deletionTimestamp !== undefined) return false
  if (!isConditionTrue(status?.conditions, 'Ready')) return false
  const labels: Labels = metadata.labels ?? {}
  for (const name in spec.nodeSelector) if (labels[name] !== spec.nodeSelector[name]) return false
  return (node.taints ?? []).every((taint) => taint.effect === 'PreferNoSchedule' || tolerates(spec, taint))
}

function tolerates({ tolerations = [] }: Pod['spec'], taint: Taint): boolean {
  return tolerations.some(({ key = '', operator = 'Equal', value = '', effect }) => {
    if (effect !== undefined && effect !== taint.effect) return false
    if (key !== '' && key !== taint.key) return false
    return operator === 'Exists' || (key !== '' && value === (taint.value ?? ''))
  })
}
