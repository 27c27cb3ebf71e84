/** The results of a campaign for GitHub Actions: an annotation for each failure, and a page in Markdown for the job's summary. */
import { printDiscovery } from './coverage.ts'
import { codeBlock, codeSpan, markdownText, pageOf } from './markdown.ts'
import { counted, listed } from './names.ts'
import { printPropertyRows } from './property-rows.ts'
import type { ReportedCampaign, ReportedFailure } from './reported.ts'
import { duration } from './time.ts'

/** Actions shows at most ten errors of a step. */
export const ANNOTATIONS_MAXIMUM = 10
/** Actions cuts titles off after so many characters. */
const TITLE_MAXIMUM = 255

export interface Annotation {
  /** Path from the root of the repository. Left out if there is no file to show. */
  readonly file?: string
  readonly line?: number
  readonly endLine?: number
  readonly title: string
  readonly message: string
}

/** The workflow command that creates an annotation, in one line. */
export function annotation({ file, line, endLine, title, message }: Annotation): string {
  const properties = [
    ...(file === undefined ? [] : [`file=${inProperty(file)}`]),
    ...(file === undefined || line === undefined ? [] : [`line=${line}`]),
    ...(file === undefined || endLine === undefined ? [] : [`endLine=${endLine}`]),
    `title=${inProperty(title.length > TITLE_MAXIMUM ? `${title.slice(0, TITLE_MAXIMUM - 1)}…` : title)}`,
  ]
  return `::error ${properties.join(',')}::${inMessage(message)}`
}

/** One workflow command for each failure. */
export function githubAnnotations({ failures }: ReportedCampaign): readonly string[] {
  return failures.slice(0, ANNOTATIONS_MAXIMUM).map(({ signature, message, count, replay, file, place }) =>
    annotation({
      file: place?.path ?? file,
      line: place?.line ?? 1,
      title: `${signature} (${count}x)`,
      message: `${message}\nreplay: ${replay}`,
    }),
  )
}

function inMessage(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

function inProperty(text: string): string {
  return inMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}

/** The page for GITHUB_STEP_SUMMARY. `maximumBytes`: the room that the summary of the step still has. */
export function markdownSummary(campaign: ReportedCampaign, maximumBytes?: number): string {
  const { name, summary, wallMicros, failures } = campaign
  const { verdicts, trials, virtualMicros, faults } = summary
  const bad = failures.length > 0
  const counts = Object.entries(verdicts).filter(([verdict, count]) => count > 0 || verdict === 'passed')
  const head = [
    `## ${bad ? '❌' : '✅'} ${name}: ${bad ? `${counted(failures.length, 'kind')} of failure` : 'nothing failed'}`,
    '',
    `${trials} trials in ${duration(wallMicros)} (${duration(virtualMicros)} of virtual time): ${counts.map(([verdict, count]) => `${count} ${verdict}`).join(', ')}.`,
    '',
  ]
  const parts = [head, ...failures.map(detailsOf)]
  if (summary.properties !== undefined) parts.push([...codeBlock('text', [printPropertyRows(summary.properties)]), ''])
  if (faults.length > 0)
    parts.push([
      '| fault | injected | effect |',
      '|---|--:|--:|',
      ...faults.map(({ kind, injected, bit }) => `| ${kind} | ${injected} | ${bit} |`),
      '',
    ])
  if (summary.coverage !== undefined)
    parts.push([...codeBlock('text', [printDiscovery(summary.coverage, summary.trials)]), ''])
  if (summary.neverReached.length > 0)
    parts.push([`Never reached, so they proved nothing: ${listed(summary.neverReached.map(codeSpan))}.`, ''])
  return pageOf(parts, maximumBytes)
}

function detailsOf({ signature, count, message, story, replay, trial }: ReportedFailure): string[] {
  return [
    `### ${codeSpan(signature)}`,
    '',
    `${markdownText(message)} (${counted(count, 'trial')}; the first is ${codeSpan(trial)})`,
    '',
    ...(story.length === 0 ? [] : [...codeBlock('text', story), '']),
    ...codeBlock('sh', [replay]),
    '',
  ]
}
