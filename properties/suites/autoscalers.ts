/** Suites with HorizontalPodAutoscalers. */
import fc from 'fast-check'
import type { HorizontalPodAutoscaler, MetricSpec } from '../../src/objects/index.ts'
import { LEAN, SECOND, type SuiteList, suite } from './recipes.ts'
import { service, web } from './workloads.ts'

const CPU: MetricSpec = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
}
const CPU_OF_WEB: MetricSpec = {
  type: 'ContainerResource',
  containerResource: { name: 'cpu', container: 'web', target: { type: 'AverageValue', averageValue: '8m' } },
}
/** Requests a second of each pod, as an adapter of custom metrics has them. */
const REQUESTS: MetricSpec = {
  type: 'Pods',
  pods: { metric: { name: 'http_requests_per_second' }, target: { type: 'AverageValue', averageValue: '1' } },
}

function autoscaler(spec: Partial<HorizontalPodAutoscaler['spec']>): HorizontalPodAutoscaler {
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      ...{ minReplicas: 1, maxReplicas: 6 },
      ...spec,
    },
  }
}

const AT_ONCE = { scaleDown: { stabilizationWindowSeconds: 0 } }

const PACE = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Min',
  policies: [
    { type: 'Pods', value: 1, periodSeconds: 40 },
    { type: 'Percent', value: 50, periodSeconds: 15 },
  ],
} as const
const SLOWLY = { scaleUp: PACE, scaleDown: PACE }

export const AUTOSCALER_SUITES: SuiteList = [
  suite('autoscaling', 'autoscalers whose metrics fail or stand still, during rollouts and applies', {
    topology: { ...LEAN, apiServers: 1, nodes: 2 },
    apps: { 'registry.example/web': { cpuPerRequestMicros: 10_000 } },
    objects: fc
      .constantFrom(
        autoscaler({ metrics: [CPU, REQUESTS], behavior: AT_ONCE }),
        autoscaler({ metrics: [REQUESTS, CPU], behavior: AT_ONCE }),
        autoscaler({ metrics: [REQUESTS] }),
        autoscaler({ metrics: [CPU], minReplicas: 2 }),
      )
      .map((object) => [web({ replicas: 2, preStopSeconds: 3 }), service('web'), object]),
    workload: { kinds: ['scale', 'set-image', 'restart-rollout', 'delete-pod'], least: 0, most: 2 },
    traffic: { everyMicros: SECOND / 4 },
    faults: {
      kinds: ['missing-metrics', 'missing-metrics', 'stale-metrics', 'crash-process', 'lagging-cache', 'slow-link'],
      least: 1,
      most: 3,
    },
    quietStartMicros: 60 * SECOND,
    durationMicros: 200 * SECOND,
  }),
]

export const AUTOSCALER_POLICY_SUITES: SuiteList = [
  suite('autoscaler-policies', 'autoscalers with one metric and a behavior, while people change the size', {
    topology: { ...LEAN, apiServers: 1, nodes: 2 },
    apps: { 'registry.example/web': { cpuPerRequestMicros: 10_000 } },
    objects: fc
      .record({ metric: fc.constantFrom(CPU, CPU_OF_WEB, REQUESTS), behavior: fc.constantFrom(AT_ONCE, SLOWLY) })
      .map(({ metric, behavior }) => [
        web({ replicas: 2, preStopSeconds: 3 }),
        service('web'),
        autoscaler({ metrics: [metric], behavior }),
      ]),
    workload: { kinds: ['scale', 'delete-pod'], least: 0, most: 2 },
    traffic: { everyMicros: SECOND / 4 },
    faults: { kinds: ['crash-process', 'lagging-cache', 'slow-link'], least: 0, most: 1 },
    quietStartMicros: 60 * SECOND,
    durationMicros: 200 * SECOND,
  }),
]
