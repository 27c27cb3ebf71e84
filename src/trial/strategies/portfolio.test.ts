/** A campaign gives turns to every suite and every strategy, and half of the trials to the broad suites. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Suite } from '../scenario/registry.ts'
import { fakeScenario } from '../testing.ts'
import { broadTurns, turnsOf } from './portfolio.ts'

/** The first lanes after the opening. */
function first(count: number, suites: readonly string[], broad: readonly string[] = []): string[] {
  const turns = turnsOf(suites, broad)
  if (suites.length > 1) for (const _ of suites) turns.next()
  return Array.from({ length: count }, () => turns.next().value).map((turn) => `${turn?.suite} ${turn?.strategy}`)
}

test('a campaign begins with six trials of each broad suite, then one of every other', () => {
  const turns = turnsOf(['a', 'wide', 'b'], ['wide'])
  const opening = Array.from({ length: 3 }, () => turns.next().value)
  expect(opening.map((turn) => `${turn?.suite} ${turn?.strategy} ${turn?.trials}`)).toEqual([
    'wide random 6',
    'a swarm 1',
    'b swarm 1',
  ])
  expect(turns.next().value?.trials).toBeUndefined()
})

test('each round has a lane of every suite, and the strategies of a suite change from round to round', () => {
  expect(first(6, ['a', 'b'])).toEqual(['a swarm', 'b targeted', 'a targeted', 'b swarm', 'a swarm', 'b swarm'])
})

test('a broad suite has a lane before every second short lane of the first round, and then before each', () => {
  const lanes = first(14, ['a', 'b', 'wide', 'c', 'd'], ['wide'])
  expect(lanes.map((lane) => lane.split(' ')[0]).join(' ')).toBe('wide a b wide c d wide a wide b wide c wide d')
  expect(lanes).toContain('wide random')
  expect(lanes).not.toContain('wide swarm')
  expect(lanes).toContain('wide targeted')
})

test('a broad suite with several turns has them between those of the others, and opens once', () => {
  const suite = (id: string, more: Partial<Suite>): Suite => ({
    id,
    title: id,
    arbitrary: () => fc.constant(fakeScenario()),
    ...more,
  })
  const broad = broadTurns([
    suite('a', {}),
    suite('wide', { isBroad: true, turns: 2 }),
    suite('far', { isBroad: true }),
  ])
  expect(broad).toEqual(['wide', 'wide', 'far'])
  const turns = turnsOf(['a', 'wide', 'far'], broad)
  expect(Array.from({ length: 3 }, () => turns.next().value?.suite)).toEqual(['wide', 'far', 'a'])
})

test('a broad suite alone is as any other, and no suite has no turn', () => {
  expect(first(2, ['wide'], ['wide'])).toEqual(['wide swarm', 'wide targeted'])
  expect(turnsOf([], []).next().done).toBe(true)
})
