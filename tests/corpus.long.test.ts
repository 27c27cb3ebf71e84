/** Every scenario of the corpus and of fixtures/excused fits this release and passes. corpus.test.ts reads those of the corpus. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { standardRegistry } from '../src/standard-registry.ts'
import { assertRunnable, parseScenario, runScenario, SCENARIO_FILE_ENDING } from '../src/trial/index.ts'

const SCENARIOS = ['fixtures/corpus', 'fixtures/excused'].flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(SCENARIO_FILE_ENDING))
    .map(
      (name) =>
        [
          name.slice(0, -SCENARIO_FILE_ENDING.length),
          parseScenario(readFileSync(`${folder}/${name}`, 'utf8'), name),
        ] as const,
    ),
)
const registry = standardRegistry()

test.each(SCENARIOS)('%s', (id, scenario) => {
  assertRunnable(scenario, registry, id)
  const { verdict, violation } = runScenario(scenario, registry)
  expect(violation?.message).toBeUndefined()
  expect(['passed', 'vacuous']).toContain(verdict)
})
