/** `seatrial operator`: a user's own operator in a simulated cluster, under faults. This file has the order of work. */
import { InvariantTally } from '../../check/invariants/tally.ts'
import type { CheckFinding, CheckOutcome } from '../../check/outcome.ts'
import { answerLine } from '../../check/report/index.ts'
import type { Play } from '../../operator/check/ask.ts'
import { NO_WRITES } from '../../operator/check/calm.ts'
import { checkSample, type OperatorHarm, type SampleOutcome } from '../../operator/check/operator-check.ts'
import type { Invariants } from '../../operator/check/own-invariants.ts'
import { unusedRights } from '../../operator/check/rights.ts'
import { operatorFindingById } from '../../operator/findings/index.ts'
import { deletingData } from '../../operator/life/data-policy.ts'
import { definitionOf } from '../../operator/life/definition.ts'
import { fieldChanges } from '../../operator/life/field-change.ts'
import { livesOf } from '../../operator/life/life.ts'
import { inEachPlace } from '../../operator/life/places.ts'
import type { ProjectFiles } from '../../operator/project/project.ts'
import { operatorOutcome } from '../../operator/report/outcome.ts'
import { openPlayers, type Players } from '../../operator/work/players.ts'
import { propertiesFlags } from '../../runner/own-modules.ts'
import { WorkerLost } from '../../runner/pool.ts'
import { openSession, type Session } from '../../runner/session.ts'
import { UserError } from '../../trial/index.ts'
import { assertOutputs } from '../campaign/outputs.ts'
import { INTERRUPTED_STATUS } from '../campaign/status.ts'
import { ownInvariantsOf, unloadedText } from '../check/own-invariants.ts'
import { CheckProgress } from '../check/progress.ts'
import { REFUSED_STATUS } from '../check/status.ts'
import type { Io } from '../terminal/io.ts'
import { type OperatorFlags, type OperatorOptions, optionsOf } from './flags.ts'
import { Keeping, type KeptFinding } from './keep.ts'
import { writeOperatorOutputs } from './outputs.ts'
import { writeOperatorPage } from './page.ts'
import { OperatorPrinter } from './print.ts'
import { type FoundProject, openFor } from './project.ts'

export async function operatorCommand(io: Io, what: readonly string[], flags: OperatorFlags): Promise<number> {
  const printer = new OperatorPrinter(io, flags)
  try {
    const paths = what.length === 0 ? ['.'] : what
    const { properties, dir } = flags
    // The operator has workers of its own. This one loads the user's modules first, and records pages.
    const session = await openSession(io, { properties, dir, workers: '1' }, { manifests: paths })
    const { status, outcome } = await check(session, paths, flags, printer).finally(() => session.close())
    printer.answer(answerLine({ status, outcomes: [outcome], complaints: [], describe: operatorFindingById }))
    return status
  } catch (error) {
    if (error instanceof UserError)
      printer.answer(answerLine({ status: REFUSED_STATUS, outcomes: [], complaints: [], refusal: error }))
    throw error
  }
}

async function check(
  session: Session,
  what: readonly string[],
  flags: OperatorFlags,
  printer: OperatorPrinter,
): Promise<{ readonly status: number; readonly outcome: CheckOutcome }> {
  const { io, dir } = session
  const options = optionsOf(flags)
  assertOutputs(io, flags)
  const own = ownInvariantsOf(session, operatorFindingById)
  const invariants = own.length === 0 ? undefined : { all: own, tally: new InvariantTally(own) }
  const keeping = new Keeping(session, what)
  const kept = chosen(keeping.earlier(), flags.again)
  const unloaded = kept.filter(
    ({ entry, about }) => entry.scenario.properties.includes(about.finding) && !session.own.includes(about.finding),
  )
  if (flags.again !== undefined && unloaded[0] !== undefined)
    throw new UserError({
      what: `the invariant ${unloaded[0].about.finding} is not loaded`,
      where: '--again',
      mend: `add${propertiesFlags(unloaded[0].entry.about)}`,
    })
  const earlier = kept.filter((one) => !unloaded.includes(one))
  const begun = performance.now()
  const project = await openFor(io, what, dir, printer)
  const players = await openPlayers(project.files, options.workers, options.watchdogMillis, session.propertiesFiles)
  let isInterrupted = false
  const release = io.onInterrupt(() => {
    isInterrupted = true
  })
  try {
    players.warm()
    const isStopped = () => isInterrupted
    const refusals: UserError[] = []
    const samples = await checkSamples(io, project, players, options, {
      printer,
      earlier,
      isOnly: flags.again !== undefined,
      isStopped,
      refusals,
      invariants,
    })
    const replays = new Map<OperatorHarm, CheckFinding['replay']>()
    for (const harm of samples.flatMap(({ harms }) => harms)) replays.set(harm, keeping.keep(harm))
    const gone = earlier.filter(({ run }) => samples.some((sample) => sample.gone.some((one) => one.run === run)))
    for (const { entry } of gone) keeping.forget(entry)
    const found = operatorOutcome(samples, {
      name: project.files.name,
      cluster: 'Kubernetes 1.34, 3 nodes',
      placeOf: project.placeOf,
      replayOf: (harm) => replays.get(harm),
      remarks: [...remarksOn(project.files, samples), ...refusals.map(({ what }) => what)],
    })
    const outcome: CheckOutcome = {
      ...found,
      untested: [...found.untested, ...unloaded.map(({ entry, about }) => unloadedText(about.finding, entry))],
      ...(invariants === undefined ? {} : { invariants: invariants.tally.outcomes() }),
    }
    const wallMicros = Math.round((performance.now() - begun) * 1_000)
    printer.outcome(
      outcome,
      gone.map(({ about }) => `${about.finding} of ${about.object}`),
    )
    writeOperatorOutputs(io, flags, { outcome, wallMicros })
    if (flags.html !== undefined)
      await writeOperatorPage(
        session,
        flags.html,
        outcome,
        samples.flatMap(({ harms }) => harms),
      )
    if (isInterrupted) io.err('\ninterrupted; what was found until then is above\n')
    const status = outcome.findings.length > 0 ? 1 : isInterrupted ? INTERRUPTED_STATUS : 0
    return { status, outcome }
  } finally {
    release()
    await players.close()
  }
}

