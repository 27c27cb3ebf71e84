/** Suites with StatefulSets. */
import fc, { type Arbitrary } from 'fast-check'
import { SMALL_TOPOLOGY, type Topology, type WorkloadStep } from '../../src/cluster/index.ts'
import type { PodTemplateSpec, StatefulSet } from '../../src/objects/index.ts'
import type { Registry, Suite } from '../../src/trial/scenario/registry.ts'
import { LEAN, SECOND, type SuiteList, suite } from './recipes.ts'
import { STORAGE_KINDS } from './volumes.ts'
import { budget, service, web } from './workloads.ts'

/** Resources that the cluster serves from the beginning, so that drawn faults can target the watches on them. */
const KINDS = ['statefulsets', 'controllerrevisions']
const ALONE: Topology = { ...LEAN, kinds: KINDS }

interface StatefulOptions {
  readonly replicas?: number
  readonly parallel?: boolean
  readonly partition?: number
  readonly maxUnavailable?: number | string
  readonly minReadySeconds?: number
  readonly onDelete?: boolean
  readonly start?: number
  readonly image?: string
  /** The time after which its pods are evicted from an unreachable node. Default: 5 minutes. */
  readonly tolerationSeconds?: number
}

const BROKEN = 'registry.example/db:broken'
/** The image of a program that always exits at once. */
const BROKEN_APP = { [BROKEN]: { exitAfterMicros: SECOND / 10, exitCode: 1 } }

/** A small database. Its headless service is `db`, too. */
export function database(options: StatefulOptions = {}): StatefulSet {
  const {
    replicas = 3,
    parallel = false,
    onDelete = false,
    partition,
    maxUnavailable,
    minReadySeconds,
    start,
  } = options
  const { template } = web({ name: 'db', graceSeconds: 2, ...(options.image === undefined ? {} : options) }).spec
  const rollingUpdate = { partition: partition ?? 0, ...(maxUnavailable === undefined ? {} : { maxUnavailable }) }
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'default' },
    spec: {
      replicas,
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      podManagementPolicy: parallel ? 'Parallel' : 'OrderedReady',
      updateStrategy: onDelete ? { type: 'OnDelete' } : { type: 'RollingUpdate', rollingUpdate },
      ...(minReadySeconds === undefined ? {} : { minReadySeconds }),
      ...(start === undefined ? {} : { ordinals: { start } }),
      template: options.tolerationSeconds === undefined ? template : leavingAfter(template, options.tolerationSeconds),
    },
  }
}

function leavingAfter(template: PodTemplateSpec, tolerationSeconds: number): PodTemplateSpec {
  const tolerations = ['not-ready', 'unreachable'].map((state) => ({
    key: `node.kubernetes.io/${state}`,
    operator: 'Exists' as const,
    effect: 'NoExecute' as const,
    tolerationSeconds,
  }))
  return { ...template, spec: { ...template.spec, tolerations } }
}

/** Each pod gets a disk of its own, which is deleted with the set. */
function withDisks(set: StatefulSet): StatefulSet {
  const data = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  } as const
  const persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete', whenScaled: 'Retain' } as const
  return { ...set, spec: { ...set.spec, volumeClaimTemplates: [data], persistentVolumeClaimRetentionPolicy } }
}

const CONTROLLER_FAULTS = [
  'lagging-cache',
  'slow-consumer',
  'closed-watches',
  'slow-link',
  'crash-process',
  'lost-replies',
] as const

const HEADLESS = service('db', { headless: true })

const ANY_DATABASE = fc.constantFrom<StatefulOptions>(
  {},
  { parallel: true },
  { partition: 2 },
  { partition: 1, parallel: true },
  { onDelete: true },
  { start: 5, partition: 1 },
)

/** StatefulSets whose updates differ from the usual replacement of one pod at a time. */
const NEWER_DATABASE = fc.constantFrom<StatefulOptions>(
  { minReadySeconds: 4 },
  { parallel: true, minReadySeconds: 4 },
  { replicas: 4, maxUnavailable: 2 },
  { replicas: 4, maxUnavailable: '50%', parallel: true },
  { replicas: 4, maxUnavailable: 2, partition: 1 },
)

/** The steps that repair a broken version, some seconds apart. The last one deletes the pod that the update left behind. */
const CORRECTION: Arbitrary<readonly WorkloadStep[]> = fc
  .tuple(fc.integer({ min: 60, max: 90 }), fc.integer({ min: 30, max: 50 }), fc.constantFrom('rollback', 'set-image'))
  .map(([broken, corrected, how]) => {
    const on = { namespace: 'default', deployment: 'db', resource: 'statefulsets' } as const
    const [start, second] = [15 * SECOND, (15 + broken) * SECOND]
    return [
      { id: 'w1', atMicros: start, kind: 'set-image', ...on, image: BROKEN },
      how === 'rollback'
        ? { id: 'w2', atMicros: second, kind: 'rollback', ...on }
        : { id: 'w2', atMicros: second, kind: 'set-image', ...on, image: 'registry.example/db:v3' },
      { id: 'w3', atMicros: second + corrected * SECOND, kind: 'delete-pod', ...on, index: 2 },
    ]
  })

