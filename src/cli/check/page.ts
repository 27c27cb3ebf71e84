/** The HTML page of a check: occasions and margins of each cluster, and each finding with its recording. */
import type { ShrunkViolation } from '../../check/invariants/shrink.ts'
import { invariantText } from '../../check/invariants/text.ts'
import { findingKey } from '../../check/outcome.ts'
import { findingStory, recordingRequestOf } from '../../check/report/index.ts'
import type { CheckPart } from '../../report/page/format.ts'
import type { PageRecordingRequest } from '../../report/page/record.ts'
import type { RecordedStory } from '../../report/page/story.ts'
import { playgroundAddress } from '../../runner/disk/version.ts'
import type { Session } from '../../runner/session.ts'
import { TAIL_MICROS } from '../../trial/index.ts'
import { CHECK_PAGE_BYTES_MAXIMUM, writePage } from '../page.ts'
import { startProgress } from '../terminal/progress.ts'
import type { SetOutcome } from './one-set.ts'

export async function writeCheckPage(session: Session, file: string, outcomes: readonly SetOutcome[]): Promise<void> {
  const stories: RecordedStory[] = []
  const checks: CheckPart[] = []
  const progress = startProgress(session.io, 'recording')
  try {
    for (const one of outcomes) {
      const first = stories.length
      stories.push(
        ...(await storiesOf(session, one, first, (done) =>
          progress.update(done, one.outcome.findings.length, 'findings'),
        )),
      )
      checks.push(partOf(one, first))
    }
  } finally {
    progress.end()
  }
  const title = outcomes.map(({ set }) => `seatrial check ${set.title}`).join(', ')
  writePage(session, file, { title, checks, stories }, CHECK_PAGE_BYTES_MAXIMUM)
}

function storiesOf(
  session: Session,
  { outcome, shown, violations, subject }: SetOutcome,
  first: number,
  onDone: (done: number) => void,
): Promise<RecordedStory[]> {
  let done = 0
  return Promise.all(
    outcome.findings.map(async (finding, index) => {
      const id = `finding-${first + index + 1}`
      const seen = shown.get(findingKey(finding))
      const request = seen === undefined ? requestFor(violations.get(finding.id)) : recordingRequestOf(seen, subject)
      const recording = request === undefined ? undefined : await session.pool.run({ kind: 'record', request })
      onDone(++done)
      return findingStory({
        ...{ finding, id, playground: playgroundAddress() },
        ...(recording === undefined ? {} : { recording }),
        ...(seen === undefined ? {} : { shown: seen }),
      })
    }),
  )
}

function requestFor(shrunk: ShrunkViolation | undefined): PageRecordingRequest | undefined {
  const violatedAt = shrunk?.result.violation?.atMicros
  if (shrunk === undefined || violatedAt === undefined) return undefined
  return { scenario: shrunk.scenario, untilMicros: violatedAt + TAIL_MICROS, violatedAt }
}

function partOf({ outcome }: SetOutcome, first: number): CheckPart {
  const { subject, cluster, occasions, margins, untested, findings, invariants } = outcome
  return {
    subject,
    cluster,
    occasions: occasions.map(({ title, verdict, remark, requests, lost, expected, silenceMicros }) => ({
      ...{ title, verdict, requests, lost, silenceMicros },
      ...(expected === undefined ? {} : { expected }),
      ...(remark === undefined ? {} : { remark }),
    })),
    margins,
    untested,
    ...(invariants === undefined ? {} : { invariants: invariants.map(invariantText) }),
    stories: findings.map((_, index) => first + index),
  }
}
