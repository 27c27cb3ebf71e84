/** The files that `seatrial replay` writes: a picture, a page, a test, an exported trace. */
import { relative, resolve } from 'node:path'
import { type StoryLine, storyOf } from '../../report/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { originOfKept } from '../../runner/input/todays-manifests.ts'
import type { ScenarioAnswer } from '../../runner/jobs.ts'
import { failureOf } from '../../runner/journal/keeper.ts'
import type { Session } from '../../runner/session.ts'
import { type TrialResult, UserError } from '../../trial/index.ts'
import { recordTrial, writePage } from '../page.ts'
import type { Io } from '../terminal/io.ts'
import type { Kept } from './find-scenario.ts'
import type { ReplayFlags, ReplayPlan } from './replay-flags.ts'
import { testFileOf, writeTestFile } from './test-file.ts'

/** Writes each file that a flag names. @throws UserError */
export async function writeReplayFiles(
  session: Session,
  { what, wish }: ReplayPlan,
  flags: ReplayFlags,
  kept: Kept,
  { result, story, exported }: ScenarioAnswer,
): Promise<void> {
  const { scenario } = kept
  const { io, registry } = session
  if (flags.svg !== undefined) writeDrawing(io, flags.svg, result)
  if (wish !== undefined && exported === undefined)
    throw new UserError({
      what: 'the run did not come to its end, so there is no trace of it to export',
      where: '--export',
      mend: 'run it without --export to see the error',
    })
  const lines = () => story ?? storyOf(scenario, result, registry)
  if (flags.html !== undefined) {
    const replay = `npx seatrial replay ${what}`
    const recorded = await recordTrial(session, { id: 'trial', scenario, result, lines: lines(), replay })
    writePage(session, flags.html, { title: `seatrial replay ${what}`, stories: [recorded] })
  }
  if (session.writesTests) writeTest(session, kept, result, lines)
  if (wish?.file !== undefined) writeTextAtomically(resolve(io.folder, wish.file), exported ?? '')
}

function writeDrawing(io: Io, file: string, result: TrialResult): void {
  const svg = result.violation?.drawing?.svg
  if (svg === undefined) io.err(`no picture was made for ${file}: no history of clients was found to be wrong\n`)
  else {
    writeTextAtomically(resolve(io.folder, file), svg)
    io.err(`picture: ${file}\n`)
  }
}

/** A failure of manifests that is fixed gets its test too: the test keeps it fixed. */
function writeTest(session: Session, kept: Kept, result: TrialResult, lines: () => readonly StoryLine[]): void {
  const { io } = session
  const manifests = originOfKept(kept)
  const failure = failureOf(result) ?? (manifests && kept.about?.signature)
  if (failure === undefined) {
    io.err(`no test was written: the scenario ends as ${result.verdict}\n`)
    return
  }
  const file = testFileOf(session, kept.scenario, failure)
  writeTestFile(session, file, {
    scenario: { ...kept.scenario, manifests },
    signature: failure,
    result,
    story: lines(),
  })
  io.err(`test: ${relative(io.folder, file)}\n`)
}
