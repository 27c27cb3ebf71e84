/** Rollouts of every workload that kubectl can roll out: a rolling restart, a new version whose program ends at once, and scaling. */
import { STEP_RESOURCES, type WorkloadStep } from '../../cluster/index.ts'
import { MILLISECOND, type Micros, SECOND } from '../../kernel/index.ts'
import { dataFoldersOf } from '../subject/data-folders.ts'
import { type CheckSubject, type Workload, workloadId } from '../subject/subject.ts'
import { beginsAt, happening, type Occasion } from './occasion.ts'

const NO_ROLLOUT = 'there is no Deployment, StatefulSet or DaemonSet'

type Changeable = keyof typeof STEP_RESOURCES

/** True if kubectl can change such a workload with this step. */
export function isChangeable({ resource }: Workload, step: Changeable): boolean {
  const resources: readonly string[] = STEP_RESOURCES[step]
  return resources.includes(resource)
}

function workloadsFor({ workloads }: CheckSubject, step: Changeable): Workload[] {
  return workloads.filter((workload) => isChangeable(workload, step))
}

/** Real rollouts do not all start at once: this many start together, then the next. */
const TOGETHER = 10
const TURN_MICROS: Micros = 20 * SECOND

function turnOf(index: number): Micros {
  return Math.floor(index / TOGETHER) * TURN_MICROS
}

/** The workload as a step names it. */
export function target({ resource, namespace, name }: Workload): {
  readonly namespace: string
  readonly deployment: string
} {
  const other = resource === 'deployments' ? {} : { resource }
  return { namespace, deployment: name, ...other }
}

export const rollingRestart: Occasion = {
  id: 'rollout',
  title: 'rolling restart',
  isPlanned: true,
  runs(subject, start, seed) {
    const workloads = workloadsFor(subject, 'restart-rollout')
    if (workloads.length === 0) return NO_ROLLOUT
    const begin = beginsAt(start)
    const workload = workloads.map((deployment, index): WorkloadStep => {
      const atMicros = begin + turnOf(index)
      return { id: `w${index + 1}`, atMicros, kind: 'restart-rollout', ...target(deployment), token: 'check' }
    })
    return [happening(subject, start, { occasion: 'rollout', seed, workload })]
  },
}

const BROKEN_IMAGE = 'registry.example/seatrial/ends-at-once'
/** Without a readinessProbe a broken pod counts as ready for a moment, and chance decides what the rollout makes of it. */
const TRIALS_WITHOUT_PROBE = 10

function hasReadinessProbe({ pod }: Workload): boolean {
  return (pod.containers ?? []).some(({ readinessProbe }) => readinessProbe !== undefined)
}

/** The time until the bad version is noticed and rolled back. */
const UNDONE_AFTER: Micros = 45 * SECOND

export const badVersion: Occasion = {
  id: 'bad-version',
  title: 'new version never ready',
  isPlanned: true,
  trialsFor: ({ workloads }) => (workloads.every(hasReadinessProbe) ? undefined : TRIALS_WITHOUT_PROBE),
  runs(subject, start, seed) {
    const workloads = workloadsFor(subject, 'rollback')
    if (workloads.length === 0) return NO_ROLLOUT
    const begin = beginsAt(start)
    const workload = workloads.flatMap((deployment, index): WorkloadStep[] => {
      const atMicros = begin + turnOf(index)
      return [
        { id: `w${index * 2 + 1}`, atMicros, kind: 'set-image', ...target(deployment), image: BROKEN_IMAGE },
        { id: `w${index * 2 + 2}`, atMicros: atMicros + UNDONE_AFTER, kind: 'rollback', ...target(deployment) },
      ]
    })
    const apps = { [BROKEN_IMAGE]: { exitAfterMicros: 200 * MILLISECOND, exitCode: 1 } }
    return [happening(subject, start, { occasion: 'bad-version', seed, workload, apps })]
  },
}

/** Another pod of a StatefulSet would have other data, and one that locks its folder lets no other in. */
export function mustBeAlone(
  workload: Workload,
  { single, objects }: Pick<CheckSubject, 'single' | 'objects'>,
): boolean {
  if (workload.recreates || workload.keepsNames || single?.has(workloadId(workload)) === true) return true
  return dataFoldersOf(workload, objects).some(({ program }) => program.locks === true)
}

/** Scales down to one pod and back. A single pod gets a second one for a while, unless it must be alone. */
export const scaling: Occasion = {
  id: 'scaling',
  title: 'scaled to 1 and back',
  isPlanned: true,
  runs(subject, start, seed) {
    const workloads = workloadsFor(subject, 'scale').filter(
      (workload) => workload.replicas > 1 || (workload.replicas === 1 && !mustBeAlone(workload, subject)),
    )
    if (workloads.length === 0) return 'there is no workload that could be scaled'
    const begin = beginsAt(start)
    const workload = workloads.flatMap((deployment, index): WorkloadStep[] => {
      const { replicas } = deployment
      const atMicros = begin + turnOf(index)
      const scale = { kind: 'scale', ...target(deployment) } as const
      return [
        { id: `w${index * 2 + 1}`, atMicros, ...scale, replicas: replicas === 1 ? 2 : 1 },
        { id: `w${index * 2 + 2}`, atMicros: atMicros + 15 * SECOND, ...scale, replicas },
      ]
    })
    return [happening(subject, start, { occasion: 'scaling', seed, workload, clients: { asKept: true } })]
  },
}
