/** Planted mistakes in which the components never read a certain setting of an object, or read it wrongly. */
import type { KubeObject } from '../src/objects/index.ts'
import type { Defect } from '../src/trial/scenario/registry.ts'

type Members = Readonly<Record<string, unknown>>

/** `path`: `spec.containers.lifecycle`, through lists too. */
export function ignoring(kinds: readonly string[], path: string): Defect['decisions'] {
  const names = path.split('.')
  return misreading(kinds, (object) => without(object, names) as KubeObject)
}

/** The components see each object of these kinds as `change` returns it. */
export function misreading<T extends KubeObject>(
  kinds: readonly string[],
  change: (object: T) => T,
): Defect['decisions'] {
  const known = new WeakMap<KubeObject, KubeObject>()
  return {
    client: {
      reads(object) {
        if (!kinds.includes(object.kind)) return object
        const before = known.get(object)
        if (before !== undefined) return before
        const read = change(object as T)
        known.set(object, read)
        return read
      },
    },
  }
}

/** The value without what lies at the path. */
function without(value: unknown, path: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => without(item, path))
  if (typeof value !== 'object' || value === null) return value
  const [name = '', ...rest] = path
  const { [name]: member, ...others } = value as Members
  if (member === undefined) return value
  return rest.length === 0 ? others : { ...(value as Members), [name]: without(member, rest) }
}
