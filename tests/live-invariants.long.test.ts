/** Own invariants in a live run: their violations, the end of the run, and code of theirs that fails. */
import { expect, test } from 'vitest'
import { completeTopology } from '../src/cluster/index.ts'
import { SECOND } from '../src/kernel/index.ts'
import { endsWithin } from '../src/runner/bounded.ts'
import { type LiveOptions, LiveRun } from '../src/trial/run/live.ts'
import { runScenario } from '../src/trial/run/run.ts'
import { Registry } from '../src/trial/scenario/registry.ts'
import type { Scenario } from '../src/trial/scenario/scenario.ts'
import { type Claim, eventually, never, property, some } from '../src/trial/temporal/index.ts'
import { fakeScenario } from '../src/trial/testing.ts'

const SINGLE = { etcdMembers: 1, apiServers: 1, controllerManagers: 0, schedulers: 0, nodes: 1 }
const anyNode = (holds: () => boolean) => some('nodes', 'is so', holds)

function live(formula: Claim, options: LiveOptions = {}, scenario: Partial<Scenario> = {}) {
  const registry = new Registry().property(property({ id: 'own', claim: 'it is so', formula }))
  const given = fakeScenario({ topology: completeTopology(SINGLE), properties: [], ...scenario })
  const run = new LiveRun(given, registry, 0, { own: ['own'], ...options })
  while (run.now < 5 * SECOND) run.advance(5 * SECOND)
  return { run, registry }
}

test('a violation is passed on at once, also after the API has refused an object', () => {
  const refused = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'NO NAME', namespace: 'default' } }
  const valid = { ...refused, metadata: { name: 'valid', namespace: 'default' } }
  const passed: string[] = []
  const onViolation: LiveOptions['onViolation'] = ({ property: id }) => passed.push(id)
  live(
    never(some('configmaps', 'is there', ({ metadata }) => metadata.name === 'valid')),
    { onViolation },
    { objects: [refused, valid] },
  )
  expect(passed).toEqual(['own'])
})

test('the end decides an open "eventually", and so does the replay of a recording that ends at rest', () => {
  const { run, registry } = live(eventually(anyNode(() => false)))
  expect(run.violations).toEqual([])
  expect(run.end(true)).toMatchObject([{ property: 'own' }])
  const { scenario } = run.result()
  expect(runScenario(scenario, registry).violation).toBeUndefined()
  const atRest = { ...scenario, outside: { ...scenario.outside!, endsAtRest: true } }
  expect(runScenario(atRest, registry).violation).toMatchObject({ property: 'own' })
})

test('an invariant that throws or hangs is named', () => {
  const throwing = () => {
    throw new Error('oh no')
  }
  expect(() => live(never(anyNode(throwing)))).toThrow(/^property own threw: .*oh no/)
  const hanging = (): boolean => {
    for (;;);
  }
  const limited: LiveOptions['limited'] = (stride) => endsWithin(2_000, stride)
  expect(() => live(never(anyNode(hanging)), { limited })).toThrow('property own hangs')
})
