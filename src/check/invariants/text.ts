/** The outcome of an own invariant in words. `check`, `operator` and `serve` print the same lines. */
import { counted } from '../../report/index.ts'
import type { InvariantOutcome } from '../outcome.ts'

/** `held in 23 runs, reached in 9` */
export function invariantVerdict({ verdict, runs, reached, violated, remark }: InvariantOutcome): string {
  const more = remark === undefined ? '' : `; ${remark}`
  if (verdict === 'error') return `ERROR: ${remark ?? 'it was not judged'}`
  if (verdict === 'violated') return `VIOLATED in ${violated} of ${counted(runs, 'run')}${more}`
  if (verdict === 'held') return `held in ${counted(runs, 'run')}, reached in ${reached}${more}`
  return runs === 0 ? `not judged in any run${more}` : `never reached in ${counted(runs, 'run')}, so not tested${more}`
}

export function invariantText(outcome: InvariantOutcome): string {
  return `${outcome.id}: ${invariantVerdict(outcome)}`
}

/** True if the runs say nothing about the invariant. */
export function isUntested({ verdict }: InvariantOutcome): boolean {
  return verdict === 'not reached' || verdict === 'error'
}
