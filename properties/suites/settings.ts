/**
 * Settings that people add to objects, one at a time: each has an effect in the simulation and lets a healthy program get ready. Suites
 * draw a few for the objects that they run, so that every combination may come up.
 */
import { mergePatch } from '../../src/apiserver/merge-patch.ts'
import { namesOf, type WorkloadStep } from '../../src/cluster/index.ts'
import {
  type Container,
  type Kind,
  type KubeObject,
  type PodSpec,
  type PodTemplateSpec,
  type Probe,
  resourceOfKind,
  validateCreate,
} from '../../src/objects/index.ts'
import type { Dice, Scenario } from '../../src/trial/index.ts'
import { SECOND } from './recipes.ts'

type PodSetting = (spec: PodSpec, labels: Readonly<Record<string, string>>) => Partial<PodSpec>

/** A named release refuses more than a cluster without one. */
const STRICTEST = '1.37'
const HOST = 'kubernetes.io/hostname'
/** A label that people give to every node. A kubelet knows it from the API only. */
const POOL = 'example.com/pool'
/** Nodes have registered by then. */
const REGISTERED_MICROS = 6 * SECOND

/** Changes the first container. */
function main(change: (container: Container) => Partial<Container>): PodSetting {
  return ({ containers: [first, ...others] }) =>
    first === undefined ? {} : { containers: [{ ...first, ...change(first) }, ...others] }
}

/** The probes that the container has, asked in another way. */
function probing(handler: Partial<Probe>): PodSetting {
  const other = (probe: Probe | undefined) => {
    if (probe === undefined) return undefined
    const { httpGet: _http, tcpSocket: _tcp, exec: _exec, grpc: _grpc, ...times } = probe
    return { ...times, ...handler }
  }
  return main(({ readinessProbe, livenessProbe }) => ({
    ...(readinessProbe && { readinessProbe: other(readinessProbe) }),
    ...(livenessProbe && { livenessProbe: other(livenessProbe) }),
  }))
}

/** Adds an init container behind those that the pod has. */
function initializing(container: Container): PodSetting {
  return ({ initContainers = [] }) => ({ initContainers: [...initContainers, container] })
}

const SMALL = { requests: { cpu: '10m', memory: '8Mi' } }
const PREPARE: Container = { name: 'prepare', image: 'registry.example/prepare:v1', resources: SMALL }
const PROXY: Container = { name: 'proxy', image: 'registry.example/proxy:v1', restartPolicy: 'Always' }
const LISTENS: Probe = { tcpSocket: { port: 15_021 }, periodSeconds: 2 }
const READY: Probe = { httpGet: { path: '/ready', port: 8080 } }

/** For programs that run until they are stopped. */
const SERVING: readonly PodSetting[] = [
  ({ containers }) => ({
    containers: [...containers, { name: 'logs', image: 'registry.example/logs:v1', resources: SMALL }],
  }),
  probing({ tcpSocket: { port: 8080 } }),
  probing({ exec: { command: ['cat', '/tmp/ready'] } }),
  probing({ grpc: { port: 8080 } }),
  main(() => ({ readinessProbe: { ...READY, initialDelaySeconds: 5, periodSeconds: 3, successThreshold: 2 } })),
  main(() => ({
    livenessProbe: { ...READY, periodSeconds: 2, failureThreshold: 2, terminationGracePeriodSeconds: 1 },
  })),
  main(() => ({ startupProbe: { ...READY, periodSeconds: 1, failureThreshold: 30 } })),
  main(() => ({ lifecycle: { postStart: { exec: { command: ['sleep', '2'] } } } })),
  main(() => ({ lifecycle: { preStop: { exec: { command: ['sleep', '3'] } } } })),
  main(() => ({ lifecycle: { preStop: { httpGet: { path: '/stop', port: 8080 } } } })),
]

