/**
 * Runs the pods of Jobs until as many have succeeded as the Job asks for. Models kubernetes pkg/controller/job, v1.33. What the pods
 * mean for the Job is in review.ts, how they are counted in counting.ts; here is what is written, and in which order. Simplified:
 * deletions that are expected are remembered pod by pod, where upstream counts them. Left out: metrics, gang scheduling.
 */
import {
  all,
  type ControllerLoop,
  DefaultRateLimiter,
  isSuccess,
  must,
  type Script,
  ScriptError,
  splitKey,
  updateStatus,
  WorkQueue,
} from '../../client/index.ts'
import { MINUTE, type Out, SECOND } from '../../kernel/index.ts'
import { timestamp } from '../../objects/base/time.ts'
import {
  type Condition,
  type CoreEvent,
  isJobFinished,
  isManagedElsewhere,
  isPodReady,
  isTracked,
  JOB_TRACKING,
  type Job,
  type JobStatus,
  type Pod,
  type Status,
  sameValue,
} from '../../objects/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { claim } from '../owned/claim.ts'
import { type Expected, TrackingExpectations } from '../owned/expectations.ts'
import { controllerOf } from '../owners.ts'
import { WrittenVersions } from '../written.ts'
import { newCondition, withJobCondition } from './conditions.ts'
import { type Counted, countEnded, withoutReleased } from './counting.ts'
import { BATCH_MICROS, JobHandler, JobPodHandler } from './handlers.ts'
import { deletion, type Numbers, PodManager, releaseRequest } from './managing.ts'
import { JobMemory } from './memory.ts'
import { type Review, reviewJob } from './review.ts'

const NAME = 'job'
const EVENT_SOURCE = 'job-controller'
const WORKERS = 5

export class JobController implements Controller {
  readonly name = NAME
  readonly #expectations = new TrackingExpectations()
  readonly #memory = new JobMemory()
  readonly #context: ControllerContext
  readonly #loop: ControllerLoop
  readonly #orphans: ControllerLoop
  readonly #manager: PodManager
  /** Undefined for a release that does not wait until its caches show its own writes. */
  readonly #written: WrittenVersions<Job> | undefined

