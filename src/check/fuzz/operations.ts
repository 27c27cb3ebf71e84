/**
 * The ordinary operations on a cluster, as fast-check arbitraries. Each step undoes itself, so every part of a sequence is a fair
 * sequence too: at most one node is out of service at a time, and no workload has fewer replicas than its manifest asks for.
 */
import fc, { type Arbitrary } from 'fast-check'
import type { WorkloadStep } from '../../cluster/index.ts'
import { SECOND } from '../../kernel/index.ts'
import type { PersistentVolume } from '../../objects/index.ts'
import { even } from '../../trial/index.ts'
import { isChangeable, mustBeAlone, target } from '../occasions/rollout.ts'
import { runningNodes } from '../subject/cluster.ts'
import { type Workload, workloadId, workloadsOf } from '../subject/subject.ts'
import type { Project } from './project.ts'

type Without<T, K extends string> = T extends unknown ? Omit<T, K> : never
/** A step before it has its place in a scenario. */
export type DrawnStep = Without<WorkloadStep, 'id' | 'atMicros'>

interface Operation {
  readonly id: string
  readonly weight: number
  /** It switches a machine off, so it is not drawn beside faults, which do that too. */
  readonly stopsMachine?: true
  /** The steps of one such operation; undefined if the project has nothing for it. */
  steps(project: Project): Arbitrary<readonly DrawnStep[]> | undefined
}

/** A user runs these only after the command before has returned. */
const afterReturn = fc.constantFrom<DrawnStep['pace']>('settled', 'next', 'next')
const anyTime = fc.constantFrom<DrawnStep['pace']>('settled', 'next', 'during')
const aWhile = even(1, 20).map((seconds) => seconds * SECOND)
/** The most workloads that are restarted together. */
const TOGETHER = 10

function ofNode(project: Project, step: (node: string, undoAfterMicros: number) => DrawnStep) {
  const nodes = runningNodes(project.topology)
  if (nodes.length < 2) return undefined
  return fc
    .tuple(fc.constantFrom(...nodes), aWhile, afterReturn)
    .map(([node, time, pace]) => [{ ...step(node, time), pace }])
}

function restartable({ objects }: Project): Workload[] {
  return workloadsOf(objects).filter((workload) => isChangeable(workload, 'restart-rollout') && workload.replicas > 0)
}

function oneOf(workloads: readonly Workload[]): Arbitrary<Workload> | undefined {
  return workloads.length === 0 ? undefined : fc.constantFrom(...workloads)
}

function restart(workload: Workload, pace: DrawnStep['pace']): DrawnStep {
  return { kind: 'restart-rollout', ...target(workload), token: '', pace }
}

/** True if a pod or a volume needs one particular machine. Its owner would not replace that machine. */
function needsItsMachines({ objects }: Project): boolean {
  const isPinned = ({ pod }: Workload) =>
    pod.nodeName !== undefined ||
    JSON.stringify([pod.nodeSelector, pod.affinity?.nodeAffinity]).includes('kubernetes.io/hostname')
  const isLocal = ({ spec }: PersistentVolume) => spec.hostPath !== undefined || spec.local !== undefined
  return (
    workloadsOf(objects).some(isPinned) ||
    objects.some((object) => object.kind === 'PersistentVolume' && isLocal(object as PersistentVolume))
  )
}

const OPERATIONS: readonly Operation[] = [
  {
    id: 'drain',
    weight: 8,
    steps: (project) => ofNode(project, (node, undoAfterMicros) => ({ kind: 'drain', node, undoAfterMicros })),
  },
  {
    id: 'cordon',
    weight: 1,
    steps: (project) => ofNode(project, (node, undoAfterMicros) => ({ kind: 'cordon', node, undoAfterMicros })),
  },
  {
    id: 'reboot-node',
    weight: 1,
    stopsMachine: true,
    steps: (project) =>
      project.upgrades === 'surge' ? undefined : ofNode(project, (node) => ({ kind: 'upgrade-nodes', nodes: [node] })),
  },
  {
    id: 'replace-node',
    weight: 3,
    stopsMachine: true,
    steps: (project) =>
      project.upgrades === 'in-place' || (project.upgrades === undefined && needsItsMachines(project))
        ? undefined
        : ofNode(project, (node) => ({ kind: 'upgrade-nodes', nodes: [node], surge: [] })),
  },
  {
    id: 'rollout',
    weight: 5,
    steps: (project) => oneOf(restartable(project))?.chain((one) => anyTime.map((pace) => [restart(one, pace)])),
  },
  {
    id: 'rollout-all',
    weight: 2,
    steps(project) {
      const all = restartable(project)
      if (all.length < 2) return undefined
      const count = Math.min(TOGETHER, all.length)
      return fc
        .tuple(fc.shuffledSubarray(all, { minLength: count, maxLength: count }), anyTime)
        .map(([some, pace]) => some.map((one, index) => restart(one, index === 0 ? pace : 'during')))
    },
  },
  {
    id: 'scale',
    weight: 2,
    steps({ objects, unscaled }) {
      const scalable = workloadsOf(objects).filter(
        (one) =>
          isChangeable(one, 'scale') &&
          !unscaled.includes(workloadId(one)) &&
          (one.replicas > 1 || (one.replicas === 1 && !mustBeAlone(one, { objects }))),
      )
      return oneOf(scalable)?.chain((one) =>
        fc
          .tuple(aWhile, afterReturn)
          .map(([undoAfterMicros, pace]): DrawnStep[] => [
            { kind: 'scale', ...target(one), replicas: one.replicas + 1, undoAfterMicros, pace },
          ]),
      )
    },
  },
  {
    id: 'delete-pod',
    weight: 2,
    // kubectl delete pod bypasses every PodDisruptionBudget, so it is fair only in a cluster that has settled.
    steps: (project) =>
      oneOf(restartable(project))?.chain((one) =>
        even(0, 9).map((index): DrawnStep[] => [{ kind: 'delete-pod', ...target(one), index }]),
      ),
  },
]

export const OPERATION_IDS: readonly string[] = OPERATIONS.map(({ id }) => id)

const OPERATIONS_MAXIMUM = 5

/** One to five operations of the given kinds; none if the project has nothing for any of them. */
export function stepsArbitrary(
  project: Project,
  kinds: readonly string[],
  isBesideFaults: boolean,
): Arbitrary<readonly DrawnStep[]> {
  const possible = OPERATIONS.flatMap(({ id, weight, stopsMachine, steps }) => {
    const arbitrary = kinds.includes(id) && !(isBesideFaults && stopsMachine) ? steps(project) : undefined
    return arbitrary === undefined ? [] : [{ weight, arbitrary }]
  })
  if (possible.length === 0) return fc.constant([])
  const lengths = isBesideFaults ? { minLength: 0, maxLength: 3 } : { minLength: 1, maxLength: OPERATIONS_MAXIMUM }
  return fc.array(fc.oneof(...possible), { ...lengths, size: 'max' }).map((operations) => operations.flat())
}
