/** The catalogue has every fact with every field, and formulas refuse a fact that it lacks. */
import { expect, expectTypeOf, test } from 'vitest'
import type { FactOf, FactType } from '../../../kernel/index.ts'
import { forEach, forEachFact, happens } from '../index.ts'
import type { CATALOGUE } from './index.ts'

type Groups = (typeof CATALOGUE)[keyof typeof CATALOGUE]
type Listed<G = Groups> = G extends unknown ? keyof G : never
type Entry<T, G = Groups> = G extends unknown ? (T extends keyof G ? G[T] : never) : never
type MissingFields<T extends FactType> = T extends Listed
  ? `${T}.${Exclude<keyof FactOf<T> & string, 'type' | Extract<Entry<T>, readonly unknown[]>[number]>}`
  : never

test('the type checker holds the catalogue complete', () => {
  type OfTests = 'fatal' | 'late' | 'never' | 'now' | 'tick' | 'ticked' | 'x'
  expectTypeOf<Exclude<FactType, Listed | OfTests>>().toEqualTypeOf<never>()
  expectTypeOf<MissingFields<FactType>>().toEqualTypeOf<never>()
})

const unknown = (type: string) => type as 'pod-phase'

test.each<readonly [string, () => unknown]>([
  ['happens', () => happens(unknown('pod-schedled'))],
  ['has', () => forEach('pods', (pod) => pod.has(unknown('pod-schedled'), () => ''))],
  [
    'forEachFact',
    () =>
      forEachFact(
        unknown('pod-schedled'),
        () => '',
        ({ created }) => created,
      ),
  ],
])('%s refuses an unknown fact', (word, make) => {
  expect(make).toThrow(`${word}: there is no fact "pod-schedled" (did you mean "pod-scheduled"`)
  expect(make).toThrow('"seatrial list facts"')
})

test.each([
  ['oom-killed', 'did you mean "out-of-memory"?'],
  ['SIGKILL', 'did you mean "kill-sent"?'],
  ['backup-taken', 'a fact of your own has a slash in its name'],
])('the advice for %s', (type, advice) => {
  expect(() => happens(unknown(type))).toThrow(advice)
})

test('a name with a slash is a fact of the user', () => {
  expect(happens(unknown('example.com/backup-taken'))).toMatchObject({ atom: { name: 'example.com/backup-taken' } })
})
