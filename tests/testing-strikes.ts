/** For tests: a small scenario for each kind of fault, with parameters at which it must strike. */
import { service, web } from '../properties/suites/workloads.ts'
import { SMALL_TOPOLOGY } from '../src/cluster/index.ts'
import { SECOND } from '../src/kernel/index.ts'
import type { KubeObject } from '../src/objects/index.ts'
import { type FaultStep, SCENARIO_FORMAT, SCENARIO_VERSION, type Scenario } from '../src/trial/index.ts'

interface PodsSpec {
  readonly template: { readonly spec: { readonly containers: readonly object[] } }
}

export type Strike = Pick<FaultStep, 'parameters'> & { readonly seconds?: number; readonly atSeconds?: number }

/** What each kind is given here. Those without a duration strike once. */
export const STRIKES: Readonly<Record<string, Strike>> = {
  'stuck-disks': { seconds: 15, parameters: { call: 'both' } },
  'stuck-mounts': { seconds: 15, parameters: { node: 'node-1' } },
  'silent-file-server': { seconds: 15, parameters: { server: 'every-server' } },
  partition: { seconds: 6, parameters: { side: ['node-1'], direction: 'both' } },
  'lost-contact': { seconds: 15, parameters: { nodes: ['node-1'] } },
  'slow-link': { seconds: 6, parameters: { side: ['master-0'], extraMicros: 300_000 } },
  'loss-burst': { seconds: 6, parameters: { side: ['master-0'], lossPpm: 300_000 } },
  'duplicate-messages': { seconds: 6, parameters: { side: ['etcd-0'], duplicatePpm: 500_000 } },
  'reorder-messages': { seconds: 6, parameters: { side: ['etcd-0'], reorderPpm: 500_000 } },
  'thin-link': { seconds: 6, parameters: { side: ['node-1'], bytesPerSecond: 5_000 } },
  'crash-process': { seconds: 4, parameters: { process: 'kubelet-1', unsynced: 'lose-unsynced' } },
  'crash-node': { seconds: 8, parameters: { host: 'node-1' } },
  'replaced-node': { seconds: 5, parameters: { node: 'node-1', milliCpu: 2_000 } },
  'node-shutdown': { seconds: 8, parameters: { node: 'node-1' } },
  'spot-interruption': { seconds: 10, parameters: { node: 'node-1', noticeMicros: 5 * SECOND, handler: 'drain' } },
  'out-of-service': { seconds: 10, parameters: { node: 'node-1', afterMicros: 2 * SECOND } },
  // The first election is at about one second.
  'crash-at-vote': { atSeconds: 0, seconds: 5, parameters: { process: 'etcd-0', downMicros: 200_000 } },
  'short-reigns': { seconds: 6, parameters: { reignMicros: 20_000, cutMicros: 3 * SECOND, direction: 'both' } },
  'crash-loop': { seconds: 5, parameters: { process: 'etcd-0', upMicros: SECOND, downMicros: 200_000 } },
  'cut-off-members': { seconds: 6, parameters: { side: ['etcd-1'] } },
  'crash-after-member-change': { seconds: 20, parameters: { nth: 1, downMicros: 2 * SECOND } },
  'crash-after-write': {
    seconds: 15,
    parameters: { component: 'kube-controller-manager', resource: 'pods', nth: 1, downMicros: SECOND },
  },
  'deaf-after-write': {
    seconds: 15,
    parameters: { component: 'kube-controller-manager', resource: 'pods', nth: 1, deafMicros: 5 * SECOND },
  },
  'blind-after-write': {
    seconds: 15,
    parameters: { component: 'kube-controller-manager', resource: 'pods', nth: 1, blindMicros: 5 * SECOND },
  },
  'struck-at-phase': {
    seconds: 15,
    parameters: {
      process: 'controller-manager-0',
      deed: 'kill',
      forMicros: SECOND,
      by: 'apiserver-0',
      fact: 'api-request',
      where: { resource: 'pods', verb: 'create' },
      nth: 1,
    },
  },
  'pause-process': { seconds: 5, parameters: { process: 'scheduler-0' } },
  'clock-skew': { seconds: 10, parameters: { host: 'node-1', skewMicros: 20 * SECOND, driftPpm: 0 } },
  'clock-around-schedule': { seconds: 10, parameters: { host: 'master-0', skewMicros: -3 * 3600 * SECOND } },
  'disk-trouble': { seconds: 8, parameters: { process: 'etcd-0', trouble: 'slow', factor: 50 } },
  'bit-rot': { seconds: 5, parameters: { process: 'etcd-0', damage: 'flipped-bit', placePpm: 500_000, bit: 3 } },
  'lagging-cache': { seconds: 8, parameters: { server: 'apiserver-0', resource: 'pods' } },
  'closed-watches': { parameters: { server: 'apiserver-0' } },
  'broken-cache': { parameters: { server: 'apiserver-0' } },
  'broken-cache-after-write': { seconds: 10, parameters: { server: 'apiserver-0', resource: 'leases', nth: 2 } },
  compaction: { parameters: { server: 'apiserver-0' } },
  'lost-replies': { seconds: 8, parameters: { process: 'kubelet-1' } },
  'failing-requests': { seconds: 8, parameters: { process: 'kubelet-1', everyNth: 1 } },
  'failing-answers': { seconds: 8, parameters: { process: 'kubelet-1', everyNth: 1 } },
  'slow-requests': { seconds: 8, parameters: { process: 'kubelet-1', everyNth: 1, delayMicros: SECOND } },
  'crash-at-sync': { seconds: 8, parameters: { process: 'etcd-0', syncs: 4, downMicros: SECOND } },
  'slow-consumer': { seconds: 8, parameters: { process: 'kube-proxy-1', lagMicros: SECOND } },
  'stalled-watch': { seconds: 8, parameters: { process: 'scheduler-0', resource: 'pods' } },
  'starved-process': { seconds: 10, parameters: { process: 'kube-proxy-1', lagMicros: 4 * SECOND } },
  'container-crash': { parameters: { node: 'node-1', index: 0, exitCode: 1 } },
  'container-prune': { parameters: { node: 'node-1' } },
  'probe-flap': { seconds: 12, parameters: { node: 'node-1', index: 0, probe: 'readiness' } },
  'slow-prestop': { seconds: 20, parameters: { node: 'node-1', extraMicros: 3 * SECOND } },
  'image-pull-failure': { seconds: 10, parameters: { node: 'node-1' } },
  'registry-outage': { seconds: 10, parameters: { registry: 'registry.example', trouble: 'refuses' } },
  'static-pod-file': { seconds: 10, parameters: { host: 'master-0', index: 1, change: 'edited' } },
  'unknown-container': { parameters: { node: 'node-1', index: 0 } },
  'crash-at-create': { seconds: 25, parameters: { node: 'node-1', downMicros: 2 * SECOND } },
  'slow-program': {
    seconds: 10,
    parameters: { namespace: 'default', workload: 'web', requestMicros: 2 * SECOND },
  },
  'missing-metrics': { seconds: 25, parameters: { api: 'metrics.k8s.io' } },
  'stale-metrics': { seconds: 25, parameters: {} },
  'failed-restore': { seconds: 10, parameters: { node: 'node-1', count: 1 } },
}

