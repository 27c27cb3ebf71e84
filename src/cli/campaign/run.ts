/** `seatrial run`: a fixed number of trials of each suite, or of the user's manifests, under a seed. The result is the same on every machine. */
import { summaryLine, trialLine } from '../../report/index.ts'
import { driveBlocks } from '../../runner/drive.ts'
import { Keeper } from '../../runner/journal/keeper.ts'
import { parseCount, parseSeed } from '../../runner/parse-values.ts'
import type { Session } from '../../runner/session.ts'
import { type Block, Campaign, type CampaignSummary, UserError } from '../../trial/index.ts'
import { writeCampaignPage } from '../page.ts'
import type { Io } from '../terminal/io.ts'
import { startProgress } from '../terminal/progress.ts'
import { type EndFlags, endInWords } from './end.ts'
import { type Finding, findingLine, investigateInSight, printFinding } from './findings.ts'
import { judgeOf, reportNotes } from './notes.ts'
import { assertOutputs, type OutputFlags, writeOutputs } from './outputs.ts'
import { adviceOn } from './places.ts'
import { campaignStatus } from './status.ts'
import { openTarget, type Target, type TargetFlags } from './target.ts'

export interface RunFlags extends TargetFlags, OutputFlags, EndFlags {
  readonly seed?: string
  readonly trials?: string
  /** commander's `--no-shrink`. */
  readonly shrink?: boolean
}

const DEFAULT_SEED = 1
export const DEFAULT_TRIALS = 100
const BLOCK_TRIALS = 16
const SAMPLE_EVERY = 50
const FINDINGS_MAXIMUM = 5

export async function runCommand(io: Io, words: readonly string[], flags: RunFlags): Promise<number> {
  const seed = flags.seed === undefined ? DEFAULT_SEED : parseSeed(flags.seed)
  if (isLarge(words, flags))
    return (await import('../large/large.ts')).largeCommand(io, seed, { ...flags, nodes: flags.nodes?.at(-1) })
  const trials = flags.trials === undefined ? DEFAULT_TRIALS : parseCount(flags.trials, '--trials')
  assertOutputs(io, flags)
  const target = await openTarget(io, words, flags)
  const { session } = target
  try {
    const { summary, wallMicros, interrupted, keeper } = await runSuites(target, {
      seed,
      trials,
      defects: flags.defects ?? [],
    })
    if (session.json) io.out(`${summaryLine(summary, wallMicros)}\n`)
    else io.out(`${endInWords(summary, wallMicros, flags, io.columns)}\n`)
    if (interrupted) sayInterrupted(session, summary, target.suites.length * trials)
    reportNotes(session, summary)
    await reportFindings(target, summary, {
      shrink: flags.shrink !== false && !interrupted,
      keeper,
      async onEnd(findings) {
        writeOutputs(target, flags, { name: 'seatrial run', summary, wallMicros, findings, keeper })
        if (flags.html !== undefined)
          await writeCampaignPage(session, flags.html, { name: 'seatrial run', summary, findings })
      },
    })
    return session.settle(
      campaignStatus(target, summary, { isInterrupted: interrupted, isStrict: flags.strict === true }),
    )
  } finally {
    await session.close()
  }
}

/** Flags that only trials have. */
const OF_TRIALS = [
  ...['trials', 'defects', 'junit', 'sarif', 'summary', 'html', 'only', 'except', 'properties', 'strict', 'test'],
  ...['operations', 'faults', 'values', 'cluster', 'top', 'kubernetes', 'proxyMode', 'verbose', 'coverage', 'github'],
] as const

/** True for `run large`, which compares runs and is no suite. @throws UserError if it is mixed with suites or their flags */
function isLarge(suites: readonly string[], flags: RunFlags): boolean {
  if (!suites.includes('large')) return false
  const name = OF_TRIALS.find((one) => flags[one] !== undefined) ?? (flags.shrink === false ? 'no-shrink' : undefined)
  const flag = name === 'proxyMode' ? 'proxy-mode' : name === 'github' && flags.github === false ? 'no-github' : name
  const other = suites.find((suite) => suite !== 'large') ?? (flag && `--${flag}`)
  if (other === undefined) return true
  throw new UserError({ what: '"large" compares runs, and judges no trials', where: other, mend: 'leave it out' })
}

export function sayInterrupted(session: Session, { trials }: CampaignSummary, total: number): void {
  session.io.err(`\ninterrupted after ${trials} of ${total} trials; what was found so far is above and kept\n`)
}

