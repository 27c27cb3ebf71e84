/** The page of a served cluster (`--html`): its recording is played again, with all details. */
import { storyOf } from '../../report/index.ts'
import type { Session } from '../../runner/session.ts'
import type { Scenario } from '../../trial/index.ts'
import { recordTrial, writePage } from '../page.ts'

/** `replay`: the command that replays the recording. */
export async function writeServedPage(
  session: Session,
  file: string,
  scenario: Scenario,
  replay: string,
): Promise<void> {
  const { result, story } = await session.pool.run({ kind: 'scenario', scenario, story: true })
  const lines = story ?? storyOf(scenario, result, session.registry)
  const recorded = await recordTrial(session, { id: 'trial', scenario, result, lines, replay })
  writePage(session, file, { title: 'seatrial serve', stories: [recorded] })
}
