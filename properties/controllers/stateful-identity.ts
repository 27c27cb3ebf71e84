/** Containers of two StatefulSet pods with the same name never run at once, unless a person forced the deletion of one. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Node } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { statefulSetOf } from './stateful-sets.ts'

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'

/** Uids of pods that a person had removed without waiting for their containers. */
class ForcedDeletions {
  readonly #forced = new Set<string>()
  /** By key, the uid of the pod that was removed last. */
  readonly #removed = new Map<string, string>()

  constructor(cluster: Cluster) {
    let isForcing = false
    cluster.truth.onChange('pods', ({ key, previous, current }) => {
      if (current !== undefined || previous === undefined) return
      const uid = previous.metadata.uid as string
      this.#removed.set(key, uid)
      const hasNoGrace = previous.spec.terminationGracePeriodSeconds === 0
      if (hasNoGrace || isGivenUp(cluster.truth.get('nodes', previous.spec.nodeName ?? ''))) this.#forced.add(uid)
    })
    onFact(cluster, 'step-started', ({ step }) => {
      if ('gracePeriodSeconds' in step && step.gracePeriodSeconds === 0) isForcing = true
    })
    onFact(cluster, 'api-request', ({ user, verb, resource, namespace, name }) => {
      if (!isForcing || user !== 'operator' || verb !== 'delete' || resource !== 'pods') return
      const key = `${namespace}/${name}`
      for (const uid of [this.#removed.get(key), cluster.truth.get('pods', key)?.metadata.uid])
        if (uid !== undefined) this.#forced.add(uid)
    })
  }

  has(uid: string): boolean {
    return this.#forced.has(uid)
  }
}

/** The pod garbage collector removes the pods of a node that was deleted or declared out of service. */
function isGivenUp(node: Node | undefined): boolean {
  return node === undefined || (node.spec.taints ?? []).some(({ key }) => key === OUT_OF_SERVICE)
}

export const onePodAnIdentity: PropertyDefinition = {
  id: 'statefulset-one-pod-an-identity',
  mode: 'always',
  claim: 'two pods of a StatefulSet with the same name never run at once',
  except:
    'for pods without a grace period, and after a person deleted a pod by force, removed its Node object or declared the node out of service',
  source: 'documentation "Force Delete StatefulSet Pods"; kubernetes design proposal "Pod Safety"',
  trigger: 'a container of a StatefulSet’s pod started',
  catches: ['sts-duplicate-after-forced-delete', 'informer-stale-list-time-travel'],
  monitor(cluster, report) {
    const forced = new ForcedDeletions(cluster)
    /** Uids of the pods that a StatefulSet has controlled. */
    const members = new Set<string>()
    /** By the pods' key, the containers that run, by id. */
    const running = new Map<string, Map<string, { readonly uid: string; readonly node: string }>>()
    cluster.truth.onChange('pods', ({ current }) => {
      if (current !== undefined && statefulSetOf(current) !== undefined) members.add(current.metadata.uid as string)
    })
    onFact(cluster, 'container-started', ({ podKey, podUid: uid, containerId, container, node }) => {
      if (!members.has(uid)) return
      report.reached()
      const containers = running.get(podKey) ?? new Map<string, { readonly uid: string; readonly node: string }>()
      running.set(podKey, containers)
      const other = [...containers.values()].find((there) => there.uid !== uid && !forced.has(there.uid))
      containers.set(containerId, { uid, node })
      if (other === undefined || forced.has(uid)) return
      report.fail({
        subject: podKey,
        shape: 'two-pods',
        message: `${podKey}/${container} started on ${node} while another ${podKey} still ran on ${other.node}`,
      })
    })
    onFact(cluster, 'container-exited', ({ podKey, containerId }) => {
      running.get(podKey)?.delete(containerId)
    })
    onFact(cluster, 'host-crashed', ({ host }) => {
      for (const containers of running.values())
        for (const [id, { node }] of containers) if (node === host) containers.delete(id)
    })
    return {}
  },
}
