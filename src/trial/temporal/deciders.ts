/**
 * Chooses the objects and fields that decided a failed formula, out of all that its predicates read. The fields that
 * the last write changed come first. Of any other object the last fields that were read count, because a test stops at
 * the field that settles it.
 */
import type { Change } from '../../cluster/index.ts'
import type { KubeObject, Resource } from '../../objects/index.ts'
import { type FieldSeen, fieldSeen, isChanged, printField, withoutOuter } from './fields.ts'
import type { Claimant, Instance } from './instance.ts'
import { type Kind, nameOfKind } from './kinds.ts'
import type { ObjectRead } from './reads.ts'
import type { SecondLook } from './second-look.ts'

export interface DecidingObject {
  readonly kind: Kind
  readonly key: string
  /** True for the object that a `forEach` is about. */
  readonly isSubject: boolean
  /** True if the last write removed it. */
  readonly isGone: boolean
  readonly fields: readonly FieldSeen[]
}

/** Fields by which a predicate selects the objects that it is about. */
const IDENTITY = /^(kind$|spec\.selector\b|metadata\.(name|namespace|uid|labels|ownerReferences)\b)/
/** The search for a condition that is missing. Other conditions that appear are left out. */
const SEARCH = /\bconditions\[\*\]\.type$/
const DELETION = 'metadata.deletionTimestamp'
const FIELDS_MAXIMUM = 3
const OBJECTS_MAXIMUM = 20
const GROUPS_SHOWN = 5
const NAMES_SHOWN = 3

export function decidersOf(
  { now, earlier }: SecondLook,
  { cluster, compiled: { over } }: Claimant,
  instance: Instance,
  change: Change | undefined,
): DecidingObject[] {
  const isSubject = ({ kind, key }: ObjectRead) =>
    over?.op === 'for-each-object' && over.kind === kind && instance.key === key
  const isWritten = ({ kind, key }: ObjectRead) => change?.resource === kind && change.key === key
  const versionsOf = (read: ObjectRead): readonly (KubeObject | undefined)[] => {
    if (isWritten(read)) return [change?.previous ?? change?.current, change?.current ?? change?.previous]
    if (isSubject(read)) return [(change === undefined && instance.before) || instance.object, instance.object]
    const stored = cluster.truth.get(read.kind as Resource, read.key)
    return [stored, stored]
  }
  const deciderOf = (read: ObjectRead, further: readonly string[] = []): DecidingObject => {
    const [before, after] = versionsOf(read)
    const paths = withoutOuter([...new Set([...further, ...read.paths])])
    const fields = paths.map((path) => fieldSeen(read.kind, path, SEARCH.test(path) ? after : before, after))
    const most = read.isListed ? 1 : FIELDS_MAXIMUM
    const isGone = isWritten(read) && change?.current === undefined
    return { kind: read.kind, key: read.key, isSubject: isSubject(read), isGone, fields: telling(fields, most) }
  }
  const writtenEarlier = earlier.find(isWritten)
  const written = now.find(isWritten) ?? writtenEarlier
  const selected = new Set(now.filter((read) => !isPassedOver(read)).map(({ kind }) => kind))
  const others = now.filter(
    (read) => read !== written && read.paths.size > 0 && !(isPassedOver(read) && selected.has(read.kind)),
  )
  return [
    ...(written === undefined ? [] : [deciderOf(written, [...(writtenEarlier?.paths ?? [])])]),
    ...others
      .toSorted((a, b) => Number(isSubject(b)) - Number(isSubject(a)))
      .slice(0, OBJECTS_MAXIMUM)
      .map((read) => deciderOf(read)),
  ]
}

/** True for an object of a list of which only names and labels were read, such as a pod of another workload. */
function isPassedOver({ isListed, paths }: ObjectRead): boolean {
  return isListed && [...paths].every((path) => IDENTITY.test(path))
}

/**
 * The changed fields, then the last of the others. Names, labels and missing fields count only if they were read last.
 */
function telling(fields: readonly FieldSeen[], most: number): FieldSeen[] {
  const changed = fields.filter(isChanged).slice(-FIELDS_MAXIMUM)
  // Most tests of a pod ask whether it is terminating. That it is not says little.
  const rest = fields.filter(({ path, after }) => fields.length === 1 || path !== DELETION || after !== undefined)
  const same = rest.filter(
    (field) =>
      !isChanged(field) && (field === rest.at(-1) || (field.after !== undefined && !IDENTITY.test(field.path))),
  )
  return [...changed, ...same.slice(Math.max(0, same.length - (most - changed.length)))]
}

/** The paths that the predicates read, by kind, without those that only select objects. */
export function pathsByKind({ now, earlier }: SecondLook): Record<string, string[]> {
  const paths = new Map<string, Set<string>>()
  for (const read of [...now, ...earlier])
    if (!isPassedOver(read)) paths.set(read.kind, new Set([...(paths.get(read.kind) ?? []), ...read.paths]))
  return Object.fromEntries(
    [...paths].map(([kind, all]) => [kind, withoutOuter([...all]).filter((path) => !SEARCH.test(path))]),
  )
}

/**
 * The objects with their fields in one line. Objects with the same values share an entry; a subject alone needs no
 * name.
 */
export function printDeciders(deciders: readonly DecidingObject[]): string | undefined {
  const groups = new Map<string, { readonly kind: Kind; readonly text: string; readonly keys: string[] }>()
  const shown = deciders.filter(({ fields, isGone }) => isGone || fields.length > 0)
  for (const { kind, key, isGone, isSubject, fields } of shown) {
    const text = isGone && !isSubject ? 'is gone' : fields.map(printField).join(', ')
    if (isSubject && shown.length === 1) return text || undefined
    const group = groups.get(`${kind} ${text}`) ?? { kind, text, keys: [] }
    group.keys.push(key)
    groups.set(`${kind} ${text}`, group)
  }
  const texts = [...groups.values()].map(({ kind, text, keys }) => {
    const more = keys.length > NAMES_SHOWN ? ` and ${keys.length - NAMES_SHOWN} more` : ''
    return `${nameOfKind(kind)} ${keys.slice(0, NAMES_SHOWN).join(', ')}${more} ${text}`
  })
  const rest = texts.length > GROUPS_SHOWN ? ['and more'] : []
  return [...texts.slice(0, GROUPS_SHOWN), ...rest].join('; ') || undefined
}