interface Wish {
  readonly printer: OperatorPrinter
  readonly earlier: readonly KeptFinding[]
  /** Nothing but the earlier findings. */
  readonly isOnly: boolean
  isStopped(): boolean
  /** Gets the reasons why custom resources do not get ready. */
  readonly refusals: UserError[]
  readonly invariants: Invariants | undefined
}

/** One custom resource after the other, each with its share of the time. One that does not get ready leaves its share to the next. */
async function checkSamples(
  io: Io,
  { files }: FoundProject,
  players: Players,
  { budgetMillis, seed, workers }: OperatorOptions,
  { printer, earlier, isOnly, isStopped, refusals, invariants }: Wish,
): Promise<readonly SampleOutcome[]> {
  const play: Play = (ask) => players.run({ kind: 'operator', ask }).catch(naming)
  const progress = new CheckProgress(io)
  const samples = files.samples.map((given) => {
    const definition = definitionOf(given, files.objects)
    const { sample, changed } = deletingData(given, definition)
    for (const change of changed) printer.say(`  ${given.kind} ${given.metadata.name} is tried with ${change}`)
    return { sample, definition }
  })
  const outcomes: SampleOutcome[] = []
  progress.begin(files.name)
  try {
    let leftMillis = budgetMillis
    for (const [index, { sample, definition }] of samples.entries()) {
      const reasons: UserError[] = []
      for (const placed of inEachPlace(sample, files.namespace)) {
        const lives = livesOf(placed, definition)
        const kept = earlier.filter(({ run }) => run.life.name === lives[0].name)
        if (isOnly && kept.length === 0) continue
        let end = Number.POSITIVE_INFINITY
        const outcome = await unlessUnready(
          reasons,
          checkSample(lives, {
            ...{ play, workers, seed, fields: fieldChanges(lives[0], placed, definition), onlyEarlier: isOnly },
            ...(invariants === undefined ? {} : { invariants }),
            earlier: kept.map(({ about, run }) => ({ finding: about.finding, run })),
            isOver: () => isStopped() || performance.now() >= end,
            onReady() {
              const share = leftMillis / (samples.length - index)
              leftMillis -= share
              end = performance.now() + share
            },
            onRun: () => progress.run(),
            onFound: ({ flaw }) => progress.found({ title: flaw.title, places: [] }),
          }),
        )
        if (outcome !== undefined) {
          outcomes.push(outcome)
          reasons.length = 0
        }
        // Only an operator that has not seen the custom resource may be looking elsewhere.
        if (isStopped() || reasons.at(-1)?.what.includes(NO_WRITES) !== true) break
      }
      refusals.push(...reasons.slice(-1))
      if (isStopped()) break
    }
  } finally {
    progress.end()
  }
  const [refusal] = refusals
  if (outcomes.length === 0 && refusal !== undefined) throw refusal
  return outcomes
}

/** Adds the id of an own invariant to the error of a worker that hung in it. */
function naming(error: unknown): never {
  if (!(error instanceof WorkerLost) || error.speaker === undefined) throw error
  throw new Error(`property ${error.speaker} hangs: ${error.message}`, { cause: error })
}

/** Some kinds are read for the sake of others only: with one custom resource that gets ready there is something to check. */
async function unlessUnready(
  refusals: UserError[],
  outcome: Promise<SampleOutcome>,
): Promise<SampleOutcome | undefined> {
  try {
    return await outcome
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    refusals.push(error)
    return undefined
  }
}

function remarksOn(files: ProjectFiles, samples: readonly SampleOutcome[]): readonly string[] {
  const used = new Set(samples.flatMap(({ used: own }) => [...own]))
  return unusedRights(files, used).map((role) => `write permissions that no run has used, of ${role}`)
}

/** @throws UserError if no earlier finding has the hash */
function chosen(earlier: readonly KeptFinding[], hash: string | undefined): readonly KeptFinding[] {
  if (hash === undefined) return earlier
  const found = earlier.filter(({ id }) => id.startsWith(hash))
  if (found.length > 0) return found
  const known = earlier.map(({ id, about }) => `${id.slice(0, 6)} (${about.finding})`)
  throw new UserError({
    what: `no finding of this operator begins with "${hash}"`,
    where: '--again',
    mend: known.length === 0 ? 'none is kept: leave the flag out' : `one of ${known.join(', ')}`,
  })
}
