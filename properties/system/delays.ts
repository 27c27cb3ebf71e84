/** Finds the objects that wait for a documented reason: a grace period, a back-off, the finalizer of an outside controller, a slow program. */
import { type Cluster, servedBy } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, MILLISECOND, MINUTE, type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  claimKeysOf,
  isPodReady,
  isPodTerminal,
  type KubeObject,
  keyOf,
  type Pod,
  parseTime,
} from '../../src/objects/index.ts'
import { onFact } from '../define.ts'
import { controllerOf, isAvailable, isLive } from '../statuses/counts.ts'
import { blockedPods, pausedWithoutSets, waitingFor, withOwners } from './blocked.ts'

/** The back-off of a work queue doubles up to this time. It begins at 5 ms, and at 1 s in these controllers. */
const BACK_OFF_MICROS: Micros = 1_000 * SECOND
const SLOW_QUEUES = /^(endpointslice|job)/
const MOUNT_BACK_OFF_MICROS: Micros = 122 * SECOND
/** A controller waits so long for a pod whose creation it was never shown. */
const EXPECTATION_MICROS: Micros = 5 * MINUTE
/** The finalizers that components of the cluster take away. */
const OWN_FINALIZER = /^(orphan|foregroundDeletion)$|kubernetes\.io\/|k8s\.io|^external-attacher\//
/** The reasons of a container that the kubelet is about to start. */
const STARTING: readonly (string | undefined)[] = [undefined, 'ContainerCreating', 'PodInitializing']
const NEVER: Micros = Number.NEGATIVE_INFINITY

