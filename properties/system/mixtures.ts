/**
 * Objects that may have more than their last apply recorded. An apply removes only what that record has, so the list entries that a
 * rollback brought back stay, and so do those of two applies that crossed.
 */
import { type Cluster, type WorkloadStep, workloadOf } from '../../src/cluster/index.ts'
import { type KubeObject, keyOf, RESOURCES, type Resource, resourceOfKind } from '../../src/objects/index.ts'
import { onFact } from '../define.ts'

export class Mixtures {
  readonly #places = new Set<string>()
  /** The steps under way, by id. */
  readonly #open = new Map<string, { readonly place: string; readonly isApply: boolean }>()
  readonly #crossed = new Set<string>()

  constructor(cluster: Cluster) {
    onFact(cluster, 'step-started', ({ id, step }) => {
      const place = placeOf(step)
      if (place === undefined) return
      const isApply = step.kind === 'apply'
      if (step.kind === 'rollback') this.#places.add(place)
      for (const [otherId, other] of this.#open) {
        if (other.place !== place) continue
        this.#crossed.add(id).add(otherId)
        if (isApply && other.isApply) this.#places.add(place)
      }
      this.#open.set(id, { place, isApply })
    })
    onFact(cluster, 'step-finished', ({ id }) => void this.#open.delete(id))
  }

  /** True if the step's object may have list entries that an apply leaves alone. */
  isMixed(step: WorkloadStep): boolean {
    return this.#places.has(placeOf(step) ?? '')
  }

  /** True if another step upon the same object was under way at the same time. */
  wasCrossed(id: string): boolean {
    return this.#crossed.has(id)
  }
}

/** The object that a step is about, as `resource/key`; the resource for one whose name only the cluster knows. */
export function placeOf(step: WorkloadStep): string | undefined {
  const workload = workloadOf(step)
  if (workload !== undefined) {
    const kind = Object.values(RESOURCES).find((one) => one.kind === workload.kind)
    return `${kind?.resource}/${workload.namespace}/${workload.name}`
  }
  if (step.kind === 'apply') {
    const kind = resourceOfKind(step.object.apiVersion, step.object.kind)
    const { namespace, ...metadata } = step.object.metadata
    const isNamespaced = kind?.namespaced === true
    const place = { metadata: { ...metadata, ...(isNamespaced ? { namespace: namespace || 'default' } : {}) } }
    return kind && `${kind.resource}/${keyOf(place as KubeObject)}`
  }
  if (step.kind === 'patch-nth' || step.kind === 'delete-nth') return step.resource
  if (step.kind !== 'patch' && step.kind !== 'delete') return undefined
  const isNamespaced = RESOURCES[step.resource as Resource]?.namespaced !== false
  return `${step.resource}/${isNamespaced ? `${step.namespace || 'default'}/` : ''}${step.name}`
}
