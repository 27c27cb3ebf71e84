/** A Job counts each finished pod once, and runs no more pods than its parallelism. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, type ProcessId, SECOND } from '../../src/kernel/index.ts'
import {
  completionIndexOf,
  hasIndex,
  isIndexed,
  isJobFinished,
  isPodTerminal,
  isTracked,
  type Job,
  type Pod,
  parseIntervals,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { CONTROLLER_LEASE, onFact } from '../define.ts'
import { onUnansweredCreation } from './unanswered.ts'
import { UnlistedPods } from './unlisted-pods.ts'

/** A trial that has come to rest continues for this long after the last change of a Job, to see how the Job ends. */
const PATIENCE: Micros = 45 * SECOND

/** The pods of one Job so far, by uid. */
interface Pods {
  readonly all: Set<string>
  /** The pods that have succeeded, with their index in an indexed Job. */
  readonly succeeded: Map<string, number | undefined>
  /** The pods whose finalizer was removed, with the revision of the removal. */
  readonly released: Map<string, number>
  /** Pods that the present leader may count again: its first list of pods still showed them with their finalizers. */
  recountable: number
  /** The pods that may count both as failed and as succeeded. */
  twofold: number
}

export const jobCountsOnce: PropertyDefinition = {
  id: 'job-counts-each-pod-once',
  mode: 'always',
  claim: 'a Job counts each of its pods once',
  except:
    'for pods without their finalizer that were missing in the first list of a new leader, and pods of an index that succeed while they are deleted',
  source: 'kubernetes pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers), v1.33; KEP-2307',
  trigger: 'a Job has counted a pod',
  catches: ['job-counts-pod-twice'],
  monitor(cluster, report) {
    if (!servesJobs(cluster)) return {}
    const jobs = new Map<string, Pods>()
    const unfinished = new Map<string, Micros>()
    const podsOf = (uid: string): Pods => {
      const known = jobs.get(uid) ?? {
        all: new Set(),
        succeeded: new Map(),
        released: new Map(),
        recountable: 0,
        twofold: 0,
      }
      jobs.set(uid, known)
      return known
    }
    cluster.truth.onChange('pods', ({ revision, previous, current }) => {
      const pod = current ?? previous
      const owner = jobOf(pod)
      if (pod === undefined || owner === undefined) return
      const pods = podsOf(owner)
      const uid = pod.metadata.uid as string
      pods.all.add(uid)
      // As upstream, an index is done by a pod that succeeds while it is deleted, although that pod has been counted as failed.
      const succeeds = pod.status?.phase === 'Succeeded' && !pods.succeeded.has(uid)
      if (succeeds && pod.metadata.deletionTimestamp !== undefined && completionIndexOf(pod) !== undefined)
        pods.twofold++
      if (pod.status?.phase === 'Succeeded') pods.succeeded.set(uid, completionIndexOf(pod))
      if ((current === undefined || !isTracked(current)) && !pods.released.has(uid)) pods.released.set(uid, revision)
      if (unfinished.has(owner)) unfinished.set(owner, cluster.kernel.now)
    })
    onFirstPods(cluster, (listed) => {
      for (const pods of jobs.values())
        pods.recountable += [...pods.released.values()].filter((revision) => revision > listed).length
    })
    cluster.truth.onChange('jobs', ({ key, previous, current }) => {
      const uid = (current ?? previous)?.metadata.uid as string
      if (current === undefined || isJobFinished(current) || current.spec.suspend === true) unfinished.delete(uid)
      else unfinished.set(uid, cluster.kernel.now)
      const status = current?.status
      if (current === undefined || status === undefined || status === previous?.status) return
      const { succeeded = 0, failed = 0, uncountedTerminatedPods: uncounted = {} } = status
      const done = succeeded + (uncounted.succeeded?.length ?? 0)
      const ended = done + failed + (uncounted.failed?.length ?? 0)
      if (ended > 0) report.reached()
      const pods = podsOf(uid)
      const fail = (shape: string, message: string) => report.fail({ subject: key, shape, message })
      const { size } = pods.succeeded
      if (done > size + pods.recountable)
        fail('too-many-completions', `the Job reports ${done} completions, and ${size} of its pods have succeeded`)
      else if (ended > pods.all.size + pods.recountable + pods.twofold)
        fail('too-many-ended', `the Job reports ${ended} pods that have ended, and had ${pods.all.size} pods`)
      else if (isIndexed(current.spec)) {
        const index = unbacked(current, pods)
        if (index !== undefined) fail('index-not-done', `index ${index} is reported as completed without a success`)
      }
    })
    return {
      isWaiting(limit) {
        for (const changedAt of unfinished.values())
          if (changedAt + PATIENCE > cluster.kernel.now && changedAt + PATIENCE <= limit) return true
        return false
      },
    }
  },
}

