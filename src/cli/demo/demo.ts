/**
 * `seatrial demo` (`npm start`, once `seatrial voyage`): the uses of Seatrial in the order of the README. Exits with 0 if each
 * part ends as it should.
 */
import { join, relative } from 'node:path'
import { readText } from '../../runner/disk/files.ts'
import { prepareFolder } from '../../runner/disk/findings-folder.ts'
import { parseBudget } from '../../runner/parse-values.ts'
import { openSession, type Session, type SessionFlags } from '../../runner/session.ts'
import { fuzzCommand } from '../campaign/fuzz.ts'
import { runCommand } from '../campaign/run.ts'
import { INTERRUPTED_STATUS } from '../campaign/status.ts'
import type { Io } from '../terminal/io.ts'
import { checkAndFix } from './check-and-fix.ts'
import { chooseDefect, findBug } from './historical-bug.ts'
import { packageFolder } from './package-folder.ts'

export interface DemoFlags extends SessionFlags {
  readonly budget?: string
  readonly defect?: string
}

const BUDGET = '25s'
/** With less time than that, each part gets fewer trials. */
const HASTY_MILLIS = 10_000

/** One Raft leader, replica convergence, no endpoints for unready pods, and proxy modes that route alike. */
const FOUNDING = 'raft-one-leader-per-term,workloads-reach-their-size,endpoints-only-ready-pods,proxy-modes-agree'
const INVARIANT = 'fixtures/invariants/two-zones.ts'
/** It passes `check`, and says nothing about zones. */
const SOUND_MANIFEST = 'fixtures/manifests/web.yaml'

const NEXT = `
Your own manifests:   npx seatrial fuzz k8s --budget 1m      npx seatrial check k8s
Your own invariant:   npx seatrial new invariant two-zones
Your own operator:    npx seatrial operator .
A living cluster:     npx seatrial serve k8s`

export async function demoCommand(io: Io, flags: DemoFlags): Promise<number> {
  const isHasty = parseBudget(flags.budget ?? BUDGET, '--budget') / 1_000 < HASTY_MILLIS
  const session = await openSession(io, flags)
  try {
    const defect = chooseDefect(session, flags.defect)
    const parts: readonly (readonly [title: string, show: () => Promise<number> | number])[] = [
      ['Run property suites', () => runSuite(session, flags, isHasty)],
      ['Replay a failing seed', () => findBug(session, defect)],
      ['Write an invariant', () => showInvariant(session)],
      ['Fuzz your manifests with it, as in CI', () => fuzzManifest(session, flags, isHasty)],
      ['Check manifests, and get a fix', () => checkAndFix(session, isHasty)],
    ]
    let status = 0
    for (const [index, [title, show]] of parts.entries()) {
      session.say(`${index === 0 ? '' : '\n'}=== ${index + 1}. ${title}\n`)
      const ended = await show()
      if (ended === INTERRUPTED_STATUS) return ended
      if (ended !== 0) session.say('\n   This is not the expected result.')
      status = Math.max(status, ended)
    }
    session.say(NEXT)
    return session.settle(status)
  } finally {
    await session.close()
  }
}

/** Samples run again in the same workers, which saves a process. Findings stay out of the user's corpus. */
function asideOf({ io, dir }: Session, { json, workers }: DemoFlags) {
  prepareFolder(dir)
  return {
    io: { ...io, environment: { ...io.environment, SEATRIAL_REPEAT_HERE: '1' } },
    flags: { json, workers: workers ?? '1', github: false, seed: '1', dir: join(dir, 'demo') },
  }
}

function runSuite(session: Session, given: DemoFlags, isHasty: boolean): Promise<number> {
  const { io, flags } = asideOf(session, given)
  const trials = isHasty ? '3' : '10'
  session.say(`   $ npx seatrial run small --trials ${trials} --only ${FOUNDING}\n`)
  return runCommand(io, ['small'], { ...flags, trials, only: [FOUNDING] })
}

function showInvariant(session: Session): number {
  session.say(`// ${INVARIANT}\n${readText(join(packageFolder(), INVARIANT)).trimEnd()}`)
  return 0
}

/** Returns 0 if the invariant fails, as it should. */
async function fuzzManifest(session: Session, given: DemoFlags, isHasty: boolean): Promise<number> {
  const { io, flags } = asideOf(session, given)
  const [manifest = '', invariant = ''] = [SOUND_MANIFEST, INVARIANT].map((file) =>
    relative(io.folder, join(packageFolder(), file)),
  )
  const trials = isHasty ? '6' : '12'
  session.say(`   $ npx seatrial fuzz ${manifest} --properties ${invariant} --trials ${trials} --seed 1\n`)
  const status = await fuzzCommand(io, [manifest], { ...flags, trials, properties: [invariant] })
  return status === 0 || status === 1 ? 1 - status : status
}