const ANY: readonly PodSetting[] = [
  main(({ resources }) => ({ resources: { ...resources, limits: resources?.requests } })),
  main(() => ({
    env: [{ name: 'HOUSE', valueFrom: { configMapKeyRef: { name: 'house', key: 'level', optional: true } } }],
  })),
  main(() => ({ envFrom: [{ configMapRef: { name: 'house', optional: true } }] })),
  () => ({ terminationGracePeriodSeconds: 0 }),
  () => ({ terminationGracePeriodSeconds: 15 }),
  () => ({ shareProcessNamespace: true }),
  () => ({ nodeSelector: { 'kubernetes.io/os': 'linux' } }),
  ({ volumes = [] }) => ({ volumes: [...volumes, { name: 'cache', emptyDir: {} }] }),
  () => ({ nodeSelector: { [POOL]: 'general' } }),
  ({ volumes = [] }) => ({ volumes: [...volumes, { name: 'house', configMap: { name: 'house', optional: true } }] }),
  main(() => ({ imagePullPolicy: 'Always' })),
  initializing(PREPARE),
  initializing({ ...PREPARE, name: 'migrate' }),
  initializing({ ...PROXY, startupProbe: { ...LISTENS, failureThreshold: 10 } }),
  initializing({ ...PROXY, readinessProbe: LISTENS, livenessProbe: LISTENS }),
  (_, matchLabels) => ({
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey: HOST, whenUnsatisfiable: 'ScheduleAnyway', labelSelector: { matchLabels } },
    ],
  }),
  () => ({
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: HOST, operator: 'NotIn', values: ['node-0'] }] }],
        },
      },
    },
  }),
  () => ({
    affinity: {
      nodeAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 10, preference: { matchExpressions: [{ key: HOST, operator: 'In', values: ['node-1'] }] } },
        ],
      },
    },
  }),
  (_, matchLabels) => ({
    affinity: {
      podAntiAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 50, podAffinityTerm: { labelSelector: { matchLabels }, topologyKey: HOST } },
        ],
      },
    },
  }),
  () => ({
    tolerations: [
      { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
      { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
    ],
  }),
  () => ({
    tolerations: [{ key: 'example.com/maintenance', operator: 'Exists', tolerationSeconds: 4, effect: 'NoExecute' }],
  }),
  () => ({
    tolerations: [
      { key: 'example.com/dedicated', operator: 'Exists' },
      { key: 'example.com/maintenance', operator: 'Exists', tolerationSeconds: 10, effect: 'NoExecute' },
    ],
  }),
]

/** Settings that only certain kinds have, as merge patches by kind. */
const OTHERS: Readonly<Record<string, readonly object[]>> = {
  Deployment: [
    { spec: { minReadySeconds: 3 } },
    { spec: { replicas: 1 } },
    { spec: { progressDeadlineSeconds: 10 } },
    { spec: { revisionHistoryLimit: 0 } },
    { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } },
    { spec: { strategy: { rollingUpdate: { maxSurge: '100%', maxUnavailable: 0 } } } },
    { spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: '50%' } } } },
  ],
  ReplicaSet: [{ spec: { minReadySeconds: 3 } }],
  ReplicationController: [{ spec: { minReadySeconds: 3 } }],
  DaemonSet: [
    { spec: { minReadySeconds: 3 } },
    { spec: { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } } },
    { spec: { updateStrategy: { rollingUpdate: { maxUnavailable: '100%' } } } },
    { spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } },
    { spec: { revisionHistoryLimit: 0 } },
    { spec: { template: { spec: { nodeSelector: { tier: 'blue' } } } } },
  ],
  StatefulSet: [
    { spec: { minReadySeconds: 3 } },
    { spec: { podManagementPolicy: 'Parallel' } },
    { spec: { replicas: 3 } },
    { spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } },
    { spec: { ordinals: { start: 3 } } },
    { spec: { updateStrategy: { rollingUpdate: { partition: 1 } } } },
    { spec: { revisionHistoryLimit: 0 } },
  ],
  Job: [
    { spec: { ttlSecondsAfterFinished: 3 } },
    { spec: { podReplacementPolicy: 'Failed' } },
    { spec: { backoffLimit: 0 } },
    { spec: { activeDeadlineSeconds: 20 } },
    { spec: { suspend: true } },
    { spec: { parallelism: 1 } },
    { spec: { parallelism: 4 } },
    { spec: { podFailurePolicy: { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] } } },
  ],
  CronJob: [
    { spec: { concurrencyPolicy: 'Replace' } },
    { spec: { concurrencyPolicy: 'Allow' } },
    { spec: { jobTemplate: { metadata: { labels: { track: 'stable' } } } } },
    { spec: { successfulJobsHistoryLimit: 0 } },
    { spec: { startingDeadlineSeconds: 20 } },
    { spec: { timeZone: 'Asia/Kolkata' } },
    { spec: { suspend: true } },
  ],
  Service: [
    { spec: { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 10 } } } },
    { spec: { publishNotReadyAddresses: true } },
    { spec: { internalTrafficPolicy: 'Local' } },
    { spec: { type: 'NodePort' } },
    { spec: { type: 'NodePort', externalTrafficPolicy: 'Local' } },
    { spec: { trafficDistribution: 'PreferClose' } },
    { spec: { ports: [{ name: 'http', port: 81, targetPort: 8080 }] } },
    { spec: { selector: { track: 'stable' } } },
  ],
  PodDisruptionBudget: [
    { spec: { maxUnavailable: null, minAvailable: 1 } },
    { spec: { maxUnavailable: '50%' } },
    { spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } },
    { spec: { selector: { matchLabels: { track: 'stable' } } } },
  ],
  ResourceQuota: [{ spec: { hard: { pods: '9' } } }],
  ConfigMap: [{ data: { level: 'debug' } }],
  PersistentVolumeClaim: [{ metadata: { labels: { backup: 'daily' } } }],
  HorizontalPodAutoscaler: [
    { spec: { minReplicas: 3 } },
    { spec: { behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } } },
    { spec: { behavior: { scaleUp: { policies: [{ type: 'Pods', value: 1, periodSeconds: 15 }] } } } },
  ],
}

