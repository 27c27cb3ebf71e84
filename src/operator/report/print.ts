/** Prints the result of a check of an operator: a row for each kind of trouble, the answer to the question about caches, each finding once. */

import wrapAnsi from 'wrap-ansi'
import { invariantText } from '../../check/invariants/text.ts'
import type { CheckFinding, CheckOutcome } from '../../check/outcome.ts'
import { printFinding, printFindingShort, WHOLE_FINDINGS } from '../../check/report/print/findings.ts'
import { listUnder } from '../../check/report/print/report.ts'
import { listed, textTable } from '../../report/index.ts'
import { staleCache } from '../plans/stale.ts'

export interface PrintOptions {
  readonly width: number
  /** Every finding in full. */
  readonly all?: boolean
}

export function printOutcome(outcome: CheckOutcome, { width, all = false }: PrintOptions): string {
  const { occasions, findings, untested, margins, invariants = [] } = outcome
  const rows = occasions.map(({ title, verdict, remark = '' }) => [
    title,
    verdict === 'failed' ? 'FAILED' : verdict,
    remark,
  ])
  const whole = all ? findings.length : WHOLE_FINDINGS
  const rest = findings.slice(whole)
  return [
    textTable(['TROUBLE', 'VERDICT', 'TRIED'], rows, width),
    wrapAnsi(staleAnswer(outcome), width, { hard: false }),
    ...findings.slice(0, whole).map((finding, index) => printFinding(finding, index + 1, width)),
    ...(rest.length === 0
      ? []
      : [[...rest.map((one, index) => printFindingShort(one, whole + index + 1)), 'In full: --all'].join('\n')]),
    ...(invariants.length === 0 ? [] : [listUnder('INVARIANTS', invariants.map(invariantText), width)]),
    ...(margins.length === 0
      ? []
      : [
          listUnder(
            'REMARKS',
            margins.map(({ text }) => text),
            width,
          ),
        ]),
    ...(untested.length === 0 ? [] : [listUnder('NOT TESTED', untested, width)]),
  ].join('\n\n')
}

/** "Does my operator survive a stale cache?" in one line. */
export function staleAnswer({ occasions, findings }: Pick<CheckOutcome, 'occasions' | 'findings'>): string {
  const question = 'Does it survive a stale cache?'
  const row = occasions.find(({ id }) => id === staleCache.id)
  if (row === undefined || row.trials === 0)
    return `${question} Not tested: ${row?.remark ?? 'there was no such plan'}.`
  const numbers = findings.flatMap(({ occasions: shownBy }: CheckFinding, index) =>
    shownBy.includes(staleCache.id) ? [String(index + 1)] : [],
  )
  const basis = `restarts with a cache from before a change: ${row.remark}`
  if (numbers.length === 0) return `${question} Yes, as far as it was tried (${basis}).`
  return `${question} No: see ${listed(numbers)} below (${basis}).`
}