interface SuiteRun {
  readonly seed: number
  /** Trials of each suite. */
  readonly trials: number
  readonly defects: readonly string[]
}

interface SuitesRun {
  readonly summary: CampaignSummary
  readonly wallMicros: number
  /** The user ended it before it was done. */
  readonly interrupted: boolean
  /** Has the failing scenarios as they were drawn. */
  readonly keeper: Keeper
}

async function runSuites(target: Target, { seed, trials, defects }: SuiteRun): Promise<SuitesRun> {
  const { session, suites } = target
  const keeper = new Keeper(session)
  const campaign = new Campaign(session.registry, session.selection?.listed)
  const begun = performance.now()
  const progress = startProgress(session.io, 'trials')
  let interrupted = false
  const release = session.io.onInterrupt(() => {
    interrupted = true
    session.pool.stopSoon()
  })
  const total = suites.length * trials
  /** Trials whose verdict is known. They are reported later, in order. */
  let ran = 0
  const draw = () => progress.update(ran, total, noteOf(ran, campaign, total))
  draw()
  try {
    await driveBlocks(
      {
        registry: session.registry,
        pool: session.pool,
        elsewhere: session.elsewhere(),
        sampleEvery: SAMPLE_EVERY,
        footprint: true,
        isStopped: () => interrupted,
        judge: judgeOf(target),
        onVerdict: ({ record }) => {
          keeper.keep(record)
          ran++
          draw()
        },
        onTrial: ({ record, properties }) => {
          campaign.add(record, properties)
          if (session.json) session.io.out(`${trialLine(record)}\n`)
        },
      },
      blocksOf(suites, seed, trials, defects),
    )
  } finally {
    release()
    progress.end()
  }
  return {
    summary: campaign.summary(),
    wallMicros: Math.round((performance.now() - begun) * 1_000),
    interrupted,
    keeper,
  }
}

function noteOf(ran: number, campaign: Campaign, total: number): string {
  const { failed, error, diverged, vacuous } = campaign.verdicts
  const bad = [
    failed > 0 ? `${failed} failed` : '',
    error > 0 ? `${error} error` : '',
    diverged > 0 ? `${diverged} diverged` : '',
    vacuous > 0 ? `${vacuous} vacuous` : '',
  ]
  return [`${ran} of ${total} trials`, ...bad.filter((text) => text !== '')].join(', ')
}

/** Blocks of all suites in turn, so that an interrupted run has seen something of each. */
export function* blocksOf(
  suites: readonly string[],
  seed: number,
  trials: number,
  defects: readonly string[],
): Generator<Block> {
  for (let from = 0; from < trials; from += BLOCK_TRIALS) {
    for (const suite of suites) yield { suite, defects, seed, from, count: Math.min(BLOCK_TRIALS, trials - from) }
  }
}

export interface FindingsReport {
  readonly shrink: boolean
  readonly keeper: Keeper
  /** Called for each failure once it is printed and on disk. */
  readonly onTold?: (finding: Finding) => void
  /** Called after all failures are printed, before the error about files that could not be written. */
  readonly onEnd?: (findings: readonly Finding[]) => void | Promise<void>
}

/** Shrinks and prints the first failures, one for each signature. @throws UserError at the end, if they could not be written down */
export async function reportFindings(
  target: Target,
  summary: Pick<CampaignSummary, 'failures' | 'trials'>,
  { shrink, keeper, onTold, onEnd }: FindingsReport,
): Promise<void> {
  const { session } = target
  let unsaved: UserError | undefined
  const findings: Finding[] = []
  const groups = summary.failures.slice(0, FINDINGS_MAXIMUM)
  for (const [index, group] of groups.entries()) {
    const title = groups.length === 1 ? 'shrinking' : `shrinking ${index + 1} of ${groups.length}`
    const finding = await investigateInSight(session, title, group, {
      keeper,
      of: summary.trials,
      ...(shrink ? {} : { maximumExecutions: 0 }),
    })
    findings.push(finding)
    if (finding.unsaved === undefined) onTold?.(finding)
    if (session.json) session.io.out(`${findingLine(session, finding)}\n`)
    else session.io.out(`\n${printFinding(session, finding)}${adviceOn(target, finding)}\n`)
    unsaved ??= finding.unsaved
  }
  await onEnd?.(findings)
  if (unsaved !== undefined) throw unsaved
  const others = summary.failures.length - FINDINGS_MAXIMUM
  if (others > 0) session.say(`\n${others} more kinds of failure are in the summary; replay them by their trial ids`)
}