export class Delays {
  readonly #cluster: Cluster
  /** By key of the object: until when its controller may wait. */
  readonly #waits = new Map<string, Micros>()
  /** Namespaces in which a creation failed after a quota may have been charged. The next full count corrects that. */
  readonly #overcharged = new Set<string>()
  /** By key of the claim: when its disk was last attached. */
  readonly #attachedAt = new Map<string, Micros>()
  /** By uid. */
  readonly #hadFailedPods = new Set<string | undefined>()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    const { truth, kernel, calm } = cluster
    const wait = (key: string, micros: Micros) =>
      this.#waits.set(key, Math.max(this.#waits.get(key) ?? NEVER, kernel.now + micros))
    /** By controller and key. A sync that succeeds cannot be seen from outside, so the back-off never shrinks here. */
    const backOffs = new Map<string, Micros>()
    onFact(cluster, 'sync-failed', ({ controller, key }) => {
      const micros = backOffs.get(`${controller} ${key}`) ?? (SLOW_QUEUES.test(controller) ? SECOND : 5 * MILLISECOND)
      backOffs.set(`${controller} ${key}`, Math.min(2 * micros, BACK_OFF_MICROS))
      wait(key, micros)
    })
    onFact(cluster, 'api-request', ({ verb, code, namespace = '' }) => {
      if (verb === 'create' && (code === 409 || code >= 500)) this.#overcharged.add(namespace)
    })
    truth.onChange('volumeattachments', ({ previous, current }) => {
      if (current?.status?.attached !== true || previous?.status?.attached === true) return
      const { claimRef } = truth.get('persistentvolumes', current.spec.source.persistentVolumeName ?? '')?.spec ?? {}
      this.#attachedAt.set(`${claimRef?.namespace}/${claimRef?.name}`, kernel.now)
    })
    const unseen = new Set<string | undefined>()
    truth.onChange('pods', ({ previous, current }) => {
      if (current?.status?.phase === 'Failed') this.#hadFailedPods.add(controllerOf(current))
      if (previous === undefined && calm.disturbedSince(kernel.now)) unseen.add(current?.metadata.uid)
      if (current !== undefined || !unseen.delete(previous?.metadata.uid)) return
      for (const { name } of previous?.metadata.ownerReferences ?? [])
        wait(`${previous?.metadata.namespace}/${name}`, EXPECTATION_MICROS)
    })
  }

  /** The subjects that had a reason to wait at some time since then. Nothing stored has changed meanwhile. */
  excusedSince(since: Micros, wasDisturbed: boolean): ReadonlySet<string> {
    const cluster = this.#cluster
    const { truth, topology } = cluster
    const all = [...truth.list('pods')]
    const pods = [...blockedPods(cluster), ...all.filter((pod) => this.#delaysPod(pod, all, since))]
    const objects = servedBy(topology)
      .all.flatMap(({ resource }) => [...truth.list(resource)] as KubeObject[])
      .filter((object) => this.#delays(object, since))
    const excused = new Set([
      ...waitingFor(cluster, pods),
      ...withOwners(cluster, [...objects, ...pausedWithoutSets(cluster)]),
    ])
    for (const object of [...pods, ...objects]) excused.add(`namespace ${object.metadata.namespace}`)
    for (const quota of truth.list('resourcequotas'))
      if (wasDisturbed || this.#overcharged.has(quota.metadata.namespace ?? ''))
        excused.add(`resourcequota ${keyOf(quota)}`)
    return excused
  }

  #delays(object: KubeObject, since: Micros): boolean {
    if ((this.#waits.get(keyOf(object)) ?? NEVER) >= since) return true
    if (!isLive(object) && object.metadata.finalizers?.some((name) => !OWN_FINALIZER.test(name)) === true) return true
    // A Job waits up to six minutes after its pods have failed, also if its policy does not count them.
    if (object.kind === 'Job' && this.#hadFailedPods.has(object.metadata.uid)) return true
    const { failed = 0 } = (object as { readonly status?: { readonly failed?: number } }).status ?? {}
    return failed > 0
  }

  #delaysPod(pod: Pod, all: readonly Pod[], since: Micros): boolean {
    const { metadata, spec, status } = pod
    if (this.#cluster.isUnhealed(spec.nodeName ?? '') && spec.nodeName !== undefined) return true
    if (isPodTerminal(pod)) return status?.phase === 'Failed' && isLive(pod) && isBackedOff(pod)
    if (metadata.deletionTimestamp !== undefined)
      return parseTime(metadata.deletionTimestamp) + 2 * SECOND >= EPOCH_UNIX_MICROS + since
    if (isPodReady(pod)) return !isAvailable(pod, this.#minReadySecondsOf(pod), since)
    const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    const isUpToItsProgram = containers.some(
      ({ state, ready, restartCount }) =>
        restartCount > 0 || (state.running !== undefined && !ready) || !STARTING.includes(state.waiting?.reason),
    )
    if (isUpToItsProgram || spec.readinessGates !== undefined || this.#lacksFiles(pod)) return true
    const claims = claimKeysOf(pod)
    if (claims.some((key) => this.#backsOffMount(pod, key, since))) return true
    return all.some((other) => other !== pod && claimKeysOf(other).some((key) => claims.includes(key)))
  }

  /** A kubelet that has waited for a disk looks again after a back-off, which is no longer than that wait. */
  #backsOffMount({ metadata: { creationTimestamp } }: Pod, claim: string, since: Micros): boolean {
    const attachedAt = this.#attachedAt.get(claim)
    if (attachedAt === undefined || creationTimestamp === undefined) return false
    const waited = attachedAt - (parseTime(creationTimestamp) - EPOCH_UNIX_MICROS)
    return attachedAt + Math.min(waited, MOUNT_BACK_OFF_MICROS) >= since
  }

  #minReadySecondsOf({ metadata }: Pod): number | undefined {
    const { truth, topology } = this.#cluster
    const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)
    const resource = servedBy(topology).all.find(({ kind }) => kind === owner?.kind)?.resource
    const stored = resource && truth.get(resource, `${metadata.namespace}/${owner?.name}`)
    return (stored as { readonly spec?: { readonly minReadySeconds?: number } } | undefined)?.spec?.minReadySeconds
  }

  #lacksFiles({ metadata, spec: { volumes = [] } }: Pod): boolean {
    const lacks = (resource: 'secrets' | 'configmaps', name: string | undefined) =>
      name !== undefined && this.#cluster.truth.get(resource, `${metadata.namespace}/${name}`) === undefined
    return volumes.some(
      ({ secret, configMap }) => lacks('secrets', secret?.secretName) || lacks('configmaps', configMap?.name),
    )
  }
}

/** DaemonSets and Jobs replace a failed pod only after a back-off. */
function isBackedOff({ metadata }: Pod): boolean {
  return metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Job') === true
}