/** Finds an index that the Job reports as completed although no pod has completed it. */
function unbacked({ spec, status }: Job, pods: Pods): number | undefined {
  const { completions = 0 } = spec
  const done = new Set(pods.succeeded.values())
  const reported = parseIntervals(status?.completedIndexes, completions)
  for (let index = 0; index < completions; index++) if (hasIndex(reported, index) && !done.has(index)) return index
  return undefined
}

/** Calls `listener` with the version of the first list of pods that each new leader gets. */
function onFirstPods(cluster: Cluster, listener: (revision: number) => void): void {
  let beginner: ProcessId | undefined
  onFact(cluster, 'leader-started', ({ lease }, _at, process) => {
    if (lease === CONTROLLER_LEASE) beginner = process
  })
  onFact(cluster, 'reflector-list', ({ resource, resourceVersion }, _at, process) => {
    if (resource !== 'pods' || process !== beginner) return
    beginner = undefined
    listener(Number(resourceVersion))
  })
}

export const jobNeverTooManyPods: PropertyDefinition = {
  id: 'job-never-too-many-pods',
  mode: 'always',
  claim: 'a Job never has more active pods than its parallelism',
  except:
    'for pods that its controller could not know of: creations without a response, and pods missing in its first list; and while controller managers change or are disturbed',
  source: 'kubernetes pkg/controller/job/job_controller.go (manageJob), v1.33; KEP-3939',
  trigger: 'a Job got a pod',
  catches: ['planted-hasty-jobs'],
  monitor(cluster, report) {
    if (!servesJobs(cluster)) return {}
    /** Revisions at which pods were created, by uid of the Job and key of the pod. */
    const atWork = new Map<string, Map<string, number>>()
    const allowed = new Map<string, { readonly most: number; readonly countsTerminating: boolean }>()
    const unlisted = new UnlistedPods(cluster, atWork)
    let unanswered = 0
    onUnansweredCreation(cluster, 'pods', () => unanswered++)
    cluster.truth.onChange('jobs', ({ current }) => {
      if (current === undefined) return
      const uid = current.metadata.uid as string
      const { parallelism = 1, podReplacementPolicy } = current.spec
      const most = Math.max(parallelism, allowed.get(uid)?.most ?? 0)
      allowed.set(uid, { most, countsTerminating: podReplacementPolicy === 'Failed' })
    })
    cluster.truth.onChange('pods', ({ key, revision, previous, current }) => {
      const owner = jobOf(current ?? previous)
      const job = owner === undefined ? undefined : allowed.get(owner)
      if (owner === undefined || job === undefined) return
      const pods = atWork.get(owner) ?? new Map<string, number>()
      atWork.set(owner, pods)
      const isLeaving = current?.metadata.deletionTimestamp !== undefined && !job.countsTerminating
      if (current === undefined || isPodTerminal(current) || isLeaving) {
        pods.delete(key)
        return
      }
      if (previous !== undefined) return
      pods.set(key, revision)
      report.reached()
      const limit = job.most + unanswered + unlisted.of(owner)
      if (pods.size <= limit || !cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({
        subject: key,
        shape: 'too-many-pods',
        message: `${pods.size} pods are at work for one Job that allows ${job.most} at once`,
      })
    })
    return {}
  },
}

function servesJobs({ topology }: Cluster): boolean {
  return topology.kinds?.includes('jobs') === true
}

/** The uid of the Job that controls the pod. */
function jobOf(pod: Pod | undefined): string | undefined {
  return pod?.metadata.ownerReferences?.find(({ controller, kind }) => controller === true && kind === 'Job')?.uid
}
