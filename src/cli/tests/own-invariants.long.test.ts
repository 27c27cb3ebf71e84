/** Every way to run Seatrial gets a false invariant, which fails it, and a true one, which it reports as held. */
import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { builtBefore, startProcess } from './testing.ts'
import { invariantModule, type Project, projectWith } from './testing-project.ts'

vi.setConfig({ testTimeout: 600_000 })

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const named = (module: string) => `version: 1\ninvariants: [../${module}]\n`

const VITEST = `
import { expect, test } from 'vitest'
import { loadManifests } from 'seatrial/manifests'
import { trial } from 'seatrial/vitest'
import * as own from './false.js'

const quick = { trials: 1, maximumShrinkExecutions: 0 }
for (const name of ['false', 'true', 'idle']) trial(name + ' on an occasion', { ...quick, manifests: name, when: 'rollout' })
trial('false with steps', { ...quick, manifests: 'false', steps: [{ at: '30s', restart: 'shop/web' }] })
trial('false by its id', { ...quick, manifests: 'false', when: 'rollout', properties: ['no-pods'] })
trial('false and imported too', { ...quick, manifests: 'false', when: 'rollout', modules: [own] })
const { scenario } = loadManifests('false')
trial('false in a scenario', { ...quick, scenario })
test('a matcher without the module', () => expect(scenario).toSurvive(quick))
test('false in a matcher', () => expect(scenario).toSurvive({ ...quick, modules: [own] }))
`

const operatorTest = (name: string) => `
import { operator } from 'seatrial/operator'
import { app, definition, rights } from '../apps/objects.ts'
import { startOperator } from '../apps/operator.ts'

operator('${name} for an operator', {
  start: (config) => startOperator(config), objects: [definition, ...rights, app], steps: [], holds: () => true, trials: 0,
})
`

const REPORTER = `
export default class {
  onTestRunEnd(modules) {
    const textsOf = (one) => [...(one.result().errors ?? []), ...one.annotations()].map(({ message }) => message)
    const tests = modules.flatMap((module) => [...module.children.allTests()])
    console.log(JSON.stringify(Object.fromEntries(tests.map((one) => [one.name, [one.result().state, ...textsOf(one)].join(' ')]))))
  }
}
`

const built = builtBefore(beforeAll)
let project: Project
beforeAll(() => {
  project = projectWith(built.file, {
    'false.js': invariantModule('no-pods', "s.never(s.some('pods', 'exists', () => true))"),
    'true.js': invariantModule(
      'pods-are-named',
      "s.forEach('pods', (pod) => s.always(pod.is('named', (one) => one.metadata.name !== '')))",
    ),
    'idle.js': invariantModule('no-jobs', "s.forEach('jobs', (job) => s.never(job.created))"),
    'open.js': invariantModule('a-job-comes', "s.eventually(s.some('jobs', 'exists', () => true))"),
    'k8s/web.yaml': WEB,
    'accepted/web.yaml': WEB,
    'accepted/seatrial.yaml': `${named('false.js')}accepted: [{ finding: no-pods, object: cluster, reason: known }]\n`,
    ...Object.fromEntries(
      ['false', 'true', 'idle'].flatMap((name) => [
        [`${name}/web.yaml`, WEB],
        [`${name}/seatrial.yaml`, named(`${name}.js`)],
      ]),
    ),
    'manifests.test.js': VITEST,
    'false/operator.test.js': operatorTest('false'),
    'true/operator.test.js': operatorTest('true'),
    'reporter.js': REPORTER,
  })
  cpSync('fixtures/operators', project.path, { recursive: true })
})
afterAll(() => project.remove())

const hasGo = spawnSync('go', ['version']).status === 0
const HALF_A_SECOND = ['--', process.execPath, '-e', 'setTimeout(() => {}, 500)']
const ONE_TRIAL = ['--trials', '1', '--workers', '1']

interface Row {
  readonly words: readonly string[]
  /** The words behind the flags. */
  readonly rest?: readonly string[]
  /** The command takes manifests, so `seatrial.yaml` beside them can name the invariants. */
  readonly manifests?: string
  readonly needsGo?: true
}

