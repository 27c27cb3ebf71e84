/**
 * Groups of objects that belong together, as a team deploys them: what runs pods, and all that these pods, their controllers and their
 * clients depend on. Between them the groups have every kind that a component acts on.
 */
import { exampleDefinition, membersOf } from '../../src/objects/custom/example.ts'
import type { Container, Deployment, Job, JobSpec, KubeObject, PodSpec, StatefulSet } from '../../src/objects/index.ts'
import { daemon, replicationController } from './daemonsets.ts'
import { cronJob, job } from './jobs.ts'
import { database } from './statefulsets.ts'
import { batch, budget, configMap, service, web } from './workloads.ts'

function plain(apiVersion: string, kind: string, name: string, parts: object, namespace?: string): KubeObject {
  const metadata = { name, ...(namespace === undefined ? {} : { namespace }) }
  return { apiVersion, kind, metadata, ...parts } as KubeObject
}

/** The object in another namespace. */
function movedTo(namespace: string, object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, namespace } }
}

function withPodSpec<T extends Deployment | StatefulSet>(workload: T, change: (spec: PodSpec) => Partial<PodSpec>): T {
  const { template } = workload.spec
  return {
    ...workload,
    spec: { ...workload.spec, template: { ...template, spec: { ...template.spec, ...change(template.spec) } } },
  }
}

const DISKS = plain('storage.k8s.io/v1', 'StorageClass', 'disks', {
  provisioner: 'ebs.csi.aws.com',
  volumeBindingMode: 'WaitForFirstConsumer',
})
const CLAIM_SPEC = {
  accessModes: ['ReadWriteOnce'],
  storageClassName: 'disks',
  resources: { requests: { storage: '1Gi' } },
} as const

/** A front end that reads its settings and a password, and runs under an account of its own. */
const FRONT: readonly KubeObject[] = [
  configMap('settings'),
  plain('v1', 'Secret', 'password', { data: { password: 'cGFzcw==' } }, 'default'),
  plain('v1', 'ServiceAccount', 'front', {}, 'default'),
  withPodSpec(web({ replicas: 3, cpu: '50m', graceSeconds: 4, preStopSeconds: 2 }), ({ containers }) => ({
    serviceAccountName: 'front',
    containers: containers.map((container) => ({
      ...container,
      env: [{ name: 'LEVEL', valueFrom: { configMapKeyRef: { name: 'settings', key: 'level' } } }],
    })),
    volumes: [{ name: 'password', secret: { secretName: 'password' } }],
  })),
  service('web'),
  budget('web'),
]

/** A front end that grows with its load. */
const SCALED: readonly KubeObject[] = [
  web({ name: 'api', replicas: 2, cpu: '50m', graceSeconds: 2 }),
  service('api', { type: 'NodePort' }),
  plain(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'api',
    {
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'api' },
        minReplicas: 2,
        maxReplicas: 4,
        metrics: [
          { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
        ],
      },
    },
    'default',
  ),
]

/**
 * A database with a disk for each pod. The disks stay when it gets smaller: with `whenScaled: Delete`, a set that grows again while a claim
 * is being deleted waits for the next change of anything that belongs to it, since claims wake no StatefulSet, upstream neither.
 */
function stored(whenDeleted: 'Delete' | 'Retain'): readonly KubeObject[] {
  const set = database({ replicas: 2 })
  const data = { metadata: { name: 'data' }, spec: CLAIM_SPEC }
  const persistentVolumeClaimRetentionPolicy = { whenDeleted, whenScaled: 'Retain' }
  return [
    DISKS,
    service('db', { headless: true }),
    {
      ...set,
      spec: { ...set.spec, volumeClaimTemplates: [data], persistentVolumeClaimRetentionPolicy },
    } as StatefulSet,
    budget('db'),
  ]
}

/** A single pod with a disk that outlives it, and one with a disk that goes with it. */
const DISK_OWNERS: readonly KubeObject[] = [
  DISKS,
  plain('v1', 'PersistentVolumeClaim', 'ledger', { spec: CLAIM_SPEC }, 'default'),
  withPodSpec(web({ name: 'bank', replicas: 1, cpu: '50m', maxSurge: 0, maxUnavailable: 1, graceSeconds: 4 }), () => ({
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'ledger' } }],
  })),
  withPodSpec(web({ name: 'press', replicas: 1, cpu: '50m', graceSeconds: 2 }), () => ({
    volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: CLAIM_SPEC } } }],
  })),
]

const SHARED_CLAIM = { ...CLAIM_SPEC, accessModes: ['ReadWriteMany'], storageClassName: '' } as const

