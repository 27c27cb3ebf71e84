/** Storms fit the scenarios that they are drawn for, and between them strike every component with every trouble. */
import { expect, test } from 'vitest'
import { standardRegistry } from '../src/standard-registry.ts'
import { mistakesOf, scenariosFrom, suiteArbitrary } from '../src/trial/index.ts'

test('the scenarios of the other suites can be run with any storm, and each trouble of a client comes', () => {
  const registry = standardRegistry()
  const scenarios = scenariosFrom(suiteArbitrary(registry, 'storms-elsewhere', []), 1, 0, 300)
  expect(scenarios.flatMap((scenario) => mistakesOf(scenario, registry))).toEqual([])
  const struck = scenarios.flatMap(({ faults }) =>
    faults.map(({ kind, parameters }) => `${kind} ${parameters.process ?? parameters.side}`.split(/-\d/)[0]),
  )
  const troubles = ['failing-requests', 'failing-answers', 'slow-requests', 'stalled-watch', 'starved-process']
  for (const kind of [...troubles, 'slow-link', 'crash-process'])
    for (const component of ['controller-manager', 'kubelet']) expect(struck).toContain(`${kind} ${component}`)
})
