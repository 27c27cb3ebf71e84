/**
 * The whole answer of a check in one short line of JSON, the last one of `--json`: what to change and where, for programs and coding
 * agents that do not need the trials.
 */

import { counted } from '../../report/index.ts'
import { findingById } from '../findings/index.ts'
import { describeInvariant } from '../invariants/findings.ts'
import { invariantText, isUntested } from '../invariants/text.ts'
import type { CheckFinding, CheckOutcome, SourcePlace } from '../outcome.ts'
import type { Complaint } from '../reading/manifest.ts'
import type { Description } from './reported.ts'

/** What `seatrial check` ended with. */
export interface Ended {
  /** The exit status. */
  readonly status: number
  readonly outcomes: readonly CheckOutcome[]
  readonly complaints: readonly Complaint[]
  /** The reason why nothing was run. */
  readonly refusal?: { readonly what: string; readonly where?: string; readonly mend?: string }
  /** The texts of findings, by id. Default: those of `check`. */
  readonly describe?: (id: string) => Description | undefined
}

const VERDICTS: Readonly<Record<number, string>> = { 0: 'passed', 1: 'failed', 2: 'refused', 130: 'interrupted' }
const PLACES_MAXIMUM = 5
/** Longer changes are written by `--fix`. */
const DIFF_LINES_MAXIMUM = 40

export function answerLine({ status, outcomes, complaints, refusal, describe = findingById }: Ended): string {
  const errors = complaints.filter(({ severity }) => severity === 'error')
  const findings = outcomes.flatMap((outcome) => outcome.findings)
  const open = findings.filter(({ accepted }) => accepted === undefined)
  return JSON.stringify({
    type: 'answer',
    verdict: VERDICTS[status] ?? 'error',
    status,
    mistakes: [
      ...errors.map(({ file, line, what, mend }) => ({ place: `${file}:${line}`, what, ...(mend && { fix: mend }) })),
      // With mistakes above it only counts them.
      ...(refusal === undefined || errors.length > 0
        ? []
        : [{ place: refusal.where ?? '', what: refusal.what, ...(refusal.mend && { fix: refusal.mend }) }]),
    ],
    findings: open.map((finding) => answerTo(finding, (id) => describe(id) ?? describeInvariant(id, outcomes))),
    accepted: findings.length - open.length,
    assumed: [...new Set(outcomes.map(({ cluster }) => cluster))],
    notTested: [
      ...new Set(
        outcomes.flatMap(({ occasions, untested, invariants = [] }) => [
          ...occasions.flatMap(({ title, verdict, remark = '' }) =>
            verdict === 'not tested' ? [`${title}: ${remark}`] : [],
          ),
          ...untested,
          ...invariants.filter(isUntested).map(invariantText),
        ]),
      ),
    ],
  })
}

function answerTo(
  { id, places, title, explanation, fix }: CheckFinding,
  describe: NonNullable<Ended['describe']>,
): object {
  const [first, ...others] = places
  const more = others.length - (PLACES_MAXIMUM - 1)
  return {
    id,
    place: first === undefined ? '' : placeText(first),
    object: first?.object ?? '',
    ...(others.length === 0
      ? {}
      : { also: [...others.slice(0, PLACES_MAXIMUM - 1).map(placeText), ...(more > 0 ? [`${more} more`] : [])] }),
    what: title,
    reason: explanation,
    ...(fix === undefined ? { advice: describe(id)?.whatToDo ?? '' } : { fix: fixTo(fix) }),
  }
}

function fixTo({ summary, diff, first, trials }: NonNullable<CheckFinding['fix']>): object {
  const lines = diff.flatMap((file) => [...(diff.length > 1 ? [file.file] : []), ...file.lines])
  return {
    what: summary,
    ...(first === undefined ? {} : { first: first.map(({ run }) => run) }),
    diff:
      lines.length <= DIFF_LINES_MAXIMUM
        ? lines
        : [`${counted(lines.length, 'line')}: "seatrial check --fix" writes them`],
    trials,
  }
}

function placeText({ file, line }: SourcePlace): string {
  return `${file}:${line}`
}
