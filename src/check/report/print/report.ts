/** The whole report of a check as text: what was assumed, the overview, each cause once, the margins, what was not tested. */

import wrapAnsi from 'wrap-ansi'
import { counted } from '../../../report/index.ts'
import { dataDoesNotLast } from '../../findings/data-does-not-last.ts'
import { invariantText } from '../../invariants/text.ts'
import type { CheckFinding, CheckOutcome, Margin } from '../../outcome.ts'
import { printFinding, printFindingShort, WHOLE_FINDINGS } from './findings.ts'
import { printOverview } from './overview.ts'

export interface PrintOptions {
  readonly width: number
  /** Every finding in full. */
  readonly all?: boolean
}

function paragraph(text: string, width: number): string {
  return wrapAnsi(text, width, { hard: false })
}

/** Prints what is known before the first trial. */
export function printHead(
  { subject, cluster }: Pick<CheckOutcome, 'subject' | 'cluster'>,
  { width }: PrintOptions,
): string {
  return `${paragraph(subject, width)}\n${paragraph(`Cluster: ${cluster}`, width)}`
}

/** Everything below the head. */
export function printBody(outcome: CheckOutcome, options: PrintOptions): string {
  const { occasions, findings, margins, untested, invariants = [] } = outcome
  const { width, all = false } = options
  const open = findings.filter(({ accepted }) => accepted === undefined)
  const accepted = findings.length - open.length
  const parts: string[] = []
  if (occasions.length > 0) parts.push(printOverview(occasions, width))
  const whole = all ? findings : open.slice(0, WHOLE_FINDINGS)
  for (const [index, finding] of whole.entries()) parts.push(printFinding(finding, index + 1, width))
  const rest = all ? [] : open.slice(WHOLE_FINDINGS)
  if (rest.length > 0)
    parts.push(
      [...rest.map((one, index) => printFindingShort(one, WHOLE_FINDINGS + index + 1)), 'In full: --all'].join('\n'),
    )
  if (accepted > 0 && !all) parts.push(`${counted(accepted, 'finding')} accepted in seatrial.yaml; --all shows them.`)
  if (invariants.length > 0) parts.push(listUnder('INVARIANTS', invariants.map(invariantText), width))
  if (margins.length > 0) parts.push(listUnder('MARGINS', marginLines(margins), width))
  if (untested.length > 0) parts.push(listUnder('NOT TESTED', untested, width))
  return parts.join('\n\n')
}

const NAMES_MAXIMUM = 4

/** If many objects have the same margin, one line lists their names. */
function marginLines(margins: readonly Margin[]): string[] {
  const names = new Map<string, string[]>()
  for (const { object, text } of margins) {
    const known = names.get(text)
    if (known === undefined) names.set(text, [object])
    else known.push(object)
  }
  return [...names].map(([text, all]) => {
    const more = all.length > NAMES_MAXIMUM ? ` and ${all.length - NAMES_MAXIMUM} more` : ''
    return `${all.slice(0, NAMES_MAXIMUM).join(', ')}${more}: ${text}`
  })
}

export function listUnder(title: string, items: readonly string[], width: number): string {
  const indent = ' '.repeat(title.length + 3)
  const lines = items.flatMap((item) =>
    wrapAnsi(item, Math.max(20, width - indent.length), { hard: false })
      .split('\n')
      .map((line) => `${indent}${line}`),
  )
  return `${title}   ${lines.join('\n').trimStart()}`
}

/** Worst first: lost data, most lost requests, then work that never ends, then the rest in the order of their causes. */
export function inOrderOfHarm(findings: readonly CheckFinding[]): CheckFinding[] {
  const harm = ({ id, cost }: CheckFinding) =>
    id === dataDoesNotLast.id ? Number.MAX_VALUE : cost === undefined ? 0 : cost.silenceMicros / 1_000 + cost.lost
  return findings.toSorted((a, b) => harm(b) - harm(a))
}
