/**
 * Workloads reach the size that users requested. Ready pods are counted by the applied selector, regardless of their owner and
 * of the workload's status.
 */
import { heldByClaims } from '../../src/cluster/held.ts'
import {
  isPodReady,
  type KubeObject,
  type LabelSelector,
  type Labels,
  type Pod,
  SCALABLE_WORKLOADS,
  selectorMatches,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { AskedObjects } from './asked.ts'
import { excusedByScarcity, subjectOf } from './blocked.ts'
import { DroppedKeys } from './dropped.ts'
import { awaitsEvictions } from './late-evictions.ts'

/** Any of them. A ReplicationController has plain labels as its selector. */
interface Sized extends KubeObject {
  readonly spec: {
    readonly replicas?: number
    readonly selector?: LabelSelector | Labels
  }
}

export const workloadsReachTheirSize: PropertyDefinition = {
  id: 'workloads-reach-their-size',
  mode: 'always',
  claim: 'after all faults have healed, every workload has as many ready pods as it requests',
  except:
    'for workloads that their controller gave up after 15 failures, pods without room in a scenario that is scarce, StatefulSets with pods on a lost node, pods whose claim is being deleted while another pod uses it, and pods on lost nodes that no controller manager has led long enough to evict; and if etcd can no longer serve the API servers',
  source: 'documentation "Deployments" and "ReplicaSet": a stable set of replica pods runs at any given time',
  trigger: 'a Deployment, ReplicaSet, StatefulSet or ReplicationController that was applied was there at the end',
  catches: ['planted-idle-replicasets', 'planted-refused-lists'],
  monitor(cluster, report, scenario) {
    const asked = new AskedObjects(cluster)
    const dropped = new DroppedKeys(cluster)
    const isLost = (node: string | undefined) => node !== undefined && cluster.isLost(node)
    return {
      onEnd() {
        const held = heldByClaims(cluster.truth)
        const excused = excusedByScarcity(cluster, scenario)
        for (const { resource, key, object } of asked.wanted()) {
          const kind = SCALABLE_WORKLOADS.find((one) => one.resource === resource)
          if (kind === undefined) continue
          const stored = cluster.truth.get(kind.resource, key) as Sized | undefined
          if (stored === undefined || stored.metadata.deletionTimestamp !== undefined) continue
          if (held.has(stored.metadata.uid ?? '') || excused.has(subjectOf(stored))) continue
          report.reached()
          const selector = selectorOf(object as Sized, stored)
          const { replicas = 1 } = stored.spec
          const ready = readyPods(cluster.truth.list('pods'), stored.metadata.namespace, selector)
          if (ready >= replicas || dropped.has(`${object.kind.toLowerCase()} ${key}`) || !etcdCanServe(cluster))
            continue
          if (
            kind.pods?.keepsNames === true &&
            [...cluster.truth.list('pods')].some(({ spec }) => isLost(spec.nodeName))
          )
            continue
          if (awaitsEvictions(cluster)) return
          report.fail({
            subject: `${object.kind} ${key}`,
            shape: ready === 0 ? 'none-ready' : 'too-few',
            message: `at the end of the quiet phase ${object.kind} ${key} has ${ready} of ${replicas} pods ready`,
          })
          return
        }
      },
    }
  },
}

/** A ReplicationController without a selector keeps the labels of its first template as one. */
function selectorOf({ kind, spec: { selector } }: Sized, stored: Sized): LabelSelector {
  if (kind !== 'ReplicationController') return selector as LabelSelector
  return { matchLabels: (selector ?? stored.spec.selector) as Labels }
}

function readyPods(pods: Iterable<Pod>, namespace: string | undefined, selector: LabelSelector): number {
  let ready = 0
  for (const pod of pods) {
    if (pod.metadata.namespace !== namespace || pod.metadata.deletionTimestamp !== undefined) continue
    if (isPodReady(pod) && selectorMatches(selector, pod.metadata.labels)) ready++
  }
  return ready
}
