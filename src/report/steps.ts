/** Workload steps in the words of kubectl and etcdctl, and how they ended. */
import { match, P } from 'ts-pattern'
import { isEtcdStep, type WorkloadStep, workloadOf } from '../cluster/index.ts'

/** A workload step as the command that a person would type. */
export function describeStep(step: WorkloadStep): string {
  const { kind, name } = workloadOf(step) ?? { kind: '', name: '' }
  const target = `${kind.toLowerCase()}/${name}`
  return match(step)
    .with(
      { kind: 'apply' },
      ({ object, untilThere }) =>
        `apply ${object.kind} ${object.metadata.name}${untilThere === true ? ' until it is there' : ''}`,
    )
    .with({ kind: 'scale' }, (scale) => `scale ${target} to ${scale.replicas}${length(scale)}`)
    .with({ kind: 'set-image' }, ({ image }) => `set image of ${target} to ${image}`)
    .with({ kind: 'restart-rollout' }, () => `rollout restart ${target}`)
    .with({ kind: 'pause-rollout' }, () => `rollout pause ${target}`)
    .with({ kind: 'resume-rollout' }, () => `rollout resume ${target}`)
    .with({ kind: 'rolling-update' }, ({ image }) => `rolling-update ${name} --image=${image}`)
    .with({ kind: 'canary' }, ({ image }) => `argo rollouts set image ${name} ${image}`)
    .with({ kind: 'rollback' }, () => `rollout undo ${target}`)
    .with({ kind: 'delete-pod', gracePeriodSeconds: 0 }, ({ index }) => `delete pod ${index} of ${target} by force`)
    .with({ kind: 'delete-pod' }, ({ index }) => `delete pod ${index} of ${target}`)
    .with({ kind: 'delete' }, (deletion) => `delete ${deletion.resource}/${deletion.name}${manner(deletion)}`)
    .with({ kind: 'delete-nth' }, (deletion) => `delete ${nth(deletion)}${manner(deletion)}`)
    .with({ kind: 'patch' }, (edit) => `${verb(edit)} ${edit.resource}/${edit.name}${length(edit)}`)
    .with({ kind: 'patch-nth' }, (edit) => `${verb(edit)} ${nth(edit)}${length(edit)}`)
    .with({ kind: 'etcd-member-add' }, ({ member, learner }) => `member add ${learner ? '--learner ' : ''}${member}`)
    .with({ kind: 'etcd-member-promote' }, ({ member }) => `member promote ${member}`)
    .with({ kind: 'etcd-member-remove' }, ({ member }) => `member remove ${member}`)
    .with({ kind: 'etcd-move-leader' }, ({ member }) => `move-leader ${member}`)
    .with({ kind: 'etcd-defragment' }, ({ member }) => `defrag ${member}`)
    .with({ kind: 'etcd-compact' }, () => 'compact')
    .with({ kind: 'uncordon' }, ({ node }) => `uncordon ${node}`)
    .with({ kind: P.union('cordon', 'drain') }, (work) => `${work.kind} ${work.node}${length(work)}`)
    .with(
      { kind: 'upgrade-nodes' },
      ({ nodes, surge = [] }) => `upgrade ${nodes.join(', ')}${surge.length > 0 ? ' with a surge' : ' in place'}`,
    )
    .exhaustive()
}

function verb({ subresource }: { readonly subresource?: string }): string {
  return subresource ?? 'patch'
}

function nth({ resource, index }: { readonly resource: string; readonly index: number }): string {
  return `number ${index} of the ${resource}`
}

/** The difference of a deletion from the usual one. */
function manner({
  gracePeriodSeconds,
  propagationPolicy,
}: {
  readonly gracePeriodSeconds?: number
  readonly propagationPolicy?: string
}): string {
  const grace = gracePeriodSeconds === undefined ? '' : ` --grace-period=${gracePeriodSeconds}`
  const isUsual = propagationPolicy === undefined || propagationPolicy === 'Background'
  return `${grace}${isUsual ? '' : ` --cascade=${propagationPolicy.toLowerCase()}`}`
}

/** For a change that does not stay. */
function length({ undoAfterMicros }: { readonly undoAfterMicros?: number }): string {
  return undoAfterMicros === undefined ? '' : ` for ${Math.round(undoAfterMicros / 100_000) / 10} s`
}

/** The command with its tool: `kubectl: drain node-1`. */
export function commandOf(step: WorkloadStep): string {
  const tool = isEtcdStep(step) ? 'etcdctl' : step.kind === 'upgrade-nodes' ? 'the provider' : 'kubectl'
  return `${tool}: ${describeStep(step)}`
}

/** Reasons of Status objects by their code, as far as a step can end with one. */
const REASONS: Readonly<Record<number, string>> = {
  403: 'Forbidden',
  404: 'NotFound',
  409: 'Conflict',
  422: 'Invalid',
  429: 'TooManyRequests',
  500: 'InternalError',
  503: 'ServiceUnavailable',
  504: 'Timeout',
}

/** Describes the end of a step that failed. `code` 0: no response came. */
export function failureOf(step: WorkloadStep, code: number): string {
  const reason = REASONS[code]
  return `${commandOf(step)} ${code === 0 ? 'gets no answer' : `fails: ${code}${reason === undefined ? '' : ` ${reason}`}`}`
}
