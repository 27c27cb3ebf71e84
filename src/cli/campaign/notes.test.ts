/** Tests the notes of a campaign and their effect on its exit status. */
import { expect, test } from 'vitest'
import type { TrialResult } from '../../trial/index.ts'
import { judgeOf } from './notes.ts'
import { campaignStatus } from './status.ts'
import type { Target } from './target.ts'

const targetWith = (own: readonly string[], manifests: object | undefined) =>
  ({ session: { own, propertiesFiles: own, io: { err() {} } }, manifests }) as unknown as Target
const judge = judgeOf(targetWith(['mine'], {}))
const ended = (parts: object) => ({ signature: 's', virtualMicros: 1, ...parts }) as TrialResult

test.each([
  { verdict: 'failed', violation: { property: 'invariant', message: 'broken' } },
  { verdict: 'error', error: { message: 'broken' } },
  { verdict: 'error', error: { message: 'broken', property: 'pod-phase-is-final' } },
  { verdict: 'error', error: { message: 'broken', fault: 'crash-node' } },
  { verdict: 'exhausted', error: { message: 'broken' } },
])('a failure of Seatrial itself is a note: %j', (parts) => {
  const result = judge?.(ended(parts))
  expect(result).toMatchObject({ verdict: 'vacuous', notes: [{ property: 'simulator', message: 'broken' }] })
  expect(result?.signature).toBeUndefined()
})

test.each([
  { verdict: 'failed', violation: { property: 'drains-finish' } },
  { verdict: 'error', error: { property: 'mine' } },
  { verdict: 'error', error: { fault: 'rack-lost' } },
  { verdict: 'diverged', error: {} },
])("a failure of the user's stays: %j", (parts) => {
  expect(judge?.(ended(parts))).toEqual(ended(parts))
})

test('suites are there to find failures of Seatrial', () => {
  expect(judgeOf(targetWith([], undefined))).toBeUndefined()
})

test.each([
  [{ held: 1, reached: 1 }, true, 0],
  [{ held: 1, reached: 0 }, false, 0],
  [{ held: 1, reached: 0 }, true, 1],
  [{ held: 0, reached: 0 }, false, 3],
])('a campaign on manifests with %j, strict: %s, exits with %i', (row, isStrict, status) => {
  const summary = { verdicts: {}, properties: [{ property: 'mine', accepted: 0, ...row }] } as never
  expect(campaignStatus(targetWith(['mine'], {}), summary, { isInterrupted: false, isStrict })).toBe(status)
})
