/** Moves that meet: the second comes soon after the first, upon the same object or one that belongs to it. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { mergePatch } from '../../../apiserver/merge-patch.ts'
import { deploymentOf, serviceOf } from '../../../cluster/testing.ts'
import { SMALL_TOPOLOGY } from '../../../cluster/topology.ts'
import type { WorkloadStep } from '../../../cluster/workload.ts'
import { SECOND } from '../../../kernel/time.ts'
import type { KubeObject } from '../../../objects/index.ts'
import { midwayArbitrary } from './midway.ts'

const OBJECTS: readonly KubeObject[] = [deploymentOf('web', 2), serviceOf('web'), deploymentOf('api', 2)]
const window = { fromMicros: 10 * SECOND, toMicros: 40 * SECOND }

function draw(trials: number): readonly (readonly WorkloadStep[])[] {
  const arbitrary = midwayArbitrary(SMALL_TOPOLOGY, { ...window, objects: OBJECTS, least: 1, most: 1 })
  return fc.sample(arbitrary, { numRuns: trials, seed: 4 })
}

const isLast = (step: WorkloadStep) => step.kind === 'apply' && step.untilThere === true

test('in the end everything is applied until it is there', () => {
  for (const steps of draw(100)) {
    const last = steps.slice(-OBJECTS.length)
    expect(last.every(isLast)).toBe(true)
    expect(last.map((step) => 'object' in step && step.object)).toEqual(OBJECTS)
    expect(steps.filter(isLast)).toHaveLength(OBJECTS.length)
    const times = steps.map(({ atMicros }) => atMicros)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(times.every((at) => at >= window.fromMicros && at <= window.toMicros)).toBe(true)
  }
})

test('an object may end in another form, but only in one that the API lets it take', () => {
  const formsOf = (vary: (object: KubeObject) => KubeObject) => {
    const arbitrary = midwayArbitrary(SMALL_TOPOLOGY, { ...window, objects: OBJECTS.slice(0, 1), vary })
    const steps = fc.sample(arbitrary, { numRuns: 40, seed: 4 }).flat()
    return new Set(steps.flatMap((step) => (isLast(step) && 'object' in step ? [JSON.stringify(step.object)] : [])))
  }
  const patched = (patch: object) => (object: KubeObject) => mergePatch(object, patch) as KubeObject
  expect(formsOf(patched({ spec: { minReadySeconds: 3 } })).size).toBe(2)
  expect(formsOf(patched({ spec: { selector: { matchLabels: { app: 'other' } } } })).size).toBe(1)
})

test('two moves come within seconds, many within a fraction of one', () => {
  const gaps = draw(300).flatMap((steps) => {
    const own = steps.filter((step) => !isLast(step)).map(({ atMicros }) => atMicros)
    return own.length < 2 ? [] : [(own[1] as number) - (own[0] as number)]
  })
  expect(gaps.length).toBeGreaterThan(250)
  expect(Math.max(...gaps)).toBeLessThan(13 * SECOND)
  expect(gaps.filter((gap) => gap < SECOND).length).toBeGreaterThan(gaps.length / 3)
})

test('mostly both are about one name', () => {
  const named = draw(300).map((steps) =>
    steps.flatMap((step) =>
      isLast(step) ? [] : 'deployment' in step ? [step.deployment] : 'name' in step ? [step.name] : [],
    ),
  )
  const pairs = named.filter((names) => names.length > 1)
  expect(pairs.filter((names) => new Set(names).size === 1).length).toBeGreaterThan(pairs.length * 0.6)
})
