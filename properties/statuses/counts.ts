/** Helpers for comparing the counts in a status with the stored objects. */
import type { Cluster } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, type Micros, SECOND } from '../../src/kernel/index.ts'
import { findCondition, isPodReady, type KubeObject, type Pod, parseTime } from '../../src/objects/index.ts'
import { subjectOf } from '../system/blocked.ts'

/** Yields a sentence for each stored object that is not true. Each sentence begins with the subject of its object. */
export type Audit = (cluster: Cluster) => Iterable<string>

/** A sentence for each count that the object's status has wrong. A count that the status lacks is 0. */
export function* wrongCounts(object: KubeObject, right: Readonly<Record<string, number>>): Generator<string> {
  const { status = {} } = object as { readonly status?: Readonly<Record<string, unknown>> }
  for (const [name, count] of Object.entries(right))
    if ((status[name] ?? 0) !== count)
      yield `${subjectOf(object)}: status.${name} is ${status[name] ?? 0}, and should be ${count}`
}

export function isLive({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp === undefined
}

export function controllerOf({ metadata }: KubeObject): string | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid
}

/** The objects by the uid of their controller. Those without one stand under `undefined`. */
export function byController<T extends KubeObject>(objects: Iterable<T>): (uid: string | undefined) => readonly T[] {
  const groups = new Map<string | undefined, T[]>()
  for (const object of objects) {
    const group = groups.get(controllerOf(object))
    if (group === undefined) groups.set(controllerOf(object), [object])
    else group.push(object)
  }
  return (uid) => groups.get(uid) ?? []
}

/** True if the pod has been ready for so many seconds at this moment of the trial. */
export function isAvailable(pod: Pod, minReadySeconds: number | undefined, now: Micros): boolean {
  if (!isPodReady(pod)) return false
  const since = findCondition(pod.status?.conditions, 'Ready')?.lastTransitionTime
  if (!minReadySeconds || since === undefined) return true
  return parseTime(since) + minReadySeconds * SECOND <= EPOCH_UNIX_MICROS + now
}
