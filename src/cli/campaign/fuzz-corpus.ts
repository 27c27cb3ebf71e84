/** Replays the corpus before `fuzz` draws anything new. Entries that were made of manifests get today's. */
import { renewed } from '../../check/fuzz/renewed.ts'
import { counted, trialLine } from '../../report/index.ts'
import { runGuarded } from '../../runner/drive.ts'
import { originOfKept, TodaysManifests } from '../../runner/input/todays-manifests.ts'
import { failureOf } from '../../runner/journal/keeper.ts'
import { WorkerLost } from '../../runner/pool.ts'
import { isLeftByCheck } from '../../trial/campaign/check-entries.ts'
import {
  type CorpusEntry,
  type CorpusName,
  isDrawn,
  openCorpus,
  parseTrialId,
  printTrialId,
  readEntry,
  type Scenario,
  scenarioIdOf,
  scenarioOfTrial,
  type TrialRecord,
  UserError,
} from '../../trial/index.ts'
import { corporaOf, mistakesHere, needsModule } from '../scenario/find-scenario.ts'
import { startProgress } from '../terminal/progress.ts'
import { findabilityWords } from './findability.ts'
import type { Work } from './fuzz-work.ts'
import { judgeOf } from './notes.ts'

/** The reasons not to replay an entry, each with its sentence for so many entries. */
const SKIPPED = {
  check: (count: number) =>
    `${counted(count, 'finding')} of "seatrial check" left to it: it tries them with the manifests as they are now (--checks replays them here)`,
  other: (count: number) => `${counted(count, 'entry', 'entries')} of suites or of other manifests not replayed`,
  unchosen: (count: number) =>
    `${counted(count, 'entry', 'entries')} not replayed, for failing a property that is not chosen`,
}

type Skipped = keyof typeof SKIPPED

/**
 * Entries that are unreadable, or no longer fit this release, are reported and skipped.
 * @throws UserError for an entry that needs a module which was not given: its failure would go unjudged
 */
export async function replayCorpus(work: Work): Promise<void> {
  const { session, plan } = work
  const { index, count } = plan.head.shard
  const replayed = new Set(plan.past?.trials.map(({ record }) => record.trialId))
  const own = new Set(plan.past?.kept.values())
  const names = openCorpus(corporaOf(session))
    .filter((_, place) => place % count === index - 1)
    .filter(({ id, name }) => !replayed.has(`corpus/${id}`) && !own.has(name))
  const waiting = names.values()
  const progress = startProgress(session.io, 'replaying the corpus')
  const today = new TodaysManifests(session.io)
  const skipped = new Map<Skipped, number>()
  let refusal: UserError | undefined
  let done = 0
  const lane = async () => {
    for (const name of waiting) {
      if (work.isStopped() || refusal !== undefined) return
      progress.update(done, names.length, `${done} of ${counted(names.length, 'entry', 'entries')}`)
      const outcome = await replayEntry(work, today, name)
      if (outcome instanceof UserError) refusal ??= outcome
      else if (outcome !== undefined) skipped.set(outcome, (skipped.get(outcome) ?? 0) + 1)
      done++
    }
  }
  await Promise.all(Array.from({ length: session.pool.size }, lane)).finally(() => progress.end())
  if (refusal !== undefined) throw refusal
  for (const [reason, entries] of skipped) session.say(`corpus: ${SKIPPED[reason](entries)}`)
}

async function replayEntry(
  work: Work,
  today: TodaysManifests,
  name: CorpusName,
): Promise<Skipped | UserError | undefined> {
  const { session } = work
  try {
    const entry = readEntry(name)
    const skipped = reasonToSkip(work, entry)
    if (skipped !== undefined) return skipped
    const scenario = await asOfToday(work, today, entry)
    const mistakes = mistakesHere(session, { scenario, about: entry.about })
    const unloaded = mistakes.find((mistake) => needsModule(entry, mistake))
    if (unloaded !== undefined)
      return new UserError({ what: unloaded.what, where: entry.file, mend: `${unloaded.mend}; or delete this entry` })
    const [mistake] = mistakes
    if (mistake === undefined) await run(work, entry, scenario)
    else session.io.err(`corpus: ${entry.file} ${mistake.path}: ${mistake.what} (${mistake.mend})\n`)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    session.io.err(`corpus: ${error.message}\n`)
  }
  return undefined
}

