/** A suite whose last lane found little sits out every second turn. */
import { expect, test } from 'vitest'
import { type Yield, Yields } from './yields.ts'

/** For four turns, whether the suite `a` sits out after these lanes of it, beside a suite with one new feature in ten events. */
function turnsAfter(...lanes: readonly Partial<Yield>[]): readonly boolean[] {
  const yields = new Yields()
  const lane = { suite: 'a', events: 1_000, features: 0, failures: 0 }
  yields.add({ ...lane, suite: 'rich', events: 100_000, features: 10_000 })
  for (const one of lanes) yields.add({ ...lane, ...one })
  return [0, 1, 2, 3].map(() => yields.sitsOut('a'))
}

test('a suite that finds little sits out every second turn', () => {
  expect(turnsAfter({ features: 20 })).toEqual([true, false, true, false])
})

test.each<[string, Partial<Yield>[]]>([
  ['had no lane yet', []],
  ['finds enough', [{ features: 30 }]],
  ['finds a little at little cost', [{ features: 3, events: 100 }]],
  ['found a new kind of failure', [{ failures: 1 }]],
  ['finds more again', [{}, { features: 30 }]],
])('a suite that %s keeps its turns', (_, lanes) => {
  expect(turnsAfter(...lanes)).not.toContain(true)
})

test('when no suite finds anything, all keep their turns', () => {
  const yields = new Yields()
  for (const suite of ['a', 'b']) yields.add({ suite, events: 1_000, features: 0, failures: 0 })
  expect(['a', 'b'].map((suite) => yields.sitsOut(suite))).toEqual([false, false])
})
