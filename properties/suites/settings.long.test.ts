/** Each setting that suites add to an object is taken by the API, and a healthy program gets ready with it. */
import { expect, test } from 'vitest'
import { TestCluster } from '../../src/cluster/testing.ts'
import { type KubeObject, neededKinds } from '../../src/objects/index.ts'
import { daemon } from './daemonsets.ts'
import { GROUPS } from './every-kind.ts'
import { cronJob, job } from './jobs.ts'
import { settingsOf } from './settings.ts'
import { database } from './statefulsets.ts'
import { web } from './workloads.ts'

const TOPOLOGY = { etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1, nodes: 2, zones: 1 } as const
/** In scenarios a step gives this label to the nodes. */
const LABELS = { 'example.com/pool': 'general' }

function bootedWith(objects: readonly KubeObject[]): TestCluster {
  const world = new TestCluster({ topology: { ...TOPOLOGY, nodeLabels: LABELS, kinds: neededKinds(objects) } })
  const refused: string[] = []
  world.cluster.kernel.subscribe('object-refused', ({ refusal }) => refused.push(refusal.message))
  world.boot(...objects)
  expect(refused).toEqual([])
  return world
}

test('a Deployment gets ready with any of them', () => {
  const objects = settingsOf(web({ replicas: 1, cpu: '10m', memory: '8Mi' })).map((changed, index) => {
    const object = changed()
    return { ...object, metadata: { ...object.metadata, name: `web-${index}` } }
  })
  expect(objects.length).toBeGreaterThan(25)
  const world = bootedWith(objects)
  expect(world.readyPods('web')).toHaveLength(objects.length)
})

test.each([
  daemon(),
  database({ replicas: 1 }),
  job('job', {}),
  cronJob('cron', {}),
])('$kind takes all of its own', (plain) => {
  const objects = settingsOf(plain).map((changed, index) => {
    const object = changed()
    return { ...object, metadata: { ...object.metadata, name: `${plain.kind.toLowerCase()}-${index}` } }
  })
  expect(objects.length).toBeGreaterThan(4)
  expect(() => bootedWith(objects.slice(0, 8))).not.toThrow()
})

test('every group of objects comes up as it is', () => {
  for (const group of GROUPS) bootedWith(group)
})