/** A folder of a file server, which is emptied for the next claim. */
function share(name: string, more: object): KubeObject {
  const nfs = { server: 'files.example', path: `/${name}` }
  const spec = {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteMany'],
    persistentVolumeReclaimPolicy: 'Recycle',
  }
  return plain('v1', 'PersistentVolume', name, { spec: { ...spec, nfs, ...more } })
}

/** A volume that an administrator made, for one claim by name. */
const SHELF: readonly KubeObject[] = [
  plain('storage.k8s.io/v1', 'StorageClass', 'shelves', {
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'Immediate',
  }),
  share('shelf', { storageClassName: 'shelves' }),
  plain(
    'v1',
    'PersistentVolumeClaim',
    'uploads',
    { spec: { ...SHARED_CLAIM, storageClassName: 'shelves' } },
    'default',
  ),
  withPodSpec(web({ name: 'intake', replicas: 2, cpu: '50m', graceSeconds: 2 }), () => ({
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'uploads' } }],
  })),
]

/** A volume that names its claim, and a claim that names its volume. */
const RESERVED: readonly KubeObject[] = [
  share('left', { claimRef: { namespace: 'default', name: 'minutes' } }),
  share('right', { storageClassName: 'by-name' }),
  plain('v1', 'PersistentVolumeClaim', 'minutes', { spec: SHARED_CLAIM }, 'default'),
  plain(
    'v1',
    'PersistentVolumeClaim',
    'drafts',
    { spec: { ...SHARED_CLAIM, storageClassName: 'by-name', volumeName: 'right' } },
    'default',
  ),
  withPodSpec(web({ name: 'office', replicas: 1, cpu: '50m', graceSeconds: 2 }), () => ({
    volumes: ['minutes', 'drafts'].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  })),
]

const AGENTS: readonly KubeObject[] = [
  plain('scheduling.k8s.io/v1', 'PriorityClass', 'agents', { value: 1000 }),
  (() => {
    const set = daemon()
    const { template } = set.spec
    return {
      ...set,
      spec: { ...set.spec, template: { ...template, spec: { ...template.spec, priorityClassName: 'agents' } } },
    }
  })(),
]

/** A team with a namespace of its own, and rules for what may run there. */
const TEAM: readonly KubeObject[] = [
  plain('v1', 'Namespace', 'shop', {}),
  plain('v1', 'ResourceQuota', 'team', { spec: { hard: { pods: '6', 'requests.cpu': '1' } } }, 'shop'),
  plain(
    'v1',
    'LimitRange',
    'team',
    { spec: { limits: [{ type: 'Container', defaultRequest: { cpu: '20m' } }] } },
    'shop',
  ),
  movedTo('shop', configMap('prices')),
  movedTo('shop', web({ name: 'shop', replicas: 2, cpu: '50m', graceSeconds: 2, maxUnavailable: 1 })),
  movedTo('shop', service('shop')),
  movedTo('shop', job('stocktaking', { completions: 4, parallelism: 2 })),
]

/** Workloads of the older kind, and pods that belong to nothing. */
const OLD: readonly KubeObject[] = [
  replicationController('old', 2),
  service('old'),
  plain(
    'apps/v1',
    'ReplicaSet',
    'bare',
    (() => {
      const { template } = web({ name: 'bare', cpu: '50m', graceSeconds: 2 }).spec
      return { spec: { replicas: 2, selector: { matchLabels: { app: 'bare' } }, template } }
    })(),
    'default',
  ),
  batch('once', '50m'),
]

const RUNS: readonly KubeObject[] = [
  job('counted', { completions: 8, parallelism: 2 }),
  job('indexed', { completions: 6, parallelism: 3, completionMode: 'Indexed', backoffLimitPerIndex: 2 }),
  cronJob('every-minute', { concurrencyPolicy: 'Forbid' }),
]

/** A Service that leads outside of the cluster, to an address that people wrote down. */
const OUTSIDE: readonly KubeObject[] = [
  plain('v1', 'Service', 'mainframe', { spec: { ports: [{ name: 'http', port: 80 }] } }, 'default'),
  plain(
    'v1',
    'Endpoints',
    'mainframe',
    { subsets: [{ addresses: [{ ip: '192.0.2.17' }], ports: [{ name: 'http', port: 80 }] }] },
    'default',
  ),
]

const SIZE = { type: 'integer', minimum: 0, default: 1 } as const
const OWN_KIND: readonly KubeObject[] = [
  exampleDefinition('Buoy', membersOf({ spec: membersOf({ size: SIZE }) })),
  plain('example.com/v1', 'Buoy', 'red', { spec: { size: 2 } }, 'default'),
]

