/** Prints what `seatrial replay` shows on the terminal: lines of JSON, or text. */
import { duration, printDrawing, printLedger, printLife, printStory, storyOf, trialLine } from '../../report/index.ts'
import { playgroundAddress } from '../../runner/disk/version.ts'
import type { ScenarioAnswer } from '../../runner/jobs.ts'
import { propertiesFlags } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import { parseTrialId, type TrialResult } from '../../trial/index.ts'
import { findabilityWords, quietTrialsFor } from '../campaign/findability.ts'
import type { Io } from '../terminal/io.ts'
import type { Kept } from './find-scenario.ts'
import type { ReplayPlan } from './replay-flags.ts'

export function printReplay(session: Session, plan: ReplayPlan, kept: Kept, answer: ScenarioAnswer): void {
  const { io } = session
  const { result, exported } = answer
  if (plan.wish !== undefined && plan.wish.file === undefined) {
    io.out(exported ?? '')
    io.err(`${result.verdict}; scenario ${result.scenarioId}, trace hash ${result.traceHash}\n`)
  } else if (session.json) printLines(io, plan.what, answer)
  else printText(session, plan, kept, answer)
}

function printLines(io: Io, what: string, { trace, life, objects, result, wallMicros }: ScenarioAnswer): void {
  const line = (value: object) => io.out(`${JSON.stringify(value)}\n`)
  for (const event of trace ?? []) line({ type: 'event', event })
  for (const moment of life ?? []) line({ type: 'moment', ...moment })
  for (const object of objects ?? []) line({ type: 'object', object })
  io.out(`${trialLine({ trialId: what, result, wallMicros })}\n`)
}

function printText(
  { io, registry }: Session,
  { what, subject, stop, wish }: ReplayPlan,
  kept: Kept,
  { trace, life, tables, story, result }: ScenarioAnswer,
): void {
  const { scenario } = kept
  const isWhole = stop === undefined
  if (trace !== undefined) io.out(`${trace.join('\n')}\n\n`)
  if (life !== undefined) io.out(`${printLife(life)}\n\n`)
  if (tables !== undefined) io.out(`${tables}\n\n`)
  if (isWhole && subject === undefined) {
    io.out(`${printStory(story ?? storyOf(scenario, result, registry))}\n\n`)
    if (result.violation?.drawing !== undefined) io.out(`${printDrawing(result)}\n`)
  }
  io.out(
    `${result.verdict}${endInWords(stop, result)}; scenario ${result.scenarioId}, trace hash ${result.traceHash}, ${result.steps} events\n`,
  )
  if (wish?.file !== undefined) io.out(`${wish.format}: ${wish.file}\n`)
  const ledger = subject === undefined ? printLedger(result) : ''
  if (ledger !== '') io.out(`${ledger}\n`)
  for (const { property, message } of result.accepted ?? [])
    io.out(`accepted in seatrial.yaml: ${property}: ${message}\n`)
  if (isWhole) io.out(comparedWords(kept, result))
  const playground = playgroundAddress()
  // A page opens files, not trials by their names.
  if (playground !== undefined && what.endsWith('.json') && result.verdict === 'failed')
    io.out(`To see it as a picture, drop ${what} on ${playground}\n`)
}

/** The moment at which the run was stopped, or ended before that. */
function endInWords(stop: ReplayPlan['stop'], { virtualMicros }: TrialResult): string {
  if (stop === undefined) return ''
  return virtualMicros < stop.micros ? `, which ended at ${duration(virtualMicros)}` : ` up to ${stop.text}`
}

/**
 * Compares with the recorded result if the scenario ends differently now, and says how many passing trials it takes to believe
 * that the failure is gone.
 */
function comparedWords({ about, scenario }: Kept, result: TrialResult): string {
  if (about?.signature === undefined || about.signature === result.signature) return ''
  const modules = propertiesFlags(about)
  const suite = scenario.manifests?.paths.join(' ') ?? parseTrialId(about.trial ?? '')?.suite
  const rate =
    result.signature !== undefined || about.failed === undefined || about.of === undefined
      ? ''
      : `\n    ${findabilityWords(about.failed, about.of)}${suite === undefined ? '' : `: npx seatrial run ${suite} --trials ${quietTrialsFor(about.failed, about.of)}${modules}`}`
  return `it was kept because it failed as ${about.signature}${rate}\n`
}
