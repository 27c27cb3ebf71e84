/** Autoscalers in a whole cluster: requests use CPU, the metrics server collects it, and the size follows. */
import { expect, test } from 'vitest'
import { MILLISECOND, SECOND } from '../kernel/index.ts'
import type { HorizontalPodAutoscaler, KubeObject } from '../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'

const TOPOLOGY = {
  ...{ etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1, nodes: 1, zones: 1 },
  kinds: ['horizontalpodautoscalers'],
}
const RESOURCES = { requests: { cpu: '100m' }, limits: { cpu: '100m' } }
const APPS = { 'registry.example/web': { cpuPerRequestMicros: 20 * MILLISECOND } }

function autoscaler(maxReplicas: number, minReplicas = 2): KubeObject {
  const target = { type: 'Utilization', averageUtilization: 50 } as const
  const object: HorizontalPodAutoscaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      ...{ minReplicas, maxReplicas },
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    },
  }
  return object
}

function stage(replicas: number, maxReplicas: number, minReplicas = replicas): TestCluster {
  const world = new TestCluster({ topology: TOPOLOGY, apps: APPS })
  return world.boot(
    deploymentOf('web', replicas, { resources: RESOURCES }),
    serviceOf('web'),
    autoscaler(maxReplicas, minReplicas),
  )
}

function statusOf(world: TestCluster): NonNullable<HorizontalPodAutoscaler['status']> {
  const status = world.cluster.truth.get('horizontalpodautoscalers', 'default/web')?.status
  if (status === undefined) throw new Error('the autoscaler has no status')
  return status
}

test('a load that doubles doubles the pods, which then rest', () => {
  const world = stage(2, 10)
  const { now } = world.cluster.kernel
  // 4 requests a second use 80m: 40 % of what two pods request.
  const rates = [{ atMicros: now + 90 * SECOND, everyMicros: SECOND / 10 }]
  world.cluster.startTraffic([clientOf('web', { startMicros: now, rates })])
  world.run(80 * SECOND)
  expect(world.deployment('web').spec.replicas).toBe(2)
  const [metric] = statusOf(world).currentMetrics ?? []
  expect(metric?.resource?.current.averageUtilization).toBeGreaterThan(35)
  expect(metric?.resource?.current.averageUtilization).toBeLessThan(50)
  world.run(100 * SECOND)
  const grown = world.deployment('web').spec.replicas
  expect(grown).toBeGreaterThanOrEqual(4)
  expect(grown).toBeLessThanOrEqual(6)
  world.run(240 * SECOND)
  expect(world.deployment('web').spec.replicas).toBe(grown)
  expect(new Set(world.requests.map(({ outcome }) => outcome))).toEqual(new Set(['ok']))
})

test('pods beyond their CPU limit answer slowly, and their probes fail', () => {
  const world = stage(1, 1)
  const { now } = world.cluster.kernel
  world.cluster.startTraffic([clientOf('web', { startMicros: now, everyMicros: SECOND / 10 })])
  world.run(60 * SECOND)
  const outcomes = new Set(world.requests.map(({ outcome }) => outcome))
  expect(outcomes).toContain('timed-out')
  expect(outcomes).toContain('refused')
  expect(statusOf(world).conditions).toContainEqual(expect.objectContaining({ type: 'AbleToScale', status: 'True' }))
})

test.each(['missing', 'late'] as const)('%s metrics change no size', (trouble) => {
  const world = stage(2, 10)
  world.run(30 * SECOND)
  const health = world.cluster.metricsHealth
  if (trouble === 'missing') health.failing.set('metrics.k8s.io', 0)
  else health.isStale = true
  const startMicros = world.cluster.kernel.now
  world.cluster.startTraffic([clientOf('web', { startMicros, everyMicros: 140 * MILLISECOND })])
  world.run(60 * SECOND)
  expect(world.deployment('web').spec.replicas).toBe(2)
  expect(health.failedRequests + health.missedRounds).toBeGreaterThan(2)
  health.failing.clear()
  health.isStale = false
  world.run(90 * SECOND)
  expect(world.deployment('web').spec.replicas).toBeGreaterThan(2)
})
