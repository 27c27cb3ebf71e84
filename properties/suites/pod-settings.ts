/** Settings that people add to the template of a pod. A healthy program gets ready with each of them. */
import type { Container, PodSpec, Probe, Volume } from '../../src/objects/index.ts'

export type PodSetting = (spec: PodSpec, labels: Readonly<Record<string, string>>) => Partial<PodSpec>

const HOST = 'kubernetes.io/hostname'
/** A label that people give to every node. A kubelet knows it from the API only. */
export const POOL = 'example.com/pool'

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

function starting(handler: Partial<Probe>): PodSetting {
  return main(() => ({ startupProbe: { ...handler, periodSeconds: 1, failureThreshold: 30 } }))
}

/** Adds a volume, which the first container mounts. */
function mounting(volume: Volume, mount: { readonly readOnly?: boolean; readonly subPath?: string } = {}): PodSetting {
  const { name } = volume
  const mounted = main(({ volumeMounts = [] }) => ({
    volumeMounts: [...volumeMounts, { name, mountPath: `/mnt/${name}`, ...mount }],
  }))
  return (spec, labels) => ({ ...mounted(spec, labels), volumes: [...(spec.volumes ?? []), volume] })
}

/** Adds an init container behind those that the pod has. */
function initializing(container: Container): PodSetting {
  return ({ initContainers = [] }) => ({ initContainers: [...initContainers, container] })
}

const SMALL = { requests: { cpu: '10m', memory: '8Mi' } }
const PREPARE: Container = { name: 'prepare', image: 'registry.example/prepare:v1', resources: SMALL }
const PROXY: Container = { name: 'proxy', image: 'registry.example/proxy:v1', restartPolicy: 'Always' }
const ITEMS = [{ key: 'level', path: 'level.txt' }]
const LISTENS: Probe = { tcpSocket: { port: 15_021 }, periodSeconds: 2 }
const READY: Probe = { httpGet: { path: '/ready', port: 8080 } }

/** For programs that run until they are stopped. */
export const SERVING: readonly PodSetting[] = [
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
  main(() => ({ lifecycle: { postStart: { sleep: { seconds: 1 } } } })),
  main(() => ({ livenessProbe: { ...READY, initialDelaySeconds: 4, timeoutSeconds: 3, periodSeconds: 5 } })),
  main(() => ({ readinessProbe: { ...READY, timeoutSeconds: 3, periodSeconds: 2 } })),
  starting({ tcpSocket: { port: 8080 }, initialDelaySeconds: 2, timeoutSeconds: 2 }),
  starting({ exec: { command: ['cat', '/tmp/started'] }, terminationGracePeriodSeconds: 1 }),
  starting({ grpc: { port: 8080 } }),
]

export const ANY: readonly PodSetting[] = [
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
  () => ({ tolerations: [{ key: 'example.com/maintenance', operator: 'Equal', value: 'now' }] }),
  () => ({ nodeSelector: { [HOST]: 'node-1' } }),
  main(() => ({
    env: [
      { name: 'MODE', value: 'fast' },
      { name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'MEMORY', valueFrom: { resourceFieldRef: { resource: 'requests.memory' } } },
      { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'safe', key: 'token', optional: true } } },
    ],
  })),
  main(() => ({ envFrom: [{ prefix: 'SAFE_', secretRef: { name: 'safe', optional: true } }] })),
  mounting({ name: 'safe', secret: { secretName: 'safe', optional: true, items: ITEMS } }, { readOnly: true }),
  mounting({ name: 'levels', configMap: { name: 'house', optional: true, items: ITEMS } }),
  mounting({ name: 'work', emptyDir: {} }, { subPath: 'today' }),
  mounting({ name: 'host', hostPath: { path: '/var/lib/example', type: 'DirectoryOrCreate' } }),
  mounting({ name: 'share', nfs: { server: 'files.example', path: '/share', readOnly: true } }),
  mounting({
    name: 'bundle',
    projected: {
      sources: [
        { configMap: { name: 'house', optional: true, items: ITEMS } },
        { secret: { name: 'safe', optional: true } },
      ],
    },
  }),
  (_, matchLabels) => ({
    topologySpreadConstraints: [
      {
        ...{ maxSkew: 1, topologyKey: HOST, whenUnsatisfiable: 'ScheduleAnyway', labelSelector: { matchLabels } },
        ...{ matchLabelKeys: ['pod-template-hash'], nodeAffinityPolicy: 'Ignore', nodeTaintsPolicy: 'Honor' },
      },
    ],
  }),
  (_, matchLabels) => ({
    affinity: {
      podAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [
          {
            weight: 100,
            podAffinityTerm: { labelSelector: { matchLabels }, topologyKey: HOST, namespaceSelector: {} },
          },
        ],
      },
    },
  }),
]