const ROWS: readonly Row[] = [
  { words: ['check', 'k8s', ...ONE_TRIAL, '--occasions', 'rollout'], manifests: 'k8s' },
  { words: ['run', 'termination', ...ONE_TRIAL, '--no-shrink'] },
  { words: ['fuzz', 'termination', ...ONE_TRIAL, '--seed', '1', '--no-shrink'] },
  { words: ['run', 'k8s', ...ONE_TRIAL, '--no-shrink'], manifests: 'k8s' },
  { words: ['fuzz', 'k8s', ...ONE_TRIAL, '--seed', '1', '--no-shrink'], manifests: 'k8s' },
  {
    words: ['serve', 'k8s', '--speed', '100'],
    rest: HALF_A_SECOND,
    manifests: 'k8s',
  },
  { words: ['operator', 'websites', '--budget', '1s', '--workers', '1'], needsGo: true },
]

for (const { words, rest = [], manifests, needsGo } of ROWS) {
  const title = words.slice(0, 2).join(' ')
  // Each row has its own folder of findings, so that none replays the failure of another.
  const run = async (given: readonly string[], ...modules: readonly string[]) => {
    const flags = [
      ...modules.flatMap((module) => ['--properties', module]),
      '--dir',
      `.found/${given.slice(0, 2).join('-')}`,
    ]
    const { status, out, err } = await project.seatrial(...given, ...flags, ...rest)
    return { status, text: `${out}${err}` }
  }

  test.skipIf(needsGo && !hasGo)(`${title} judges --properties`, async () => {
    const held = await run(words, 'true.js')
    expect(held).toMatchObject({ status: 0, text: expect.stringMatching(/pods-are-named\W+held/) })

    const failed = await run(words, 'true.js', 'false.js')
    expect(failed).toMatchObject({ status: 1, text: expect.stringMatching(/BROKEN:? no-pods/) })
    const [, replay = ''] = /npx seatrial (replay .*)/.exec(failed.text) ?? []
    const again = await project.seatrial(...replay.split(' '), '--dir', `.found/${words.slice(0, 2).join('-')}`)
    expect(again).toMatchObject({ status: 1, out: expect.stringContaining('BROKEN no-pods') })
  })

  if (manifests !== undefined)
    test(`${title} judges the invariants of seatrial.yaml`, async () => {
      const failed = await run(words.map((word) => (word === manifests ? 'false' : word)))
      expect(failed).toMatchObject({ status: 1, text: expect.stringMatching(/BROKEN no-pods/) })
    })
}

test('Vitest judges the invariants of seatrial.yaml', async () => {
  const vitest = join(project.path, 'node_modules/vitest/vitest.mjs')
  const words = ['run', '--reporter', './reporter.js', '--no-file-parallelism']
  const { out } = await startProcess(vitest, words, project.path)
  const broken = expect.stringMatching(/^failed .*BROKEN:? no-pods/s)
  expect(JSON.parse(out)).toEqual({
    'false on an occasion': broken,
    'true on an occasion': 'passed',
    'idle on an occasion': 'passed the invariant no-jobs was never reached, so this test says nothing of it',
    'false with steps': broken,
    'false by its id': broken,
    'false and imported too': broken,
    'false in a scenario': broken,
    'a matcher without the module': expect.stringMatching(/^failed .*a matcher cannot load them/s),
    'false in a matcher': broken,
    'false for an operator': broken,
    'true for an operator': 'passed pods-are-named: held in 1 run, reached in 1',
  })
})

test('serve does not fail for an accepted violation or an open "eventually", and does not say that they held', async () => {
  const modules = ['--properties', 'open.js', '--properties', 'idle.js']
  const { status, err } = await project.seatrial('serve', 'accepted', '--speed', '100', ...modules, ...HALF_A_SECOND)
  expect(err).toMatch(/a-job-comes: undecided.*\n.*no-jobs: never reached.*\n.*no-pods: violated, and accepted/)
  expect(status).toBe(0)
})
