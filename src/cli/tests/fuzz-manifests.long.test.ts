/** `fuzz`, `run` and `replay` on a user's project, and the choice of properties in suites. */
import { chmodSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtBefore, runMain } from './testing.ts'
import { COMMANDS, PAGES } from './testing-docs.ts'
import { invariantModule, type Project, projectWith } from './testing-project.ts'

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const BARE = readFileSync('fixtures/manifests/web-without-prestop.yaml', 'utf8')
const FIXED = BARE.replace(
  /^ {10}ports:\n/m,
  (line) => `          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n${line}`,
)
const ONE = ['--workers', '1']

const built = builtBefore(beforeAll)
let project: Project
beforeAll(() => {
  project = projectWith(built.file, {
    // As `npm init -y` writes it. TypeScript modules load all the same.
    'package.json': '{ "type": "commonjs" }',
    'k8s/web.yaml': WEB,
    'bare/web.yaml': BARE,
    'checked/web.yaml': BARE,
    'overlays/prod/kustomization.yaml': 'resources: [../../k8s/web.yaml]\n',
    'overlays/test/kustomization.yaml': 'resources: [../../bare/web.yaml]\n',
    'bin/kustomize':
      '#!/bin/sh\ncase "$2" in *prod) cat "$2/../../k8s/web.yaml";; *) cat "$2/../../bare/web.yaml";; esac\n',
    'two-zones.ts': readFileSync('fixtures/invariants/two-zones.ts', 'utf8'),
    'no-cordon.mjs': invariantModule(
      'no-cordon',
      "s.never(s.some('nodes', 'cordoned', (node) => node.spec.unschedulable === true))",
    ),
  })
  chmodSync(join(project.path, 'bin/kustomize'), 0o755)
})
afterAll(() => project.remove())

const seatrial = (line: string) => project.seatrial(...line.split(' '), ...ONE)
const read = (file: string) => readFileSync(join(project.path, file), 'utf8')
const write = (file: string, text: string) => writeFileSync(join(project.path, file), text)
const entryOf = (dir: string) => `${dir}/corpus/${readdirSync(join(project.path, dir, 'corpus'))[0]}`

test('an own invariant fails with the story of the README, at the line of its workload, and can be accepted', async () => {
  const fuzz = 'fuzz k8s/ --properties two-zones.ts --trials 12 --seed 1 --dir zones'
  const { status, out } = await seatrial(`${fuzz} --sarif zones.sarif`)
  expect(status).toBe(1)
  const [, story = ''] = /```\n(two-zones +FAILED.*?)```/s.exec(PAGES[0]?.text ?? '') ?? []
  const spaced = (text: string) => text.replaceAll(/ +/g, ' ')
  expect(story).not.toBe('')
  for (const line of story.split('\n')) expect(spaced(out)).toContain(spaced(line))
  const [{ locations }] = JSON.parse(read('zones.sarif')).runs[0].results
  expect(locations[0].physicalLocation).toMatchObject({
    artifactLocation: { uri: 'k8s/web.yaml' },
    region: { startLine: 8 },
  })

  // The scenario knows its module. A campaign that lacks it must not pass.
  expect(await seatrial(`replay ${entryOf('zones')}`)).toMatchObject({
    status: 1,
    out: expect.stringContaining('BROKEN two-zones'),
  })
  expect(await seatrial('fuzz k8s --trials 1 --dir zones')).toMatchObject({
    status: 2,
    err: expect.stringContaining('--properties two-zones.ts'),
  })

  write(
    'k8s/seatrial.yaml',
    'version: 1\naccepted: [{ finding: two-zones, object: shop/web, reason: one zone is enough }]\n',
  )
  const accepted = await seatrial(fuzz.replace('12', '1'))
  rmSync(join(project.path, 'k8s/seatrial.yaml'))
  expect(accepted).toMatchObject({ status: 0, out: expect.stringMatching(/two-zones .*violated and accepted in 2/) })
})

test('several modules are loaded, and a failure without a workload points at its invariant', async () => {
  const modules = '--properties no-cordon.mjs --properties two-zones.ts'
  const { status, out } = await seatrial(`run k8s ${modules} --operations cordon --faults none --trials 1 --dir two`)
  expect(status).toBe(1)
  expect(out).toMatch(/no-cordon +FAILED in 1 of 1 trial.*two-zones +held in 0 of 1 trial.*place: no-cordon.mjs:2/s)
})

