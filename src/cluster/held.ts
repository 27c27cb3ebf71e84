/** Finds objects that wait for something that never comes, so that nothing more is to be expected of them. */
import { claimKeysOf, isPodReady, isPodTerminal, type KubeObject } from '../objects/index.ts'
import type { Truth } from './truth.ts'

/**
 * The uids of workloads that cannot reach their size because of a PersistentVolumeClaim, with those that own them: the claim was deleted
 * while a pod uses it, so it stays until that pod is gone, and no further pod is placed or started with it. Models kubernetes
 * pkg/scheduler/framework/plugins/volumebinding and pkg/controller/volume/pvcprotection, v1.33.
 */
export function heldByClaims(truth: Truth): ReadonlySet<string> {
  const held = new Set<string>()
  const leaving = new Set<string>()
  for (const claim of truth.list('persistentvolumeclaims'))
    if (claim.metadata.deletionTimestamp !== undefined)
      leaving.add(`${claim.metadata.namespace}/${claim.metadata.name}`)
  if (leaving.size === 0) return held
  for (const pod of truth.list('pods'))
    if (!isPodReady(pod) && !isPodTerminal(pod) && claimKeysOf(pod).some((key) => leaving.has(key)))
      addOwners(held, pod)
  for (const set of truth.list('replicasets')) if (held.has(set.metadata.uid ?? '')) addOwners(held, set)
  return held
}

/**
 * The uids of owners, and the names of namespaces, that are being deleted and wait for a pod on a node that is lost for good. No kubelet
 * confirms that it has stopped, so it never goes. Models the foreground deletion of kubernetes pkg/controller/garbagecollector, v1.33.
 */
export function heldByLostPods(truth: Truth, isLost: (node: string) => boolean): ReadonlySet<string> {
  const held = new Set<string>()
  for (const pod of truth.list('pods')) {
    if (pod.metadata.deletionTimestamp === undefined || !isLost(pod.spec.nodeName ?? '')) continue
    held.add(pod.metadata.namespace ?? '')
    addOwners(held, pod)
  }
  if (held.size === 0) return held
  for (const resource of ['replicasets', 'jobs'] as const)
    for (const owner of truth.list(resource)) if (held.has(owner.metadata.uid ?? '')) addOwners(held, owner)
  return held
}

function addOwners(held: Set<string>, { metadata }: KubeObject): void {
  for (const { uid } of metadata.ownerReferences ?? []) held.add(uid)
}
