/** A Job treats failed pods, indexes and successes as its policies say. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  completionIndexOf,
  countIndexes,
  hasIndex,
  isPodTerminal,
  type Job,
  keyOf,
  type Pod,
  type PodFailurePolicyRule,
  parseIntervals,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, controllersWorkSince, onFact } from '../define.ts'
import { controllerOf, isLive } from '../statuses/counts.ts'
import { endOf } from './job-limits.ts'

const FAILURE_COUNT = 'batch.kubernetes.io/job-index-failure-count'
/** An undisturbed controller makes the first pods of a Job within this time of each other. */
const FIRST_PODS_MICROS: Micros = 2 * SECOND

/** The controller puts off the end of a Job until it has seen the pods come and go that it has asked for. */
const END_MICROS: Micros = 5 * SECOND

type Action = PodFailurePolicyRule['action']
type Fail = (job: Job, shape: string, text: string) => void

interface Judge {
  readonly fail: Fail
  /** Fails if the Job has not ended soon, while the reason for its end is still there. */
  expectEnd(course: Course, shape: string, text: string, isStillDue?: () => boolean): void
}

/** The history of one Job. */
interface Course {
  job: Job
  /** By uid: the pods that it has. */
  readonly pods: Map<string | undefined, Pod>
  /** By uid of a failed pod: the actions that its versions ask for. */
  readonly actions: Map<string | undefined, Set<Action>>
  madePods: number
  firstPodAt: Micros
  hasAdopted: boolean
}

export const jobsFollowTheirPolicies: PropertyDefinition = {
  id: 'jobs-follow-their-policies',
  mode: 'always',
  claim:
    'a Job follows its parallelism, completionMode, podFailurePolicy, successPolicy, podReplacementPolicy and its limits for indexes',
  except: 'for numbers of pods and the time of its end, once the Job has changed or the cluster was disturbed',
  source: 'documentation "Jobs": "Pod failure policy", "Success policy", "Backoff limit per index"',
  trigger: 'a Job got a pod',
  catches: ['planted-lawless-jobs'],
  monitor(cluster, report) {
    const { truth, kernel } = cluster
    if (cluster.topology.kinds?.includes('jobs') !== true) return {}
    const courses = new Map<string | undefined, Course>()
    const fail: Fail = (job, shape, text) =>
      report.fail({ subject: `job ${keyOf(job)}`, shape, message: `job ${keyOf(job)} ${text}` })
    const expectEnd: Judge['expectEnd'] = (course, shape, text, isStillDue = () => true) => {
      const since = kernel.now
      afterwards(cluster, END_MICROS, () => {
        if (endOf(course.job) === undefined && isUndisturbed(cluster, course, since) && isStillDue())
          fail(course.job, shape, text)
      })
    }
    let refusedAt = Number.NEGATIVE_INFINITY
    onFact(cluster, 'api-request', ({ verb, resource, code }, at) => {
      if (code >= 400 && verb === 'create' && resource === 'pods') refusedAt = at
    })

    truth.onChange('jobs', ({ previous, current: job }) => {
      if (job === undefined || job.spec.managedBy !== undefined) return
      const fresh = { job, pods: new Map(), actions: new Map(), madePods: 0, firstPodAt: 0, hasAdopted: false }
      const course = courses.get(job.metadata.uid) ?? fresh
      courses.set(job.metadata.uid, course)
      course.job = job
      if (previous === undefined || endOf(previous) !== undefined) return
      judgeFailures(previous, course, { fail, expectEnd })
      if (job.metadata.generation === 1) judgeIndexes(course, { fail, expectEnd })
    })

    const expectParallel = (course: Course) =>
      afterwards(cluster, FIRST_PODS_MICROS, () => {
        const { job, madePods, firstPodAt } = course
        const { parallelism = 1, completions = parallelism } = job.spec
        if (madePods >= Math.min(parallelism, completions) || refusedAt >= firstPodAt) return
        if (isUndisturbed(cluster, course) && endOf(job) === undefined)
          fail(job, 'too-few', `begins with ${madePods} pods, and its parallelism is ${parallelism}`)
      })

    truth.onChange('pods', ({ previous, current }) => {
      const pod = current ?? previous
      const course = pod && (courses.get(controllerOf(pod)) ?? courses.get(previous && controllerOf(previous)))
      if (pod === undefined || course === undefined) return
      const { uid } = pod.metadata
      if (current === undefined) course.pods.delete(uid)
      else course.pods.set(uid, pod)
      if (pod.status?.phase === 'Failed')
        course.actions.set(uid, (course.actions.get(uid) ?? new Set<Action>()).add(actionFor(course.job, pod)))
      course.hasAdopted ||= previous !== undefined && controllerOf(previous) !== controllerOf(pod)
      if (previous !== undefined) return
      report.reached()
      if (course.madePods++ === 0) {
        course.firstPodAt = kernel.now
        expectParallel(course)
      }
      judgeNewPod(cluster, course, pod, fail)
    })
    return {}
  },
}

