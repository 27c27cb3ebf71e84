/** The long tests that a change touches, and the choice among them when time is short. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { startsCommandLine } from '../../src/cli/tests/testing-build.ts'
import { choose } from './choose.ts'
import { distancesFrom, usersOf } from './graph.ts'

function choiceIn(tree: Record<string, string>, files: string[], seconds = 1_000, commit = 'a') {
  const users = usersOf(Object.keys(tree), (file) => tree[file]!)
  const secondsOf = (file: string) => (file in tree ? (file.includes('huge') ? 500 : 10) : undefined)
  return choose({ files, commit }, users, { seconds, secondsOf })
}

const TREE = {
  'src/a/leaf.ts': '',
  'src/a/shape.ts': '',
  'src/a/index.ts': "export * from './leaf.ts'\nimport type {\n  Shape,\n} from './shape.ts'",
  'src/b/imports.long.test.ts': "/** See `src/a/shape.ts`. */\nimport { leaf } from '../a/index.ts'",
  'src/b/imports.test.ts': "import { leaf } from '../a/index.ts'",
  'tests/reads.long.test.ts': `read(\`fixtures/sets/\${name}.yaml\`)`,
  'tests/url.long.test.ts': "new URL('../docs/guide.md', import.meta.url)",
  'fixtures/sets/web.yaml': '',
  'fixtures/other/web.yaml': '',
  'docs/guide.md': '',
  'vitest.config.ts': "globalSetup: ['src/cli/setup.ts']",
  'src/cli/setup.ts': '',
}

test.each([
  ['src/a/leaf.ts', ['src/b/imports.long.test.ts']],
  ['src/a/shape.ts', []],
  ['src/cli/setup.ts', []],
  ['fixtures/sets/web.yaml', ['tests/reads.long.test.ts']],
  ['fixtures/other/web.yaml', []],
  ['docs/guide.md', ['tests/url.long.test.ts']],
  ['tests/url.long.test.ts', ['tests/url.long.test.ts']],
  ['tests/deleted.long.test.ts', []],
  ['package-lock.json', ['src/b/imports.long.test.ts', 'tests/reads.long.test.ts', 'tests/url.long.test.ts']],
])('a change of %s touches %j', (file, tests) => {
  const { chosen, leftOut } = choiceIn(TREE, [file])
  expect([chosen.toSorted(), leftOut]).toEqual([tests, []])
})

test('when time is short the closest run, the commit decides the others, and the rest is named', () => {
  const far = Array.from({ length: 30 }, (_, index) => `tests/far-${index}.long.test.ts`)
  const tree = {
    ...TREE,
    ...Object.fromEntries(far.map((file) => [file, "import '../src/b/middle.ts'"])),
    'src/b/middle.ts': "import '../a/index.ts'",
    'src/a/room.long.test.ts': "import '../b/middle.ts'",
    'src/a/huge.long.test.ts': "import './leaf.ts'",
    'src/c/edited.long.test.ts': '',
  }
  const at = (commit: string) => choiceIn(tree, ['src/a/leaf.ts', 'src/c/edited.long.test.ts'], 30, commit)
  const { chosen, leftOut } = at('a')
  expect(chosen.slice(0, 3)).toEqual([
    'src/c/edited.long.test.ts',
    'src/a/room.long.test.ts',
    'src/b/imports.long.test.ts',
  ])
  expect([chosen.length, leftOut.length]).toEqual([6, 28])
  expect(leftOut[0]).toBe('src/a/huge.long.test.ts')
  expect(at('a').chosen).toEqual(chosen)
  expect(at('b').chosen).not.toEqual(chosen)
})

test('in this repository, the entries of the build touch the tests that start the command line', () => {
  const files = ['src/cli', 'src/runner', 'src/operator/work', '.ci'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
  )
  const users = usersOf(files, (file) => readFileSync(file, 'utf8'))
  const starting = 'src/cli/tests/serve.long.test.ts'
  for (const entry of ['src/cli/start.ts', 'src/runner/worker.ts', 'src/operator/work/worker.ts'])
    expect(distancesFrom([entry], users).has(starting), entry).toBe(true)
  expect([starting, 'tests/play.long.test.ts', 'tests/corpus.long.test.ts'].map(startsCommandLine)).toEqual([
    true,
    true,
    false,
  ])
})
