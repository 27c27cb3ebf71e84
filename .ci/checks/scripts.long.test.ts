/** `.ci/run` and `npm run verify` as a whole, on a tiny project with the real settings of Vitest. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { FileResult } from './results.ts'
import { TinyProject } from './testing.ts'

const testFile = (code: string) => `// A test.\nimport { describe, expect, test } from 'vitest'\n${code}\n`
const PASSES = testFile("test('passes', () => {})")
const spin = (seconds: number) =>
  `{ const start = process.cpuUsage(); const used = () => process.cpuUsage(start); while (used().user + used().system < ${seconds}e6); }`

function tinyProject(files: Readonly<Record<string, string>>, scripts = {}): TinyProject {
  const others = ['prepare', 'lint', 'typecheck', 'floors', 'deadcode', 'start'].map((name) => [name, 'true'])
  const project = new TinyProject({ ...Object.fromEntries(others), ...scripts })
  project.write({
    'vitest.config.ts': readFileSync('vitest.config.ts', 'utf8'),
    'src/cli/tests/testing-build.ts': 'export default () => {}',
    ...files,
  })
  return project
}

const lastLine = (output: string) => output.split('\n').at(-1)

test('.ci/run counts both kinds of tests, names skips and slow files, and charges no file for its imports', () => {
  const child = `execFileSync(process.execPath, ['-e', '${spin(0.5)}'])`
  const project = tinyProject({
    'src/shared.ts': spin(1),
    'src/imports.test.ts': `${PASSES}import './shared.ts'`,
    'src/top-level.test.ts': PASSES + spin(0.5),
    'src/child.test.ts': testFile(`import { execFileSync } from 'node:child_process'\ntest('a', () => { ${child} })`),
    'src/a.long.test.ts': testFile(`test('passes', () => {})
      describe.skip('kuttl (left out: it is not on the PATH)', () => { test('a', () => {}); test('b', () => {}) })
      test('notes', ({ skip }) => skip('there is no moon'))`),
  })
  const { status, output } = project.run('bash .ci/run')
  // Eight checks and four tests.
  expect([status, lastLine(output)], output).toEqual([0, '12 passed, 0 failed'])
  expect(output).toMatch(/^--- npm test$.*^--- npm run test:long$/ms)
  expect(output).toContain(
    '3 skipped\n    2 in src/a.long.test.ts: it is not on the PATH\n    1 in src/a.long.test.ts: there is no moon',
  )
  expect(output).toMatch(/the slowest files\n.*\n(?: +[\d.]+ s +[\d.]+ s {2}src\/\S+\n){4}---/)
  const quick = JSON.parse(project.read('.cache/results/quick.json')) as FileResult[]
  expect(Object.fromEntries(quick.map(({ file, processorSeconds }) => [file, processorSeconds > 0.45]))).toEqual({
    'src/imports.test.ts': false,
    'src/top-level.test.ts': true,
    'src/child.test.ts': process.platform === 'linux',
  })
})

test('.ci/run fails for each of: a check, a test, a file that does not load, the budget, a bare skip, a crash', () => {
  const project = tinyProject(
    {
      'src/fails.test.ts': testFile("test('fails', () => expect(1).toBe(2))\ntest.skip('bare', () => {})"),
      'src/broken.test.ts': "import './missing.ts'",
      'src/slow.test.ts': PASSES + spin(1.5),
    },
    { floors: 'false', 'test:long': 'false' },
  )
  const rules = '.ci/checks/results.ts'
  project.write({ [rules]: project.read(rules).replace(/BUDGET_SECONDS = \d+/, 'BUDGET_SECONDS = 1') })
  const { status, output } = project.run('bash .ci/run')
  expect([status, lastLine(output)], output).toEqual([1, '6 passed, 6 failed'])
  expect(output).toMatch(/^src\/slow\.test\.ts: .* over the budget/m)
  expect(output).toContain('src/fails.test.ts: "bare" needs')
})

test('verify runs the long tests of commits and uncommitted files, and names those that it leaves out', () => {
  const uses = (name: string) =>
    testFile(`import { value } from './${name}.ts'\ntest('${name}', () => expect(value).toBe(1))`)
  const project = tinyProject({
    'src/quick.test.ts': PASSES,
    'src/a.ts': 'export const value = 1',
    'src/b.ts': 'export const value = 1',
    'src/a.long.test.ts': uses('a'),
    'src/huge.long.test.ts': uses('a'),
    'tests/src/a.long.test.ts': testFile("test('is not touched', () => expect(1).toBe(2))"),
    'src/b.long.test.ts': uses('b'),
    '.ci/checks/durations.json': '{ "src/huge.long.test.ts": 1000 }',
  })
  const listed = (words = '') =>
    project
      .run(`npm run -s verify -- --list --minutes 60 ${words}`)
      .output.match(/^src\/\w+/gm)
      ?.toSorted()
  project.commit()
  project.write({ 'src/b.ts': 'export const value = 2' })
  project.commit()
  // On main, without a change, the last commit counts.
  expect(listed()).toEqual(['src/b'])

  project.run('git checkout -q -b work')
  project.write({ 'src/a.ts': 'export const value = 2 - 1' })
  project.commit()
  project.write({ 'src/new.long.test.ts': PASSES })
  expect(listed()).toEqual(['src/a', 'src/huge', 'src/new'])
  const green = project.run('npm run -s verify')
  expect(green.status, green.output).toBe(0)
  expect(green.output).toMatch(
    /left out for time.*\nsrc\/huge\.long\.test\.ts\npassed in \d+ s: 2 of 3 touched long test files ran, 1 were NOT judged$/,
  )
  expect(project.run('npm run durations').status).toBe(0)
  expect(Object.keys(JSON.parse(project.read('.ci/checks/durations.json')))).toEqual(
    ['a', 'huge', 'new'].map((name) => `src/${name}.long.test.ts`),
  )

  project.write({ 'package.json': project.read('package.json').replace('"lint":"true"', '"lint":"false"') })
  const red = project.run('npm run -s verify -- --since main~1')
  expect([red.status, lastLine(red.output)]).toEqual([1, expect.stringMatching(/^FAILED \(lint, long tests\)/)])
  expect(project.run('npm run -s verify -- --since nowhere')).toEqual({
    status: 2,
    output: 'verify: --since nowhere: git has no such revision',
  })
})
