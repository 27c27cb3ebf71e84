/** The status of each workload agrees with its pods. Follows the API reference of the kinds in `apps/v1` and `batch/v1`. */
import {
  eligibilityOf,
  findCondition,
  isConditionTrue,
  isJobFinished,
  isPodActive,
  isPodReady,
  isPodTerminal,
  isTracked,
  type KubeObject,
  type LabelSelector,
  labelsInclude,
  type Pod,
  REVISION_HASH_LABEL,
  selectorMatches,
  targetNodeOf,
} from '../../src/objects/index.ts'
import { subjectOf } from '../system/blocked.ts'
import { type Audit, byController, controllerOf, isAvailable, isLive, wrongCounts } from './counts.ts'

const replicaSets: Audit = function* ({ truth, kernel }) {
  const podsOf = byController(truth.list('pods'))
  for (const set of [...truth.list('replicasets'), ...truth.list('replicationcontrollers')].filter(isLive)) {
    const { spec, metadata } = set
    const pods = podsOf(metadata.uid).filter(isPodActive)
    yield* wrongCounts(set, {
      observedGeneration: metadata.generation ?? 0,
      replicas: pods.length,
      fullyLabeledReplicas: pods.filter((pod) => labelsInclude(spec.template.metadata?.labels, pod.metadata.labels))
        .length,
      readyReplicas: pods.filter(isPodReady).length,
      availableReplicas: pods.filter((pod) => isAvailable(pod, spec.minReadySeconds, kernel.now)).length,
    })
    const selector = set.kind === 'ReplicaSet' ? set.spec.selector : { matchLabels: set.spec.selector }
    yield* wronglyOwned(set, selector, pods, podsOf(undefined).filter(isPodActive))
    if (pods.length === spec.replicas && isConditionTrue(set.status?.conditions, 'ReplicaFailure'))
      yield `${subjectOf(set)} has all its pods, and still has the condition ReplicaFailure`
  }
}

/** A controller adopts the objects that its selector matches, and releases the others. */
function* wronglyOwned(
  owner: KubeObject,
  selector: LabelSelector,
  owned: readonly KubeObject[],
  orphans: readonly KubeObject[],
): Generator<string> {
  const matches = ({ metadata }: KubeObject) =>
    metadata.namespace === owner.metadata.namespace && selectorMatches(selector, metadata.labels)
  const stray = owned.filter(isLive).find((object) => !matches(object))
  if (stray !== undefined) yield `${subjectOf(owner)} owns ${stray.metadata.name}, which its selector does not match`
  const orphan = orphans.filter(isLive).find(matches)
  if (orphan !== undefined) yield `${subjectOf(owner)} has not adopted ${orphan.metadata.name}`
}

const deployments: Audit = function* ({ truth }) {
  const setsOf = byController(truth.list('replicasets'))
  for (const deployment of [...truth.list('deployments')].filter(isLive)) {
    const { spec, status, metadata } = deployment
    const sets = setsOf(metadata.uid)
    const sum = (name: 'replicas' | 'readyReplicas' | 'availableReplicas') =>
      sets.reduce((total, set) => total + (set.status?.[name] ?? 0), 0)
    yield* wrongCounts(deployment, {
      replicas: sum('replicas'),
      readyReplicas: sum('readyReplicas'),
      availableReplicas: sum('availableReplicas'),
    })
    yield* wronglyOwned(deployment, spec.selector, sets, setsOf(undefined))
    const counts = [status?.replicas, status?.updatedReplicas, status?.availableReplicas]
    if (spec.paused === true || counts.some((count = 0) => count !== spec.replicas)) continue
    yield* wrongCounts(deployment, { unavailableReplicas: 0 })
    for (const type of ['Available', 'Progressing'])
      if (findCondition(status?.conditions, type)?.status === 'False')
        yield `${subjectOf(deployment)} is rolled out, and its condition ${type} is False`
  }
}

const daemonSets: Audit = function* (cluster) {
  const { truth, kernel } = cluster
  const podsOf = byController(truth.list('pods'))
  for (const set of [...truth.list('daemonsets')].filter(isLive)) {
    const { spec, metadata } = set
    const pods = podsOf(metadata.uid)
    const byNode = new Map(pods.map((pod) => [targetNodeOf(pod), pod]))
    yield* wronglyOwned(set, spec.selector, pods, podsOf(undefined))
    // Of two pods on one node the status counts the older one.
    if (byNode.size < pods.length) continue
    const nodes = [...truth.list('nodes')]
    const desired = nodes.filter((node) => eligibilityOf(spec.template.spec, node).runs)
    // A change of a node wakes the controller only if a pod has to come or go.
    if (nodes.some((node) => !desired.includes(node) && eligibilityOf(spec.template.spec, node).stays)) continue
    const podsOn = (some: typeof nodes) => some.flatMap((node) => byNode.get(node.metadata.name) ?? [])
    const scheduled = podsOn(desired)
    yield* wrongCounts(set, {
      desiredNumberScheduled: desired.length,
      currentNumberScheduled: scheduled.length,
      numberMisscheduled: podsOn(nodes).length - scheduled.length,
      numberReady: scheduled.filter(isPodReady).length,
      numberAvailable: scheduled.filter((pod) => isAvailable(pod, spec.minReadySeconds, kernel.now)).length,
    })
  }
}

