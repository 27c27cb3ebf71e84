/** The demo of `check`: a manifest with a mistake, then the same manifest with the fix that was tried. */
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { readGathered } from '../../check/reading/read-files.ts'
import { printBody, printHead } from '../../check/report/print/report.ts'
import { NO_SETTINGS } from '../../check/settings.ts'
import { counted } from '../../report/index.ts'
import { readManifestSets } from '../../runner/input/sets.ts'
import type { Session } from '../../runner/session.ts'
import { INTERRUPTED_STATUS } from '../campaign/status.ts'
import { checkLine } from '../check/lines.ts'
import { checkSet, type SetOutcome } from '../check/one-set.ts'
import { CheckProgress } from '../check/progress.ts'
import { withFixes } from '../check/write-fixes.ts'
import { MANIFEST, packageFolder } from './package-folder.ts'

const SEED = 1
const WIDTH = 100

/** Returns 0 if the mistake is found, and gone with its fix. */
export async function checkAndFix(session: Session, isHasty: boolean): Promise<number> {
  const [set] = await readManifestSets({ ...session.io, folder: packageFolder() }, [MANIFEST])
  if (set === undefined) throw new Error(`${MANIFEST} has no manifest`)
  session.say(`   $ npx seatrial check ${MANIFEST}\n`)
  const broken = await check(session, set, isHasty)
  if (broken.interrupted) return INTERRUPTED_STATUS
  const fixes = broken.outcome.findings.flatMap(({ fix }) => fix ?? [])
  session.say(`\nThe same manifest with ${fixes.length === 1 ? 'the fix' : counted(fixes.length, 'fix', 'fixes')}:\n`)
  const { sources } = withFixes(set, fixes)
  const read = readGathered({ files: sources.map((source) => ({ source, isNamed: true })), complaints: [] })
  const fixed = await check(session, { ...set, ...read }, isHasty, `${MANIFEST} with its fix`)
  if (fixed.interrupted) return INTERRUPTED_STATUS
  return broken.outcome.findings.length > 0 && fixed.outcome.findings.length === 0 ? 0 : 1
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
