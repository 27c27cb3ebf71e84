/** The HTML page of a check of an operator: each finding with its recording. */
import type { CheckOutcome } from '../../check/outcome.ts'
import type { OperatorHarm } from '../../operator/check/operator-check.ts'
import type { RecordedStory } from '../../report/page/story.ts'
import type { Session } from '../../runner/session.ts'
import { recordTrial, writePage } from '../page.ts'
import { startProgress } from '../terminal/progress.ts'

/** `harms` and the findings of the outcome have the same order. */
export async function writeOperatorPage(
  session: Session,
  file: string,
  { subject, findings }: CheckOutcome,
  harms: readonly OperatorHarm[],
): Promise<void> {
  const progress = startProgress(session.io, 'recording')
  const stories: RecordedStory[] = []
  try {
    for (const [index, { scenario, story, found }] of harms.entries()) {
      progress.update(index, harms.length, found.finding.id)
      const id = `finding-${index + 1}`
      const { title, explanation, replay } = findings[index]!
      if (scenario === undefined) {
        const lines = story.map(({ atMicros, text }) => ({ at: atMicros, text }))
        stories.push({ story: { id, headline: title, why: explanation, places: [], lines } })
        continue
      }
      const { result } = await session.pool.run({ kind: 'scenario', scenario })
      const command = replay === undefined ? {} : { replay: replay.command }
      const recorded = await recordTrial(session, { id, scenario, result, lines: story, ...command })
      stories.push({ ...recorded, story: { ...recorded.story, why: explanation } })
    }
    writePage(session, file, { title: `seatrial operator: ${subject}`, stories })
  } finally {
    progress.end()
  }
}
