/** Prints the end of a campaign on a terminal: failures first, then the rest in a few lines, or in full on request. */
import { counted, listed, percent, printPropertyRows, printSummary } from '../../report/index.ts'
import type { CampaignSummary } from '../../trial/index.ts'

export interface EndFlags {
  /** The whole summary. */
  readonly verbose?: boolean
  /** The whole summary and the whole matrix of faults. */
  readonly coverage?: boolean
  /** Omissions fail the campaign, so they are listed. */
  readonly strict?: boolean
}

/** `wallMicros` is the campaign's real time; `columns` the terminal's width. */
export function endInWords(
  summary: CampaignSummary,
  wallMicros: number,
  flags: EndFlags,
  columns: number | undefined,
): string {
  const failures = failuresInWords(summary)
  const layout = { full: flags.coverage, columns }
  const rest = { ...summary, failures: [] }
  const text =
    flags.verbose === true || flags.coverage === true
      ? printSummary(rest, wallMicros, layout)
      : [printSummary(shortened(rest, flags.strict === true), wallMicros, layout), countsOf(summary)].join('\n')
  const rows = summary.properties === undefined ? '' : printPropertyRows(summary.properties)
  return [failures, text, rows].filter((part) => part !== '').join('\n\n')
}

const NAMED_SUITES = 5

/** Suites that the campaign was to run and had no time for. */
export function notRunInWords(suites: readonly string[], run: ReadonlySet<string>): string | undefined {
  const left = suites.filter((suite) => !run.has(suite))
  if (left.length === 0) return undefined
  const more = left.length > NAMED_SUITES ? [`${left.length - NAMED_SUITES} more`] : []
  return `${left.length} of ${counted(suites.length, 'suite')} never ran, for lack of time: ${listed([...left.slice(0, NAMED_SUITES), ...more])}`
}

function failuresInWords({ failures }: CampaignSummary): string {
  return failures
    .toSorted((a, b) => b.count - a.count)
    .map(({ signature, first: { result, trialId }, count }) => {
      const message = result.violation?.message ?? result.error?.message ?? result.verdict
      return `${counted(count, 'trial')} ended as ${signature}; the first is ${trialId}: ${message}`
    })
    .join('\n')
}

/** The summary without the parts that are only counted below it. */
function shortened(summary: CampaignSummary, isStrict: boolean): CampaignSummary {
  const { coverage: _, ...rest } = summary
  const short = { ...rest, faults: [], reached: [], sometimesSeen: [] }
  return isStrict ? short : { ...short, neverReached: [], neverMet: [], vacuousSuites: [], sometimesNeverSeen: [] }
}

function countsOf({ reached, neverReached, faults, coverage }: CampaignSummary): string {
  const felt = faults.filter(({ bit }) => bit > 0).length
  const parts = [
    `${reached.length} of ${counted(reached.length + neverReached.length, 'property', 'properties')} ${reached.length === 1 ? 'was' : 'were'} reached`,
    ...(faults.length === 0 ? [] : [`${felt} of ${counted(faults.length, 'kind')} of fault had an effect`]),
  ]
  const news =
    coverage === undefined || coverage.trials === 0
      ? ''
      : `; the next trial shows a new state with a chance of ${percent(coverage.chanceOfNews.value)}`
  return `${parts.join(', ')}${news} (--verbose names them)`
}
