/** `loadManifests`: the same objects from files, folders and text; what is wrong is thrown or listed; the scenario runs. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { standardRegistry } from '../standard-registry.ts'
import { runScenario, type Scenario, ScenarioArbitrary } from '../trial/index.ts'
import { loadManifests } from './index.ts'

const WEB = 'fixtures/manifests/web.yaml'
const text = readFileSync(WEB, 'utf8')
const folder = mkdtempSync(join(tmpdir(), 'seatrial-manifests-'))
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'web.yaml'), text)
writeFileSync(
  join(folder, 'seatrial.yaml'),
  'version: 1\ncluster: { kubernetes: "1.34" }\nprograms:\n  shop/web:\n    startsIn: 7s\n',
)

test('a file, a folder, text and bytes give the same objects', () => {
  const { objects, complaints } = loadManifests(WEB)
  expect(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
    ...['Namespace shop', 'Deployment web', 'Service web', 'PodDisruptionBudget web'],
  ])
  expect(complaints).toEqual([])
  for (const source of [text, Buffer.from(text), [text], text.replaceAll('\n', '\r\n')])
    expect(loadManifests(source).objects).toEqual(objects)
  for (const path of ['.', 'web.yaml', folder]) expect(loadManifests(path, { folder }).objects).toEqual(objects)
  expect(loadManifests(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })).objects).toEqual(objects)
})

test('the scenario comes up and passes', () => {
  const result = runScenario(loadManifests(WEB).scenario, standardRegistry())
  expect(result.verdict).toBe('passed')
  expect(result.reached).toContain('workloads-reach-their-size')
})

test('what seatrial.yaml says counts, as for check', () => {
  const { scenario } = loadManifests('web.yaml', { folder })
  expect(scenario.topology.kubernetes).toBe('1.34')
  expect(scenario.programs?.['shop/web/web']?.startMicros).toBe(7_000_000)
  expect(loadManifests(WEB).scenario.topology.kubernetes).toBe('1.36')
})

const WRONG =
  'apiVersion: v1\nkind: Service\nmetadata: { name: web }\nspec: { ports: [{ port: 70000, targetPort: 80 }] }\n'

test('mistakes are thrown with their places, or listed beside what is right', () => {
  expect(() => loadManifests([WRONG, text])).toThrow(
    expect.objectContaining({
      name: 'UserError',
      message: expect.stringMatching(/^1 mistake in the manifests\ntext 1:4:\d+: error: .*port/),
    }),
  )
  const { objects, complaints } = loadManifests([WRONG, text], { throws: false })
  expect(complaints.filter(({ severity }) => severity === 'error')).toMatchObject([{ file: 'text 1', line: 4 }])
  expect(objects.map(({ metadata }) => metadata.namespace)).toEqual([undefined, 'shop', 'shop', 'shop'])
})

test.each([
  '',
  '\n',
  '# kubectl printed nothing\n',
])('no object in %j is a mistake, not a test that passes', (nothing) => {
  expect(() => loadManifests(nothing)).toThrow(/^there is no object in the manifests/)
  expect(loadManifests(nothing, { throws: false }).objects).toEqual([])
})

test('a path that leads nowhere is always thrown', () => {
  expect(() => loadManifests('nowhere.yaml', { throws: false })).toThrow(/^nowhere\.yaml: there is no such file/)
})

test('the scenario remembers its files, and shrinking leaves its cluster and its objects alone', () => {
  const { scenario } = loadManifests('web.yaml', { folder: 'fixtures/manifests' })
  expect(scenario.manifests?.paths).toEqual([WEB])
  const changed = (value: Scenario) =>
    [...new ScenarioArbitrary(fc.constant(value), standardRegistry()).shrink(value, undefined)].filter(
      ({ value: { topology, objects, durationMicros } }) =>
        topology !== value.topology || objects !== value.objects || durationMicros !== value.durationMicros,
    )
  expect(changed(scenario)).toEqual([])
  expect(changed({ ...scenario, manifests: undefined })).not.toEqual([])
})
