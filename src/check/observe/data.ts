/**
 * The folders in which programs keep data, as a run finds them: pods that begin with an empty one while their predecessor's is gone or on another node,
 * and two programs that run in the same one. A program that runs has written to its folder.
 */
import type { Cluster } from '../../cluster/index.ts'
import type { Micros } from '../../kernel/index.ts'
import { workloadOf } from '../../kubelet/runtime/workload.ts'
import { type KubeObject, keyOf, type Pod } from '../../objects/index.ts'
import { sourceOf } from '../../storage/index.ts'
import { type DataFolder, dataFoldersOf, isMadeAnew } from '../subject/data-folders.ts'
import { type Workload, workloadId } from '../subject/subject.ts'
import type { DataLost, FolderShared } from './observation.ts'

/** One folder as the disks have it, whatever pod it is mounted in. */
interface Place {
  readonly key: string
  readonly on: DataLost['on']
  /** A disk that one node can have at a time. */
  readonly isDisk?: true
}

interface Used {
  readonly place: Place
  readonly folder: DataFolder
  readonly isMadeAnew: boolean
  readonly firstAt: Micros
  /** The pod that used it first, `shop/db-0`. */
  readonly pod: string
  /** Containers that run in it now, with their pods. */
  readonly running: Map<string, string>
}

interface Known {
  readonly workload: Workload
  readonly used: Map<string, Used>
  shared: FolderShared | undefined
}

export class DataWatch {
  readonly #cluster: Cluster
  #fromMicros: Micros
  readonly #objects: readonly KubeObject[]
  readonly #known = new Map<string, Known>()

  /** @param fromMicros - data that is written later belongs to what happens then */
  constructor(cluster: Cluster, workloads: readonly Workload[], objects: readonly KubeObject[], fromMicros: Micros) {
    this.#cluster = cluster
    this.#fromMicros = fromMicros
    this.#objects = objects
    for (const workload of workloads)
      if (!workload.ends && dataFoldersOf(workload, objects).length > 0)
        this.#known.set(workload.key, { workload, used: new Map(), shared: undefined })
    if (this.#known.size === 0) return
    cluster.kernel.subscribe('container-started', ({ init, podKey, container, containerId }) => {
      const pod = init ? undefined : cluster.truth.get('pods', podKey)
      if (pod !== undefined) this.#onStart(pod, container, containerId)
    })
    const onEnd = (isOver: (containerId: string, podKey: string) => boolean) => {
      for (const { used } of this.#known.values())
        for (const { running } of used.values())
          for (const [containerId, podKey] of running) if (isOver(containerId, podKey)) running.delete(containerId)
    }
    cluster.kernel.subscribe('container-exited', ({ containerId }) => onEnd((id) => id === containerId))
    cluster.kernel.subscribe('host-crashed', ({ host }) =>
      onEnd((_id, podKey) => cluster.truth.get('pods', podKey)?.spec.nodeName === host),
    )
  }

  /** Moves the moment of the first disturbance forward, for runs that do not know it in advance. */
  disturbedAt(atMicros: Micros): void {
    this.#fromMicros = Math.min(this.#fromMicros, atMicros)
  }

  /** Data that was there before anything happened, and that no pod of the workload has now. */
  lostBy(workload: string): DataLost | undefined {
    const { workload: owner, used = new Map<string, Used>() } = this.#known.get(workload) ?? {}
    const all = [...used.values()].filter(({ folder }) => folder.program.copies !== true || owner?.replicas === 1)
    for (const { folder, place, firstAt, running } of all) {
      if (firstAt >= this.#fromMicros || running.size > 0) continue
      const next = all.find(
        (one) => one.folder.container === folder.container && one.firstAt >= this.#fromMicros && one.running.size > 0,
      )
      if (next === undefined || next.isMadeAnew) continue
      const now = next.folder.path
      return { path: folder.path, now, on: place.on, atMicros: next.firstAt, pod: next.pod }
    }
    return undefined
  }

  sharedBy(workload: string): FolderShared | undefined {
    return this.#known.get(workload)?.shared
  }

  #onStart(pod: Pod, container: string, containerId: string): void {
    const known = this.#known.get(workloadOf(pod))
    if (known === undefined) return
    const { namespace = 'default' } = pod.metadata
    // A new version may keep its data elsewhere.
    for (const folder of dataFoldersOf({ pod: pod.spec, namespace }, this.#objects)) {
      if (folder.container !== container) continue
      const place = this.#placeOf(pod, folder)
      const used = known.used.get(place.key) ?? {
        ...{ place, folder, isMadeAnew: isMadeAnew(pod.spec, folder), running: new Map<string, string>() },
        ...{ firstAt: this.#cluster.kernel.now, pod: keyOf(pod) },
      }
      known.used.set(place.key, used)
      used.running.set(containerId, keyOf(pod))
      if (folder.program.locks === true) this.#noteOthers(known, used, pod)
    }
  }

  #noteOthers(known: Known, { place, folder: { path } }: Used, pod: Pod): void {
    if (known.shared !== undefined) return
    for (const { workload, used } of this.#known.values())
      for (const other of used.get(place.key)?.running.values() ?? [])
        if (other !== keyOf(pod))
          known.shared = {
            ...{ path, pod: keyOf(pod), other, by: workloadId(workload), atMicros: this.#cluster.kernel.now },
            ...(place.isDisk === true ? { isOnDisk: true } : {}),
          }
  }

  #placeOf(pod: Pod, { path, mount, volume }: DataFolder): Place {
    const { uid = '', namespace = 'default' } = pod.metadata
    const node = pod.spec.nodeName ?? ''
    const below = mount?.subPath ?? ''
    if (mount === undefined) return { key: `container ${uid} ${path}`, on: 'container' }
    if (volume?.hostPath !== undefined) return { key: `node ${node}:${volume.hostPath.path}/${below}`, on: 'node' }
    if (volume?.emptyDir !== undefined || volume?.ephemeral !== undefined)
      return { key: `pod ${uid} ${mount.name}/${below}`, on: 'pod' }
    const claim = `${namespace}/${volume?.persistentVolumeClaim?.claimName}`
    const { truth } = this.#cluster
    const bound = truth.get('persistentvolumes', truth.get('persistentvolumeclaims', claim)?.spec.volumeName ?? '')
    if (bound?.spec.hostPath !== undefined && bound.spec.nodeAffinity === undefined)
      return { key: `node ${node}:${bound.spec.hostPath.path}/${below}`, on: 'node' }
    const key = volume?.persistentVolumeClaim === undefined ? `volume ${JSON.stringify(volume)}` : `claim ${claim}`
    const isDisk = bound !== undefined && sourceOf(bound).medium === 'disk'
    return { key: `${key}/${below}`, on: 'volume', ...(isDisk ? { isDisk } : {}) }
  }
}
