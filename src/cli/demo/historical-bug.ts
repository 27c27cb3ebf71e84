/** The demo of a replay: switches on a historical bug, finds it, shrinks it and runs it again in another process. */
import { relative } from 'node:path'
import { duration } from '../../report/index.ts'
import type { Session } from '../../runner/session.ts'
import { type Defect, suggest, UserError } from '../../trial/index.ts'
import { findingLine, investigateInSight, printFinding } from '../campaign/findings.ts'
import { findFirst } from '../campaign/hunt.ts'

const SEED = 1
/** The most telling first. */
const DEFECTS = ['kubelet-prestop-time-not-deducted', 'rs-no-expectations'] as const
const HUNT_TRIALS = 2_000
/** Limits shrinking, so that this part takes its share of a minute on any machine. */
const SHRINK_EXECUTIONS = 300

/** Returns 0 if the bug is found, and replays to the same trace hash. */
export async function findBug(session: Session, defect: Defect): Promise<number> {
  session.say(`   A historical bug of Kubernetes is switched on: ${defect.id}\n   ${defect.title}`)
  const begun = performance.now()
  const found = await findFirst(session, defect, SEED, HUNT_TRIALS)
  if (found === undefined) {
    session.say(`   it was not found in ${HUNT_TRIALS} trials`)
    return 1
  }
  const { trialId, result } = found.record
  session.say(`   found in trial ${found.number + 1} by ${result.violation?.property ?? result.verdict}; shrinking`)
  const group = { signature: result.signature ?? result.verdict, first: { trialId, result }, count: 1 }
  const finding = await investigateInSight(session, 'shrinking', group, { maximumExecutions: SHRINK_EXECUTIONS })
  if (session.json) session.io.out(`${findingLine(session, finding)}\n`)
  else session.io.out(`\n${printFinding(session, finding)}\n`)
  const { result: again } = await session.elsewhere().run({ kind: 'scenario', scenario: finding.scenario })
  const same = again.traceHash === finding.result.traceHash
  session.say(
    `\n   Replayed in another process: trace hash ${again.traceHash}, ${same ? 'the same' : `not ${finding.result.traceHash}`} (${duration(Math.round((performance.now() - begun) * 1_000))} for all of this)`,
  )
  const test = session.writesTests ? `\n   npx vitest run ${relative(session.io.folder, finding.testFile)}` : ''
  session.say(`   ${finding.replayCommand}${test}`)
  return same ? 0 : 3
}

export function chooseDefect(session: Session, wanted: string | undefined): Defect {
  const { defects } = session.registry
  const id = wanted ?? DEFECTS.find((candidate) => defects.has(candidate)) ?? [...defects.keys()][0] ?? ''
  const defect = defects.get(id)
  if (defect === undefined)
    throw new UserError({ what: `there is no defect "${id}"`, where: '--defect', mend: suggest(id, defects.keys()) })
  return defect
}
