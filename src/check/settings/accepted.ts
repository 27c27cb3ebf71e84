/**
 * Findings that a user accepts: which entry covers a finding, and which entries have expired. Days are texts such as
 * `2027-03-01`.
 */
import { coversObject, type Scenario, type UserErrorParts } from '../../trial/index.ts'
import type { AcceptedFinding, Settings } from '../settings.ts'

/**
 * The entry that accepts a finding today, if any.
 * @param object - `shop/web` or `Deployment shop/web`; an entry may name the kind as well
 */
export function acceptedBy(
  settings: Pick<Settings, 'accepted'>,
  finding: string,
  object: string,
  today: string,
): AcceptedFinding | undefined {
  return settings.accepted.find(
    (entry) => entry.finding === finding && !hasEnded(entry, today) && coversObject(entry.object, object),
  )
}

/** The entries whose last day is not over. */
export function acceptancesInForce(
  { accepted }: Pick<Settings, 'accepted'>,
  today: string,
): readonly AcceptedFinding[] {
  return accepted.filter((entry) => !hasEnded(entry, today))
}

/** The entries for these own invariants, as a scenario holds them. */
export function acceptedViolations(
  settings: Pick<Settings, 'accepted'>,
  invariants: readonly string[],
  today: string,
): NonNullable<Scenario['accepted']> {
  return acceptancesInForce(settings, today)
    .filter(({ finding }) => invariants.includes(finding))
    .map(({ finding, object }) => ({ property: finding, object }))
}

/** One note for each entry whose last day is over. */
export function endedAcceptances(
  settings: Pick<Settings, 'accepted' | 'places'>,
  today: string,
): readonly UserErrorParts[] {
  return settings.accepted.flatMap((entry, index) => {
    if (!hasEnded(entry, today)) return []
    const where = settings.places?.[`accepted/${index}`]
    const what = `${entry.finding} of ${entry.object} was accepted until ${entry.until}`
    return [
      { what, ...(where === undefined ? {} : { where }), mend: 'fix it, write a later day, or take the entry out' },
    ]
  })
}

function hasEnded({ until }: AcceptedFinding, today: string): boolean {
  return until !== undefined && until < today
}
