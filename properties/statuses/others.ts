/** Budgets, quotas, nodes, volumes and namespaces agree with the objects that they are about. Follows the API reference of each kind. */
import { servedBy, type Truth } from '../../src/cluster/index.ts'
import {
  claimKeysOf,
  findCondition,
  isPodReady,
  isPodTerminal,
  type KubeObject,
  milliValue,
  type Pod,
  podRequests,
  SCALABLE_WORKLOADS,
  scaledCount,
  selectorMatches,
} from '../../src/objects/index.ts'
import { subjectOf } from '../system/blocked.ts'
import { type Audit, isLive, wrongCounts } from './counts.ts'

type Sized = { readonly spec: { readonly replicas?: number } }

function podsBeside(truth: Truth, { metadata }: KubeObject): readonly Pod[] {
  return [...truth.list('pods')].filter((pod) => pod.metadata.namespace === metadata.namespace)
}

/** True if the pod belongs to a workload whose size is not zero. */
function isWanted(truth: Truth, { metadata: { namespace, ownerReferences: [owner] = [] } }: Pod): boolean {
  const resource = SCALABLE_WORKLOADS.find(({ kind }) => kind === owner?.kind)?.resource
  const workload = resource && (truth.get(resource, `${namespace}/${owner?.name}`) as Sized | undefined)
  return workload !== undefined && workload.spec.replicas !== 0
}

const budgets: Audit = function* ({ truth }) {
  for (const budget of [...truth.list('poddisruptionbudgets')].filter(isLive)) {
    const { spec, status, metadata } = budget
    // The controller cannot count pods whose owners it does not find, and an eviction that failed holds its place for two minutes.
    if (findCondition(status?.conditions, 'DisruptionAllowed')?.reason === 'SyncFailed') continue
    const pods = podsBeside(truth, budget).filter((pod) => selectorMatches(spec.selector, pod.metadata.labels))
    const live = pods.filter(isLive)
    const evicted = Object.keys(status?.disruptedPods ?? {})
    if (live.some((pod) => evicted.includes(pod.metadata.name))) continue
    if (evicted.length > 0) yield `${subjectOf(budget)} lists ${evicted[0]} in disruptedPods, which has left`
    const { expectedPods = 0 } = status ?? {}
    const { minAvailable = 0, maxUnavailable } = spec
    // A change of a workload's size does not wake the controller, so only a count of none is certainly wrong.
    if (expectedPods === 0 && maxUnavailable !== undefined && live.some((pod) => isWanted(truth, pod)))
      yield `${subjectOf(budget)} selects pods of a workload, and expects none`
    const desiredHealthy =
      maxUnavailable === undefined
        ? scaledCount(minAvailable, expectedPods, 'up')
        : Math.max(0, expectedPods - scaledCount(maxUnavailable, expectedPods, 'up'))
    const { length: currentHealthy } = live.filter(isPodReady)
    yield* wrongCounts(budget, {
      observedGeneration: metadata.generation ?? 0,
      currentHealthy,
      desiredHealthy,
      disruptionsAllowed: expectedPods === 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy),
      ...(typeof spec.minAvailable === 'number' ? { expectedPods: pods.length } : {}),
    })
  }
}

const quotas: Audit = function* ({ truth }) {
  for (const quota of [...truth.list('resourcequotas')].filter(isLive)) {
    const pods = podsBeside(truth, quota).filter((pod) => !isPodTerminal(pod))
    // A pod stops counting at the end of its grace period, and nothing wakes the controller then.
    if (quota.spec?.scopes !== undefined || quota.spec?.scopeSelector !== undefined || !pods.every(isLive)) continue
    const milliCpu = pods.reduce((sum, { spec }) => sum + podRequests(spec).milliCpu, 0)
    const used = { pods: pods.length * 1_000, 'requests.cpu': milliCpu, cpu: milliCpu }
    for (const [name, milli] of Object.entries(used)) {
      const reported = quota.status?.used?.[name]
      if (reported !== undefined && milliValue(reported) !== milli)
        yield `${subjectOf(quota)}: status.used.${name} is ${reported}, and should be ${milli / 1_000}`
    }
  }
}

