/** Matches the objects of violations and findings against the patterns that accept them. */
import { fitsPattern } from './choose-properties.ts'

/**
 * True if the pattern covers the object. Both are `shop/web` or `Deployment shop/web`; the kind counts if both have one.
 */
export function coversObject(pattern: string, object: string): boolean {
  const [name = '', kind] = pattern.trim().split(/\s+/).toReversed()
  const [objectName = '', objectKind] = object.trim().split(/\s+/).toReversed()
  if (kind !== undefined && objectKind !== undefined && kind.toLowerCase() !== objectKind.toLowerCase()) return false
  return fitsPattern(objectName, name)
}
