/**
 * Writes the outputs of a campaign for continuous integration, besides its text: JUnit, SARIF, a page in Markdown, annotations.
 */
import { appendFileSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import {
  githubAnnotations,
  junitXml,
  markdownSummary,
  printStory,
  type ReportedCampaign,
  type ReportedFailure,
  STORY_LINES_MAXIMUM,
  sarifJson,
} from '../../report/index.ts'
import { SUMMARY_BYTES_MAXIMUM } from '../../report/markdown.ts'
import { assertWritable, refused, writeTextAtomically } from '../../runner/disk/files.ts'
import { pathFromRoot, repositoryRoot } from '../../runner/disk/repository.ts'
import { packageVersion } from '../../runner/disk/version.ts'
import type { Keeper } from '../../runner/journal/keeper.ts'
import { type CampaignSummary, type FailureGroup, UserError } from '../../trial/index.ts'
import { locator } from '../locator.ts'
import type { Io } from '../terminal/io.ts'
import type { Finding } from './findings.ts'
import { placeOfFailure } from './places.ts'
import type { Target } from './target.ts'

export interface OutputFlags {
  readonly junit?: string
  readonly sarif?: string
  readonly summary?: string
  /** An HTML page. */
  readonly html?: string
  /** GitLab's code quality report. Only `check` supports it, since its findings have places in files. */
  readonly gitlab?: string
  /** commander's `--no-github`. True also if `--github` was given. */
  readonly github?: boolean
}

/** With less room than this there is no use in a page. */
const LEAST_PAGE_BYTES = 1_000

export interface Outcome {
  /** The command, such as `seatrial fuzz`. */
  readonly name: string
  readonly summary: CampaignSummary
  readonly wallMicros: number
  /** The failures that were investigated. */
  readonly findings: readonly Finding[]
  /** Has the files of the other failures, as they were drawn. */
  readonly keeper: Keeper
}

/** Checks the output paths before a campaign, so that its result can be written. @throws UserError */
export function assertOutputs({ folder }: Io, { junit, sarif, summary, html, gitlab }: OutputFlags): void {
  for (const [flag, name] of Object.entries({ junit, sarif, summary, html, gitlab })) {
    if (name === undefined) continue
    const path = resolve(folder, name)
    const where = `--${flag} ${name}`
    assertWritable(dirname(path), where)
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
      throw new UserError({ what: 'this is a folder, a file was expected', where, mend: 'name a file in it' })
  }
}

/** True if annotations and a job summary are to be written: in GitHub Actions, unless turned off. */
export function isForGithub({ environment }: Io, { github }: OutputFlags): boolean {
  return github ?? environment.GITHUB_ACTIONS === 'true'
}

/**
 * Writes the requested outputs, and in GitHub Actions also annotations and a job summary unless they are turned off. @throws
 * UserError
 */
export function writeOutputs(target: Target, flags: OutputFlags, outcome: Outcome): void {
  const { session } = target
  const { io } = session
  const { folder } = io
  const forGithub = isForGithub(io, flags)
  if (flags.junit === undefined && flags.sarif === undefined && flags.summary === undefined && !forGithub) return
  const { name, summary, wallMicros, findings, keeper } = outcome
  const told = new Map(findings.map((finding) => [finding.signature, finding]))
  const campaign: ReportedCampaign = {
    name,
    release: packageVersion(),
    summary,
    wallMicros,
    failures: summary.failures.map((group) => reported(target, group, told.get(group.signature), keeper)),
    properties: [...session.registry.properties.values()],
  }
  if (flags.junit !== undefined) writeTextAtomically(resolve(folder, flags.junit), junitXml(campaign))
  if (flags.sarif !== undefined) writeTextAtomically(resolve(folder, flags.sarif), sarifJson(campaign))
  if (flags.summary !== undefined) writeTextAtomically(resolve(folder, flags.summary), markdownSummary(campaign))
  if (forGithub) tellGithub(io, githubAnnotations(campaign), (room) => markdownSummary(campaign, room))
}

/** Annotations, and a page in the summary of the step, which takes so many bytes from all commands of the step together. @throws UserError */
export function tellGithub(io: Io, annotations: readonly string[], page: (maximumBytes: number) => string): void {
  // GitHub reads workflow commands from both streams. Standard error keeps the JSON on standard output intact.
  const tell = io.command ?? ((line) => io.err(`${line}\n`))
  for (const line of annotations) tell(line)
  const file = io.environment.GITHUB_STEP_SUMMARY
  if (file === undefined || file === '') return
  const room = SUMMARY_BYTES_MAXIMUM - (statSync(file, { throwIfNoEntry: false })?.size ?? 0) - 1
  if (room < LEAST_PAGE_BYTES) return
  try {
    appendFileSync(file, `${page(room)}\n`)
  } catch (error) {
    throw refused(error, file)
  }
}

function reported(target: Target, group: FailureGroup, finding: Finding | undefined, keeper: Keeper): ReportedFailure {
  const { signature, count, first } = group
  const result = finding?.result ?? first.result
  const property = result.violation?.property ?? result.error?.property
  const { folder } = target.session.io
  const place = placeOfFailure(target, first.trialId, result)
  const file = finding === undefined || finding.unsaved !== undefined ? keeper.fileOf(signature) : finding.scenarioFile
  const entry = first.trialId.startsWith('corpus/') ? first.trialId.slice('corpus/'.length) : first.trialId
  return {
    signature,
    verdict: result.verdict,
    ...(property === undefined ? {} : { property }),
    count,
    message: result.violation?.message ?? result.error?.message ?? result.verdict,
    ...(file === undefined ? {} : { file: pathFromRoot(repositoryRoot(folder), folder, file) }),
    place: place && locator(folder)(place),
    trial: first.trialId,
    replay: finding?.replayCommand ?? `npx seatrial replay ${entry}`,
    story: finding === undefined ? [] : printStory(finding.story.slice(-STORY_LINES_MAXIMUM)).split('\n'),
  }
}