const AUTOSCALER = {
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'web', namespace: 'default' },
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, minReplicas: 5, maxReplicas: 9 },
} as KubeObject

/** Faults that need another one to have left something behind. */
const BEFORE: Readonly<Record<string, FaultStep>> = {
  'container-prune': {
    id: 'before',
    kind: 'container-crash',
    atMicros: 15 * SECOND,
    durationMicros: 0,
    parameters: { node: 'node-1', index: 0, exitCode: 1 },
  },
}

/** Three pods with a volume each: a disk, or a folder of a file server. */
const files = (volume: unknown): KubeObject => {
  const { spec, ...rest } = web({ name: 'files', replicas: 3 }) as KubeObject & { readonly spec: PodsSpec }
  const { template } = spec
  const containers = template.spec.containers.map((one) => ({
    ...one,
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  }))
  const pod = { ...template.spec, containers, volumes: [{ name: 'data', ...(volume as object) }] }
  return { ...rest, spec: { ...spec, template: { ...template, spec: pod } } } as KubeObject
}
const CLAIMED = files({
  ephemeral: {
    volumeClaimTemplate: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
  },
})
const SHARED = files({ nfs: { server: 'files.example', path: '/' } })
const FILES_GO: Scenario['workload'] = [
  { id: 'w2', atMicros: 18 * SECOND, kind: 'scale', namespace: 'default', deployment: 'files', replicas: 0 },
]

/** Steps that a fault needs to strike at all. */
const STEPS: Readonly<Record<string, Scenario['workload']>> = {
  'crash-after-member-change': [{ id: 'w2', atMicros: 18 * SECOND, kind: 'etcd-member-remove', member: 'etcd-2' }],
  'stuck-disks': FILES_GO,
  'stuck-mounts': FILES_GO,
  'silent-file-server': FILES_GO,
}

/** Objects that a fault needs beside the usual ones. */
const OBJECTS: Readonly<Record<string, readonly KubeObject[]>> = {
  'missing-metrics': [AUTOSCALER],
  'stale-metrics': [AUTOSCALER],
  'stuck-disks': [CLAIMED],
  'stuck-mounts': [CLAIMED],
  'silent-file-server': [SHARED],
}

export function struckBy(kind: string, strike: Strike): Scenario {
  const before = BEFORE[kind]
  const fault: FaultStep = {
    id: 'struck',
    kind,
    atMicros: (strike.atSeconds ?? 16) * SECOND,
    durationMicros: (strike.seconds ?? 0) * SECOND,
    parameters: strike.parameters,
  }
  return {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    name: kind,
    seed: '11',
    topology: kind === 'static-pod-file' ? { ...SMALL_TOPOLOGY, controlPlane: 'static-pods' } : SMALL_TOPOLOGY,
    apps: {},
    objects: [web({ replicas: 5, preStopSeconds: 2 }), service('web'), ...(OBJECTS[kind] ?? [])],
    // New pods on every node, of an image that no node has yet.
    workload: [
      {
        id: 'w1',
        atMicros: 17 * SECOND,
        kind: 'set-image',
        namespace: 'default',
        deployment: 'web',
        image: 'registry.example/web:v2',
      },
      ...(STEPS[kind] ?? []),
    ],
    traffic: [],
    faults: before === undefined ? [fault] : [before, fault],
    durationMicros: 45 * SECOND,
    settleMicros: 150 * SECOND,
    properties: [],
    defects: [],
  }
}
