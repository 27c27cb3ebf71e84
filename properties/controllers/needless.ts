/** Controllers leave alone the pods that are as their workload asks. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import { isPodActive, type KubeObject, type Pod, sameValue, WORKLOADS } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { byController, controllerOf } from '../statuses/counts.ts'

/** A controller may act on a spec that was replaced so long ago. */
const STALE_MICROS: Micros = 2 * SECOND

export const healthyPodsStay: PropertyDefinition = {
  id: 'healthy-pods-stay',
  mode: 'always',
  claim: 'a controller deletes no active pod that its workload has asked for ever since the pod was made',
  except:
    'for Jobs, for workloads that have adopted a pod or made one while disturbed, StatefulSets that have ever changed, and DaemonSets after a node has changed',
  source: 'documentation "ReplicaSet", "StatefulSets" and "DaemonSet"',
  trigger: 'a controller deleted a pod',
  catches: ['planted-restless-replicasets'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    /** By uid of the workload: the last time that it had a reason to delete pods. */
    const reasonAt = new Map<string | undefined, Micros>()
    /** By key: the pod of that name, and from when on a change of its workload concerns it. */
    const pods = new Map<string, { pod: Pod; readonly since: Micros }>()
    let nodeChangedAt = Number.NEGATIVE_INFINITY
    for (const { resource } of WORKLOADS)
      truth.onChange(resource, ({ previous, current }) => {
        if (previous !== undefined && previous.metadata.generation !== current?.metadata.generation)
          reasonAt.set(previous.metadata.uid, kernel.now)
      })
    truth.onChange('nodes', ({ previous, current }) => {
      const [before, after] = [previous, current].map((node) => [node?.metadata.labels, node?.spec.taints])
      if (previous !== undefined && !sameValue(before, after)) nodeChangedAt = kernel.now
    })
    truth.onChange('pods', ({ key, previous, current }) => {
      if (current === undefined) return
      const known = pods.get(key)
      if (previous === undefined || known === undefined) {
        // A controller that was disturbed may have made the pod by a spec of any age, or made it twice.
        const isSure = !calm.disturbedSince(kernel.now)
        pods.set(key, { pod: current, since: isSure ? kernel.now - STALE_MICROS : Number.NEGATIVE_INFINITY })
        if (!isSure) reasonAt.set(controllerOf(current), kernel.now)
        return
      }
      // An adopted pod, or one with other labels, may be one too many or of another revision.
      if (controllerOf(previous) !== controllerOf(current) || previous.metadata.labels !== current.metadata.labels)
        if (!sameValue(identityOf(previous), identityOf(current))) reasonAt.set(controllerOf(current), kernel.now)
      if (current.metadata.deletionTimestamp === undefined) known.pod = current
    })
    onFact(cluster, 'controller-deleted-pod', ({ controller, owner, pod: key }) => {
      report.reached()
      const known = pods.get(key)
      if (controller === 'Job' || known === undefined || !isPodActive(known.pod)) return
      const { pod, since } = known
      if ((reasonAt.get(controllerOf(pod)) ?? Number.NaN) >= since) return
      if ((controller === 'DaemonSet' && nodeChangedAt >= since) || isOutdatedOrSurplus(cluster, pod, reasonAt)) return
      const message = `${controller} ${owner} deletes ${key}, although it has not changed since that pod was made`
      report.fail({ subject: key, shape: controller, about: [owner], message })
    })
    return {}
  },
}

function identityOf(pod: KubeObject): unknown {
  return [controllerOf(pod), pod.metadata.labels]
}

/** A StatefulSet that has changed makes pods of its old revision too, and one that scales down goes on for long. */
function isOutdatedOrSurplus({ truth }: Cluster, pod: Pod, reasonAt: ReadonlyMap<string | undefined, Micros>): boolean {
  const uid = controllerOf(pod)
  if (pod.metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet') === true) return reasonAt.has(uid)
  return byController(truth.list('pods'))(uid).some(
    (other) => other.metadata.uid !== pod.metadata.uid && isSurge(other, pod),
  )
}

/** A DaemonSet that surges has two pods on a node for a while. */
function isSurge(other: Pod, pod: Pod): boolean {
  return pod.metadata.ownerReferences?.[0]?.kind === 'DaemonSet' && other.spec.nodeName === pod.spec.nodeName
}
