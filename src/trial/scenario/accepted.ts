/** Matches the objects of violations and findings against the patterns that accept them. */

import { fitsPattern } from './choose-properties.ts'
import type { FoundViolation } from './result.ts'
import type { Scenario } from './scenario.ts'
import { violatedObject } from './violated-object.ts'

/**
 * True if the pattern covers the object. Both are `shop/web` or `Deployment shop/web`; the kind counts if both have one.
 */
export function coversObject(pattern: string, object: string): boolean {
  const [name = '', kind] = pattern.trim().split(/\s+/).toReversed()
  const [objectName = '', objectKind] = object.trim().split(/\s+/).toReversed()
  if (kind !== undefined && objectKind !== undefined && kind.toLowerCase() !== objectKind.toLowerCase()) return false
  return fitsPattern(objectName, name)
}

/** True if an entry names the subject of the violation, or the object of the scenario that the subject belongs to. */
export function isAccepted(
  violation: Pick<FoundViolation, 'property' | 'subject' | 'saw'>,
  { accepted = [], objects }: Pick<Scenario, 'accepted' | 'objects'>,
): boolean {
  return accepted.some(
    ({ property, object }) =>
      property === violation.property &&
      (coversObject(object, violation.subject) ||
        coversObject(object, violatedObject(violation, objects).replace('/', ' '))),
  )
}
