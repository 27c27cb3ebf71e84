/**
 * `seatrial demo` (`npm start`, once `seatrial voyage`): checks a real manifest with a fault, applies the fix that was tried and shows that it passes.
 * Then switches on a historical bug, finds it, shrinks it and replays it to the same trace hash. Exits with 0 if all that
 * succeeds.
 */
import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ManifestSet } from '../check/reading/manifest.ts'
import { readGathered } from '../check/reading/read-files.ts'
import { printBody, printHead } from '../check/report/print/report.ts'
import { NO_SETTINGS } from '../check/settings.ts'
import { counted, duration } from '../report/index.ts'
import { readManifestSets } from '../runner/input/sets.ts'
import { parseBudget } from '../runner/parse-values.ts'
import { openSession, type Session, type SessionFlags } from '../runner/session.ts'
import { type Defect, suggest, UserError } from '../trial/index.ts'
import { findingLine, investigateInSight, printFinding } from './campaign/findings.ts'
import { findFirst } from './campaign/hunt.ts'
import { INTERRUPTED_STATUS } from './campaign/status.ts'
import { checkLine } from './check/lines.ts'
import { checkSet, type SetOutcome } from './check/one-set.ts'
import { CheckProgress } from './check/progress.ts'
import { withFixes } from './check/write-fixes.ts'
import type { Io } from './terminal/io.ts'

export interface DemoFlags extends SessionFlags {
  readonly budget?: string
  readonly defect?: string
}

const MANIFEST = 'fixtures/manifests/web-without-prestop.yaml'
const SEED = 1
const BUDGET = '25s'
/** With less time than that, one trial of each occasion has to do. */
const HASTY_MILLIS = 10_000
/** The most telling first. */
const DEFECTS = ['kubelet-prestop-time-not-deducted', 'rs-no-expectations'] as const
const HUNT_TRIALS = 2_000
/** Limits shrinking, so that the second part takes its share of a minute on any machine. */
const SHRINK_EXECUTIONS = 300
const WIDTH = 100

export async function demoCommand(io: Io, flags: DemoFlags): Promise<number> {
  const isHasty = parseBudget(flags.budget ?? BUDGET, '--budget') / 1_000 < HASTY_MILLIS
  const folder = packageFolder()
  const [set] = await readManifestSets({ ...io, folder }, [MANIFEST])
  if (set === undefined) throw new Error(`${MANIFEST} has no manifest`)
  const session = await openSession(io, flags)
  try {
    const defect = chooseDefect(session, flags.defect)
    session.say('1. What will go wrong with this manifest?\n')
    const broken = await check(session, set, isHasty)
    if (broken.interrupted) return INTERRUPTED_STATUS
    const fixes = broken.outcome.findings.flatMap(({ fix }) => fix ?? [])
    session.say(
      `\n2. The same manifest with ${fixes.length === 1 ? 'the fix' : counted(fixes.length, 'fix', 'fixes')}:\n`,
    )
    const { sources } = withFixes(set, fixes)
    const read = readGathered({ files: sources.map((source) => ({ source, isNamed: true })), complaints: [] })
    const mended = await check(session, { ...set, ...read }, isHasty, `${MANIFEST} with its fix`)
    if (mended.interrupted) return INTERRUPTED_STATUS
    const isShown = broken.outcome.findings.length > 0 && mended.outcome.findings.length === 0
    if (!isShown) session.say('\n   This is not the expected result.')
    return session.settle(Math.max(isShown ? 0 : 1, await findBug(session, defect)))
  } finally {
    await session.close()
  }
}

/**
 * `name`: the name under which the findings are kept. Findings that a later check of the same name no longer shows are retired.
 */
async function check(session: Session, set: ManifestSet, isHasty: boolean, name = MANIFEST): Promise<SetOutcome> {
  const { io } = session
  const width = Math.min(io.columns ?? WIDTH, 120)
  const outcome = await checkSet(session, set, {
    settings: NO_SETTINGS,
    seed: SEED,
    ...(isHasty ? { trials: 1 } : {}),
    findsFixes: true,
    today: '',
    paths: [name],
    onHead: (head) => session.say(`${printHead(head, { width })}\n`),
    progress: new CheckProgress(io),
  })
  if (session.json) for (const finding of outcome.outcome.findings) io.out(`${checkLine(finding)}\n`)
  else io.out(`${printBody(outcome.outcome, { width })}\n`)
  return outcome
}

async function findBug(session: Session, defect: Defect): Promise<number> {
  session.say(`\n3. A historical bug of Kubernetes is switched on: ${defect.id}\n   ${defect.title}`)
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
    `\n4. Replayed in another process: trace hash ${again.traceHash}, ${same ? 'the same' : `not ${finding.result.traceHash}`} (${duration(Math.round((performance.now() - begun) * 1_000))} for all of this)`,
  )
  const test = session.writesTests ? `\n   npx vitest run ${relative(session.io.folder, finding.testFile)}` : ''
  session.say(`   ${finding.replayCommand}${test}\n\nYour own manifests: npx seatrial check <files>`)
  return same ? 0 : 3
}

function chooseDefect(session: Session, wanted: string | undefined): Defect {
  const { defects } = session.registry
  const id = wanted ?? DEFECTS.find((candidate) => defects.has(candidate)) ?? [...defects.keys()][0] ?? ''
  const defect = defects.get(id)
  if (defect === undefined)
    throw new UserError({ what: `there is no defect "${id}"`, where: '--defect', mend: suggest(id, defects.keys()) })
  return defect
}

/** The folder of this package: the nearest above that has the manifests. */
function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url))
  while (!existsSync(join(folder, MANIFEST))) {
    const parent = dirname(folder)
    if (parent === folder)
      throw new UserError({ what: 'it is missing from the package', where: MANIFEST, mend: 'install seatrial again' })
    folder = parent
  }
  return folder
}
