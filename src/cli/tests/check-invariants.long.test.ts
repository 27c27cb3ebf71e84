/** An own invariant in `check`, from its violation to its fix, and the cases in which it cannot be judged. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import { LINES_SCHEMA } from '../../report/lines.ts'
import { builtBefore } from './testing.ts'
import { invariantModule, type Project, projectWith } from './testing-project.ts'

vi.setConfig({ testTimeout: 300_000 })

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const TWO_REPLICAS = WEB.replace('replicas: 3', 'replicas: 2')
const TWO_READY = invariantModule(
  'two-ready',
  "s.forEach('deployments', (one) => s.stable(one.is('two ready', ({ status }) => status?.readyReplicas >= 2)))",
)
const ofPods = (id: string, holds: string) =>
  invariantModule(id, `s.forEach('pods', (pod) => s.always(pod.is('fine', ${holds})))`)

const built = builtBefore(beforeAll)
let project: Project
afterEach(() => project.remove())

const read = (name: string) => readFileSync(join(project.path, name), 'utf8')
const write = (name: string, text: string) => writeFileSync(join(project.path, name), text)
const check = (occasion: string, ...flags: readonly string[]) =>
  project.seatrial('check', 'k8s', '--occasions', occasion, '--trials', '1', '--workers', '1', '--no-advice', ...flags)
const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

test('a violation is a finding in every report, is kept, and is gone with the fix', async () => {
  project = projectWith(built.file, { 'k8s/web.yaml': TWO_REPLICAS, 'own.js': TWO_READY })
  const reports = ['junit', 'sarif', 'gitlab', 'summary', 'html']
  const failed = await check(
    'drain',
    '--properties',
    'own.js',
    '--json',
    ...reports.flatMap((name) => [`--${name}`, name]),
  )
  expect(failed.status).toBe(1)
  const lines = linesOf(failed.out)
  const fits = new Ajv({ strict: false }).compile(LINES_SCHEMA)
  expect(lines.filter((line) => !fits(line))).toEqual([])
  const ofType = (wanted: string) => lines.filter(({ type }) => type === wanted)
  expect(ofType('occasion')).toMatchObject([
    { id: 'comes-up', verdict: 'passed' },
    { id: 'drain', verdict: 'failed', remark: 'violates two-ready' },
  ])
  const place = { file: 'k8s/web.yaml', line: 8, object: 'Deployment shop/web' }
  expect(ofType('finding')).toMatchObject([{ finding: 'two-ready', places: [place], steps: 1, faults: 0 }])
  expect(ofType('invariant')).toMatchObject([{ id: 'two-ready', verdict: 'violated' }])
  expect(ofType('answer')).toMatchObject([
    { verdict: 'failed', findings: [{ id: 'two-ready', place: 'k8s/web.yaml:8' }] },
  ])
  for (const name of reports) expect(read(name), name).toContain('the claim of two-ready')

  const [{ file, replay, traceHash }] = ofType('finding')
  const kept = JSON.parse(read(file))
  expect([kept.topology.nodes, kept.objects.length, kept.workload[0].kind]).toEqual([3, 4, 'drain'])
  const again = await project.seatrial(...replay.split(' ').slice(2))
  expect(again).toMatchObject({ status: 1, out: expect.stringContaining(traceHash) })

  // Neither a check without the invariant nor one without the occasion takes the violation for gone.
  const without = await check('comes-up', '--strict')
  expect(without).toMatchObject({ status: 1, out: expect.stringContaining('the kept violation of two-ready') })
  expect((await check('comes-up', '--properties', 'own.js')).status).toBe(1)

  write('k8s/web.yaml', WEB)
  const fixed = await check('drain', '--properties', 'own.js', '--strict')
  expect(fixed.out).toContain('Gone since the last check: two-ready of Deployment/shop/web')
  expect(fixed.out).toMatch(/two-ready: held in (\d+) runs, reached in \1/)
  expect([fixed.status, readdirSync(join(project.path, '.seatrial/corpus'))]).toEqual([0, []])
})

test('an acceptance covers the pods of its workload, in fuzz too, and hides no other workload', async () => {
  project = projectWith(built.file, {
    'k8s/web.yaml': WEB,
    'own.js': ofPods('unbound', '({ spec }) => spec.nodeName === undefined'),
    'seatrial.yaml': 'version: 1\ninvariants: [own.js]\n',
  })
  await check('comes-up', '--accept-all')
  expect(read('seatrial.yaml')).toContain('finding: unbound, object: shop/web,')
  expect((await check('comes-up')).status).toBe(0)
  const fuzzed = await project.seatrial(
    'fuzz',
    'k8s',
    '--trials',
    '1',
    '--seed',
    '1',
    '--workers',
    '1',
    '--only',
    'unbound',
  )
  expect(fuzzed.status).toBe(0)

  write('k8s/zoo.yaml', WEB.split('---\n').slice(1).join('---\n').replaceAll('web', 'zoo'))
  const { status, out } = await check('comes-up', '--json')
  const [finding] = linesOf(out).filter(({ type }) => type === 'finding')
  expect([status, finding.places]).toMatchObject([1, [{ object: 'Deployment shop/zoo' }]])
  expect(finding.story.at(-1).text).toContain('Pod shop/zoo-')
})

test('shrinking does not move the quiet phase before the start of the pods, where no fix would help', async () => {
  const three = "one.is('three ready', ({ status }) => status?.readyReplicas === 3)"
  const own = invariantModule('three', `s.forEach('deployments', (one) => s.always(s.implies(s.quiet, ${three})))`)
  project = projectWith(built.file, { 'k8s/web.yaml': TWO_REPLICAS, 'own.js': own })
  expect((await check('comes-up', '--properties', 'own.js')).status).toBe(1)
  write('k8s/web.yaml', WEB)
  expect((await check('comes-up', '--properties', 'own.js')).status).toBe(0)
})

test('an invariant that is never reached is said, and fails --strict', async () => {
  const idle = invariantModule('no-jobs', "s.forEach('jobs', (job) => s.never(job.created))")
  project = projectWith(built.file, { 'k8s/web.yaml': WEB, 'own.js': idle })
  const lenient = await check('comes-up', '--properties', 'own.js')
  expect(lenient).toMatchObject({ status: 0, out: expect.stringContaining('no-jobs: never reached in 1 run') })
  expect((await check('comes-up', '--properties', 'own.js', '--strict')).status).toBe(1)
})

test('an invariant that throws or hangs is named, and the others are judged', async () => {
  project = projectWith(built.file, {
    'k8s/web.yaml': WEB,
    'throws.js': ofPods('throws', "() => { throw new Error('oh no') }"),
    'hangs.js': ofPods('hangs', '() => { for (;;) {} }'),
    'holds.js': ofPods('holds', '() => true'),
  })
  const modules = ['throws', 'hangs', 'holds'].flatMap((name) => ['--properties', `${name}.js`])
  const { status, out } = await check('comes-up', ...modules, '--watchdog', '8s', '--accept-all', '--json')
  expect(status).toBe(3)
  expect(linesOf(out).filter(({ type }) => type === 'invariant')).toMatchObject([
    { id: 'throws', verdict: 'error', remark: expect.stringContaining('oh no') },
    { id: 'hangs', verdict: 'error', remark: expect.stringContaining('property hangs hangs') },
    { id: 'holds', verdict: 'held', runs: 1 },
  ])
})
