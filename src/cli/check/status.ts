/** The exit status of `seatrial check`. */
import { isUntested } from '../../check/invariants/text.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { INTERRUPTED_STATUS } from '../campaign/status.ts'
import type { CheckFlags } from './flags.ts'
import type { SetOutcome } from './one-set.ts'

export const REFUSED_STATUS = 2
/** Seatrial itself erred, or an own invariant threw or hung. */
export const BROKEN_STATUS = 3

/** Unreadable or rejected manifests outrank findings, since they may hide more. */
export function statusOf(
  sets: readonly ManifestSet[],
  outcomes: readonly SetOutcome[],
  flags: Pick<CheckFlags, 'acceptAll' | 'strict'>,
): number {
  if (sets.some(({ complaints }) => complaints.some(({ severity }) => severity === 'error'))) return REFUSED_STATUS
  const invariants = outcomes.flatMap(({ outcome }) => outcome.invariants ?? [])
  if (invariants.some(({ verdict }) => verdict === 'error')) return BROKEN_STATUS
  const findings = outcomes.flatMap(({ outcome }) => outcome.findings)
  const isOpen = findings.some(({ id, accepted }) => accepted === undefined && (id !== '' || flags.acceptAll !== true))
  if (isOpen && flags.acceptAll !== true) return 1
  if (outcomes.some(({ interrupted }) => interrupted)) return INTERRUPTED_STATUS
  if (outcomes.some(({ summary }) => summary.verdicts.error > 0)) return BROKEN_STATUS
  const isPartly = outcomes.some(
    ({ outcome, set }) =>
      set.rendered === 'base, not rendered' ||
      outcome.untested.length > 0 ||
      outcome.occasions.some(({ verdict }) => verdict === 'not tested'),
  )
  return flags.strict === true && (isPartly || invariants.some(isUntested)) ? 1 : 0
}
