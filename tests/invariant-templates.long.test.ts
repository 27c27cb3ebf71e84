/**
 * Each invariant that `seatrial new invariant` writes holds for sound manifests, and fails when its claim is broken.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { chooseDraft, TEMPLATES } from '../src/cli/new/choose.ts'
import type { Workload } from '../src/cli/new/project.ts'
import { exportOf, invariantText } from '../src/cli/new/texts.ts'
import { SECOND } from '../src/kernel/index.ts'
import { loadManifests } from '../src/manifests/index.ts'
import { temporaryFolder } from '../src/runner/testing.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { type PropertyDefinition, runScenario, type Scenario } from '../src/trial/index.ts'

const folder = temporaryFolder({})
afterAll(() => folder.remove())

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const JOB = `---
apiVersion: batch/v1
kind: Job
metadata: { name: report, namespace: shop }
spec:
  template:
    spec: { restartPolicy: Never, containers: [{ name: report, image: report }] }
`
const web: Workload = { resource: 'deployments', name: 'web', namespace: 'shop', labels: { app: 'web' } }

/** The invariant as it is written, but for the package's name, which stands for the sources here. */
async function written(name: string, workload: Workload | undefined): Promise<PropertyDefinition> {
  const file = join(folder.path, `${name}.${workload?.name}.ts`)
  const text = invariantText(name, chooseDraft(name, workload))
  writeFileSync(file, text.replace("'seatrial'", JSON.stringify(pathToFileURL(resolve('src/index.ts')).href)))
  return (await import(file))[exportOf(name)]
}

function run(properties: readonly PropertyDefinition[], manifests: string, parts: Partial<Scenario>) {
  const registry = standardRegistry()
  for (const property of properties) registry.property(property)
  const { scenario } = loadManifests(manifests)
  const topology = { ...scenario.topology, nodes: 3, nodeMemory: {}, nodeDisk: {} }
  return runScenario(
    {
      ...scenario,
      topology,
      traffic: [],
      settleMicros: 90 * SECOND,
      properties: properties.map(({ id }) => id),
      ...parts,
    },
    registry,
  )
}

const atMicros = 20 * SECOND
const DRAIN = { workload: [{ id: 'w', kind: 'drain', atMicros, node: 'node-0' }] } as const
const DRAIN_ALL: Partial<Scenario> = {
  workload: [0, 1, 2].map((n) => ({ id: `w${n}`, kind: 'drain', atMicros, node: `node-${n}` })),
}
const fault = (kind: string, parameters: Scenario['faults'][number]['parameters']) =>
  ({ id: kind, kind, atMicros, durationMicros: 70 * SECOND, parameters }) as const
const NODE_LOST = { durationMicros: 90 * SECOND, faults: [fault('crash-node', { host: 'node-0' })] }
const replicas = (count: number) => WEB.replace('replicas: 3', `replicas: ${count}`)

/** A lost node deletes no pod in this time, and restarts its containers when it is back. */
const IN_A_DRAIN = ['pods-terminate-in-60s', 'no-restarts']

test.each([web, undefined])('all hold and are reached when a node is lost (workload: %o)', async (workload) => {
  const names = TEMPLATES.map(({ example }) => example).filter((name) => !IN_A_DRAIN.includes(name))
  const properties = await Promise.all(names.map((name) => written(name, workload)))
  const { verdict, violation, error, reached } = run(properties, WEB + (workload ? JOB : ''), NODE_LOST)
  expect(violation?.message ?? error?.message ?? verdict).toBe('passed')
  expect(names.filter((name) => !reached.includes(name))).toEqual(workload ? [] : ['no-job-fails'])
})

test.each(IN_A_DRAIN)('%s holds in a drain', async (name) => {
  expect(run([await written(name, web)], WEB, DRAIN).verdict).toBe('passed')
})

test('a claim about memory is not judged where memory is not simulated', async () => {
  const { topology } = loadManifests(WEB).scenario
  expect(run([await written('no-oom-kills', web)], WEB, { topology })).toMatchObject({
    verdict: 'vacuous',
    reached: [],
  })
})

test('a workload that the user scales down is excused', async () => {
  const workload = [{ id: 'w', kind: 'scale', atMicros, namespace: 'shop', deployment: 'web', replicas: 1 }] as const
  expect(run([await written('two-zones', web)], WEB, { workload }).verdict).toBe('passed')
})

const pinned = WEB.replace('terminationGracePeriodSeconds: 20', 'nodeName: node-0')
const withProgram = (program: NonNullable<Scenario['programs']>[string]) => ({ programs: { 'shop/web/web': program } })

test.each<readonly [string, string, Partial<Scenario>]>([
  ['two-zones', replicas(2), DRAIN],
  ['in-two-zones', replicas(1), {}],
  ['two-nodes', pinned, {}],
  ['at-least-3-ready', WEB, DRAIN],
  ['pods-spread-evenly', pinned, {}],
  ['one-pod-per-node', replicas(4), {}],
  ['service-has-endpoints', replicas(1), DRAIN_ALL],
  ['ready-in-1s', WEB, {}],
  ['pods-terminate-in-5s', WEB, DRAIN],
  ['no-ready-pod-on-dead-node-for-0s', WEB, NODE_LOST],
  ['no-restarts', WEB, { faults: [{ ...fault('crash-node', { host: 'node-0' }), durationMicros: SECOND }] }],
  ['no-oom-kills', WEB.replace('requests:', 'limits:'), withProgram({ memoryBytes: 2 ** 30 })],
  [
    'never-evicted',
    WEB.replace('requests:', 'limits: { ephemeral-storage: 1Mi }\n            requests:'),
    withProgram({ diskBytes: 2 ** 26 }),
  ],
  ['no-sigkill', WEB, { ...DRAIN, ...withProgram({ onTerm: 'ignore' }) }],
  ['never-unschedulable', WEB, DRAIN_ALL],
  [
    'no-job-fails',
    JOB.replace('namespace: shop', 'namespace: default').replace('spec:\n', 'spec:\n  activeDeadlineSeconds: 1\n'),
    {},
  ],
])('%s fails when its claim is broken', async (name, manifests, parts) => {
  const { violation, error, verdict } = run([await written(name, web)], manifests, parts)
  expect(violation?.property ?? error?.message ?? verdict).toBe(name)
})

test('a skeleton cannot pass', async () => {
  const { verdict, error } = run([await written('backups-are-fresh', web)], WEB, {})
  expect([verdict, error?.message]).toEqual(['error', expect.stringContaining('the predicate is not written yet')])
})
