/**
 * Objects that a controller has dropped from its queue after 15 failures in a row. As upstream, they stay as they are until
 * they change (kubernetes#99345: a cache that is stale for long has the same effect as other failures). The garbage collector may also lose
 * track of an object that is deleted twice.
 */
import type { Cluster } from '../../src/cluster/index.ts'
import type { KubeObject } from '../../src/objects/index.ts'
import { onFact } from '../define.ts'
import { subjectOf } from './blocked.ts'

/** Controllers whose queue drops a key, and the kind that the key names. */
const DROPPED_KINDS: Readonly<Record<string, string>> = { deployment: 'deployment', endpointslice: 'service' }

/** A controller that gives up sooner has no excuse. */
const RETRIES = 15

export class DroppedKeys {
  readonly #dropped = new Set<string>()
  /** StatefulSets whose controller has stopped waiting. A later change ends that, unlike the garbage collector's loss. */
  readonly #content = new Set<string>()

  constructor(cluster: Cluster) {
    const dropped = this.#dropped
    onFact(cluster, 'sync-given-up', ({ controller, key, failures }) => {
      if (failures >= RETRIES) dropped.add(`${DROPPED_KINDS[controller]} ${key}`)
    })
    // The garbage collector acts when a finalizer of its own appears. After a new list it may not see that one went and came back.
    onFact(cluster, 'step-started', ({ step }, at) => {
      if (!('propagationPolicy' in step) || !cluster.calm.disturbedSince(at)) return
      for (const object of cluster.truth.list(step.resource) as Iterable<KubeObject>)
        if (object.metadata.deletionTimestamp !== undefined) dropped.add(subjectOf(object))
    })
    // As upstream, a StatefulSet stops waiting for minReadySeconds once as many pods are available as it wants, whichever these are.
    cluster.truth.onChange('statefulsets', ({ key, current }) => {
      const { replicas = 1, minReadySeconds = 0 } = current?.spec ?? {}
      const { availableReplicas = 0, readyReplicas = 0 } = current?.status ?? {}
      if (minReadySeconds > 0 && availableReplicas === replicas && readyReplicas > replicas)
        this.#content.add(`statefulset ${key}`)
      else this.#content.delete(`statefulset ${key}`)
    })
    onFact(cluster, 'sync-failed', ({ controller, key }) => {
      dropped.delete(`${DROPPED_KINDS[controller]} ${key}`)
    })
    onFact(cluster, 'endpoints-written', ({ service }) => {
      dropped.delete(`service ${service}`)
    })
    onFact(cluster, 'deployment-progress', ({ deployment }) => {
      dropped.delete(`deployment ${deployment}`)
    })
  }

  get isEmpty(): boolean {
    return this.#dropped.size === 0 && this.#content.size === 0
  }

  /** `subject`: kind and key, such as `deployment default/web`. */
  has(subject: string): boolean {
    return this.#dropped.has(subject) || this.#content.has(subject)
  }
}
