/** Checks that a stored object has each member of a merge patch. Other members may have any value. */
import { amountKey, isQuantity } from '../../src/objects/index.ts'

type Members = Readonly<Record<string, unknown>>

/**
 * `null` means that the member must be absent. Lists are compared item by item, because the API server adds defaults to their
 * items.
 */
export function contains(stored: unknown, asked: unknown): boolean {
  if (asked === null || asked === undefined) return stored === undefined || stored === null
  if (Array.isArray(asked))
    return (
      (asked.length === 0 && stored === undefined) ||
      (Array.isArray(stored) &&
        stored.length === asked.length &&
        asked.every((item, index) => contains(stored[index], item)))
    )
  if (typeof asked !== 'object') return stored === asked || sameAmount(stored, asked)
  const members = Object.entries(asked)
  if (stored === undefined) return members.every(([, value]) => contains(undefined, value))
  return (
    typeof stored === 'object' &&
    stored !== null &&
    members.every(([name, value]) => contains((stored as Members)[name], value))
  )
}

/** As `contains`, but lists may have further entries, in any order. */
export function hasAll(stored: unknown, asked: unknown): boolean {
  if (stored === asked) return true
  if (Array.isArray(asked))
    return asked.every((item) => Array.isArray(stored) && stored.some((one) => hasAll(one, item)))
  if (!isMembers(asked) || !isMembers(stored)) return contains(stored, asked)
  return Object.entries(asked).every(([name, value]) => hasAll(stored[name], value))
}

export function isMembers(value: unknown): value is Members {
  return typeof value === 'object' && value !== null
}

/** `0.1` and `100m` are the same quantity. */
function sameAmount(stored: unknown, asked: unknown): boolean {
  const isAmount = (value: unknown): value is string | number =>
    typeof value === 'number' || (typeof value === 'string' && isQuantity(value))
  return isAmount(stored) && isAmount(asked) && amountKey(stored) === amountKey(asked)
}
