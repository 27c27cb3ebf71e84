/** News of one kind of object reaches the operator late: its cache does not show what the operator itself, or the user, has just done. */
import { SECOND } from '../../kernel/index.ts'
import { dangerOf } from './crash.ts'
import { distinctWrites } from './distinct-writes.ts'
import { afterChange, afterWrite, type Family } from './plan.ts'

const LATE_MICROS = 10 * SECOND

export const lateNews: Family = {
  id: 'late',
  title: 'delayed watch events',
  plans(reference, life) {
    const { changes, used } = reference
    const isWatched = (resource: string) => used.includes(`watch ${resource}`)
    const ofOwnWrites = distinctWrites(reference, life)
      .filter(({ resource, subresource }) => subresource === undefined && isWatched(resource))
      .map((write, index) => ({
        rank: dangerOf(write) + 0.5 + index / 1_000,
        faults: [lateBy(write.resource, afterWrite(write))],
      }))
    const ofOthers = changes
      .filter(({ resource, by, verb, isDerived }) => {
        if (by === 'operator' || !isWatched(resource)) return false
        return resource === life.resource ? by === 'user' : verb !== 'updated' || !isDerived
      })
      .map((change, index) => ({
        rank: (change.by === 'user' ? 2 : 4) + change.nth / 2 + index / 1_000,
        faults: [lateBy(change.resource, afterChange(change))],
      }))
    return [...ofOwnWrites, ...ofOthers]
  },
}

function lateBy(resource: string, from: ReturnType<typeof afterWrite>) {
  return { kind: 'late-news', from, forMicros: LATE_MICROS, parameters: { resource } }
}
