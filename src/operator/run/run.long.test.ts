// An operator as a part of the run: the same seed gives the same run, with and without the program.
import { expect, test } from 'vitest'
import { standardRegistry } from '../../standard-registry.ts'
import { assertRunnable, parseScenario, runScenario } from '../../trial/index.ts'
import { APPS, appOperator, LIFE } from '../testing.ts'
import { runOperator } from './run.ts'

const registry = standardRegistry()

test('an operator does its work, and its recording plays the same run without it', async () => {
  const { states, exits, scenario, traceHash, requests, changes } = await runOperator(appOperator(), LIFE, [], {
    seed: '1',
    registry,
  })
  expect(exits).toEqual([])
  expect(requests.filter(({ code = 0 }) => code < 200 || code >= 300)).toEqual([])
  const keys = (resource: string) =>
    states.filter(({ isAtRest }) => isAtRest).map(({ objects }) => objects.get(resource as typeof APPS)?.size ?? 0)
  expect(keys(APPS)).toEqual([1, 1, 1, 0])
  expect(keys('pods')).toEqual([3, 4, 3, 1])
  expect(changes.find(({ resource }) => resource === 'secrets')).toMatchObject({ key: 'default/shop', by: 'operator' })
  const read = parseScenario(JSON.stringify(scenario), 'recording')
  assertRunnable(read, registry)
  expect(runScenario(read, registry)).toMatchObject({ traceHash })
})
