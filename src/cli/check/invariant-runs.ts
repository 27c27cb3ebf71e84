/** Judges own invariants in runs of a check, on all workers. One that throws or hangs is left out from then on. */
import type { JudgedRun, ObjectViolation } from '../../check/invariants/judge-run.ts'
import type { InvariantRun } from '../../check/invariants/runs.ts'
import type { InvariantTally } from '../../check/invariants/tally.ts'
import { WorkerLost } from '../../runner/pool.ts'
import type { Session } from '../../runner/session.ts'

export interface RunResult {
  readonly run: InvariantRun
  readonly violations: readonly ObjectViolation[]
  /** The reason why the run was not judged to its end. */
  readonly unjudged?: string
}

export interface Judging {
  readonly session: Session
  readonly tally: InvariantTally
  isLate(): boolean
  isInterrupted(): boolean
  onRun(): void
}

const NO_TIME = 'the time was over; --budget 1h gives more'

/** Returns the results in the order of the runs. */
export async function judgeRuns(runs: readonly InvariantRun[], judging: Judging): Promise<RunResult[]> {
  const results: RunResult[] = []
  const waiting = [...runs.entries()].toSorted(([, a], [, b]) => Number(a.isFurther) - Number(b.isFurther))
  // A run is queued only when a worker is free, so an invariant that hangs does so once in each worker at most.
  const work = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [index, run] = next
      results[index] = await judgeOne(run, judging)
    }
  }
  await Promise.all(Array.from({ length: judging.session.pool.size }, work))
  return results
}

async function judgeOne(run: InvariantRun, judging: Judging): Promise<RunResult> {
  const { session, tally, isLate, isInterrupted, onRun } = judging
  if (isInterrupted()) return { run, violations: [], unjudged: 'the check was interrupted' }
  if (run.isFurther && isLate()) return { run, violations: [], unjudged: NO_TIME }
  for (let judged = tally.working; judged.length > 0; judged = tally.working) {
    const { violations, reached, seen, error } = await answerTo(session, run, judged)
    onRun()
    if (error?.property !== undefined && judged.includes(error.property)) {
      tally.addError(error.property, error.message)
      continue
    }
    const violated = violations.map(({ property }) => property)
    // A violation stands although its run ended early. An invariant that held until then has not been judged.
    if (error !== undefined) {
      tally.add({ judged: violated, reached: violated, seen: [], violated })
      return { run, violations, unjudged: error.message }
    }
    tally.add({ judged, reached, seen, violated })
    return { run, violations }
  }
  return { run, violations: [] }
}

async function answerTo({ pool }: Session, run: InvariantRun, properties: readonly string[]): Promise<JudgedRun> {
  try {
    const scenario = { ...run.scenario, properties }
    return await pool.run({ kind: 'invariants', scenario }, undefined, { labelled: true })
  } catch (error) {
    if (!(error instanceof WorkerLost) || error.speaker === undefined) throw error
    const { speaker: property, hung, message } = error
    const failure = { property, message: `property ${property} ${hung ? 'hangs' : 'ended its worker'}: ${message}` }
    return { violations: [], reached: [], seen: [], error: failure }
  }
}