/** True if nothing but its controller has acted on the Job, and that one has been healthy since then. */
function isUndisturbed(cluster: Cluster, { job, hasAdopted, firstPodAt }: Course, since = firstPodAt): boolean {
  const stored = cluster.truth.get('jobs', keyOf(job))
  if (stored?.metadata.uid !== job.metadata.uid || !isLive(job) || hasAdopted) return false
  return job.metadata.generation === 1 && controllersWorkSince(cluster, since)
}

/** The action of the first rule that matches the failed pod. */
function actionFor({ spec }: Job, { status }: Pod): Action {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const matches = ({ onExitCodes, onPodConditions = [] }: PodFailurePolicyRule) => {
    if (onExitCodes === undefined)
      return onPodConditions.some((rule) =>
        status?.conditions?.some((one) => one.type === rule.type && one.status === rule.status),
      )
    const { containerName, operator, values } = onExitCodes
    return containers
      .filter(({ name }) => name === (containerName ?? name))
      .map(({ state }) => state.terminated?.exitCode ?? 0)
      .some((code) => code !== 0 && (operator === 'In' ? values.includes(code) : !values.includes(code)))
  }
  return spec.podFailurePolicy?.rules.find(matches)?.action ?? 'Count'
}

function judgeFailures(previous: Job, course: Course, { fail, expectEnd }: Judge): void {
  const { job, pods, actions } = course
  const end = endOf(job)
  if (end === 'PodFailurePolicy' && ![...actions.values()].some((asked) => asked.has('FailJob')))
    fail(job, 'no-rule', 'has failed by its podFailurePolicy, and no pod matches a rule FailJob')
  // A Job that ends counts every pod that is left as failed.
  if (end !== undefined) return
  const { completions = 0, backoffLimitPerIndex } = job.spec
  const { uncountedTerminatedPods, completedIndexes, failedIndexes } = job.status ?? {}
  for (const uid of uncountedTerminatedPods?.failed ?? []) {
    const [pod, [action, other] = []] = [pods.get(uid), actions.get(uid)]
    if (pod === undefined || other !== undefined) continue
    if (previous.status?.uncountedTerminatedPods?.failed?.includes(uid) === true) continue
    const { name } = pod.metadata
    if (action === 'Ignore') fail(job, 'not-ignored', `counts the failure of ${name}, which matches a rule Ignore`)
    if (action === 'FailJob')
      expectEnd(course, 'not-failed', `goes on after ${name} has matched a rule FailJob`, () => pods.has(uid))
    const index = completionIndexOf(pod)
    if (backoffLimitPerIndex === undefined || index === undefined || job.metadata.generation !== 1) continue
    const isLast = action === 'FailIndex' || (action === 'Count' && failuresBefore(pod) >= backoffLimitPerIndex)
    const isOver = [completedIndexes, failedIndexes].some((text) => hasIndex(parseIntervals(text, completions), index))
    if (isLast && !isOver) fail(job, 'index-goes-on', `goes on with index ${index} after the failure of ${name}`)
  }
}

function failuresBefore({ metadata }: Pod): number {
  return Number(metadata.annotations?.[FAILURE_COUNT])
}

function judgeIndexes(course: Course, { fail, expectEnd }: Judge): void {
  const { job } = course
  const { completions = 0, successPolicy, maxFailedIndexes = completions } = job.spec
  const done = parseIntervals(job.status?.completedIndexes, completions)
  const isMet = (successPolicy?.rules ?? []).some(({ succeededIndexes = `0-${completions}`, succeededCount }) => {
    const wanted = parseIntervals(succeededIndexes, completions)
    const { length } = Array.from({ length: completions }, (_, index) => index).filter(
      (index) => hasIndex(wanted, index) && hasIndex(done, index),
    )
    return length >= (succeededCount ?? countIndexes(wanted))
  })
  const end = endOf(job)
  if (end === 'SuccessPolicy' && !isMet) fail(job, 'early-success', 'has succeeded, and no rule for that is met')
  if (end === undefined && isMet)
    expectEnd(course, 'late-success', 'goes on although a rule of its successPolicy is met')
  const failed = countIndexes(parseIntervals(job.status?.failedIndexes, completions))
  if (end === undefined && failed > maxFailedIndexes)
    expectEnd(
      course,
      'late-failure',
      `goes on with ${failed} failed indexes, and its maxFailedIndexes is ${maxFailedIndexes}`,
    )
}

function judgeNewPod(cluster: Cluster, course: Course, pod: Pod, fail: Fail): void {
  const { job, pods } = course
  const { completionMode, backoffLimitPerIndex, podReplacementPolicy, parallelism = 1 } = job.spec
  const { name } = pod.metadata
  if (completionMode === 'Indexed' && completionIndexOf(pod) === undefined)
    fail(job, 'no-index', `is Indexed, and its pod ${name} has no index`)
  if (backoffLimitPerIndex !== undefined && !(failuresBefore(pod) <= backoffLimitPerIndex))
    fail(job, 'index-count', `gets ${name}, whose annotation ${FAILURE_COUNT} is missing or above its limit`)
  if (podReplacementPolicy !== 'Failed') return
  const { length: unfinished } = [...pods.values()].filter((one) => !isPodTerminal(one))
  if (unfinished > parallelism && isUndisturbed(cluster, course))
    fail(job, 'early-replacement', `gets ${name} before the pod that it replaces has ended`)
}