function reasonToSkip({ session, flags, manifests }: Work, entry: CorpusEntry): Skipped | undefined {
  if (flags.checks !== true && isLeftByCheck(entry.about)) return 'check'
  if (manifests !== undefined && originOfKept(entry)?.paths.join('\n') !== manifests.paths.join('\n')) return 'other'
  const failed = failedIn(entry)
  const isChosen = session.selection?.has(failed) !== false || !session.registry.properties.has(failed)
  return isChosen ? undefined : 'unchosen'
}

function failedIn({ about }: CorpusEntry): string {
  return about?.signature?.split('/', 1)[0] ?? ''
}

/** An entry of this very campaign gets its flags and properties too. */
async function asOfToday({ session, manifests }: Work, today: TodaysManifests, entry: CorpusEntry): Promise<Scenario> {
  const { scenario } = entry
  const origin = scenario.sequence && scenario.manifests
  const read = [...(manifests?.projects.values() ?? [])].find(({ project }) => project.origin.set === origin?.set)
  if (origin !== undefined && read !== undefined) {
    const properties = session.selection?.appliedTo([]) ?? scenario.properties
    return renewed({ ...scenario, properties }, origin, read.project)
  }
  const renewal = await today.renew(entry)
  if (renewal.manifests === 'unavailable') session.say(`corpus: ${entry.id}: ${renewal.remark}`)
  const named = renewal.scenario.properties
  const isPassing = entry.about?.signature === undefined
  return isPassing
    ? { ...renewal.scenario, properties: session.selection?.appliedTo(named) ?? named }
    : renewal.scenario
}

async function run(work: Work, entry: CorpusEntry, scenario: Scenario): Promise<void> {
  const { session, campaign, journal } = work
  const { id, about } = entry
  const ran = await session.pool.run({ kind: 'scenario', scenario, footprint: true }).catch((error: unknown) => {
    if (!(error instanceof WorkerLost)) throw error
    return runGuarded(session.pool, scenario, error)
  })
  const result = judgeOf(work)?.(ran.result) ?? ran.result
  // An entry with a historical bug switched on is there to fail.
  if (scenario.defects.length > 0 && result.verdict === 'failed') return
  const record = { trialId: `corpus/${id}`, result, wallMicros: ran.wallMicros }
  campaign.add(record, scenario.properties)
  journal.trial(record, scenario.properties)
  if (failureOf(result) !== undefined) recognise(work, entry, record)
  if (session.json) session.io.out(`${trialLine(record)}\n`)
  else if (result.verdict === 'failed')
    session.say(`corpus: ${id} still fails: ${result.violation?.message ?? ''}\n    npx seatrial replay ${id}`)
  else if (about?.signature !== undefined && failureOf(result) === undefined) {
    const isAccepted = result.accepted?.some(({ property }) => property === failedIn(entry)) === true
    const rate =
      about.failed === undefined || about.of === undefined ? '' : `: ${findabilityWords(about.failed, about.of)}`
    session.say(
      isAccepted
        ? `corpus: ${id} still fails, and seatrial.yaml accepts that`
        : `corpus: ${id} passes now; it was kept because it failed as ${about.signature}${rate}`,
    )
  }
}

/** Prevents that a failure from the corpus is kept a second time. If it was never shrunk, it is put in line for shrinking. */
function recognise({ session, keeper, drawn, shrunk }: Work, entry: CorpusEntry, { result }: TrialRecord): void {
  const signature = failureOf(result) ?? ''
  if (entry.about === undefined || entry.about.signature !== signature) return
  keeper.knows(signature, entry.name)
  if (entry.about.shrunk === true) {
    shrunk.add(signature)
    return
  }
  const id = parseTrialId(entry.about.trial ?? '')
  if (id === undefined || !session.registry.suites.has(id.suite)) return
  // If the suite has changed, the trial id leads to another scenario. Scenarios of learning strategies are used as they are.
  if (isDrawn(printTrialId(id)) && scenarioIdOf(scenarioOfTrial(session.registry, id)) !== result.scenarioId) return
  const first = { trialId: printTrialId(id), result, scenario: entry.scenario }
  drawn.set(signature, { first, count: entry.about.failed ?? 1 })
}