/** The taints that stand for conditions: key, condition, and the status with which the node has the taint. */
const CONDITION_TAINTS = [
  ['not-ready', 'Ready', 'False'],
  ['unreachable', 'Ready', 'Unknown'],
  ['memory-pressure', 'MemoryPressure', 'True'],
  ['disk-pressure', 'DiskPressure', 'True'],
  ['pid-pressure', 'PIDPressure', 'True'],
] as const

const nodes: Audit = function* (cluster) {
  const { truth } = cluster
  for (const node of truth.list('nodes')) {
    const { spec, status, metadata } = node
    const wanted = CONDITION_TAINTS.map(
      ([name, type, value]) => [name, findCondition(status?.conditions, type)?.status === value] as const,
    )
    for (const [name, isWanted] of [...wanted, ['unschedulable', spec.unschedulable === true] as const])
      if ((spec.taints ?? []).some(({ key }) => key === `node.kubernetes.io/${name}`) !== isWanted)
        yield `${subjectOf(node)} ${isWanted ? 'lacks' : 'still has'} the taint ${name}`
    if (cluster.isUnhealed(metadata.name)) continue
    const { volumesInUse = [], volumesAttached = [] } = status ?? {}
    const attachments = [...truth.list('volumeattachments')].filter((one) => one.spec.nodeName === metadata.name)
    if (volumesAttached.length > attachments.length)
      yield `${subjectOf(node)} reports ${volumesAttached.length} attached volumes, and has ${attachments.length}`
    const users = [...truth.list('pods')].filter((pod) => pod.spec.nodeName === metadata.name && !isPodTerminal(pod))
    if (volumesInUse.length > new Set(users.flatMap(claimKeysOf)).size)
      yield `${subjectOf(node)} reports a volume in use that none of its pods has`
  }
  for (const pod of truth.list('pods'))
    if (pod.spec.nodeName !== undefined && truth.get('nodes', pod.spec.nodeName) === undefined && isLive(pod))
      yield `${subjectOf(pod)} is bound to ${pod.spec.nodeName}, which does not exist`
}

const volumes: Audit = function* ({ truth }) {
  for (const volume of truth.list('persistentvolumes')) {
    const { claimRef } = volume.spec
    const claim = truth.get('persistentvolumeclaims', `${claimRef?.namespace}/${claimRef?.name}`)
    const phase = volume.status?.phase
    const isBound = claimRef?.uid !== undefined && claim?.metadata.uid === claimRef.uid
    const possible = claimRef?.uid === undefined ? ['Available'] : isBound ? ['Bound'] : ['Released', 'Failed']
    if (!possible.includes(phase ?? '')) yield `${subjectOf(volume)} is ${phase}, and should be ${possible[0]}`
    else if (!isLive(volume) && phase === 'Available') yield `${subjectOf(volume)} is still being deleted`
  }
}

/** Objects whose only finalizers are those of the garbage collector go, and every namespace has a default account. */
const leftovers: Audit = function* ({ truth, topology }) {
  const kinds = servedBy(topology).all
  const objects = kinds.flatMap(({ resource }) => [...truth.list(resource)] as KubeObject[])
  const owners = new Set(objects.flatMap(({ metadata }) => metadata.ownerReferences ?? []).map(({ uid }) => uid))
  for (const object of objects.filter((one) => !isLive(one))) {
    const { finalizers = [], uid = '' } = object.metadata
    if (finalizers.includes('orphan') || (finalizers.includes('foregroundDeletion') && !owners.has(uid)))
      yield `${subjectOf(object)} still waits for the garbage collector`
  }
  if (topology.kinds?.includes('serviceaccounts') !== true) return
  for (const namespace of [...truth.list('namespaces')].filter(isLive))
    if (truth.get('serviceaccounts', `${namespace.metadata.name}/default`) === undefined)
      yield `${subjectOf(namespace)} has no default ServiceAccount`
}

export const OTHER_AUDITS: readonly Audit[] = [budgets, quotas, nodes, volumes, leftovers]
