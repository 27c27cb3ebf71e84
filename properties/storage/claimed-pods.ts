/** Pods whose claims can be bound are placed and start. */
import type { Cluster } from '../../src/cluster/index.ts'
import { claimKeysOf, isPodTerminal, keyOf, type Pod, usesClaims } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { excusedByScarcity, subjectOf } from '../system/blocked.ts'
import { servesClaims } from './writers.ts'

export const claimedPodsStart: PropertyDefinition = {
  id: 'pods-with-claims-start',
  mode: 'always',
  claim: 'after all faults have healed, every pod whose claims exist starts',
  except:
    'if a pod on another node has the volume, the pod has no room in a scenario that is scarce, or etcd can no longer serve the API servers',
  source:
    'documentation "Persistent Volumes", Lifecycle; kubernetes pkg/scheduler/framework/plugins/volumebinding, v1.33',
  trigger: 'a pod with claims was there at the end',
  catches: ['planted-patient-disks'],
  monitor(cluster, report, scenario) {
    if (!servesClaims(cluster)) return {}
    return {
      onEnd() {
        const pods = [...cluster.truth.list('pods')].filter((pod) => usesClaims(pod.spec) && isExpected(pod, cluster))
        if (pods.length > 0) report.reached()
        const excused = excusedByScarcity(cluster, scenario)
        const waiting = pods.find((pod) => !hasStarted(pod) && !isBlocked(pod, pods) && !excused.has(subjectOf(pod)))
        if (waiting === undefined || !etcdCanServe(cluster)) return
        const { nodeName } = waiting.spec
        report.fail({
          subject: keyOf(waiting),
          shape: nodeName === undefined ? 'not-placed' : 'not-started',
          message: `${keyOf(waiting)} ${nodeName === undefined ? 'has no node' : `has not started on ${nodeName}`} at the end of the quiet phase, although its claims are there`,
        })
      },
    }
  },
}

function isExpected(pod: Pod, cluster: Cluster): boolean {
  if (isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) return false
  if (cluster.isUnhealed(pod.spec.nodeName ?? '')) return false
  return claimKeysOf(pod).every((key) => {
    const claim = cluster.truth.get('persistentvolumeclaims', key)
    return claim !== undefined && claim.metadata.deletionTimestamp === undefined && claim.status?.phase !== 'Lost'
  })
}

function hasStarted({ status }: Pod): boolean {
  return status?.containerStatuses?.some(({ state, lastState }) => state.running ?? lastState?.terminated) === true
}

/** True if another pod shares a claim with this one. One of them may have to wait. */
function isBlocked(pod: Pod, pods: readonly Pod[]): boolean {
  const keys = claimKeysOf(pod)
  return pods.some((other) => other !== pod && claimKeysOf(other).some((key) => keys.includes(key)))
}
