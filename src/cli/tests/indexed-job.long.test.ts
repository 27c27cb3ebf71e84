/** The campaign of fixtures/ci/job.yaml: its command line in several processes, as the pods of an Indexed Job run it. */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { Job } from '../../objects/index.ts'
import { temporaryFolder } from '../../runner/testing.ts'
import { builtBefore, runMain } from './testing.ts'

const built = builtBefore(beforeAll)
const folder = temporaryFolder({ 'k8s/web.yaml': readFileSync('fixtures/manifests/web.yaml', 'utf8') })
afterAll(folder.remove)

const MANIFEST = 'fixtures/ci/job.yaml'
const [job] = parseAllDocuments(readFileSync(MANIFEST, 'utf8')).map((document) => document.toJS() as Job)
const [container] = job?.spec.template.spec.containers ?? []

/** Runs the container's command with the index of a pod, and with the claim at a folder of ours. */
function pod(index: number): Promise<{ readonly status: number | null; readonly text: string }> {
  const [shell = '', flag = ''] = container?.command ?? []
  const [script = ''] = container?.args ?? []
  const short = script
    .replaceAll('npx seatrial', `"${process.execPath}" "${built.file}"`)
    .replace('--budget 2h', '--trials 2')
    .replace('/findings/', `${folder.path}/`)
  const child = spawn(shell, [flag, short], {
    cwd: folder.path,
    env: { ...process.env, CI: '1', JOB_COMPLETION_INDEX: String(index) },
  })
  let text = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (text += data.toString()))
  return new Promise((settle) => child.on('close', (status) => settle({ status, text })))
}

const journalsOf = (index: number) => readdirSync(join(folder.path, String(index), 'campaigns'))

test('each pod has a part of its own, and goes on where another was lost', async () => {
  const first = await Promise.all([0, 1].map(pod))
  expect(first.map(({ status, text }) => (status === 0 ? 0 : text))).toEqual([0, 0])
  expect([...journalsOf(0), ...journalsOf(1)].map((name) => /\dof\d/.exec(name)?.[0])).toEqual(['1of8', '2of8'])
  const again = await pod(1)
  expect(again.text).toContain('going on after 2 trials')
  expect(journalsOf(1)).toHaveLength(1)
  const joint = await runMain(['coverage', folder.path], folder.path)
  expect(joint.out).toMatch(/in 6 trials/)
}, 120_000)

test('the Job has as many parts as pods, and passes its own check', async () => {
  expect(container?.args?.[0]).toContain(`--shard from-job/${job?.spec.completions}`)
  expect(existsSync(MANIFEST)).toBe(true)
  const { status, out } = await runMain(['check', MANIFEST, '--dir', join(folder.path, 'check')], process.cwd())
  expect(out).toMatch(/comes up +passed/)
  expect(status).toBe(0)
}, 120_000)
