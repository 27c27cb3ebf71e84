/**
 * Draws a change of one field of an object, as `kubectl edit` makes it. The fields come from the kind's own table, the values from
 * their types, from the object itself, and from the list of supported values that validation prints.
 */

import type { KubernetesRelease } from '../../../objects/base/releases.ts'
import type { Field, FieldTable } from '../../../objects/base/schema-field.ts'
import {
  type AnyKind,
  type FieldError,
  type KubeObject,
  sameValue,
  shapeErrors,
  validateUpdate,
} from '../../../objects/index.ts'
import { METADATA } from '../../../objects/pod/schema-parts.ts'
import type { Dice } from '../dice.ts'

export interface Edit {
  /** A merge patch. */
  readonly patch: object
  /** The field as validation names it: `spec.ports[0].port`. */
  readonly field: string
  readonly after: KubeObject
  /** Why the API refuses the change; empty if it accepts it. */
  readonly errors: readonly FieldError[]
}

type Key = string | number
type Members = Readonly<Record<string, unknown>>

/** How often to try until a change differs from what is there. */
const ATTEMPTS = 8
/** One edit in so many is about labels, annotations and finalizers. */
const METADATA_ONE_IN = 5
const NONSENSE = 'no-such-value'
const WORDS = ['blue', 'green', 'canary'] as const
const LABELS = ['app', 'tier', 'track', 'topology.kubernetes.io/zone'] as const
const COUNTS = [0, 1, 2, 3, 5, 10, 30] as const
const SHARES = ['0%', '25%', '50%', '100%'] as const
const AMOUNTS = ['10m', '50m', '200m', '1', '16Mi', '64Mi', '256Mi'] as const

/** Metadata that people change by hand. */
const { labels, annotations, finalizers } = METADATA
const EDITED_METADATA: FieldTable = { labels: labels!, annotations: annotations!, finalizers: finalizers! }

/** A change of a field below `spec`, `data` and the like, or of the metadata; undefined if none was found. */
export function drawEdit(kind: AnyKind, object: KubeObject, dice: Dice, release?: KubernetesRelease): Edit | undefined {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const table: FieldTable = dice.chance(1, METADATA_ONE_IN) ? { metadata: EDITED_METADATA } : kind.fields
    const path = drawPath(table, object, dice)
    if (path === undefined) continue
    const { keys, type } = path
    const before = valueAt(object, keys)
    const value = drawValue(type, before, supportedValues(kind, object, keys, type, release), dice)
    if (value === undefined || sameValue(value, before)) continue
    const after = withValue(object, keys, value) as KubeObject
    if (shapeErrors(kind, after).length > 0) continue
    return {
      patch: patchTo(after, object, keys),
      field: fieldName(keys),
      after,
      errors: errorsOf(kind, after, object, release),
    }
  }
  return undefined
}

/** True if the API accepts this change of an object. */
export function mayBecome(kind: AnyKind, before: KubeObject, after: KubeObject, release?: KubernetesRelease): boolean {
  return errorsOf(kind, after, before, release).length === 0
}

/** The mistakes that the API finds in a changed object. */
function errorsOf(
  kind: AnyKind,
  after: KubeObject,
  before: KubeObject,
  release: KubernetesRelease | undefined,
): readonly FieldError[] {
  const complete = (object: KubeObject) => kind.defaults?.(object) ?? object
  return validateUpdate(kind, complete(after), complete(before), release)
}

/** Goes down the table from its root to a field with a value, at each step into any member that the simulation models. */
function drawPath(
  root: FieldTable,
  object: unknown,
  dice: Dice,
): { readonly keys: readonly Key[]; readonly type: string } | undefined {
  const keys: Key[] = []
  let field: Field = root
  let value = object
  while (typeof field !== 'string') {
    if (Array.isArray(field)) {
      if (field[0] === 'string') return { keys, type: 'strings' }
      const items = Array.isArray(value) ? value : []
      if (items.length === 0) return undefined
      const index = dice.integer(0, items.length - 1)
      keys.push(index)
      value = items[index]
      field = field[0] as Field
      continue
    }
    // A finalizer in a template would keep every pod for good.
    const isInTemplate = keys.includes('template') || keys.includes('jobTemplate')
    const modelled = Object.entries(field as FieldTable).filter(
      ([name, member]) =>
        (typeof member !== 'string' || /^[a-z]/.test(member)) && !(isInTemplate && name === 'finalizers'),
    )
    if (modelled.length === 0) return undefined
    const [name, next] = dice.pick(modelled)
    keys.push(name)
    value = (value as Members | undefined)?.[name]
    field = next
  }
  return { keys, type: field }
}

