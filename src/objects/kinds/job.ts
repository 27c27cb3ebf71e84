/** Job. Models k8s.io/api batch/v1 and kubernetes pkg/apis/batch, pkg/registry/batch/job, v1.33. */

import { isConditionTrue } from '../base/conditions.ts'
import { copyWith } from '../base/copy.ts'
import { keyOf } from '../base/keys.ts'
import { defineKind, type RestView } from '../base/kind.ts'
import type { ObjectMeta } from '../base/meta.ts'
import type { FieldTable } from '../base/schema-field.ts'
import { sameSpec } from '../pod/amounts.ts'
import { defaultTemplate } from '../pod/defaults-pod.ts'
import type { Pod } from '../pod/pod.ts'
import { isPodActive, isPodTerminal } from '../pod/pod-util.ts'
import { SELECTOR, TEMPLATE } from '../pod/schema-parts.ts'
import { countIndexes, parseIntervals } from '../workloads/intervals.ts'
import {
  isJobFinished,
  isKeptForItsCount,
  isMadeTooLate,
  isManagedElsewhere,
  isTracked,
  type Job,
  type JobSpec,
  withGeneratedSelector,
} from '../workloads/job.ts'
import { validateJob, validateJobUpdate } from '../workloads/validate-job.ts'
import { validateJobStatusUpdate } from '../workloads/validate-job-status.ts'

/** The fields of a Job's spec, also in the template of a CronJob. */
export const JOB_SPEC: FieldTable = {
  parallelism: 'integer',
  completions: 'integer',
  activeDeadlineSeconds: 'integer',
  podFailurePolicy: {
    rules: [
      {
        action: 'string',
        onExitCodes: { containerName: 'string', operator: 'string', values: ['integer'] },
        onPodConditions: [{ type: 'string', status: 'string' }],
      },
    ],
  },
  successPolicy: { rules: [{ succeededIndexes: 'string', succeededCount: 'integer' }] },
  backoffLimit: 'integer',
  backoffLimitPerIndex: 'integer',
  maxFailedIndexes: 'integer',
  selector: SELECTOR,
  manualSelector: 'boolean',
  template: TEMPLATE,
  ttlSecondsAfterFinished: 'integer',
  completionMode: 'string',
  suspend: 'boolean',
  podReplacementPolicy: 'string',
  managedBy: 'string',
  scheduling: '!anything',
}

export const JOBS = defineKind<'jobs', Job>({
  resource: 'jobs',
  group: 'batch',
  kind: 'Job',
  namespaced: true,
  subresources: ['status'],
  makes: ['pods'],
  fields: { spec: JOB_SPEC },
  needed: [['spec', 'template', 'spec', 'containers']],
  podSpec: ['spec', 'template', 'spec'],
  pods: { verbs: ['delete-pod'], ends: true, count: ({ spec }) => spec.parallelism ?? 1 },
  selectable: { 'status.successful': (object) => String((object as Job).status?.succeeded ?? 0) },
  orphansDependents: true,
  checksChangesLast: true,
  deletionWarning:
    'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
  tableRank: 34,
  columns: {
    header: ['STATUS', 'COMPLETIONS'],
    row: (job) => [stateOf(job), completionsOf(job)],
  },
  defaults: defaultJob,
  validate: validateJob,
  validateUpdate: validateJobUpdate,
  validateStatusUpdate: validateJobStatusUpdate,
  created: createdJob,
  movesGeneration: (after, before) => !sameSpec(after.spec, before.spec),
  gaps: jobGaps,
})

function defaultJob(job: Job): Job {
  const spec = defaultJobSpec(job.spec)
  const { labels } = spec.template.metadata ?? {}
  const isLabelled = labels === undefined || Object.keys(job.metadata.labels ?? {}).length > 0
  if (spec === job.spec && isLabelled) return job
  const metadata = isLabelled ? job.metadata : copyWith(job.metadata, { labels })
  return copyWith(job, { metadata, spec })
}

/** The spec in a CronJob: only its parts have defaults. The rest gets them with each Job. */
export function defaultJobTemplate(spec: JobSpec): JobSpec {
  const template = defaultTemplate(spec.template)
  const podFailurePolicy = spec.podFailurePolicy && defaultPolicy(spec.podFailurePolicy)
  if (template === spec.template && podFailurePolicy === spec.podFailurePolicy) return spec
  return copyWith<JobSpec>(spec, { template, ...(podFailurePolicy === undefined ? {} : { podFailurePolicy }) })
}