  constructor(context: ControllerContext) {
    this.#context = context
    this.#loop = context.loop(NAME, WORKERS, (key, out) => this.#sync(key, out), { queue: queue() })
    this.#orphans = context.loop(NAME, 1, (key) => this.#release(key), { name: 'job-orphans', queue: queue() })
    const { pods, jobs } = context.informers
    this.#written = context.has('job-waits-for-its-writes') ? new WrittenVersions(pods, jobs) : undefined
    this.#manager = new PodManager(context, this.#expectations, this.#written, (key, delay) =>
      this.#loop.enqueueAfter(key, Math.max(delay, BATCH_MICROS), context.out),
    )
    const queues = { jobs: this.#loop, orphans: this.#orphans }
    jobs.addHandler(new JobHandler(queues, context, (key) => this.#forget(key)))
    pods.addHandler(new JobPodHandler(queues, context, this.#expectations, this.#memory))
  }

  start(out: Out): void {
    this.#loop.start(out)
    this.#orphans.start(out)
  }

  stop(out: Out): void {
    this.#loop.stop(out)
    this.#orphans.stop(out)
  }

  expected(): readonly Expected[] {
    return this.#expectations.outstanding(this.name)
  }

  #forget(key: string): void {
    this.#expectations.forget(key)
    this.#memory.forget(key)
    this.#written?.forget(key)
  }

  *#sync(key: string, out: Out): Script {
    if (this.#written?.areVisible(key) === false)
      throw new ScriptError(`the caches do not show yet what was written for ${key}`)
    const job = this.#context.informers.jobs.get(key)
    if (job === undefined || isManagedElsewhere(job.spec)) return
    if (isJobFinished(job)) {
      this.#forget(key)
      return
    }
    const { decisions } = this.#context
    const isSatisfied = this.#expectations.satisfied(key, out.now)
    const expiresAt = this.#expectations.expiresAt(key)
    if (!isSatisfied && expiresAt !== undefined) this.#loop.enqueueAfter(key, expiresAt - out.now + 1, out)
    const mayAct = decisions.jobMayAct(isSatisfied)
    const pods = yield* claim(job, 'jobs', this.#context.informers.pods, { finalizer: JOB_TRACKING })
    const released = decisions.jobReleasedPods(this.#memory.released(key))
    const { wall } = this.#context.out
    const review = reviewJob(job, pods, { released, backoff: this.#memory.backoff(key) }, wall)
    const { deadline } = review
    if (review.verdict === undefined && deadline !== undefined)
      this.#loop.enqueueAfter(key, deadline - wall, this.#context.out)
    const numbers: Numbers = { active: review.active.length, ready: review.ready, terminating: review.terminating }
    let { verdict } = review
    let failure: string | undefined
    let conditions = job.status?.conditions ?? []
    let { startTime } = review
    if (verdict !== undefined) {
      failure = yield* this.#deleteActive(job, review, numbers)
      // There may be pods that the cache does not show yet.
      if (numbers.active > 0 || !mayAct) verdict = undefined
    } else {
      const manages = mayAct && job.metadata.deletionTimestamp === undefined
      if (manages) failure = yield* this.#manager.manage(key, job, review, numbers)
      const stamp = timestamp(this.#context.out.wall)
      if (isComplete(job, review, numbers))
        verdict = newCondition(
          'SuccessCriteriaMet',
          'CompletionsReached',
          'Reached expected number of succeeded pods',
          stamp,
        )
      else if (manages) {
        const before = conditions
        conditions = withJobCondition(conditions, suspension(job, stamp))
        if (conditions !== before) {
          const isSuspended = job.spec.suspend === true
          this.#tell(
            job,
            'Normal',
            isSuspended ? 'Suspended' : 'Resumed',
            isSuspended ? 'Job suspended' : 'Job resumed',
          )
          // The deadline counts from the last resumption.
          if (!isSuspended) startTime = stamp
          else if (this.#context.has('suspended-jobs-may-change')) startTime = undefined
        }
      }
    }
    const known = conditions.length === 0 ? undefined : conditions
    const status: JobStatus = { ...job.status, conditions: known, startTime, ...numbers }
    yield* this.#track(key, { ...job, status }, review, verdict, released, !sameNumbers(job.status, status))
    if (failure !== undefined) throw new ScriptError(failure)
  }

  /** Deletes the pods of a Job that is over. Their finalizers stay until they are counted. */
  *#deleteActive(job: Job, { active }: Review, numbers: Numbers): Script<string | undefined> {
    const answers = yield* all(active.map(deletion))
    let failure: string | undefined
    answers.forEach((answer, index) => {
      const pod = active[index] as Pod
      if (isPodReady(pod)) numbers.ready--
      if (!isSuccess(answer) && answer.code !== 404) {
        failure ??= (answer.body as Status).message ?? 'no answer'
        return
      }
      numbers.active--
      numbers.terminating++
      this.#manager.noteDeletion(job, pod)
    })
    return failure
  }

  /** Stores the status, removes finalizers, stores the status again: see counting.ts. */
  *#track(
    key: string,
    given: Job,
    review: Review,
    verdict: Condition | undefined,
    released: ReadonlySet<string>,
    hasNewNumbers: boolean,
  ): Script {
    const counted = countEnded(given, review, verdict, released)
    let job: Job = { ...given, status: counted.status }
    if (hasNewNumbers || !sameCounters(given.status, counted.status)) {
      job = yield* this.#write(key, job)
      this.#memory.setBackoff(key, review.backoff)
    }
    const { tracked, failure } = yield* this.#releaseCounted(key, counted)
    const { status, moved } = withoutReleased(job.status ?? {}, tracked)
    job = { ...job, status }
    if (failure !== undefined) {
      if (moved) yield* this.#write(key, job)
      throw new ScriptError(`removing finalizers: ${failure}`)
    }
    const end = counted.isFull ? undefined : finalCondition(job, verdict, timestamp(this.#context.out.wall))
    if (end !== undefined) job = finished(job, end)
    if (!moved && end === undefined) return
    yield* this.#write(key, job)
    if (end !== undefined) this.#noteEnd(key, job, end)
  }

  *#write(key: string, job: Job): Script<Job> {
    const written = must(yield* updateStatus('jobs', job))
    this.#written?.note(key, written)
    return written
  }

  *#releaseCounted(key: string, { releasable, tracked }: Counted) {
    if (releasable.length === 0) return { tracked, failure: undefined }
    const uids = releasable.map(({ metadata }) => metadata.uid as string)
    this.#memory.expectReleases(key, uids)
    const answers = yield* all(releasable.map(releaseRequest))
    const left = new Set(tracked)
    let failure: string | undefined
    answers.forEach((answer, index) => {
      const uid = uids[index] as string
      // Without an answer, or without a pod, no change of the pod will come.
      if (!isSuccess(answer)) this.#memory.releaseObserved(key, uid)
      if (isSuccess(answer) || answer.code === 404) left.delete(uid)
      else failure ??= (answer.body as Status).message ?? 'no answer'
    })
    return { tracked: left, failure }
  }

  /** Removes the finalizer of a pod that no Job will count. */
  *#release(key: string): Script {
    const { pods, jobs } = this.#context.informers
    const pod = pods.get(key)
    if (pod === undefined || !isTracked(pod)) return
    const reference = controllerOf(pod)
    if (reference !== undefined) {
      if (reference.kind !== 'Job' || reference.apiVersion !== 'batch/v1') return
      const job = jobs.get(`${splitKey(key).namespace}/${reference.name}`)
      const isOwner = job !== undefined && job.metadata.uid === reference.uid
      if (isOwner && (isManagedElsewhere(job.spec) || !isJobFinished(job))) return
    }
    const [answer] = yield* all([releaseRequest(pod)])
    if (answer !== undefined && !isSuccess(answer) && answer.code !== 404)
      throw new ScriptError((answer.body as Status).message ?? 'no answer')
  }

  #noteEnd(key: string, job: Job, { type, reason = '', message = '' }: Condition): void {
    this.#context.note({ type: 'job-finished', job: key, outcome: type === 'Complete' ? 'complete' : 'failed', reason })
    if (type !== 'Complete') this.#tell(job, 'Warning', reason, message)
    else {
      if (job.spec.completions !== undefined && (job.status?.succeeded ?? 0) > job.spec.completions)
        this.#tell(
          job,
          'Warning',
          'TooManySucceededPods',
          'Too many succeeded pods running after completion count reached',
        )
      this.#tell(job, 'Normal', 'Completed', 'Job completed')
    }
  }

  #tell(job: Job, type: CoreEvent['type'], reason: string, message: string): void {
    this.#context.tell(EVENT_SOURCE, job, type, reason, message)
  }
}

/** Failures of one Job wait from 1 s to 1 min, whatever happens to others. */
function queue(): WorkQueue {
  return new WorkQueue({
    rateLimiter: new DefaultRateLimiter({ baseMicros: SECOND, capMicros: MINUTE, perSecond: 0 }),
  })
}

/** As many successes as asked for and nothing left to run; without a number one success is enough. */
function isComplete({ spec }: Job, { succeeded }: Review, { active }: Numbers): boolean {
  return active === 0 && (spec.completions === undefined ? succeeded > 0 : succeeded >= spec.completions)
}

function suspension({ spec }: Job, stamp: string): Condition {
  if (spec.suspend === true) return newCondition('Suspended', 'JobSuspended', 'Job suspended', stamp)
  return { ...newCondition('Suspended', 'JobResumed', 'Job resumed', stamp), status: 'False' }
}

/** The condition that ends the Job, once all its pods have ended and are counted. */
function finalCondition({ status = {} }: Job, verdict: Condition | undefined, stamp: string): Condition | undefined {
  if (verdict === undefined || (status.terminating ?? 0) > 0) return undefined
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  if (succeeded.length + failed.length > 0) return undefined
  const type = verdict.type === 'SuccessCriteriaMet' ? 'Complete' : 'Failed'
  return newCondition(type, verdict.reason ?? '', verdict.message ?? '', stamp)
}

function finished(job: Job, end: Condition): Job {
  const { status = {} } = job
  const completed = end.type === 'Complete' ? { completionTime: end.lastTransitionTime as string } : {}
  return { ...job, status: { ...status, ...completed, conditions: withJobCondition(status.conditions ?? [], end) } }
}

/** True if a status must be written for its own sake; the times alone are written with the next change. */
function sameNumbers(before: JobStatus = {}, after: JobStatus): boolean {
  return (
    (before.active ?? 0) === after.active &&
    before.ready === after.ready &&
    before.terminating === after.terminating &&
    before.conditions === after.conditions
  )
}

function sameCounters(before: JobStatus = {}, after: JobStatus): boolean {
  return (
    (before.succeeded ?? 0) === (after.succeeded ?? 0) &&
    (before.failed ?? 0) === (after.failed ?? 0) &&
    (before.completedIndexes ?? '') === (after.completedIndexes ?? '') &&
    before.failedIndexes === after.failedIndexes &&
    before.conditions === after.conditions &&
    sameValue(before.uncountedTerminatedPods ?? {}, after.uncountedTerminatedPods ?? {})
  )
}
