/** A failed formula names the write that flipped it and the fields that decided, of related objects too. */
import { expect, test } from 'vitest'
import type { Pod } from '../../objects/index.ts'
import {
  always,
  and,
  type Claim,
  every,
  findingIn,
  forEach,
  implies,
  never,
  not,
  or,
  property,
  quiet,
  some,
  stable,
  state,
  unless,
  within,
} from './index.ts'
import { Stage } from './testing.ts'

const stage = (formula: Claim) => new Stage(property({ id: 'x', claim: 'x', formula }))
const conditions = (ready: string) => ({
  status: {
    conditions: [
      { type: 'Ready', status: ready },
      { type: 'ContainersReady', status: ready },
      { type: 'PodScheduled', status: 'True' },
    ],
  },
})
const app = (name: string, ready: string) => ({ metadata: { labels: { app: name } }, ...conditions(ready) })
const isReady = (pod: Pod) =>
  (pod.status?.conditions ?? []).some(({ type, status }) => type === 'Ready' && status === 'True')
const twoReady = state('two are ready', ['pods'], ({ list }) => {
  return [...list('pods')].filter((pod) => pod.metadata.labels?.app === 'web' && isReady(pod)).length >= 2
})

function withThreePods(formula: Claim): Stage {
  const played = stage(formula).put('pods', 'db', app('db', 'True')).put('pods', 'a', app('web', 'True'))
  return played.at(1e6).put('pods', 'b', app('web', 'True')).put('pods', 'c', app('web', 'False')).at(2e6)
}

test('a state that stops holding: since when, the write, and the condition of each pod that counts', () => {
  const [violation] = withThreePods(stable(twoReady)).put('pods', 'b', conditions('False')).violations
  expect(violation).toMatchObject({
    message:
      'cluster: "two are ready" held from 0:01.000 and stopped holding at 0:02.000, when Pod default/b changed, against: always "two are ready"',
    saw: 'Pod default/b status.conditions[Ready].status: True -> False; Pod default/a status.conditions[Ready].status = True; Pod default/c status.conditions[Ready].status = False',
  })
  expect(findingIn(violation?.details)?.write).toMatchObject({
    key: 'default/b',
    flipped: [{ name: 'two are ready', value: false }],
  })
})

test('a removal is a write', () => {
  const [violation] = withThreePods(stable(twoReady)).remove('pods', 'a').violations
  expect(violation?.message).toContain('when Pod default/a was removed')
  expect(violation?.saw).toMatch(/^Pod default\/a is gone; Pod default\/b /)
})

test('an obligation that began earlier says after what', () => {
  const locked = some('configmaps', 'exists', () => true)
  const played = withThreePods(always(implies(twoReady, never(locked)))).put('pods', 'b', conditions('False'))
  expect(played.put('configmaps', 'lock').violations[0]?.message).toBe(
    'cluster: "some ConfigMap exists" at 0:02.000, when ConfigMap default/lock was created, after "two are ready" at 0:01.000, against: never "some ConfigMap exists"',
  )
})

test('"unless" names the part that had to hold, and not the fields of its trigger', () => {
  const db = some('pods', 'is db', ({ metadata }) => metadata.name === 'db')
  const played = withThreePods(always(implies(and(db, twoReady), unless(twoReady, quiet))))
  const [violation] = played.put('pods', 'b', conditions('False')).violations
  expect(violation?.message).toMatch(/^cluster: not "two are ready" at 0:02.000, .* unless "quiet"$/)
  expect(violation?.saw).not.toContain('default/db')
})

test('a deadline within "always" does not claim that the left side held when it began', () => {
  const played = withThreePods(always(implies(twoReady, always(within(1e6, twoReady)))))
  expect(played.put('pods', 'b', conditions('False')).at(4e6).violations[0]?.message).toBe(
    'cluster: "two are ready" was to come within 1 s from 0:02.000 on, by 0:03.000, and did not',
  )
})

test('no write is blamed for the beginning of the quiet phase', () => {
  const played = stage(always(or(not(quiet), every('pods', 'ready', isReady)))).put('pods', 'a', conditions('False'))
  const [violation] = played.quiet().violations
  expect(violation?.saw).toBe('Pod default/a status.conditions[Ready].status = False')
  expect(findingIn(violation?.details)).toMatchObject({ write: undefined })
})

test('a label with dots has its value', () => {
  const name = 'app.kubernetes.io/name'
  const played = stage(
    forEach('pods', (pod) => never(pod.is('web', ({ metadata }) => metadata.labels?.[name] === 'web'))),
  )
  played.put('pods', 'a').put('pods', 'a', { metadata: { labels: { [name]: 'web' } } })
  expect(played.violations[0]?.saw).toBe('metadata.labels[app.kubernetes.io/name]: nothing -> web')
})

test('the contents of a Secret are hidden', () => {
  const rotates = forEach('secrets', (secret) =>
    never(secret.does('rotates', (old, now) => old.data?.key !== now.data?.key)),
  )
  const played = stage(rotates).put('secrets', 's', { data: { key: 'b2xk' } })
  expect(played.put('secrets', 's', { data: { key: 'bmV3' } }).violations[0]?.saw).toBe(
    'data.key: (hidden) -> (hidden, new)',
  )
})
