/** The objects that users applied, taken from the scenario and not from the store. */

import type { Cluster, WorkloadStep } from '../../src/cluster/index.ts'
import type { Operator } from '../../src/cluster/operator.ts'
import type { Micros } from '../../src/kernel/index.ts'
import {
  type AnyKind,
  type KubeObject,
  kindsIn,
  type Resource,
  resourceOfKind,
  wordsOf,
} from '../../src/objects/index.ts'
import { onFact } from '../define.ts'

export interface Asked {
  readonly object: KubeObject
  readonly resource: Resource
  /** As in caches: `namespace/name`, or `name`. */
  readonly key: string
}

const HOLDERS: readonly string[] = ['namespaces', 'customresourcedefinitions']

/** By this time after its start, an undisturbed cluster has accepted its first objects. */
const UP_MICROS: Micros = 30_000_000

/** Follows the objects that users apply and delete. */
export class AskedObjects {
  readonly #cluster: Cluster
  /** `resource/key` of the objects that users delete. */
  readonly #unwanted = new Set<string>()
  /** Resources of which users delete objects that they do not name. */
  readonly #thinned = new Set<string>()
  #hadTime = false

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    onFact(cluster, 'step-started', ({ step }) => this.#onDeletion(step))
    onFact(cluster, 'step-finished', ({ step, code }) => {
      // An apply may have overtaken the deletion.
      if (step.kind === 'delete' && code >= 200 && code < 300) this.#onDeletion(step)
      if (step.kind !== 'apply' || code < 200 || code >= 300) return
      const asked = this.#placeOf(step.object)
      // Objects of a deleted namespace or definition do not return when it is created again.
      if (asked !== undefined && HOLDERS.includes(asked.resource)) return
      // An object that is applied while its predecessor is still being deleted disappears with it.
      const stored = asked && cluster.truth.get(asked.resource, asked.key)
      if (asked !== undefined && stored !== undefined && stored.metadata.deletionTimestamp === undefined)
        this.#unwanted.delete(`${asked.resource}/${asked.key}`)
    })
  }

  #onDeletion(step: WorkloadStep): void {
    if (step.kind === 'delete-nth') this.#thinned.add(step.resource)
    if (step.kind !== 'delete') return
    const namespace = namespaceFor(wordsOf(step.resource), step.namespace)
    this.#unwanted.add(`${step.resource}/${namespace === undefined ? '' : `${namespace}/`}${step.name}`)
  }

  /** To be called when the quiet phase begins: from then on nothing more is applied. */
  onQuiet(): void {
    const { kernel, calm } = this.#cluster
    const { booted, taken } = this.#operator()
    const isAtWork = !booted && taken > 0
    this.#hadTime = kernel.now >= UP_MICROS && !isAtWork && !calm.disturbedSince(kernel.now)
  }

  /**
   * True if the API had time to accept all objects before the quiet phase: no recent fault had hindered it, and applying the
   * initial objects was not still going on.
   */
  get hadTime(): boolean {
    return this.#hadTime
  }

  /**
   * The objects that should exist: each once, as it was last applied, without those that users deleted, directly or with their
   * namespace or the definition of their kind.
   */
  wanted(): Iterable<Asked> {
    const wanted = new Map<string, Asked>()
    for (const object of this.#operator().asked) {
      const asked = this.#placeOf(object)
      if (asked === undefined || this.#thinned.has(asked.resource)) continue
      const { resource, key, namespace } = asked
      const gone = [`${resource}/${key}`, `namespaces/${namespace}`, `customresourcedefinitions/${resource}`]
      if (gone.some((one) => this.#unwanted.has(one))) continue
      wanted.set(`${resource}/${key}`, { object, resource, key })
    }
    return wanted.values()
  }

  #placeOf(object: KubeObject) {
    const kind = resourceOfKind(object.apiVersion, object.kind) ?? this.#customKind(object)
    if (kind === undefined) return undefined
    const namespace = namespaceFor(kind, object.metadata.namespace)
    const key = namespace === undefined ? object.metadata.name : `${namespace}/${object.metadata.name}`
    return { resource: kind.resource, key, namespace }
  }

  #customKind({ apiVersion, kind }: KubeObject): AnyKind | undefined {
    const kinds = [...this.#cluster.truth.list('customresourcedefinitions')].flatMap(kindsIn)
    return kinds.find((custom) => custom.apiVersion === apiVersion && custom.kind === kind)
  }

  #operator(): Operator {
    return this.#cluster.kernel.machineOf(this.#cluster.process('operator')) as Operator
  }
}

function namespaceFor({ namespaced }: Pick<AnyKind, 'namespaced'>, namespace: string | undefined): string | undefined {
  return namespaced ? namespace || 'default' : undefined
}