const statefulSets: Audit = function* ({ truth, kernel }) {
  const podsOf = byController(truth.list('pods'))
  for (const set of [...truth.list('statefulsets')].filter(isLive)) {
    const { spec, status, metadata } = set
    const pods = podsOf(metadata.uid)
    // The controller ends a pass early while it waits for a pod.
    if (!pods.every((pod) => isLive(pod) && isPodReady(pod))) continue
    const updated = pods.filter((pod) => revisionOf(pod) === status?.updateRevision)
    yield* wrongCounts(set, {
      replicas: pods.length,
      readyReplicas: pods.length,
      availableReplicas: pods.filter((pod) => isAvailable(pod, spec.minReadySeconds, kernel.now)).length,
      updatedReplicas: updated.length,
    })
    const isRolledOut = spec.updateStrategy?.type === 'RollingUpdate' && updated.length === spec.replicas
    if (isRolledOut && pods.length === updated.length && status?.currentRevision !== status?.updateRevision)
      yield `${subjectOf(set)} is rolled out, and its currentRevision is not its updateRevision`
  }
}

function revisionOf({ metadata }: Pod): string | undefined {
  return metadata.labels?.[REVISION_HASH_LABEL]
}

/** DaemonSets and StatefulSets keep the revisions that are in use, and `revisionHistoryLimit` others. */
const revisions: Audit = function* ({ truth }) {
  const podsOf = byController(truth.list('pods'))
  const revisionsOf = byController(truth.list('controllerrevisions'))
  for (const set of [...truth.list('daemonsets'), ...truth.list('statefulsets')].filter(isLive)) {
    const { uid } = set.metadata
    const { length: kept } = revisionsOf(uid).filter(isLive)
    const pods = podsOf(uid)
    if (pods.length === 0 || !pods.every((pod) => isLive(pod) && isPodReady(pod))) continue
    // The newest revision need not have a pod, nor the current one of a StatefulSet.
    const used = new Set(pods.map(revisionOf)).size + (set.kind === 'StatefulSet' ? 2 : 1)
    if (kept > used + (set.spec.revisionHistoryLimit ?? 10))
      yield `${subjectOf(set)} has ${kept} revisions, and its revisionHistoryLimit is ${set.spec.revisionHistoryLimit}`
  }
}

const jobs: Audit = function* ({ truth }) {
  const podsOf = byController(truth.list('pods'))
  const all = [...truth.list('jobs')]
  for (const job of all.filter((one) => isLive(one) && one.spec.managedBy === undefined)) {
    const active = podsOf(job.metadata.uid).filter(isPodActive)
    if (isJobFinished(job)) {
      yield* wrongCounts(job, { active: 0, ready: 0 })
      continue
    }
    yield* wrongCounts(job, { active: active.length, ready: active.filter(isPodReady).length })
    const { succeeded = [], failed = [] } = job.status?.uncountedTerminatedPods ?? {}
    if (succeeded.length + failed.length > 0) yield `${subjectOf(job)} has pods in uncountedTerminatedPods`
  }
  const uids = new Set(all.map(({ metadata }) => metadata.uid))
  for (const pod of truth.list('pods'))
    if (isTracked(pod) && isPodTerminal(pod) && !uids.has(controllerOf(pod)))
      yield `${subjectOf(pod)} has the finalizer of a Job, and no Job`
}

const cronJobs: Audit = function* ({ truth }) {
  const jobsOf = byController(truth.list('jobs'))
  for (const cronJob of [...truth.list('cronjobs')].filter(isLive)) {
    const { spec, status, metadata } = cronJob
    const own = jobsOf(metadata.uid)
    const over = status?.active?.find(({ uid }) => !own.some((job) => job.metadata.uid === uid && !isJobFinished(job)))
    if (
      over !== undefined &&
      own.concat(jobsOf(undefined)).every((job) => job.metadata.uid !== over.uid || isJobFinished(job))
    )
      yield `${subjectOf(cronJob)} lists ${over.name} as active, which is over`
    const limits = { Complete: spec.successfulJobsHistoryLimit ?? 3, Failed: spec.failedJobsHistoryLimit ?? 1 }
    for (const [type, limit] of Object.entries(limits)) {
      const { length: kept } = own.filter((job) => isLive(job) && isConditionTrue(job.status?.conditions, type))
      if (kept > limit) yield `${subjectOf(cronJob)} keeps ${kept} Jobs that are ${type}, and its limit is ${limit}`
    }
  }
}

export const WORKLOAD_AUDITS: readonly Audit[] = [
  replicaSets,
  deployments,
  daemonSets,
  statefulSets,
  revisions,
  jobs,
  cronJobs,
]
