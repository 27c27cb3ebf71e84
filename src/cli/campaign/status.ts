/** The exit status of `run` and `fuzz`. */
import { type CampaignSummary, exitStatusOf, omissionsOf } from '../../trial/index.ts'
import type { Target } from './target.ts'

/** The exit status that shells use for Ctrl-C. An interrupted run does not count as passed. */
export const INTERRUPTED_STATUS = 130

/** Seatrial itself erred. */
const BROKEN_STATUS = 3

export function campaignStatus(
  { session, manifests }: Target,
  summary: CampaignSummary,
  { isInterrupted, isStrict }: { readonly isInterrupted: boolean; readonly isStrict: boolean },
): number {
  const status = exitStatusOf(summary.verdicts)
  if (status !== 0) return status
  if (isInterrupted) return INTERRUPTED_STATUS
  if (manifests === undefined) return isStrict && omissionsOf(summary) > 0 ? 1 : 0
  const rows = summary.properties ?? []
  if (rows.every(({ held, accepted }) => held + accepted === 0)) {
    session.io.err('nothing was judged: no trial came to its end; give more time, or see the notes above\n')
    return BROKEN_STATUS
  }
  // A claim about databases, say, has nothing to judge in most manifests.
  const isUnreached = rows.some(({ property, reached }) => reached === 0 && session.own.includes(property))
  return isStrict && (isUnreached || manifests.isPartial) ? 1 : 0
}
