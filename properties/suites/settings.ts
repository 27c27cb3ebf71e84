/**
 * Settings that people add to objects, one at a time: each has an effect in the simulation and lets a healthy program get ready. Suites
 * draw a few for the objects that they run, so that every combination may come up.
 */
import { mergePatch } from '../../src/apiserver/merge-patch.ts'
import { namesOf, type WorkloadStep } from '../../src/cluster/index.ts'
import {
  type Kind,
  type KubeObject,
  type PodTemplateSpec,
  resourceOfKind,
  validateCreate,
} from '../../src/objects/index.ts'
import type { Dice, Scenario } from '../../src/trial/index.ts'
import { ANY, POOL, SERVING } from './pod-settings.ts'
import { SECOND } from './recipes.ts'

/** A named release refuses more than a cluster without one. */
const STRICTEST = '1.37'
/** Nodes have registered by then. */
const REGISTERED_MICROS = 6 * SECOND

const AMOUNTS = { min: { cpu: '5m' }, defaultRequest: { cpu: '20m' }, default: { cpu: '500m' }, max: { cpu: '1' } }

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
    // Trials begin at half past five there.
    { spec: { timeZone: 'Asia/Kolkata', schedule: '* 5,6 * * *' } },
    { spec: { jobTemplate: { spec: { parallelism: 2, completions: 2, completionMode: 'Indexed' } } } },
    { spec: { jobTemplate: { spec: { activeDeadlineSeconds: 3, podReplacementPolicy: 'Failed' } } } },
    { spec: { jobTemplate: { spec: { ttlSecondsAfterFinished: 3 } } } },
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
  LimitRange: [{ spec: { limits: [{ type: 'Container', ...AMOUNTS }] } }],
  ConfigMap: [{ data: { level: 'debug' } }],
  PersistentVolumeClaim: [{ metadata: { labels: { backup: 'daily' } } }],
  HorizontalPodAutoscaler: [
    { spec: { minReplicas: 3 } },
    { spec: { behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } } },
    { spec: { behavior: { scaleUp: { policies: [{ type: 'Pods', value: 1, periodSeconds: 15 }] } } } },
    { spec: { behavior: { scaleDown: { selectPolicy: 'Disabled' } } } },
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
