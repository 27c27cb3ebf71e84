/** Settings of workloads that only show over time: minReadySeconds and revisionHistoryLimit. */
import { EPOCH_UNIX_MICROS, type Micros } from '../../src/kernel/index.ts'
import { parseTime } from '../../src/objects/base/time.ts'
import {
  type Deployment,
  isConditionTrue,
  isPodReady,
  type KubeObject,
  keyOf,
  type Pod,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { controllerOf } from '../statuses/counts.ts'
import { subjectOf } from '../system/blocked.ts'

const REVISION = 'deployment.kubernetes.io/revision'
/** Times in conditions are whole seconds. */
const ROUNDING_MICROS: Micros = 1_100_000

/** The workloads that have pods of their own, with the member of the status that counts the available ones. */
const COUNTS = [
  ['replicasets', 'availableReplicas'],
  ['replicationcontrollers', 'availableReplicas'],
  ['statefulsets', 'availableReplicas'],
  ['daemonsets', 'numberAvailable'],
] as const

interface Counting extends KubeObject {
  readonly spec: { readonly minReadySeconds?: number }
  readonly status?: Readonly<Partial<Record<(typeof COUNTS)[number][1] | 'readyReplicas' | 'numberReady', number>>>
}

export const availableIsProven: PropertyDefinition = {
  id: 'available-pods-have-proven-themselves',
  mode: 'always',
  claim: 'a workload counts a pod as available only after it has been ready for minReadySeconds',
  except: 'while the cluster is disturbed, and after clocks were wrong',
  source: 'documentation "Deployments", minReadySeconds; kubernetes pkg/api/v1/pod (IsPodAvailable)',
  trigger: 'a workload with minReadySeconds reported available pods',
  catches: ['planted-no-patience'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    /** By uid of the workloads: the least that each has ever asked for. */
    const least = new Map<string, number>()
    /** An old ReplicaSet that another Deployment adopts keeps the setting of its first one. */
    const leastOfOwners = new Map<string, number>()
    truth.onChange('deployments', ({ current }) => {
      const { uid = '' } = current?.metadata ?? {}
      const asked = (current as Deployment | undefined)?.spec.minReadySeconds ?? 0
      least.set(uid, Math.min(asked, least.get(uid) ?? asked))
    })
    for (const [resource, count] of COUNTS)
      truth.onChange(resource, ({ current, previous }) => {
        const [set, before] = [current, previous] as (Counting | undefined)[]
        if (set === undefined) return
        const { uid = '' } = set.metadata
        const own = Math.min(set.spec.minReadySeconds ?? 0, least.get(uid) ?? Number.POSITIVE_INFINITY)
        least.set(uid, own)
        const asked = least.get(controllerOf(set) ?? '') ?? own
        const minReadySeconds = Math.min(asked, leastOfOwners.get(uid) ?? asked)
        leastOfOwners.set(uid, minReadySeconds)
        const available = set.status?.[count] ?? 0
        if (minReadySeconds === 0 || available <= (before?.status?.[count] ?? 0)) return
        // A controller whose cache lags may count pods that are no longer ready.
        if (calm.wereClocksSet || calm.clocksWereDisturbed() || calm.disturbedSince(kernel.now)) return
        report.reached()
        const limit = EPOCH_UNIX_MICROS + kernel.now - minReadySeconds * 1_000_000 + ROUNDING_MICROS
        const pods = [...truth.list('pods')].filter((pod) => controllerOf(pod) === uid && isPodReady(pod))
        const { length: proven } = pods.filter((pod) => readySince(pod) <= limit)
        const ready = set.status?.[count === 'numberAvailable' ? 'numberReady' : 'readyReplicas'] ?? 0
        // The status may still count ready pods that have gone.
        if (available <= proven + Math.max(0, ready - pods.length)) return
        report.fail({
          subject: subjectOf(set),
          shape: 'too-early',
          message: `${subjectOf(set)} calls ${available} pods available, and ${proven} have been ready for ${minReadySeconds} s`,
        })
      })
    return {}
  },
}

function readySince({ status }: Pod): Micros {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return ready?.lastTransitionTime === undefined ? 0 : parseTime(ready.lastTransitionTime)
}

export const oldSetsGo: PropertyDefinition = {
  id: 'old-replicasets-go',
  mode: 'always',
  claim: 'after all faults have healed, a Deployment keeps at most revisionHistoryLimit old ReplicaSets',
  except: 'while its rollout is not complete, and if etcd can no longer serve the API servers',
  source: 'documentation "Deployments", "Clean up Policy"; kubernetes pkg/controller/deployment (cleanupDeployment)',
  trigger: 'a Deployment had been updated',
  catches: ['planted-endless-history'],
  monitor(cluster, report) {
    const { truth } = cluster
    return {
      onEnd() {
        for (const deployment of truth.list('deployments')) {
          const { revisionHistoryLimit: limit = 10, paused } = deployment.spec
          const sets = [...truth.list('replicasets')].filter(({ metadata }) =>
            metadata.ownerReferences?.some(({ uid }) => uid === deployment.metadata.uid),
          )
          const old = sets.filter(
            ({ spec, status, metadata }) =>
              spec.replicas === 0 &&
              (status?.replicas ?? 0) === 0 &&
              metadata.deletionTimestamp === undefined &&
              metadata.annotations?.[REVISION] !== deployment.metadata.annotations?.[REVISION],
          )
          if (Number(deployment.metadata.annotations?.[REVISION] ?? 0) < 2 || paused === true) continue
          if (!isConditionTrue(deployment.status?.conditions, 'Available')) continue
          report.reached()
          if (old.length <= limit || !etcdCanServe(cluster)) continue
          report.fail({
            subject: `deployment ${keyOf(deployment)}`,
            shape: 'too-many',
            message: `deployment ${keyOf(deployment)} has ${old.length} old ReplicaSets, and keeps ${limit}`,
          })
          return
        }
      },
    }
  },
}