/** The values that validation lists for a field whose value it does not know. */
export function supportedValues(
  kind: AnyKind,
  object: KubeObject,
  keys: readonly Key[],
  type: string,
  release: KubernetesRelease | undefined,
): readonly string[] {
  if (type !== 'string') return []
  const errors = errorsOf(kind, withValue(object, keys, NONSENSE) as KubeObject, object, release)
  const field = fieldName(keys)
  const list = errors.find((error) => error.field === field && error.reason === 'FieldValueNotSupported')?.message
  return [...(list?.split('supported values: ')[1] ?? '').matchAll(/"([^"]*)"/g)].map(([, value]) => value as string)
}

function drawValue(type: string, before: unknown, supported: readonly string[], dice: Dice): unknown {
  switch (type) {
    case 'boolean':
      return before !== true
    case 'integer':
      return typeof before === 'number' && dice.chance(1, 2)
        ? Math.max(0, before + dice.pick([-1, 1, before]))
        : dice.pick(COUNTS)
    case 'integer-or-string':
      return dice.chance(1, 2) ? dice.pick(COUNTS) : dice.pick(SHARES)
    case 'string':
      if (supported.length > 0) return dice.pick(supported)
      return typeof before === 'string' && before.includes(':')
        ? `${before.slice(0, before.lastIndexOf(':'))}:v${dice.integer(2, 9)}`
        : dice.pick(WORDS)
    case 'strings':
      // A finalizer needs a name with a domain.
      return [...((before as readonly string[] | undefined) ?? []), `example.com/${dice.pick(WORDS)}`]
    case 'strings-by-name': {
      const name = dice.pick([...Object.keys((before as Members | undefined) ?? {}), ...LABELS])
      return { ...(before as Members | undefined), [name]: dice.pick(WORDS) }
    }
    case 'bytes-by-name': {
      const name = dice.pick([...Object.keys((before as Members | undefined) ?? {}), ...LABELS])
      return { ...(before as Members | undefined), [name]: btoa(dice.pick(WORDS)) }
    }
    case 'quantities': {
      const name = dice.pick([...Object.keys((before as Members | undefined) ?? {}), 'cpu', 'memory'])
      return { ...(before as Members | undefined), [name]: dice.pick(AMOUNTS) }
    }
    default:
      return undefined
  }
}

function valueAt(object: unknown, keys: readonly Key[]): unknown {
  return keys.reduce<unknown>((value, key) => (value as Members | undefined)?.[key], object)
}

function withValue(object: unknown, keys: readonly Key[], value: unknown): unknown {
  const [key, ...rest] = keys
  if (key === undefined) return value
  if (typeof key === 'number') {
    const items = object as readonly unknown[]
    return items.with(key, withValue(items[key], rest, value))
  }
  const members = (object as Members | undefined) ?? {}
  return { ...members, [key]: withValue(members[key], rest, value) }
}

/** The merge patch for a change at `keys`: lists are replaced whole. */
function patchTo(after: unknown, before: unknown, keys: readonly Key[]): object {
  const [key, ...rest] = keys
  const name = key as string
  const changed = (after as Members)[name]
  const isDeeper =
    rest.length > 0 && typeof rest[0] === 'string' && (before as Members | undefined)?.[name] !== undefined
  return { [name]: isDeeper ? patchTo(changed, (before as Members)[name], rest) : changed }
}

function fieldName(keys: readonly Key[]): string {
  return keys.reduce<string>(
    (text, key) => (typeof key === 'number' ? `${text}[${key}]` : text === '' ? key : `${text}.${key}`),
    '',
  )
}
