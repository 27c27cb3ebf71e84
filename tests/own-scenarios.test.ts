/** Scenarios of one's own: a drain and a lost node, at drawn moments, on the project's manifests. */
import { expect, test } from 'vitest'
import { assertSurvives, fc, happens, never, property, type Scenario, SECOND, standardRegistry } from '../src/index.ts'
import { loadManifests } from '../src/manifests/index.ts'

const { scenario } = loadManifests('fixtures/manifests/web.yaml')
const node = fc.integer({ min: 0, max: scenario.topology.nodes - 1 }).map((index) => `node-${index}`)
const moment = fc.integer({ min: 20, max: 40 }).map((seconds) => seconds * SECOND)

const scenarios = fc.record({ drained: node, lost: node, drainAt: moment, lossAt: moment }).map(
  ({ drained, lost, drainAt, lossAt }): Scenario => ({
    ...scenario,
    traffic: [],
    workload: [{ id: 'w1', kind: 'drain', atMicros: drainAt, node: drained }],
    faults: [
      { id: 'f1', kind: 'crash-node', atMicros: lossAt, durationMicros: 10 * SECOND, parameters: { host: lost } },
    ],
  }),
)

const noKill = property({ id: 'no-kill', claim: 'no container gets SIGKILL', formula: never(happens('kill-sent')) })

test(noKill.claim, () => {
  const registry = standardRegistry().property(noKill)
  expect(() => assertSurvives({ registry, scenarios, properties: [noKill.id], trials: 2 })).not.toThrow()
})
