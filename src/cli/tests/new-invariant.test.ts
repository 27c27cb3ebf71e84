/** `seatrial new invariant` chooses its template by the name, and its workload from the project's manifests. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Script } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { invariantFiles } from '../../runner/input/invariants.ts'
import { temporaryFolder } from '../../runner/testing.ts'
import { chooseDraft, TEMPLATES } from '../new/choose.ts'
import { inLanguage } from '../new/language.ts'
import { exportOf, invariantText } from '../new/texts.ts'
import { runMain } from './testing.ts'

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const web = { resource: 'deployments', name: 'web', namespace: 'shop', labels: { app: 'web' } } as const

test.each([
  ['two-zones', 'once it is up, web is always ready in 2 zones'],
  ['web-is-ready-in-3-zones', 'once it is up, web is always ready in 3 zones'],
  ['at-least-2-ready', 'once it is up, web is always ready with at least 2 pods'],
  ['web-stays-available', 'once it is up, web is always ready with at least 1 pod'],
  ['pods-spread-evenly', 'at rest, no node has two ready pods of web more than another'],
  ['spread-evenly-over-zones', 'at rest, no zone has two ready pods of web more than another'],
  ['new-pod-is-ready-in-15s', 'a pod of web is Ready within 15 s of its creation'],
  ['starts-within-two-minutes', 'a pod of web is Ready within 120 s of its creation'],
  ['pods-never-share-a-node', 'no node runs more than 1 ready pod of web'],
  ['no-oom', 'no pod of web is OOMKilled'],
])('%s claims: %s', (name, claim) => {
  expect(chooseDraft(name, web)).toMatchObject({ claim, isSkeleton: false })
})

test.each([
  'node-ports-are-unique',
  'never-ready',
  'at-most-2-ready',
  'one-zone',
  'restarts',
  'no-restarts-for-5-minutes',
  'pods-share-a-node',
  'db-two-zones',
])('%s gets a skeleton, not a claim that only resembles it', (name) => {
  expect(chooseDraft(name, web)).toMatchObject({ claim: name.replaceAll('-', ' '), isSkeleton: true })
})

test('the example of each template has a claim of its own', () => {
  const drafts = TEMPLATES.map(({ example }) => chooseDraft(example, web))
  expect(new Set(drafts.filter(({ isSkeleton }) => !isSkeleton).map(({ claim }) => claim)).size).toBe(TEMPLATES.length)
})

test('the export is neither a keyword nor an import', () => {
  expect(['two-zones', 'default', 'leads-to'].map(exportOf)).toEqual([
    'twoZones',
    'defaultInvariant',
    'leadsToInvariant',
  ])
})

async function made(files: Readonly<Record<string, string>>, ...words: readonly string[]) {
  const folder = temporaryFolder(files)
  onTestFinished(() => folder.remove())
  const ran = await runMain(['new', 'invariant', ...words], folder.path)
  return { ...ran, path: folder.path, read: (file: string) => readFileSync(join(folder.path, file), 'utf8') }
}

test('with manifests, the invariant is about their workload and the commands and the test use them', async () => {
  const { out, read } = await made({ 'k8s/web.yaml': WEB }, 'two-zones', '--dir', 'my tests')
  expect(out).toContain("npx seatrial fuzz k8s --properties 'my tests/two-zones.ts' --budget 1m\n")
  expect(out).toContain("npx seatrial check k8s --properties 'my tests/two-zones.ts'\n")
  expect(read('my tests/two-zones.ts')).toContain("metadata.namespace === 'shop' && metadata.name === 'web'")
  expect(read('my tests/two-zones.test.ts')).toContain("manifests: 'k8s'")
})

test('a workload in the name wins over a larger one', async () => {
  const api = WEB.replaceAll('web', 'cart-api').replaceAll('shop', 'cart').replace('replicas: 3', 'replicas: 2')
  const files = { 'ops/web.yaml': WEB, 'ops/api.yaml': api }
  const { out } = await made(files, 'cart-api-two-zones', '--manifests', 'ops', '--json')
  expect(JSON.parse(out)).toMatchObject({
    claim: 'once it is up, cart-api is always ready in 2 zones',
    manifests: 'ops',
  })
})

test('without manifests it suggests a few trials of a suite', async () => {
  const { out, read } = await made({ 'deploy/run.sh': 'true' }, 'no-restarts')
  expect(out).toContain('npx seatrial run small --trials 20 --properties no-restarts.ts\n')
  expect(read('no-restarts.test.ts')).toContain("suite: 'small'")
})

const MODULES = { 'package.json': '{ "type": "module" }' }

test.each([
  ['.js', MODULES],
  ['.ts', { ...MODULES, 'tsconfig.json': '{}' }],
  ['.ts', { 'package.json': '{}' }],
])('it writes %s in a project of %j, and --properties finds that under any ending', async (ending, files) => {
  const { out, path } = await made(files, 'two-zones', '--dir', 'rules', '--json')
  expect(JSON.parse(out)).toMatchObject({
    invariant: `rules/two-zones${ending}`,
    test: `rules/two-zones.test${ending}`,
  })
  const properties = ['js', 'mjs', 'ts'].map((other) => `rules/two-zones.${other}`)
  expect(invariantFiles(path, undefined, { properties })).toEqual([join(path, `rules/two-zones${ending}`)])
})

test('each template is JavaScript once its types are gone', () => {
  for (const { example } of TEMPLATES) {
    const code = inLanguage('.js', invariantText(example, chooseDraft(example, web)))
    expect(code).not.toContain('type Pod')
    expect(
      () => new Script(code.replace(/^import \{[\w, ]+\w \}.*$/m, '').replace(/^export /m, '')),
      code,
    ).not.toThrow()
  }
})

test.each([
  [['two-zones', '--manifests', 'nowhere'], 'nowhere'],
  [['proxy-modes-agree'], 'is a built-in property'],
])('%s is refused', async (words, message) => {
  expect(await made({}, ...words)).toMatchObject({ status: 2, err: expect.stringContaining(message) })
})