/** A suite whose people always take the same steps. */
function withSteps(
  make: (registry: Registry) => Suite,
  steps: Arbitrary<readonly WorkloadStep[]>,
): (registry: Registry) => Suite {
  return (registry) => {
    const made = make(registry)
    const arbitrary: Suite['arbitrary'] = (options) =>
      fc.tuple(made.arbitrary(options), steps).map(([scenario, workload]) => ({ ...scenario, workload }))
    return { ...made, arbitrary, keepsSteps: true }
  }
}

export const STATEFULSET_SUITES: SuiteList = [
  suite('statefulsets', 'databases with pods that keep their names, scaled, updated in parts, drained and deleted', {
    topology: fc.constantFrom<Topology>(
      ALONE,
      { ...ALONE, nodes: 3 },
      { ...SMALL_TOPOLOGY, kinds: KINDS, kubernetes: '1.36' },
    ),
    objects: ANY_DATABASE.map((options) => [HEADLESS, database(options), budget('db')]),
    workload: {
      kinds: ['scale', 'set-image', 'restart-rollout', 'rollback', 'set-partition', 'delete-pod', 'drain'],
      least: 1,
      most: 5,
    },
    traffic: { everyMicros: SECOND },
    faults: { kinds: [...CONTROLLER_FAULTS, 'crash-node', 'container-crash', 'replaced-node'], least: 1, most: 4 },
    durationMicros: 75 * SECOND,
  }),
  suite('partitioned-statefulsets', 'databases that keep their first pods as they are through an update', {
    topology: ALONE,
    objects: fc
      .constantFrom<StatefulOptions>({ partition: 1 }, { partition: 1, replicas: 2 }, { partition: 2 })
      .map((options) => [database(options)]),
    workload: { kinds: ['set-image', 'delete-pod', 'drain'], least: 3, most: 7 },
    traffic: false,
    faults: { kinds: CONTROLLER_FAULTS, least: 0, most: 2 },
    durationMicros: 90 * SECOND,
  }),
  suite('statefulset-updates', 'databases that update several pods at once, or wait for each to prove itself', {
    topology: { ...ALONE, nodes: 3, kubernetes: '1.37' },
    objects: NEWER_DATABASE.map((options) => [HEADLESS, database(options)]),
    workload: { kinds: ['set-image', 'restart-rollout', 'scale', 'rollback', 'delete-pod'], least: 1, most: 4 },
    traffic: false,
    faults: { kinds: CONTROLLER_FAULTS, least: 1, most: 3 },
    durationMicros: 75 * SECOND,
  }),
  suite('mended-statefulsets', 'databases that never worked until somebody corrects their image', {
    topology: { ...ALONE, kubernetes: '1.37' },
    objects: fc
      .constantFrom<StatefulOptions>({ replicas: 1 }, { replicas: 3 }, { replicas: 3, maxUnavailable: 2 })
      .map((options) => [database({ ...options, parallel: true, image: BROKEN })]),
    apps: BROKEN_APP,
    workload: { kinds: ['set-image'], least: 1, most: 3 },
    traffic: false,
    faults: { kinds: ['slow-link'], least: 0, most: 0 },
    // After this time the program has crashed often enough to count as broken.
    quietStartMicros: 25 * SECOND,
    durationMicros: 60 * SECOND,
  }),
  withSteps(
    suite('stuck-statefulsets', 'an update that breaks a database, and that people take back', {
      topology: ALONE,
      objects: [HEADLESS, database()],
      apps: BROKEN_APP,
      traffic: false,
      faults: { kinds: ['slow-link', 'closed-watches', 'slow-consumer'], least: 0, most: 2 },
      durationMicros: 170 * SECOND,
    }),
    CORRECTION,
  ),
  suite(
    'databases-with-disks',
    'databases whose disks follow them, while controllers, nodes and the storage misbehave',
    {
      topology: { ...ALONE, nodes: 3, zones: 1, kinds: [...KINDS, ...STORAGE_KINDS] },
      objects: fc
        .constantFrom<StatefulOptions>({}, { parallel: true }, { replicas: 2, partition: 1 })
        .map((options) => [HEADLESS, withDisks(database(options))]),
      workload: { kinds: ['set-image', 'scale', 'delete-pod', 'drain'], least: 1, most: 4 },
      traffic: false,
      faults: { kinds: [...CONTROLLER_FAULTS, 'crash-node', 'stuck-disks'], least: 1, most: 3 },
      quietStartMicros: 25 * SECOND,
      durationMicros: 90 * SECOND,
    },
  ),
  suite('silent-databases', 'nodes that fall silent while the containers of a database run on', {
    topology: { ...ALONE, nodes: 3, zones: 3 },
    objects: [HEADLESS, database({ tolerationSeconds: 5 }), budget('db')],
    workload: { kinds: ['delete-pod', 'scale'], least: 0, most: 2 },
    traffic: false,
    faults: { kinds: ['lost-contact', 'crash-process', 'crash-node', 'lagging-cache'], least: 1, most: 3 },
    durationMicros: 150 * SECOND,
  }),
]
