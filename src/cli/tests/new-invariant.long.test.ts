/** Each invariant that `seatrial new invariant` writes holds for sound manifests, and fails when its claim is broken. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import { loadManifests } from '../../manifests/index.ts'
import { temporaryFolder } from '../../runner/testing.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { type PropertyDefinition, runScenario, type Scenario } from '../../trial/index.ts'
import { chooseDraft, TEMPLATES } from '../new/choose.ts'
import type { Workload } from '../new/project.ts'
import { exportOf, invariantText } from '../new/texts.ts'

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
  const topology = { ...scenario.topology, nodes: 3 }
  return runScenario(
    { ...scenario, topology, traffic: [], properties: properties.map(({ id }) => id), ...parts },
    registry,
  )
}

const atMicros = 20 * SECOND
const DRAIN = { workload: [{ id: 'w', kind: 'drain', atMicros, node: 'node-0' }] } as const
const fault = (kind: string, parameters: Scenario['faults'][number]['parameters']) =>
  ({ id: kind, kind, atMicros, durationMicros: 70 * SECOND, parameters }) as const
const NODE_LOST = { durationMicros: 90 * SECOND, faults: [fault('crash-node', { host: 'node-0' })] }
const replicas = (count: number) => WEB.replace('replicas: 3', `replicas: ${count}`)

test.each([web, undefined])('all hold and are reached when a node is lost (workload: %o)', async (workload) => {
  // The replacement of a deleted pod would share a node with another.
  const names = TEMPLATES.map(({ example }) => example).filter((name) => name !== 'pods-terminate-in-60s')
  const properties = await Promise.all(names.map((name) => written(name, workload)))
  const { verdict, violation, error, reached } = run(properties, WEB + (workload ? JOB : ''), NODE_LOST)
  expect(violation?.message ?? error?.message ?? verdict).toBe('passed')
  expect(names.filter((name) => !reached.includes(name))).toEqual(workload ? [] : ['no-job-fails'])
})

test('pods terminate in time in a drain', async () => {
  expect(run([await written('pods-terminate-in-60s', web)], WEB, DRAIN).verdict).toBe('passed')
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
  ['service-has-endpoints', replicas(1), DRAIN],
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
  [
    'never-unschedulable',
    WEB,
    { workload: [0, 1, 2].map((n) => ({ id: `w${n}`, kind: 'drain', atMicros, node: `node-${n}` })) },
  ],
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
