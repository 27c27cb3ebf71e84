/** Explains from the status of an object why it makes no progress, as `kubectl describe` would. */
import type { Condition, KubeObject, Node, Pod } from '../../objects/index.ts'

/** A clause that continues the object's name, or undefined if its status shows no obstacle. */
export function obstacleOf(object: KubeObject, nodeNamed: (name: string) => Node | undefined): string | undefined {
  if (object.kind === 'Pod') return obstacleOfPod(object as Pod, nodeNamed)
  const { metadata, status } = object as KubeObject & { readonly status?: { readonly observedGeneration?: number } }
  if (metadata.deletionTimestamp !== undefined) return `is Terminating${finalizersOf(object)}`
  const bad = conditionsOf(object).find(({ type, status }) => (status === 'True') === TROUBLE.test(type))
  if (bad !== undefined) return `has ${bad.type}=${bad.status}${explained(bad)}`
  const { generation = 0 } = metadata
  if ((status?.observedGeneration ?? generation) >= generation) return undefined
  return `has generation ${generation}, which its controller has not observed`
}

/** Conditions that are bad when they are True. */
const TROUBLE = /Fail|Pressure|Unavailable|Degraded|Stalled|Suspended|Limited/

function obstacleOfPod(pod: Pod, nodeNamed: (name: string) => Node | undefined): string | undefined {
  const { metadata, spec, status } = pod
  const condition = (of: KubeObject | undefined, wanted: string) => conditionsOf(of).find(({ type }) => type === wanted)
  if (spec.nodeName === undefined) {
    const scheduled = condition(pod, 'PodScheduled')
    return `is Pending${scheduled === undefined ? ': the scheduler has not bound it' : explained(scheduled)}`
  }
  const isNodeReady = condition(nodeNamed(spec.nodeName), 'Ready')?.status === 'True'
  const where = `on ${spec.nodeName}${isNodeReady ? '' : ', which is NotReady'}`
  if (metadata.deletionTimestamp !== undefined)
    return `is Terminating ${where}, with a grace period of ${metadata.deletionGracePeriodSeconds ?? 0} s${finalizersOf(pod)}`
  if (status?.phase === 'Failed') return `has Failed ${where}${explained(status)}`
  if (status?.phase === 'Succeeded' || condition(pod, 'Ready')?.status === 'True') return undefined
  if (!isNodeReady) return `is ${where}`
  const inits = (status?.initContainerStatuses ?? []).filter(
    ({ ready, state }) => !ready && state.terminated?.exitCode !== 0,
  )
  const container = inits[0] ?? status?.containerStatuses?.find(({ ready }) => !ready)
  if (container === undefined)
    return status?.containerStatuses === undefined
      ? `is Pending ${where}: the kubelet has reported no container`
      : `is not Ready ${where}${explained(condition(pod, 'Ready') ?? {})}`
  const { name, started, state } = container
  const start = `is not Ready ${where}: ${inits.length > 0 ? 'init ' : ''}container ${name}`
  if (state.waiting !== undefined) return `${start} is waiting${explained(state.waiting)}`
  if (state.terminated !== undefined)
    return `${start} has exited with ${state.terminated.exitCode}${explained(state.terminated)}`
  if (inits.length > 0) return `${start} is still running`
  return `${start} is running, and its ${started === false ? 'startup' : 'readiness'} probe has not succeeded`
}

function conditionsOf(object: KubeObject | undefined): readonly Condition[] {
  const conditions = (object as { readonly status?: { readonly conditions?: unknown } } | undefined)?.status?.conditions
  return Array.isArray(conditions) ? conditions.filter((one) => typeof one?.type === 'string') : []
}

function explained({ reason, message }: { readonly reason?: string; readonly message?: string }): string {
  return `${reason ? ` (${reason})` : ''}${message ? `: ${message}` : ''}`
}

function finalizersOf({ metadata: { finalizers = [] } }: KubeObject): string {
  return finalizers.length === 0 ? '' : ` and has the finalizers ${finalizers.join(', ')}`
}
