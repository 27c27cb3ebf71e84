/** Finds the pods that cannot run whatever the components do, and the objects that wait for these pods. */
import { type Cluster, servedBy, type Truth } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, MINUTE, type Micros } from '../../src/kernel/index.ts'
import {
  claimKeysOf,
  isPodReady,
  isPodTerminal,
  isShared,
  type KubeObject,
  keyOf,
  type Pod,
  parseTime,
  SELECTED_NODE,
} from '../../src/objects/index.ts'
import type { Scenario } from '../../src/trial/scenario/scenario.ts'
import { placeFor } from '../scheduler/room.ts'
import { placedPods, selectsNamespaces } from '../scheduler/rules.ts'

/** Twice the default time for which a node keeps the taint of its pressure. */
const CROWDED_MICROS: Micros = 10 * MINUTE

/** An object as the list of `Cluster.unconverged` names it: `deployment default/web`. */
export function subjectOf(object: KubeObject): string {
  return `${object.kind.toLowerCase()} ${keyOf(object)}`
}

/** "deployment default/web: ..." is about "deployment default/web". */
export function subjectOfGap(gap: string): string {
  return gap.split(' ').slice(0, 2).join(' ').replace(/:$/, '')
}

/** The subjects of the objects, of their owners, and of the owners of these. */
export function withOwners({ truth, topology }: Cluster, objects: readonly KubeObject[]): Set<string> {
  const subjects = new Set<string>()
  const kinds = servedBy(topology).all
  const add = (object: KubeObject | undefined) => {
    if (object === undefined || subjects.has(subjectOf(object))) return
    subjects.add(subjectOf(object))
    for (const { kind, name } of object.metadata.ownerReferences ?? []) {
      const owner = kinds.find((one) => one.kind === kind)
      if (owner !== undefined)
        add(truth.get(owner.resource, owner.namespaced ? `${object.metadata.namespace}/${name}` : name))
    }
  }
  objects.forEach(add)
  return subjects
}

/** The pods for which no node or volume is left, and those whose disk stays with a pod on another node that is lost or has no reason to leave. */
export function blockedPods(cluster: Cluster): readonly Pod[] {
  const { truth } = cluster
  const placed = placedPods(truth)
  const staying = placed.filter(
    (pod) =>
      cluster.isLost(pod.spec.nodeName ?? '') || (isPodReady(pod) && pod.metadata.deletionTimestamp === undefined),
  )
  const isKeptFrom = ({ spec }: Pod, claim: string) =>
    isForOneNode(truth, claim) &&
    staying.some((other) => other.spec.nodeName !== spec.nodeName && claimKeysOf(other).includes(claim))
  return [...truth.list('pods')].filter((pod) => {
    if (isPodReady(pod) || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) return false
    if (pod.spec.nodeName !== undefined)
      return claimKeysOf(pod).some((key) => isKeptFrom(pod, key) || cameTooLate(truth, key, pod))
    if (claimKeysOf(pod).some((key) => findsNoVolume(truth, key))) return true
    return placeFor(cluster, pod, placed, selectsNamespaces(pod) ? 'room' : 'rules') === undefined
  })
}

/** True if the claim has replaced the one with which the pod was scheduled. It waits for a node that no scheduler will choose. */
function cameTooLate(truth: Truth, key: string, pod: Pod): boolean {
  const claim = truth.get('persistentvolumeclaims', key)
  if (claim?.status?.phase !== 'Pending' || claim.metadata.annotations?.[SELECTED_NODE] !== undefined) return false
  const { creationTimestamp = '', ownerReferences } = claim.metadata
  const { volumeBindingMode } = truth.get('storageclasses', claim.spec.storageClassName ?? '') ?? {}
  if (volumeBindingMode !== 'WaitForFirstConsumer' || ownerReferences !== undefined) return false
  return creationTimestamp > (pod.metadata.creationTimestamp ?? '')
}

/** True if the claim's class makes no volumes, and other claims have all that it has. */
function findsNoVolume(truth: Truth, key: string): boolean {
  const claim = truth.get('persistentvolumeclaims', key)
  if (claim?.status?.phase !== 'Pending') return false
  const { storageClassName = '' } = claim.spec
  if (truth.get('storageclasses', storageClassName)?.provisioner !== 'kubernetes.io/no-provisioner') return false
  const volumes = [...truth.list('persistentvolumes')].filter(({ spec }) => spec.storageClassName === storageClassName)
  return volumes.every(({ spec, status }) => status?.phase === 'Bound' && spec.claimRef?.uid !== claim.metadata.uid)
}

function isForOneNode(truth: Truth, claim: string): boolean {
  const volume = truth.get('persistentvolumes', truth.get('persistentvolumeclaims', claim)?.spec.volumeName ?? '')
  return volume !== undefined && !isShared(volume)
}

/** The subjects that wait for these pods: the pods, their owners, and their claims. */
export function waitingFor(cluster: Cluster, pods: readonly Pod[]): Set<string> {
  const subjects = withOwners(cluster, pods)
  for (const key of pods.flatMap(claimKeysOf)) subjects.add(`persistentvolumeclaim ${key}`)
  return subjects
}

/** The subjects that need not reach their desired state at the end: none, unless the scenario says that room is scarce. */
export function excusedByScarcity(cluster: Cluster, scenario: Scenario | undefined): ReadonlySet<string> {
  if (scenario?.scarce !== true) return new Set()
  const waiting = waitingFor(cluster, [...blockedPods(cluster), ...crowdedOut(cluster, scenario)])
  for (const deployment of pausedWithoutSets(cluster)) waiting.add(subjectOf(deployment))
  return waiting
}

/** A paused Deployment makes no ReplicaSet, not even its first. */
export function pausedWithoutSets({ truth }: Cluster): readonly KubeObject[] {
  const paused = [...truth.list('deployments')].filter(({ spec }) => spec.paused === true)
  const owners = new Set([...truth.list('replicasets')].map(({ metadata }) => metadata.ownerReferences?.[0]?.uid))
  return paused.filter(({ metadata }) => !owners.has(metadata.uid))
}

/** Pods that were made long after the last fault and evicted all the same: their workloads use more memory than the nodes have left. */
function crowdedOut({ truth }: Cluster, { durationMicros }: Scenario): readonly Pod[] {
  const late = EPOCH_UNIX_MICROS + durationMicros + CROWDED_MICROS
  return [...truth.list('pods')].filter(
    ({ metadata: { creationTimestamp }, status }) =>
      status?.reason === 'Evicted' && creationTimestamp !== undefined && parseTime(creationTimestamp) > late,
  )
}
