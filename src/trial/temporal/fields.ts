/**
 * Paths of fields, and their values in reports. An item of a list stands under its name, as in
 * `status.conditions[Ready].status`, because its position may differ between two versions. `[*]` stands for all items.
 */

export interface FieldSeen {
  /**
   * The path of the field. For a field of another object than the claim's subject, kind and key of that object come
   * first.
   */
  readonly path: string
  readonly before: unknown
  readonly after: unknown
}

/** The fields that may identify an item of a list. */
const NAMING = ['type', 'name', 'key'] as const
const VALUE_LENGTH = 60

/** The name of an item that no other item of the list has, and the field that holds it. */
export function itemName(list: readonly unknown[], item: unknown): { field: string; name: string } | undefined {
  for (const field of NAMING) {
    const name = fieldOf(item, field)
    if (typeof name !== 'string' || !/^[A-Za-z][^\]]*$/.test(name)) continue
    if (list.filter((other) => fieldOf(other, field) === name).length === 1) return { field, name }
  }
  return undefined
}

export function pathTo(path: string, name: string): string {
  if (!/^[A-Za-z_][\w-]*$/.test(name)) return `${path}[${name}]`
  return path === '' ? name : `${path}.${name}`
}

/** The paths without those that lead to another, and without the search through a list of which an item was read. */
export function withoutOuter(paths: readonly string[]): string[] {
  return paths.filter((path) => {
    const list = path.includes('[*]') ? path.slice(0, path.lastIndexOf('[*]')) : path
    return !paths.some((other) => other !== path && (other.startsWith(`${path}.`) || other.startsWith(`${list}[`)))
  })
}

/** The value at a path; undefined when there is none. */
export function valueAt(object: unknown, path: string): unknown {
  const names = [...path.matchAll(/\[([^\]]*)\]|[^.[]+/g)].map(([whole, inner]) => inner ?? whole)
  return descend(object, names)
}

function descend(value: unknown, [name, ...rest]: readonly string[]): unknown {
  if (name === undefined) return value
  if (!Array.isArray(value) || /^\d+$/.test(name)) return descend(fieldOf(value, name), rest)
  if (name === '*') return value.length === 0 ? undefined : value.map((item) => descend(item, rest))
  return descend(
    value.find((item) => NAMING.some((field) => fieldOf(item, field) === name)),
    rest,
  )
}

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined
}

/** A field in two versions of an object. The contents of a Secret are hidden. */
export function fieldSeen(kind: string, path: string, before: unknown, after: unknown): FieldSeen {
  const seen = { path, before: valueAt(before, path), after: valueAt(after, path) }
  if (kind !== 'secrets' || !/^(data|stringData|metadata\.annotations)\b/.test(path)) return seen
  const hidden = (value: unknown, text: string) => (value === undefined ? undefined : text)
  return {
    path,
    before: hidden(seen.before, '(hidden)'),
    after: hidden(seen.after, isChanged(seen) ? '(hidden, new)' : '(hidden)'),
  }
}

export function isChanged({ before, after }: FieldSeen): boolean {
  return JSON.stringify(before) !== JSON.stringify(after)
}

/** `status.phase: Running -> Failed`, or `status.phase = Running` for a field that has not changed. */
export function printField(field: FieldSeen): string {
  const { path, before, after } = field
  return isChanged(field) ? `${path}: ${printValue(before)} -> ${printValue(after)}` : `${path} = ${printValue(after)}`
}

export function printValue(value: unknown): string {
  if (value === undefined) return 'nothing'
  const whole = typeof value === 'string' ? value : JSON.stringify(value)
  return whole.length > VALUE_LENGTH ? `${whole.slice(0, VALUE_LENGTH)}…` : whole
}
