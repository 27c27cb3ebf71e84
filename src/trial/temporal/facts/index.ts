/** The catalogue of facts that formulas can wait for, and the check of a fact's name against it. */
import { nearest, UserError } from '../../scenario/user-error.ts'
import { CONTROL_PLANE_FACTS } from './control-plane.ts'
import type { FactEntry } from './entry.ts'
import { NODE_FACTS } from './nodes.ts'
import { STORE_FACTS } from './store.ts'
import { WORLD_FACTS } from './world.ts'

/** The entries by the component that publishes them. `catalogue.test.ts` has the type checker hold them complete. */
export const CATALOGUE = { ...NODE_FACTS, ...CONTROL_PLANE_FACTS, ...WORLD_FACTS, ...STORE_FACTS }

export const FACT_GROUPS: Readonly<Record<string, Readonly<Record<string, FactEntry>>>> = CATALOGUE

const MEANINGS = new Map(
  Object.values(FACT_GROUPS).flatMap((group) => Object.entries(group).map(([type, [meaning]]) => [type, meaning])),
)

/**
 * A name with a slash, such as `example.com/backup-taken`, is a fact that the user's own code publishes.
 *
 * @throws UserError for any other name that is not in the catalogue
 */
export function assertFact(type: string, where: string): void {
  if (MEANINGS.has(type) || (typeof type === 'string' && type.includes('/'))) return
  const near = nearestFacts(String(type))
  const see = 'see "seatrial list facts"'
  throw new UserError({
    what: `${where}: there is no fact ${JSON.stringify(type) ?? 'undefined'}`,
    mend:
      near.length > 0
        ? `did you mean ${near.map((name) => `"${name}"`).join(' or ')}? For all facts ${see}`
        : `${see}; a fact of your own has a slash in its name, such as "example.com/backup-taken"`,
  })
}

/**
 * Facts whose meaning has all words of the name, as `oom-killed` finds `out-of-memory`; otherwise those spelt alike.
 */
function nearestFacts(wrong: string): string[] {
  const words = wrong.toLowerCase().match(/[a-z]+/g) ?? []
  const meant = [...MEANINGS]
    .filter(([type, meaning]) => words.every((word) => `${type} ${meaning}`.toLowerCase().includes(word)))
    .map(([type]) => type)
  const alike = nearest(wrong, MEANINGS.keys())
  return words.length === 0 || meant.length === 0 ? alike : [...new Set([...alike.slice(0, 1), ...meant])].slice(0, 3)
}