/** Labels and annotations of the pods. */
const MARKS: readonly object[] = [
  { labels: { track: 'stable' } },
  { annotations: { 'example.com/checksum': 'c0ffee' } },
].map((metadata) => ({ spec: { template: { metadata } } }))

interface Template extends KubeObject {
  readonly spec: { readonly template: PodTemplateSpec }
}

/** The object with up to `most` further settings that the API takes beside those that it has. */
export function varied(object: KubeObject, most: number, dice: Dice): KubeObject {
  const kind = resourceOfKind(object.apiVersion, object.kind)
  let result = object
  for (let left = dice.integer(0, most); left > 0 && kind !== undefined; left--) {
    const settings = settingsOf(result)
    if (settings.length === 0) break
    // The settings of the kind itself are few beside those of pods, and come as often.
    const own = OTHERS[result.kind]?.length ?? 0
    const next = dice.pick(own > 0 && dice.chance(1, 3) ? settings.slice(0, own) : settings)()
    if (validateCreate(kind as Kind, kind.defaults?.(next) ?? next, STRICTEST).length === 0) result = next
  }
  return result
}

/** Every setting that the object can get, as the object that has it. */
export function settingsOf(object: KubeObject): readonly (() => KubeObject)[] {
  const template = (object as Partial<Template>).spec?.template
  const patches = [...(OTHERS[object.kind] ?? []), ...(template === undefined ? [] : MARKS)]
  const others = patches.map((patch) => () => mergePatch(object, patch) as KubeObject)
  if (template === undefined) return others
  const endsByItself = object.kind === 'Job'
  const pods = [...ANY, ...(endsByItself ? [] : SERVING)].map((setting) => () => {
    const spec = { ...template.spec, ...setting(template.spec, template.metadata?.labels ?? {}) }
    return { ...object, spec: { ...(object as Template).spec, template: { ...template, spec } } } as KubeObject
  })
  return [...others, ...pods]
}

/** The scenario with steps that label its nodes, if any of its pods ask for that label. */
export function withLabelledNodes(scenario: Scenario): Scenario {
  const { objects, workload, topology } = scenario
  if (!JSON.stringify([objects, workload]).includes(POOL)) return scenario
  const patch = { metadata: { labels: { [POOL]: 'general' } } }
  const labelling = namesOf(topology).nodes.map((name, index): WorkloadStep => {
    const atMicros = Math.min(REGISTERED_MICROS, workload[0]?.atMicros ?? 0)
    return { id: `l${index + 1}`, atMicros, kind: 'patch', resource: 'nodes', name, patch }
  })
  return { ...scenario, workload: [...labelling, ...workload] }
}
