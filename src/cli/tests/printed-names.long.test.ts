/** Printed names work as input: times of stories, ids of check's trials, the start of a scenario's hash. */
import { afterAll, expect, test, vi } from 'vitest'
import { rememberChecked } from '../../runner/disk/remembered.ts'
import { parseMoment } from '../../runner/parse-values.ts'
import { temporaryFolder } from '../../runner/testing.ts'
import { type About, printScenario, scenarioIdOf } from '../../trial/index.ts'
import { fakeScenario } from '../../trial/testing.ts'
import { runMain } from './testing.ts'

vi.setConfig({ testTimeout: 120_000 })

test.each([
  ['30.08s', 30_080_000],
  ['500ms', 500_000],
  ['1 m 30 s', 90_000_000],
  ['1:30', 90_000_000],
  ['1:02:03.5', 3_723_500_000],
  // Stories cut times off after the milliseconds, so the event shown at this time has happened by the end of that millisecond.
  ['0:30.080', 30_080_999],
])('--at %s is %i us', (text, micros) => {
  expect(parseMoment(text, '--at')).toBe(micros)
})

test.each(['soon', '0:61', '1:2:3:4', '30', ':30', '0:30.'])('--at %s is no moment', (text) => {
  expect(() => parseMoment(text, '--at')).toThrow(/is not a length of time.*0:30\.080/)
})

const kept = ['1', '2', '3'].map((seed) => fakeScenario({ seed, properties: ['nobody-knows-this'] }))
const hashes = kept.map(scenarioIdOf)
const about: About = { verdict: 'failed', propertiesFile: 'own/mine.js' }
const folder = temporaryFolder({
  '.seatrial/corpus/first.scenario.json': printScenario(kept[0]!, about),
  'fixtures/corpus/second.scenario.json': printScenario(kept[1]!),
  'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: web }] }
`,
})
afterAll(() => folder.remove())
const seatrial = (command: string) => runMain(command.split(' '), folder.path)

test('the start of a hash leads to the scenario, in both corpora', async () => {
  // Each hash finds its scenario. Only the property is missing, and the message names the module that registers it.
  const first = await seatrial(`replay ${hashes[0]?.slice(0, 6)}`)
  expect(first.err).toMatch(/there is no property "nobody-knows-this"\n.*--properties own\/mine\.js\n/)
  const second = await seatrial(`explain ${hashes[1]?.slice(0, 4)}`)
  expect(second.err).toMatch(/there is no property "nobody-knows-this"\n.*--properties <file>\n/)
  const named = await seatrial('replay corpus/first')
  expect(named.err).toMatch(/there is no property "nobody-knows-this"/)
  const none = await seatrial(`replay ${hashes[2]?.slice(0, 8)}`)
  expect(none).toMatchObject({ status: 2, err: expect.stringMatching(/nor the start of the hash of one/) })
})

test('a start that several hashes have lists them', async () => {
  // Of so many scenarios two begin alike with 4 digits.
  const starts = new Map<string, string>()
  const files: Record<string, string> = {}
  let twice: string | undefined
  for (let seed = 0; twice === undefined; seed++) {
    const scenario = fakeScenario({ seed: String(seed) })
    const start = scenarioIdOf(scenario).slice(0, 4)
    const other = starts.get(start)
    if (other !== undefined) {
      files['.seatrial/corpus/one.scenario.json'] = other
      files['.seatrial/corpus/two.scenario.json'] = printScenario(scenario)
      twice = start
    }
    starts.set(start, printScenario(scenario))
  }
  const own = temporaryFolder(files)
  const { status, err } = await runMain(['replay', twice], own.path)
  own.remove()
  expect(status).toBe(2)
  expect(err).toMatch(new RegExp(`hashes of 2 scenarios begin with "${twice}"\n.*${twice}\\w{12} \\(one\\), ${twice}`))
})

test('a trial of check: with the objects that were checked last, with files, and a clear word where there are none', async () => {
  const none = await seatrial('replay check-rollout:1:0')
  expect(none.err).toMatch(
    /check-rollout:1:0: this is a trial of manifests, and none have been checked here\n.*--manifests/,
  )
  const named = await seatrial('replay check-rollout:1:0 --json --manifests web.yaml')
  expect(named.status).toBeLessThan(2)
  const file = await seatrial('replay .seatrial/corpus/first.scenario.json --manifests web.yaml')
  expect(file.err).toMatch(/--manifests: this scenario has its own objects and runs as it is/)
  const deployment = {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web', namespace: 'default' } },
    spec: {
      ...{ replicas: 1, selector: { matchLabels: { app: 'web' } } },
      template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'web' }] } },
    },
  }
  rememberChecked(`${folder.path}/.seatrial`, { objects: [deployment] })
  const { status, out } = await seatrial('replay check-rollout:1:0 --json')
  expect(status).toBeLessThan(2)
  expect(JSON.parse(out)).toMatchObject({ type: 'trial', trial: 'check-rollout:1:0' })
})
