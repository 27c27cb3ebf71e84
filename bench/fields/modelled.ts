/** The fields that the simulation models, and the values that objects give them. The fields of a pod template count as those of a Pod. */
import type { Field, FieldTable } from '../../src/objects/base/schema-field.ts'
import { type AnyKind, type KubeObject, RESOURCES, valueAt } from '../../src/objects/index.ts'

/** Kinds that only components write. */
const MADE: readonly string[] = ['Lease', 'Event', 'EndpointSlice', 'ControllerRevision', 'VolumeAttachment', 'CSINode']
/** Parts that have the same fields as another part, or as every selector. Each counts as one field. */
const WHOLE =
  /(initContainers|ephemeralContainers|[sS]elector|nodeSelectorTerms|preference|volumeClaimTemplates?|versions)$/

export const KINDS = (Object.values(RESOURCES) as readonly AnyKind[]).filter(({ kind }) => !MADE.includes(kind))

/** `Deployment spec.strategy.type`, without the places in lists. */
export type FieldName = string

/** A value of a field, and the keys that lead to it in its object. */
export interface Found {
  readonly name: FieldName
  readonly keys: readonly (string | number)[]
  readonly value: unknown
}

function isModelled(field: Field): boolean {
  if (typeof field === 'string') return /^[a-z]/.test(field)
  return Array.isArray(field) ? isModelled(field[0]) : Object.values(field as FieldTable).some(isModelled)
}

function isLeaf(field: Field, path: string): boolean {
  return typeof field === 'string' || WHOLE.test(path) || (Array.isArray(field) && typeof field[0] === 'string')
}

function membersOf(
  field: Field,
  path: string,
  kind: AnyKind,
): readonly (readonly [key: string, Field, path: string])[] {
  const podSpec = kind.kind === 'Pod' ? undefined : kind.podSpec?.join('.')
  return Object.entries(field as FieldTable).flatMap(([key, member]) => {
    const below = path === '' ? key : `${path}.${key}`
    return isModelled(member) && below !== podSpec && key !== 'metadata' ? [[key, member, below] as const] : []
  })
}

/** Every modelled field of every kind that people write. */
export function modelledFields(): readonly FieldName[] {
  const below = (field: Field, path: string, kind: AnyKind): readonly FieldName[] => {
    if (isLeaf(field, path)) return [`${kind.kind} ${path}`]
    if (Array.isArray(field)) return below(field[0], path, kind)
    return membersOf(field, path, kind).flatMap(([, member, deeper]) => below(member, deeper, kind))
  }
  return KINDS.flatMap((kind) => below(kind.fields, '', kind))
}

/** The modelled fields that an object, or a merge patch for one, has. */
export function fieldsOf(kind: AnyKind, object: KubeObject): readonly Found[] {
  const below = (field: Field, path: string, value: unknown, keys: Found['keys'], of: AnyKind): readonly Found[] => {
    if (value === undefined || value === null) return []
    if (isLeaf(field, path)) return [{ name: `${of.kind} ${path}`, keys, value }]
    if (Array.isArray(field))
      return (value as readonly unknown[]).flatMap((item, index) => below(field[0], path, item, [...keys, index], of))
    return membersOf(field, path, of).flatMap(([key, member, deeper]) =>
      below(member, deeper, (value as Readonly<Record<string, unknown>>)[key], [...keys, key], of),
    )
  }
  const own = below(kind.fields, '', object, [], kind)
  const { podSpec } = kind
  if (podSpec === undefined || kind.kind === 'Pod') return own
  const pod = RESOURCES.pods as AnyKind
  return [...own, ...below(pod.fields.spec as Field, 'spec', valueAt(object, `.${podSpec.join('.')}`), podSpec, pod)]
}
