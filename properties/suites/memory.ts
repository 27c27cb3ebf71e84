/** Suites whose nodes run out of memory. */
import fc from 'fast-check'
import type { Topology } from '../../src/cluster/index.ts'
import type { Deployment } from '../../src/objects/index.ts'
import { NODE_SUITES } from './nodes.ts'
import { LEAN, SECOND, type SuiteList, suite } from './recipes.ts'
import { service, type WebOptions, web } from './workloads.ts'

const MEBIBYTE = 1024 ** 2

/** Its pods leave a node that is lost within a minute. */
function quickToMove(options: WebOptions, limit?: string): Deployment {
  const deployment = web({ graceSeconds: 2, ...options })
  const { template } = deployment.spec
  const tolerations = ['not-ready', 'unreachable'].map((name) => ({
    ...{ key: `node.kubernetes.io/${name}`, operator: 'Exists' as const, effect: 'NoExecute' as const },
    tolerationSeconds: 5,
  }))
  const containers = template.spec.containers.map((container) => ({
    ...container,
    resources: { ...container.resources, ...(limit === undefined ? {} : { limits: { memory: limit } }) },
  }))
  const spec = { ...template.spec, containers, tolerations }
  return { ...deployment, spec: { ...deployment.spec, template: { ...template, spec } } }
}

const NODES: Topology = {
  ...LEAN,
  nodes: 3,
  nodeCapacity: { cpu: '4', memory: '1000Mi', pods: '110' },
}
/** Long enough for the taint to turn new pods away, and short enough for a trial. */
const TRANSITION = { evictionPressureTransitionMicros: 30 * SECOND }

export const MEMORY_SUITES: SuiteList = [
  suite('memory', 'nodes near their limit, one of which is lost or drained: its pods push the next one over', {
    topology: fc.constantFrom<Topology>(
      { ...NODES, nodeMemory: TRANSITION },
      { ...NODES, nodeMemory: { ...TRANSITION, evictionMinimumReclaim: '100Mi' } },
      {
        ...NODES,
        nodeMemory: { ...TRANSITION, cgroups: 1, evictionSoft: '200Mi', evictionSoftGraceMicros: 20 * SECOND },
      },
    ),
    apps: {
      'registry.example/web': { memoryBytes: 200 * MEBIBYTE },
      // It uses most, and less than it requests.
      'registry.example/modest': { memoryBytes: 380 * MEBIBYTE },
      // It leaks, and gets to its limit after some minutes.
      'registry.example/cache': { memoryBytes: 100 * MEBIBYTE, memoryPerMinuteBytes: 90 * MEBIBYTE, workers: 2 },
    },
    objects: fc
      .record({ replicas: fc.integer({ min: 3, max: 5 }), priority: fc.constantFrom(0, 100) })
      .map(({ replicas, priority }) => [
        quickToMove({ replicas, memory: '100Mi', priority }),
        quickToMove({ name: 'cache', replicas: 2, memory: '150Mi' }, '400Mi'),
        quickToMove({ name: 'modest', replicas: 2, memory: '400Mi' }),
        service('web'),
      ]),
    workload: { kinds: ['drain', 'scale', 'restart-rollout'], least: 0, most: 2 },
    traffic: false,
    faults: { kinds: ['crash-node', 'crash-node', 'crash-process', 'slow-link'], least: 1, most: 2 },
    durationMicros: 180 * SECOND,
    scarce: true,
  }),
  ...NODE_SUITES,
]
