/**
 * Writes a check as a page in Markdown, for the summary of a job: what was tried, each cause with its place and its fix, the
 * limits, what was not tested.
 */

import { counted, lossesText, moment, silenceText } from '../../report/index.ts'
import { codeBlock, codeSpan, markdownText, pageOf } from '../../report/markdown.ts'
import type { FilePlace } from '../../report/sarif.ts'
import { visible } from '../../report/visible-text.ts'
import { remarksOn } from '../fixes/fix-text.ts'
import { invariantText, isUntested } from '../invariants/text.ts'
import type { CheckOutcome, Fix, InvariantOutcome, OccasionOutcome, SourcePlace } from '../outcome.ts'
import { isOpen, othersOf, type ReportedCheck, type ReportedFinding, reportedFindings } from './reported.ts'

export interface PageOptions {
  /** The space that is left in the summary of the step. Default: 1 MiB. */
  readonly maximumBytes?: number | undefined
  /** The address where a place can be read; undefined if there is none. */
  readonly addressOf?: (place: FilePlace) => string | undefined
}

export function checkPage(
  check: ReportedCheck,
  { maximumBytes, addressOf = () => undefined }: PageOptions = {},
): string {
  const { command = 'check' } = check
  const findings = reportedFindings(check)
  const open = findings.filter(isOpen)
  const outcomes = check.sets.map(({ outcome }) => outcome)
  const invariants = outcomes.flatMap((outcome) => outcome.invariants ?? [])
  const isPartly =
    invariants.some(isUntested) ||
    outcomes.some(
      ({ occasions, untested }) => untested.length > 0 || occasions.some(({ verdict }) => verdict === 'not tested'),
    )
  const mark = open.length > 0 ? '❌' : isPartly ? '⚠️' : '✅'
  const result =
    open.length > 0 ? counted(open.length, 'finding') : `nothing found${isPartly ? ', not everything tested' : ''}`
  const linked = (place: SourcePlace) => {
    const located = check.locate(place)
    const text = codeSpan(visible(`${located.path}:${located.line}`))
    const address = addressOf(located)
    return address === undefined ? text : `[${text}](${address})`
  }
  const accepted = findings.length - open.length
  return pageOf(
    [
      [`## ${mark} seatrial ${command}: ${result}`, ''],
      ...outcomes.map((outcome) => overviewOf(outcome, command)),
      ...open.map((one, index) => findingOf(one, index + 1, linked, invariants)),
      ...listUnder('Invariants', invariants.map(invariantText)),
      ...listUnder(
        'Margins',
        outcomes.flatMap(({ margins }) => margins.map(({ object, text }) => `${object} ${text}`)),
      ),
      ...listUnder(
        'Not tested',
        outcomes.flatMap(({ untested }) => untested),
      ),
      ...(accepted === 0 ? [] : [[`${counted(accepted, 'finding')} accepted in seatrial.yaml.`, '']]),
    ],
    maximumBytes,
  )
}

const MARKS = { passed: '✅ passed', failed: '❌ failed', 'not tested': '➖ not tested' } as const

const COLUMNS = {
  check: ['occasion', 'verdict', 'requests lost', 'longest silence'],
  operator: ['trouble', 'verdict', 'tried', ''],
} as const

function overviewOf({ subject, cluster, occasions }: CheckOutcome, command: 'check' | 'operator'): string[] {
  const lines = [markdownText(visible(subject)), '', `Cluster: ${markdownText(visible(cluster))}`, '']
  if (occasions.length === 0) return lines
  return [...lines, `| ${COLUMNS[command].join(' | ')} |`, '|---|---|---|---|', ...occasions.map(rowOf), '']
}

function rowOf(outcome: OccasionOutcome): string {
  const { title, verdict, remark, requests } = outcome
  const counts = requests === 0 ? ['', ''] : [lossesText(outcome), silenceText(outcome)]
  const cells = remark === undefined ? counts : [markdownText(visible(remark)), '']
  return `| ${[markdownText(visible(title)), MARKS[verdict], ...cells].join(' | ')} |`
}

function findingOf(
  { finding }: ReportedFinding,
  number: number,
  linked: (place: SourcePlace) => string,
  invariants: readonly InvariantOutcome[],
): string[] {
  const { id, title, places, explanation, story, fix, replay } = finding
  const [first] = places
  const others = othersOf(finding, (place) => `${markdownText(visible(place.object))} (${linked(place)})`)
  const steps = story.map(({ atMicros, text }) => visible(`${moment(atMicros).padStart(9)}  ${text}`))
  const explain = invariants.some((own) => own.id === id) ? [] : [`npx seatrial explain ${id}`]
  const commands = [...explain, ...(replay === undefined ? [] : [replay.command])]
  return [
    `### ${number}. ${markdownText(visible(title))}`,
    '',
    ...(first === undefined ? [] : [linked(first), '']),
    markdownText(visible(explanation)),
    '',
    ...(others === '' ? [] : [others, '']),
    ...(steps.length === 0 ? [] : [...codeBlock('text', steps), '']),
    ...(fix === undefined ? [] : fixOf(fix)),
    ...(commands.length === 0 ? [] : [`More: ${commands.map((command) => codeSpan(visible(command))).join(', ')}`, '']),
  ]
}

function fixOf(fix: Fix): string[] {
  return [
    `**Fix:** ${markdownText(visible(fix.summary))}${remarksOn(fix)}`,
    '',
    ...fix.diff.flatMap(({ file, lines }) => [
      codeSpan(visible(file)),
      '',
      ...codeBlock('diff', lines.map(visible)),
      '',
    ]),
  ]
}

function listUnder(title: string, items: readonly string[]): string[][] {
  if (items.length === 0) return []
  return [[`### ${title}`, '', ...[...new Set(items)].map((item) => `- ${markdownText(visible(item))}`), '']]
}
