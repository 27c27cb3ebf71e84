/** The formulas that count as checked, and the kinds that they can read. */
import { expect, test } from 'vitest'
import type { Resource } from '../../objects/index.ts'
import {
  always,
  asked,
  type Claim,
  forEach,
  happens,
  implies,
  leadsTo,
  never,
  or,
  property,
  quiet,
  some,
} from './index.ts'
import { Stage } from './testing.ts'

const stage = (formula: Claim) => new Stage(property({ id: 'x', claim: 'x', formula }))
const evicted = happens('pod-evicted-for-memory')
const WIDGETS = 'widgets.example.com'

test.each<readonly [string, boolean, Claim]>([
  ['a fact that never comes', true, never(evicted)],
  ['either of two facts', true, never(or(evicted, happens('out-of-memory')))],
  ['an object that never comes', true, never(some('jobs', 'exists', () => true))],
  [
    'a claim about the quiet phase',
    true,
    always(
      implies(
        quiet,
        asked('fine', () => true),
      ),
    ),
  ],
  ['each Job, without a Job', false, forEach('jobs', (job) => never(job.gone))],
  ['a trigger that never comes', false, leadsTo(evicted, happens('pod-scheduled'))],
  ['a predicate that is evaluated only once', false, always(asked('fine', () => true))],
  ['a custom kind that is never defined', false, never(some(WIDGETS, 'exists', () => true))],
])('%s: reached is %s', (_name, isReached, formula) => {
  expect(stage(formula).put('pods', 'a').quiet().end(1)).toMatchObject({ isReached, violations: [] })
})

test('a claim about a custom kind counts once the kind is defined', () => {
  const played = stage(never(some(WIDGETS, 'exists', () => true)))
  const define = (name: string) =>
    played.put('customresourcedefinitions', name, { metadata: { namespace: undefined } }).isReached
  expect([define('gadgets.example.com'), define(WIDGETS)]).toEqual([false, true])
})

test('forEach follows the objects of a custom kind', () => {
  const played = stage(
    forEach(WIDGETS, (widget) => never(widget.is('failed', ({ status }) => status?.phase === 'Failed'))),
  )
  played.put(WIDGETS as Resource, 'a')
  expect(played).toMatchObject({ isReached: true, violations: [] })
  played.put(WIDGETS as Resource, 'a', { status: { phase: 'Failed' } })
  expect(played.violations).toMatchObject([
    { subject: 'widgets.example.com default/a', saw: 'status.phase: nothing -> Failed' },
  ])
})

test('a state is evaluated again when a kind changes that not every cluster serves', () => {
  const played = stage(never(some('jobs', 'exists', () => true)))
  expect(played.put('jobs', 'a').violations).toHaveLength(1)
})

test.each([
  ['Pod', 'did you mean "pods"? For all kinds see "seatrial list kinds"'],
  ['deployments.apps', 'did you mean "deployments"?'],
  ['ingresses.networking.k8s.io', 'did you mean "ingresses"?'],
  ['roles', 'formulas cannot read roles, which the cluster only stores'],
  ['widgets', 'the name of its CustomResourceDefinition'],
  ['widgets.example.com/v1', 'the name of its CustomResourceDefinition'],
])('the kind %s is refused', (kind, advice) => {
  expect(() => forEach(kind as 'pods', ({ gone }) => gone)).toThrow(advice)
})
