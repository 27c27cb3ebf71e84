/** The plain model of scheduling rules says on which nodes a pod may run beside others. */
import { expect, test } from 'vitest'
import type { Truth } from '../../src/cluster/index.ts'
import type { Node, Pod, PodSpec } from '../../src/objects/index.ts'
import { rulesAllow } from './rules.ts'

const NODES = ['a', 'b', 'c'].map(
  (name): Node => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { host: name, zone: name === 'c' ? 'west' : 'east' } },
    spec: {},
  }),
)
const truth = {
  list: () => NODES,
  get: (resource: string, name: string) =>
    resource === 'nodes' ? NODES.find(({ metadata }) => metadata.name === name) : undefined,
} as unknown as Truth

function pod(app: string, spec: Partial<PodSpec> = {}): Pod {
  const metadata = { name: app, namespace: 'default', labels: { app } }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: app, image: app }], ...spec } }
}

const term = (app: string, topologyKey: string) => ({ topologyKey, labelSelector: { matchLabels: { app } } })
const required = (app: string, key: string) => ({ requiredDuringSchedulingIgnoredDuringExecution: [term(app, key)] })
const port = (protocol: 'TCP' | 'UDP') => ({
  containers: [{ name: 'main', image: 'main', ports: [{ containerPort: 80, hostPort: 80, protocol }] }],
})
const spread = {
  topologySpreadConstraints: [{ ...term('web', 'zone'), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
} as const

test.each<{ rule: string; asks: Partial<PodSpec>; onA: Pod; nodes: string }>([
  { rule: 'a host port that is taken', asks: port('TCP'), onA: pod('db', port('TCP')), nodes: 'bc' },
  { rule: 'a host port of another protocol', asks: port('UDP'), onA: pod('db', port('TCP')), nodes: 'abc' },
  {
    rule: 'its anti-affinity',
    asks: { affinity: { podAntiAffinity: required('db', 'zone') } },
    onA: pod('db'),
    nodes: 'c',
  },
  {
    rule: 'the anti-affinity of another pod',
    asks: {},
    onA: pod('db', { affinity: { podAntiAffinity: required('web', 'host') } }),
    nodes: 'bc',
  },
  { rule: 'its affinity', asks: { affinity: { podAffinity: required('db', 'zone') } }, onA: pod('db'), nodes: 'ab' },
  {
    rule: 'an affinity to nobody',
    asks: { affinity: { podAffinity: required('cache', 'zone') } },
    onA: pod('db'),
    nodes: '',
  },
  {
    rule: 'an affinity to itself',
    asks: { affinity: { podAffinity: required('web', 'zone') } },
    onA: pod('db'),
    nodes: 'abc',
  },
  { rule: 'its spread', asks: spread, onA: pod('web'), nodes: 'c' },
  {
    rule: 'a claim that is missing',
    asks: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    onA: pod('db'),
    nodes: '',
  },
])('$rule leaves a pod the nodes "$nodes"', ({ asks, onA, nodes }) => {
  const placed = [{ ...onA, spec: { ...onA.spec, nodeName: 'a' } }]
  const open = NODES.filter((node) => rulesAllow(truth, pod('web', asks), node, placed))
  expect(open.map(({ metadata }) => metadata.name).join('')).toBe(nodes)
})
