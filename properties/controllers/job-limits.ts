/** A Job ends when its limits say so, not before and not after, and stays as it ended. */
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  completionIndexOf,
  findCondition,
  isConditionTrue,
  isJobFinished,
  isPodActive,
  type Job,
  keyOf,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, controllersWorkSince, seconds } from '../define.ts'
import { controllerOf, isLive } from '../statuses/counts.ts'

/** The controller gathers the news of pods for a second, and times in a status are whole seconds. */
const SLACK_MICROS: Micros = 3 * SECOND

/** The history of one Job. Limits are the least and the most that it has had, since its controller may act on any of them. */
interface Course {
  /** The time at which the Job was made, or at which its controller last reported it resumed. */
  activeSince: Micros
  /** The time at which the Job was suspended or ended. It gets no pods from then on. */
  closedSince: Micros | undefined
  leastBackoffLimit: number
  leastDeadlineMicros: Micros
  changedAt: Micros
}

/** The reason for which the Job ends, from the moment that this is decided. */
export function endOf(job: Job | undefined): string | undefined {
  for (const type of ['FailureTarget', 'Failed', 'SuccessCriteriaMet', 'Complete']) {
    const condition = findCondition(job?.status?.conditions, type)
    if (condition?.status === 'True') return condition.reason ?? type
  }
  return undefined
}

function isSuspended(job: Job | undefined): boolean {
  return isConditionTrue(job?.status?.conditions, 'Suspended')
}

function deadlineOf({ spec }: Job): Micros {
  return (spec.activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * SECOND
}

export const jobsKeepTheirLimits: PropertyDefinition = {
  id: 'jobs-keep-their-limits',
  mode: 'always',
  claim:
    'a Job ends by its completions, its backoffLimit and its deadline, stays as it ended, and gets no pod while it is suspended, after its end or for a busy index',
  except: 'for times, while the cluster is disturbed or after clocks were wrong',
  source: 'documentation "Jobs": "Job termination and cleanup", "Suspending a Job", "Completion mode"',
  trigger: 'a Job has ended',
  catches: ['planted-tireless-jobs'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    if (cluster.topology.kinds?.includes('jobs') !== true) return {}
    const courses = new Map<string | undefined, Course>()
    const fail = (job: Job, shape: string, text: string) =>
      report.fail({ subject: `job ${keyOf(job)}`, shape, message: `job ${keyOf(job)} ${text}` })

    /** Fails if the Job is unchanged after this time, and has not ended. */
    const expectEnd = (job: Job, course: Course, micros: Micros, shape: string, text: string) => {
      const since = kernel.now
      afterwards(cluster, micros + SLACK_MICROS, () => {
        const stored = truth.get('jobs', keyOf(job))
        if (stored === undefined || stored.metadata.uid !== job.metadata.uid || !isLive(stored)) return
        if (course.changedAt > since || endOf(stored) !== undefined || calm.wereClocksSet) return
        if (controllersWorkSince(cluster, since)) fail(job, shape, text)
      })
    }

    const judgeEnd = (job: Job, course: Course) => {
      report.reached()
      const { spec, status } = job
      const counted = (name: 'failed' | 'succeeded') =>
        (status?.[name] ?? 0) + (status?.uncountedTerminatedPods?.[name]?.length ?? 0)
      const reason = endOf(job)
      const activeFor = kernel.now - course.activeSince
      if (reason === 'DeadlineExceeded' && !calm.wereClocksSet && activeFor + SLACK_MICROS < course.leastDeadlineMicros)
        fail(job, 'early-deadline', `has failed by its deadline after ${seconds(activeFor)}`)
      const countsPods = spec.template.spec.restartPolicy === 'Never'
      if (reason === 'BackoffLimitExceeded' && countsPods && counted('failed') <= course.leastBackoffLimit)
        fail(job, 'early-failure', `has failed by its backoffLimit after ${counted('failed')} failures`)
      if (
        reason === 'CompletionsReached' &&
        counted('succeeded') < (spec.completions ?? 1) &&
        job.metadata.generation === 1
      )
        fail(job, 'early-success', `is complete with ${counted('succeeded')} of ${spec.completions ?? 1} completions`)
    }

    truth.onChange('jobs', ({ previous, current: job }) => {
      if (job === undefined || job.spec.managedBy !== undefined) return
      const { spec, status, metadata } = job
      const { backoffLimit = 6 } = spec
      const course = courses.get(metadata.uid) ?? newCourse(kernel.now)
      courses.set(metadata.uid, course)
      course.leastBackoffLimit = Math.min(course.leastBackoffLimit, backoffLimit)
      course.leastDeadlineMicros = Math.min(course.leastDeadlineMicros, deadlineOf(job))
      const hasEnded = endOf(job) !== undefined
      course.closedSince = spec.suspend === true || hasEnded ? (course.closedSince ?? kernel.now) : undefined
      if (previous?.metadata.generation !== metadata.generation) {
        course.changedAt = kernel.now
        if (spec.suspend !== true && spec.activeDeadlineSeconds !== undefined)
          expectEnd(job, course, deadlineOf(job), 'late-deadline', 'goes on after its activeDeadlineSeconds')
      }
      // As upstream, the sync that finds a Job resumed still holds its deadline against the former start.
      if (isSuspended(previous) && !isSuspended(job) && !hasEnded) course.activeSince = kernel.now
      const { failed = 0, succeeded = 0 } = status ?? {}
      const before = previous?.status ?? {}
      if (failed > backoffLimit && failed > (before.failed ?? 0))
        expectEnd(job, course, 0, 'late-failure', `goes on after ${failed} failures, with backoffLimit ${backoffLimit}`)
      if (previous === undefined) return
      if (isJobFinished(previous) && !isJobFinished(job)) fail(job, 'revived', 'had finished, and has not now')
      if (failed < (before.failed ?? 0) || (succeeded < (before.succeeded ?? 0) && metadata.generation === 1))
        fail(job, 'count-falls', 'reports fewer pods that have ended than before')
      if (hasEnded && endOf(previous) === undefined) judgeEnd(job, course)
    })

    truth.onChange('pods', ({ key, previous, current: pod }) => {
      const course = previous === undefined && pod !== undefined ? courses.get(controllerOf(pod)) : undefined
      if (pod === undefined || course === undefined || !controllersWorkSince(cluster, kernel.now - SLACK_MICROS)) return
      const job = [...truth.list('jobs')].find(({ metadata }) => metadata.uid === controllerOf(pod))
      if (job === undefined) return
      if (kernel.now - (course.closedSince ?? kernel.now) > SLACK_MICROS)
        fail(job, 'late-pod', `gets the pod ${key}, although it is suspended or has ended`)
      const index = completionIndexOf(pod)
      const isTwin = (other: typeof pod) =>
        other !== pod && controllerOf(other) === controllerOf(pod) && completionIndexOf(other) === index
      if (index !== undefined && [...truth.list('pods')].some((other) => isPodActive(other) && isTwin(other)))
        fail(job, 'index-twice', `gets a second active pod for index ${index}`)
    })
    return {}
  },
}

function newCourse(now: Micros): Course {
  const none = Number.POSITIVE_INFINITY
  return {
    activeSince: now,
    changedAt: now,
    closedSince: undefined,
    leastBackoffLimit: none,
    leastDeadlineMicros: none,
  }
}
