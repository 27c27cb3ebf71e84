/** `seatrial replay`: runs one scenario again, from a file, a seed, a trial id or the name of an entry of the corpus. */
import { runGuarded } from '../../runner/drive.ts'
import type { ScenarioAnswer } from '../../runner/jobs.ts'
import { WorkerLost } from '../../runner/pool.ts'
import { secondOpinion } from '../../runner/second-opinion.ts'
import type { Session } from '../../runner/session.ts'
import { exitStatusOf, type Scenario } from '../../trial/index.ts'
import { assertOutputs } from '../campaign/outputs.ts'
import type { Io } from '../terminal/io.ts'
import { openScenario } from './open-scenario.ts'
import { writeReplayFiles } from './replay-files.ts'
import { type ReplayFlags, type ReplayPlan, readPlan } from './replay-flags.ts'
import { printReplay } from './replay-print.ts'

export async function replayCommand(io: Io, named: string | undefined, given: ReplayFlags): Promise<number> {
  const { plan: asked, flags } = readPlan(named, given)
  assertOutputs(io, flags.html === undefined ? {} : { html: flags.html })
  // Only the search among the trials of a seed has work for a second worker.
  const workers = flags.workers ?? (flags.seed === undefined ? '1' : undefined)
  const { session, kept, name } = await openScenario(io, asked.what, { ...flags, workers })
  const plan = { ...asked, what: name }
  try {
    const { scenario } = kept
    const answer = await run(session, scenario, plan, flags)
    const { verdict } = answer.result
    await writeReplayFiles(session, plan, flags, kept, answer)
    printReplay(session, plan, kept, answer)
    if (flags.twice === true && verdict !== 'diverged')
      session.say('both runs are equal: the second ran in another process')
    const none = { passed: 0, failed: 0, vacuous: 0, diverged: 0, exhausted: 0, error: 0 }
    return session.settle(exitStatusOf({ ...none, [verdict]: 1 }))
  } finally {
    await session.close()
  }
}

/** With `--twice` the verdict is `diverged` if a second run, in a process of its own, differs. */
async function run(
  session: Session,
  scenario: Scenario,
  { subject, stop, wish }: ReplayPlan,
  flags: ReplayFlags,
): Promise<ScenarioAnswer> {
  const { story, ...answer }: ScenarioAnswer = await session.pool
    .run({
      kind: 'scenario',
      scenario,
      story: subject === undefined || flags.html !== undefined || session.writesTests,
      objects: stop !== undefined,
      ...(subject === undefined ? {} : { about: subject }),
      trace: flags.trace === true,
      ...(stop === undefined ? {} : { stopAtMicros: stop.micros }),
      ...(wish === undefined ? {} : { export: wish.format, contents: flags.contents === true }),
    })
    .catch((error: unknown) => {
      if (!(error instanceof WorkerLost)) throw error
      return runGuarded(session.pool, scenario, error)
    })
  const second =
    flags.twice === true ? await secondOpinion(scenario, answer.result, session.pool, session.elsewhere()) : undefined
  const result = second ?? answer.result
  return { ...answer, result, ...(story !== undefined && result.verdict === 'failed' ? { story } : {}) }
}
