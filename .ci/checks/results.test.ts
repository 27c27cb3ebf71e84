/** Counts, the budget of quick files, skipped tests, the slowest files, and recorded durations. */
import { expect, test } from 'vitest'
import { refreshed } from './durations.ts'
import { BUDGET_SECONDS, count, type FileResult, judgeBudget, judgeSkips, slowest } from './results.ts'

function result(file: string, more: Partial<FileResult> = {}): FileResult {
  return { file, passed: 1, failed: 0, skipped: [], processorSeconds: 0.1, wallSeconds: 0.1, ...more }
}

const suite = (seconds: number) =>
  Array.from({ length: 400 }, (_, index) => result(`${index}.test.ts`, { processorSeconds: seconds / 400 }))

test('a run that has no tests, or ends badly without a failed test, counts as one failure', () => {
  expect(count([result('a', { passed: 3 }), result('b', { failed: 2 })], 1)).toEqual({ passed: 4, failed: 2 })
  expect(count([result('a')], 0)).toEqual({ passed: 1, failed: 0 })
  expect(count([result('a')], 1)).toEqual({ passed: 1, failed: 1 })
  expect(count([], 0)).toEqual({ passed: 0, failed: 1 })
})

test('the budget counts processor time, and grows on a machine where all files are slow', () => {
  const slow = result('slow.test.ts', { processorSeconds: BUDGET_SECONDS + 1 })
  const { isGood, lines } = judgeBudget([...suite(70), slow])
  expect([isGood, lines[0]]).toEqual([false, expect.stringMatching(/^slow\.test\.ts: 9\.0 s .* budget of 8\.0 s/)])
  expect(judgeBudget([...suite(210), slow]).isGood).toBe(true)
  expect(judgeBudget([...suite(70), result('waits.test.ts', { wallSeconds: 50 })]).isGood).toBe(true)
})

test('a very slow file does not raise its own budget', () => {
  expect(judgeBudget([result('a'), result('b', { processorSeconds: 5_000 })]).isGood).toBe(false)
})

test('the budget fails if the clock measured nothing', () => {
  expect(judgeBudget([result('a', { processorSeconds: 0 })]).isGood).toBe(false)
})

test('skipped tests are counted by file and reason, and each needs a reason', () => {
  const skipped = ['one', 'two'].map((name) => ({ name, reason: 'there is no kuttl' }))
  expect(judgeSkips([result('a', { skipped })], true)).toEqual({
    lines: ['2 skipped', '    2 in a: there is no kuttl'],
    isGood: true,
  })
  expect(judgeSkips([result('a', { skipped: [{ name: 'one' }] })], true).isGood).toBe(false)
})

test('a test of operators may be skipped only on a machine without Go', () => {
  const results = [result('src/operator/go/a.long.test.ts', { skipped: [{ name: 'one', reason: 'there is no Go' }] })]
  expect([judgeSkips(results, false).isGood, judgeSkips(results, true).isGood]).toEqual([true, false])
})

test('the 20 slowest files are listed, by processor time or wall time', () => {
  const lines = slowest([...suite(40), result('waits', { wallSeconds: 9 }), result('works', { processorSeconds: 12 })])
  expect(lines.slice(1, 3)).toEqual(['    12.0 s     0.1 s  works', '     0.1 s     9.0 s  waits'])
  expect(lines).toHaveLength(21)
})

test('durations are refreshed by whole runs of long files, and deleted files are dropped', () => {
  const old = { 'failed.long.test.ts': 40, 'gone.long.test.ts': 5, 'idle.long.test.ts': 7, 'ran.long.test.ts': 9 }
  const results = [
    result('failed.long.test.ts', { failed: 1 }),
    result('ran.long.test.ts', { processorSeconds: 20.2 }),
    result('quick.test.ts'),
  ]
  expect(refreshed(old, results, (file) => !file.startsWith('gone'))).toEqual({
    'failed.long.test.ts': 40,
    'idle.long.test.ts': 7,
    'ran.long.test.ts': 21,
  })
})
