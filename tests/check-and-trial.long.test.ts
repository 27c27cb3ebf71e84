/** A test with `trial` and `seatrial check` come to the same verdict on the same manifests, for each occasion and kind of workload. */
import { expect, test, vi } from 'vitest'
import { harmOf } from '../src/check/findings/judge.ts'
import { readSubject } from '../src/runner/input/subject.ts'
import { judge } from '../src/vitest/judge.ts'
import { planOf, type TrialOptions } from '../src/vitest/plan.ts'
import { SERVING_KINDS, serving, working } from '../src/vitest/testing-kinds.ts'
import { looksAt } from './testing-check.ts'

vi.setConfig({ testTimeout: 600_000 })

const CHANGEABLE: readonly string[] = ['Deployment', 'StatefulSet', 'DaemonSet']
const SCALABLE: readonly string[] = ['Deployment', 'StatefulSet', 'ReplicationController']
/** A run with a lost node takes long. */
const LOST: readonly string[] = ['Deployment', 'StatefulSet']

const cases = SERVING_KINDS.flatMap((kind) => {
  const occasions: readonly (TrialOptions['when'] & string)[] = [
    ...(CHANGEABLE.includes(kind) ? (['rollout', 'bad-version'] as const) : []),
    ...(SCALABLE.includes(kind) ? (['scaling'] as const) : []),
    ...(LOST.includes(kind) ? (['node-lost'] as const) : []),
    'drain',
  ]
  return occasions.map((when) => ({ kind, when }))
})

/** What the first trial of `check` finds on an occasion, and how many runs it has. */
function foundByCheck(manifests: string, when: string) {
  const { subject } = readSubject(manifests, '/')
  const looks = looksAt(when, subject)
  return { runs: looks.length, found: looks.flatMap((look) => harmOf(subject, look).slice(0, 1))[0] }
}

function foundByTrial(manifests: string, when: TrialOptions['when'], trials: number) {
  const plan = planOf('same', { manifests, when, trials, maximumShrinkExecutions: 0, dir: 'nowhere' })
  return judge(plan).failure?.result.violation
}

function assertSame(manifests: string, when: TrialOptions['when'] & string): boolean {
  const { runs, found } = foundByCheck(manifests, when)
  const violation = foundByTrial(manifests, when, runs)
  expect([violation?.property, violation?.subject]).toEqual([found && `check-${found.cause}`, found?.object])
  return found !== undefined
}

test.each(cases)('$kind, $when', ({ kind, when }) => {
  const isHarmed = assertSame(serving(kind, false), when)
  assertSame(serving(kind, true), when)
  // A program that stops at once loses requests in every rollout.
  if (when === 'rollout') expect(isHarmed).toBe(true)
})

test('a Job that is stopped halfway', () => {
  expect(assertSame(working(false), 'job-interrupted')).toBe(true)
  expect(assertSame(working(true), 'job-interrupted')).toBe(false)
})
