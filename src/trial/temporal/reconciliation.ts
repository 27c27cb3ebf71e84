/**
 * Eventually stable reconciliation, for any controller: once the cluster is left alone, each object of a kind reaches its desired
 * state within a bound, and stays there. The claim is Anvil's (OSDI 2024): from some time on the desired state holds for ever, if
 * it stops changing.
 */
import { MINUTE, type Micros } from '../../kernel/index.ts'
import { type Resource, wordsOf } from '../../objects/index.ts'
import type { PropertyDefinition } from '../scenario/registry.ts'
import { forEach } from './claim.ts'
import { quiet } from './cluster-atoms.ts'
import { always, leadsTo, within } from './formula.ts'
import { assertKind, type Kind, type KindTypes, nameOfKind } from './kinds.ts'
import { type PropertyOptions, property } from './property.ts'
import type { View } from './view.ts'

export interface ReconciliationOptions<R extends Kind, K extends Kind>
  extends Partial<Pick<PropertyOptions, 'id' | 'claim' | 'except' | 'source' | 'catches' | 'onlyByName'>> {
  /** Desired equals actual. Default: `isReconciled`, for kinds whose status says so. */
  readonly reconciled?: (object: KindTypes[R], view: View<K>) => boolean
  /** Other kinds that `reconciled` reads. */
  readonly reads?: readonly K[]
  /** Restricts the claim to these objects. Called when they are created. */
  readonly where?: (object: KindTypes[R]) => boolean
  /** From the beginning of the quiet phase (or the object's creation, if later) on. Default: 5 minutes. */
  readonly withinMicros?: Micros
}

/** A property: after all faults have healed, every object of the kind is reconciled within the bound and stays reconciled. */
export function eventuallyStable<R extends Kind, const K extends Kind = never>(
  kind: R,
  options: ReconciliationOptions<R, K> = {},
): PropertyDefinition {
  const { reconciled, reads = [], where, withinMicros = 5 * MINUTE, ...rest } = options
  assertKind(kind, 'eventuallyStable')
  const name = nameOfKind(kind)
  const isDone = reconciled ?? ((object: KindTypes[R]) => isReconciled(object))
  return property({
    id: `${wordsOf(kind as Resource).singular}-eventually-stable`,
    claim: `after all faults have healed, every ${name} reaches its desired state and keeps it`,
    source: 'Anvil (OSDI 2024), eventually stable reconciliation',
    ...rest,
    formula: forEach(
      kind,
      (object) => leadsTo(quiet, within(withinMicros, always(object.is('reconciled', reads, isDone)))),
      where === undefined ? {} : { where },
    ),
  })
}

/** Fields that many kinds share and that show whether an object is in its desired state. */
interface Reporting {
  readonly metadata: { readonly generation?: number; readonly deletionTimestamp?: string }
  readonly spec?: { readonly replicas?: number; readonly paused?: boolean }
  readonly status?: {
    readonly observedGeneration?: number
    readonly replicas?: number
    readonly updatedReplicas?: number
    readonly readyReplicas?: number
    readonly availableReplicas?: number
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
  }
}

/**
 * True if the object is not being deleted, its controller has seen its newest generation, and the replicas in its status are
 * those in its spec. A paused object counts as reconciled. For an object without replicas the condition Ready decides, if there
 * is one.
 */
export function isReconciled(object: object): boolean {
  const { metadata, spec, status } = object as Reporting
  if (metadata.deletionTimestamp !== undefined) return false
  if (metadata.generation !== undefined && (status?.observedGeneration ?? metadata.generation) < metadata.generation)
    return false
  if (spec?.replicas !== undefined) {
    if (metadata.generation !== undefined && status?.observedGeneration === undefined) return false
    if (spec.paused === true) return true
    const { replicas = 0, readyReplicas = 0, availableReplicas = 0, updatedReplicas = replicas } = status ?? {}
    return [replicas, updatedReplicas, readyReplicas, availableReplicas].every((count) => count === spec.replicas)
  }
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return ready === undefined || ready.status === 'True'
}