test("a failure that check kept runs with today's manifests in replay, explain, fuzz and prune", async () => {
  await seatrial('check checked --occasions rollout --trials 1 --no-advice --dir kept')
  const entry = entryOf('kept')
  const before = await seatrial(`replay ${entry}`)
  expect(before).toMatchObject({ status: 1, err: '' })
  write('checked/web.yaml', FIXED)
  expect(await seatrial(`replay ${entry}`)).toMatchObject({
    status: 0,
    err: expect.stringContaining("today's manifests"),
  })
  expect(await seatrial(`replay ${entry} --as-kept`)).toEqual(before)
  expect((await seatrial(`replay ${entry} --manifests bare`)).status).toBe(1)
  expect((await seatrial(`explain ${entry}`)).out).toContain('nothing to explain')
  expect((await seatrial('fuzz checked --checks --trials 1 --seed 1 --dir kept')).out).toContain('passes now')
  await seatrial('corpus prune --dir kept')
  expect(existsSync(join(project.path, entry))).toBe(false)
})

test('each overlay is a cluster of its own, and a kept failure finds its overlay again', async () => {
  const environment = { PATH: [join(project.path, 'bin'), process.env.PATH].join(delimiter), SEATRIAL_REPEAT_HERE: '1' }
  const rendered = (line: string) => runMain([...line.split(' '), ...ONE], project.path, { environment })
  const { status, out } = await rendered('run overlays --operations rollout --faults none --trials 2 --dir overlaid')
  expect(status).toBe(1)
  expect(out).toMatch(/manifests-1 is overlays\/prod.*manifests-2 is overlays\/test.*the first is manifests-2:1:/s)
  expect(await rendered(`replay ${entryOf('overlaid')}`)).toMatchObject({ status: 1, err: '' })
})

test('a campaign on manifests goes on with --resume, unless they have changed', async () => {
  write('checked/web.yaml', FIXED)
  const fuzz = 'fuzz checked --faults none --operations scale --trials 1 --dir resumed'
  await seatrial(fuzz)
  expect((await seatrial(`${fuzz} --resume`)).out).toMatch(/workloads-recover +held in 2 of 2 trials/)
  write('checked/web.yaml', WEB)
  expect(await seatrial(`${fuzz} --resume`)).toMatchObject({ status: 2, err: expect.stringContaining('have changed') })
})

test('a seed alone replays the first failure that run finds with it', async () => {
  const flags = '--seed 7 --operations rollout --faults none --trials 3'
  const [, id] = /the first is (\S+):/.exec((await seatrial(`run bare ${flags} --no-shrink --dir seeded`)).out) ?? []
  expect(await seatrial(`replay bare ${flags}`)).toMatchObject({
    status: 1,
    err: expect.stringContaining(`that fails is ${id}\n`),
  })
  expect(await seatrial('replay termination:7 --trials 1')).toMatchObject({
    status: 0,
    err: expect.stringContaining('termination:7:0'),
  })
})

test.each([
  ['replay 7', 'seatrial replay small --seed 7'],
  ['replay --seed 7', 'seatrial replay small --seed 7'],
  ['replay small', 'seatrial replay small --seed 7'],
  ['run raft-one-leader-per-term', '--only raft-one-leader-per-term'],
  ['run small --only raft-one-leader', 'did you mean'],
  ['run small k8s', 'this is a suite'],
  ['run small --only workloads', 'needs manifests'],
  ['fuzz k8s --trials 1 --operations drian', 'did you mean "drain"'],
  ['fuzz k8s --trials 1 --strategy swarm', 'drawn at random'],
  ['fuzz k9s/ --trials 1', 'no such file'],
])('%s is refused', async (line, text) => {
  expect(await runMain(line.split(' '), project.path)).toMatchObject({ status: 2, err: expect.stringContaining(text) })
})

const FOUNDING = COMMANDS.filter(({ file, words }) => file === 'docs/faults-and-suites.md' && words.includes('--only'))

test('the four invariants hold by one command, and each fails by one more', async () => {
  const [all, ...each] = FOUNDING.map(({ words }) => words)
  const ids = all?.at(-1)?.split(',') ?? []
  const { status, out } = await seatrial(`${all?.join(' ')} --trials 4 --strict`)
  expect([status, ids.length, each.length]).toEqual([0, 4, 4])
  for (const [index, id] of ids.entries()) {
    expect(out).toMatch(new RegExp(`^${id} +held in 4 of 4 trials, reached in [1-4]$`, 'm'))
    const failed = await seatrial(`${each[index]?.join(' ')} --no-shrink --dir founding`)
    expect(failed).toMatchObject({ status: 1, out: expect.stringMatching(new RegExp(`^${id} +FAILED`, 'm')) })
  }
})