/** Jobs whose program fails, each with another way to count that. */
const FAILURES: readonly KubeObject[] = [
  failing('retried', 'Never', { backoffLimit: 1 }),
  failing('restarted', 'OnFailure', { backoffLimit: 1 }),
  failing('judged', 'Never', {
    podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }] },
  }),
]

const INDEXES = { completionMode: 'Indexed', completions: 3, parallelism: 2, backoffLimit: 20 } as const
const OTHER_CODES = { containerName: 'batch', operator: 'NotIn', values: [1, 2] } as const

/** Jobs that end by what becomes of their indexes. */
const INDEX_RULES: readonly KubeObject[] = [
  failing('each-twice', 'Never', { ...INDEXES, backoffLimitPerIndex: 1, maxFailedIndexes: 1 }),
  failing('each-once', 'Never', {
    ...INDEXES,
    backoffLimitPerIndex: 1,
    podFailurePolicy: { rules: [{ action: 'FailIndex', onExitCodes: OTHER_CODES }] },
  }),
  job('enough', { ...INDEXES, completions: 8, successPolicy: { rules: [{ succeededIndexes: '0,2-3' }] } }),
]

function failing(name: string, restartPolicy: 'Never' | 'OnFailure', parts: Partial<JobSpec>): Job {
  const made = job(name, parts)
  const { spec } = made.spec.template
  const containers = spec.containers.map((one) => ({ ...one, image: 'registry.example/failing:v1' }))
  return { ...made, spec: { ...made.spec, template: { spec: { ...spec, restartPolicy, containers } } } }
}

/** A Service of each type in front of the same pods. */
const EXPOSED: readonly KubeObject[] = [
  web({ name: 'gate', replicas: 3, cpu: '50m', graceSeconds: 6, livenessSeconds: 3 }),
  service('gate', { name: 'gate-udp', udp: true }),
  service('gate', { name: 'gate-local', type: 'NodePort', local: true }),
  service('gate', { name: 'gate-direct', headless: true }),
]

const SOLO = { matchLabels: { app: 'solo' } }
const BY_HOST = { topologyKey: 'kubernetes.io/hostname', labelSelector: SOLO }

/** Pods of which a node takes one only, so that further ones wait until another has left. */
function scarce(rule: (spec: PodSpec) => Partial<PodSpec>): KubeObject {
  return withPodSpec(web({ name: 'solo', replicas: 2, cpu: '50m', graceSeconds: 4, maxUnavailable: 1 }), rule)
}

function inMain(parts: Partial<Container>): (spec: PodSpec) => Partial<PodSpec> {
  return ({ containers }) => ({ containers: containers.map((container) => ({ ...container, ...parts })) })
}

const LARGE = inMain({ resources: { requests: { cpu: '2100m', memory: '64Mi' } } })

const TIGHT: readonly (readonly KubeObject[])[] = [
  [scarce(inMain({ ports: [{ name: 'http', containerPort: 8080, hostPort: 8080 }] }))],
  [
    scarce(() => ({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [BY_HOST] } } })),
    withPodSpec(web({ name: 'escort', replicas: 1, cpu: '50m', graceSeconds: 2 }), () => ({
      affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [BY_HOST] } },
    })),
  ],
  [scarce(() => ({ topologySpreadConstraints: [{ ...BY_HOST, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] }))],
  [
    plain('scheduling.k8s.io/v1', 'PriorityClass', 'urgent', { value: 500 }),
    scarce(LARGE),
    withPodSpec(web({ name: 'urgent', replicas: 0, graceSeconds: 2, maxUnavailable: 1 }), (spec) => ({
      ...LARGE(spec),
      priorityClassName: 'urgent',
    })),
  ],
]

/** The groups that end alike however fast the components are. */
export const CALM_GROUPS: readonly (readonly KubeObject[])[] = [
  FRONT,
  stored('Delete'),
  stored('Retain'),
  DISK_OWNERS,
  SHELF,
  AGENTS,
  TEAM,
  OLD,
  OUTSIDE,
  EXPOSED,
  RUNS.filter(({ kind }) => kind === 'Job'),
]

export const GROUPS: readonly (readonly KubeObject[])[] = [
  ...CALM_GROUPS,
  SCALED,
  RUNS,
  FAILURES,
  INDEX_RULES,
  RESERVED,
  OWN_KIND,
  ...TIGHT,
  AGENTS,
]
