/** Remembers the values that a setting of an object has had. A controller whose cache is behind may act on any of them. */
import type { Truth } from '../../src/cluster/index.ts'
import { type Resource, type ResourceTypes, sameValue } from '../../src/objects/index.ts'

/** Follows the objects of a resource from now on. The function returns the values of the object with a uid, the oldest first. */
export function versionsOf<R extends Resource, T>(
  truth: Truth,
  resource: R,
  settingOf: (object: ResourceTypes[R]) => T,
): (uid: string | undefined) => readonly T[] {
  const all = new Map<string | undefined, T[]>()
  truth.onChange(resource, ({ current }) => {
    if (current === undefined) return
    const known = all.get(current.metadata.uid)
    const value = settingOf(current)
    if (known === undefined) all.set(current.metadata.uid, [value])
    else if (!sameValue(known.at(-1), value)) known.push(value)
  })
  return (uid) => all.get(uid) ?? []
}