/** The spec with its defaults; the very same object if none was missing. */
function defaultJobSpec(spec: JobSpec): JobSpec {
  const { template, podFailurePolicy } = defaultJobTemplate(spec)
  const isComplete =
    template === spec.template &&
    podFailurePolicy === spec.podFailurePolicy &&
    spec.parallelism !== undefined &&
    spec.backoffLimit !== undefined &&
    spec.completionMode !== undefined &&
    spec.suspend !== undefined &&
    spec.podReplacementPolicy !== undefined &&
    spec.manualSelector !== undefined
  if (isComplete) return spec
  const completions = spec.completions ?? (spec.parallelism === undefined ? 1 : undefined)
  return copyWith<JobSpec>(spec, {
    template,
    parallelism: spec.parallelism ?? 1,
    ...(completions === undefined ? {} : { completions }),
    ...(podFailurePolicy === undefined ? {} : { podFailurePolicy }),
    backoffLimit: spec.backoffLimit ?? (spec.backoffLimitPerIndex === undefined ? 6 : MOST_BACKOFFS),
    completionMode: spec.completionMode ?? 'NonIndexed',
    suspend: spec.suspend ?? false,
    podReplacementPolicy:
      spec.podReplacementPolicy ?? (spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed'),
    manualSelector: spec.manualSelector ?? false,
  })
}

/** The largest 32-bit number: with a limit per index the one for the whole Job does not count. */
const MOST_BACKOFFS = 2_147_483_647

function defaultPolicy(policy: NonNullable<JobSpec['podFailurePolicy']>): NonNullable<JobSpec['podFailurePolicy']> {
  const isComplete = (policy.rules ?? []).every((rule) => rule.onPodConditions?.every(({ status }) => status) ?? true)
  if (isComplete) return policy
  const rules = policy.rules.map((rule) =>
    rule.onPodConditions === undefined
      ? rule
      : {
          ...rule,
          onPodConditions: rule.onPodConditions.map(({ type, status }) => ({ type, status: status || 'True' })),
        },
  )
  return { rules } as NonNullable<JobSpec['podFailurePolicy']>
}

function createdJob({ status: _status, ...job }: Job, metadata: ObjectMeta): Job {
  const made = withGeneratedSelector(copyWith<Job>(job, { metadata }), metadata)
  // A Job without labels has those of its pods, also the generated ones.
  const { labels } = made.spec.template.metadata ?? {}
  // `defaultJob` gave it the very labels of the pods; equal ones may be the user's.
  const isOwn = metadata.labels !== undefined && metadata.labels !== job.spec.template.metadata?.labels
  return isOwn || labels === undefined ? made : copyWith(made, { metadata: copyWith(metadata, { labels }) })
}

/** A Job is at rest when it has finished or is suspended, and while all pods that it wants run. */
function jobGaps(job: Job, view: RestView): readonly string[] {
  const { spec, metadata } = job
  const name = `job ${keyOf(job)}`
  if (isManagedElsewhere(spec)) return []
  if (metadata.deletionTimestamp !== undefined) return [`${name} is still being deleted`]
  const owned = view.owned('pods', metadata.uid) as readonly Pod[]
  if (isJobFinished(job)) {
    const held = owned.find((pod) => isTracked(pod) && !isMadeTooLate(pod, job))
    return held === undefined ? [] : [`${name} has finished and still holds pod ${held.metadata.name}`]
  }
  const active = owned.filter(isPodActive)
  if (spec.suspend === true) return active.length === 0 ? [] : [`${name} is suspended and has ${active.length} pods`]
  const ended = owned.find((pod) => isPodTerminal(pod) && isTracked(pod) && !isKeptForItsCount(job, pod))
  if (ended !== undefined) return [`${name} has not counted pod ${ended.metadata.name}, which has ended`]
  const wanted = isEnding(job) ? 0 : wantedPods(job, owned, view)
  if (active.length !== wanted) return [`${name} has ${active.length} pods, wants ${wanted}`]
  // A Job ends only after its last pod, and a pod on a lost node never stops.
  const isHeld = owned.some((pod) => !isPodTerminal(pod) && view.isLost(pod.spec.nodeName ?? ''))
  if (wanted === 0 && spec.parallelism !== 0 && !isHeld) return [`${name} has all completions and has not finished`]
  const idle = active.find((pod) => pod.status?.phase !== 'Running')
  return idle === undefined ? [] : [`${name} waits for pod ${idle.metadata.name} to run`]
}

/** The outcome is decided, and the Job waits for its last pods to stop. */
function isEnding({ status }: Job): boolean {
  return ['FailureTarget', 'SuccessCriteriaMet'].some((type) => isConditionTrue(status?.conditions, type))
}

/** How many pods should be active when the Job is at rest. */
function wantedPods({ spec, status }: Job, owned: readonly Pod[], { isLost }: RestView): number {
  const { parallelism = 1, completions } = spec
  const { succeeded = 0, failedIndexes } = status ?? {}
  if (completions === undefined) return succeeded > 0 ? owned.filter(isPodActive).length : parallelism
  const over = succeeded + countIndexes(parseIntervals(failedIndexes, completions))
  // A pod on a node that is gone for good never ends, and may have to end before another takes its place.
  const isStuck = (pod: Pod) => pod.metadata.deletionTimestamp !== undefined && isLost(pod.spec.nodeName ?? '')
  const stuck = spec.podReplacementPolicy === 'Failed' ? owned.filter(isStuck).length : 0
  return Math.max(0, Math.min(parallelism, completions - over) - stuck)
}

/** As `kubectl get` prints it. */
function stateOf({ metadata, status }: Job): string {
  if (isConditionTrue(status?.conditions, 'Complete')) return 'Complete'
  if (isConditionTrue(status?.conditions, 'Failed')) return 'Failed'
  if (metadata.deletionTimestamp !== undefined) return 'Terminating'
  if (isConditionTrue(status?.conditions, 'Suspended')) return 'Suspended'
  if (isConditionTrue(status?.conditions, 'FailureTarget')) return 'FailureTarget'
  if (isConditionTrue(status?.conditions, 'SuccessCriteriaMet')) return 'SuccessCriteriaMet'
  return 'Running'
}

function completionsOf({ spec, status }: Job): string {
  const { completions, parallelism = 0 } = spec
  const wanted = completions ?? (parallelism > 1 ? `1 of ${parallelism}` : 1)
  return `${status?.succeeded ?? 0}/${wanted}`
}
