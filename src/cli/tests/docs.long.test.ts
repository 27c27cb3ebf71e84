/** Runs every command in the documentation with few trials, in a folder that has the files that the pages mention. */
import { execFileSync, spawnSync } from 'node:child_process'
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { temporaryFolder } from '../../runner/testing.ts'
import { buildCommandLine } from './testing.ts'
import { BLOCKS, COMMANDS, type ShownCommand } from './testing-docs.ts'

const PATIENCE_MILLIS = 240_000

const MANIFEST = 'fixtures/manifests/web-without-prestop.yaml'
/** One pod is simulated sooner than three. */
const web = readFileSync(MANIFEST, 'utf8').replace('replicas: 3', 'replicas: 1')
const node = (name: string) => ({
  metadata: { name, labels: { 'kubernetes.io/hostname': name } },
  status: {
    allocatable: { cpu: '4', memory: '8Gi', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True' }],
    nodeInfo: { kubeletVersion: 'v1.35.2' },
  },
})

/** The scenario that the page on scenarios shows. */
const SCENARIO = BLOCKS.find(({ file, text }) => file === 'docs/scenarios.md' && text.includes('"format"'))?.text ?? ''

/** Modules that a page shows, with their names in the first line. */
const MODULES = BLOCKS.flatMap(({ text }) => {
  const [, name] = /^\/\/ (\S+\.mjs)\n/.exec(text) ?? []
  return name === undefined ? [] : [[name, text] as const]
})

const folder = temporaryFolder({
  ...Object.fromEntries(MODULES),
  'package.json': '{"name": "shop", "type": "module"}\n',
  [MANIFEST]: web,
  'k8s/web.yaml': web,
  'old/web.yaml': web.replace('1.4.2', '1.4.1'),
  'base/kustomization.yaml': 'resources: [web.yaml]\n',
  'base/web.yaml': web,
  'overlays/prod/kustomization.yaml': 'resources: [../../base]\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/templates/web.yaml': web,
  'two-zones.ts': readFileSync('fixtures/invariants/two-zones.ts', 'utf8'),
  'prod.yaml': 'replicas: 3\n',
  'rollout.scenario.json': SCENARIO,
  'cluster.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'NodeList', items: ['a', 'b', 'c'].map(node) }),
  // Fake programs, so that the result does not depend on the real ones of this machine.
  'bin/kubectl': '#!/bin/sh\ncat base/web.yaml\n',
  'bin/kustomize': '#!/bin/sh\ncat "$2/../../base/web.yaml"\n',
  'bin/helm': '#!/bin/sh\nprintf -- "---\\n# Source: web/templates/web.yaml\\n"\ncat chart/templates/web.yaml\n',
})
for (const name of ['kubectl', 'kustomize', 'helm']) chmodSync(join(folder.path, 'bin', name), 0o755)
afterAll(() => folder.remove())

let file = ''
/** The name of an entry of the corpus. */
let entry = ''

beforeAll(() => {
  const built = buildCommandLine()
  file = built.file
  // The package that `import … from 'seatrial'` finds in modules that commands write.
  const installed = join(folder.path, 'node_modules/seatrial')
  mkdirSync(installed, { recursive: true })
  cpSync('package.json', join(installed, 'package.json'))
  symlinkSync(resolve(dirname(file), '../..'), join(installed, 'dist'))
  const git = (...words: readonly string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], { cwd: folder.path })
  git('init', '--quiet')
  git('add', 'k8s')
  for (const message of ['first', 'second']) git('commit', '--quiet', '--allow-empty', '--message', message)
  // The pages assume that a failure was found and a campaign has run.
  seatrial(['hunt', 'raft-append-acked-before-fsync'])
  seatrial(['fuzz', '--budget', '1s'])
  const [kept = ''] = readdirSync(join(folder.path, '.seatrial/corpus'))
  entry = kept.replace('.scenario.json', '')
  cpSync(join(folder.path, '.seatrial'), join(folder.path, 'downloads'), { recursive: true })
  return built.remove
}, PATIENCE_MILLIS)

function seatrial(words: readonly string[], before?: string) {
  const env = {
    ...process.env,
    PATH: [join(folder.path, 'bin'), process.env.PATH].join(delimiter),
    CI: '1',
    GITHUB_ACTIONS: 'false',
  }
  const options = { cwd: folder.path, env, encoding: 'utf8', timeout: PATIENCE_MILLIS } as const
  const input = before === undefined ? '' : spawnSync('sh', ['-c', before], options).stdout
  return spawnSync(process.execPath, [file, ...words], { ...options, input })
}

/** Builds of many commits and of operators, trials of every historical bug, and what runs until Ctrl-C, which has long tests of its own. */
const TOO_LONG = /^(?:bisect|hunt all|operator|play|serve|fault) /

/** Flags that take the place of those that a page shows, so that a command is over soon. */
const SHORTER: Readonly<Record<string, readonly string[]>> = {
  check: ['--trials', '1', '--no-advice', '--occasions', 'rollout'],
  run: ['--trials', '2'],
  hunt: ['--trials', '1'],
  fuzz: ['--budget', '1m', '--trials', '2'],
}

function quickened({ words }: ShownCommand): string[] {
  const [command = ''] = words
  const isSeed = command === 'replay' && words.includes('--seed')
  const usual = words.includes('--resume') ? [] : (SHORTER[isSeed ? 'run' : command] ?? [])
  const shorter = usual.filter((word) => word !== '--no-advice' || !words.includes('--fix'))
  const own = words.filter((word, index) => !shorter.includes(word) && !shorter.includes(words[index - 1] ?? ''))
  // A copy, because `corpus tell --name` renames the entry.
  const scenario = `downloads/corpus/${entry}.scenario.json`
  return [...own, ...shorter].map((word) =>
    word
      .replace('<file>', scenario)
      .replace(/<(?:name|entry)>/, entry)
      // The folder has that invariant already.
      .replace(/^two-zones$/, 'three-zones')
      .replace(/^1e55$/, entry.slice(-8))
      // Pods have other names where there is only one.
      .replace(/^pod\/web-\w+-\w+$/, 'deploy/web'),
  )
}

/** The tutorial has a project of its own: tutorial.long.test.ts. */
const ofOtherPages = COMMANDS.filter(({ file }) => file !== 'docs/tutorial.md')

const shown = [...new Map(ofOtherPages.map((command) => [command.words.join(' '), command])).entries()].filter(
  ([line]) => !TOO_LONG.test(line),
)

test.each(shown)(
  'seatrial %s',
  (_, command) => {
    const { status, stdout, stderr } = seatrial(quickened(command), command.before)
    // A later command without --properties would rightly refuse the kept failure of an own invariant.
    const corpus = join(folder.path, '.seatrial/corpus')
    for (const name of readdirSync(corpus).filter((one) => one.includes('two-zones'))) rmSync(join(corpus, name))
    // Status 1 means a finding or a failure, which many of the commands are meant to show.
    expect([0, 1], `${stdout}\n${stderr}`).toContain(status)
    expect(stdout).not.toBe('')
  },
  PATIENCE_MILLIS,
)
