/** The limits of the DaemonSet controller, on each node and during an update, checked at every change of the stored pods. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { type DaemonSet, daemonBounds, eligibilityOf } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { CONTROLLER_LEASE, onFact } from '../define.ts'
import { touchedByPeople } from '../people.ts'
import { DaemonPods, isActive } from './daemon-pods.ts'
import { onUnansweredCreation } from './unanswered.ts'
import { UnlistedPods } from './unlisted-pods.ts'

/** A pod that has been ready for this long is also ready in the controller's cache, unless a fault holds the cache back. */
const SHOWN_MICROS: Micros = 10_000_000
/** An undisturbed controller has received the taints of a node after this time. */
const TAINT_MICROS: Micros = 1_000_000

interface Bounds {
  /** The longest minReadySeconds: a pod counts as available once it has been ready for so long. */
  readonly readyMicros: Micros
  readonly surge: number
  readonly unavailable: number
}

/** The largest bounds of any spec that a DaemonSet has had, by its uid. */
class WidestBounds {
  readonly #bounds = new Map<string, Bounds>()

  constructor(cluster: Cluster) {
    cluster.truth.onChange('daemonsets', ({ current }) => {
      if (current === undefined) return
      const { uid = '' } = current.metadata
      const { surge, unavailable } = daemonBounds(current, cluster.topology.nodes)
      const before = this.of(uid)
      const readyMicros = (current.spec.minReadySeconds ?? 0) * 1_000_000
      this.#bounds.set(uid, {
        readyMicros: Math.max(before.readyMicros, readyMicros),
        surge: Math.max(before.surge, surge),
        unavailable: Math.max(before.unavailable, unavailable),
      })
    })
  }

  of(uid: string): Bounds {
    return this.#bounds.get(uid) ?? { readyMicros: 0, surge: 0, unavailable: 0 }
  }
}

export const oneDaemonPod: PropertyDefinition = {
  id: 'daemonset-one-pod-a-node',
  mode: 'always',
  claim: 'a DaemonSet has at most one active pod per node, or two while an update surges',
  except:
    'for pods that its controller could not know of: creations without a response, and pods missing in its first list; and while controller managers change or are disturbed',
  source: 'documentation "DaemonSet"; kubernetes pkg/controller/daemon podsShouldBeOnNode, v1.33',
  trigger: 'a pod of a DaemonSet was created',
  catches: ['planted-surging-daemonsets'],
  monitor(cluster, report) {
    const bounds = new WidestBounds(cluster)
    let unanswered = 0
    onUnansweredCreation(cluster, 'pods', () => unanswered++)
    const pods = new DaemonPods(cluster, (before, after) => {
      if (before !== undefined || after === undefined || after.isAdopted) return
      report.reached()
      const { owner, node, key } = after
      const present = pods.on(owner, node).filter(isActive).length
      const limit = 1 + Math.min(1, bounds.of(owner).surge) + unanswered + unlisted.of(owner)
      if (present <= limit || !cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({
        subject: key,
        shape: 'too-many-on-a-node',
        message: `${present} active pods of one DaemonSet are for ${node}, at most ${limit} may be`,
      })
    })
    const unlisted = new UnlistedPods(cluster, pods.active)
    return {}
  },
}

export const daemonUnavailability: PropertyDefinition = {
  id: 'daemonset-unavailability-bound',
  mode: 'always',
  claim: 'an update of a DaemonSet takes ready pods from at most maxUnavailable nodes at once',
  except: 'right after the taints of a node have changed, and while controller managers change or are disturbed',
  source: 'kubernetes pkg/controller/daemon/update.go rollingUpdate, v1.33',
  trigger: 'the controller of a DaemonSet deleted a ready pod',
  catches: ['planted-hasty-daemon-updates'],
  monitor(cluster, report) {
    const bounds = new WidestBounds(cluster)
    const touched = touchedByPeople(cluster)
    /** A node that has just become eligible, or stopped being so, may still count differently for the controller. */
    let taintedAt = Number.NEGATIVE_INFINITY
    cluster.truth.onChange('nodes', ({ previous, current }) => {
      if (previous?.spec.taints !== current?.spec.taints) taintedAt = cluster.kernel.now
    })
    /** Pods that are being deleted and were ready until then, by key. */
    const leaving = new Map<string, { readonly owner: string; readonly node: string }>()
    /** Nodes without a ready pod because the controller deleted it, by uid of the DaemonSet. */
    const bare = new Map<string, Set<string>>()
    const pods = new DaemonPods(cluster, (before, after) => {
      const pod = after ?? before
      if (pod === undefined) return
      const { key, owner, node } = pod
      const isNews = before !== undefined && !before.isLeaving && (after === undefined || after.isLeaving)
      if (isNews) {
        const since = before.readySince ?? Number.POSITIVE_INFINITY
        if (cluster.kernel.now - since >= SHOWN_MICROS + bounds.of(owner).readyMicros) leaving.set(key, { owner, node })
      } else if (after !== undefined && isActive(after) && after.readySince !== undefined) bare.get(owner)?.delete(node)
    })
    onFact(cluster, 'controller-deleted-pod', ({ pod, owner: key }) => {
      const left = leaving.get(pod)
      leaving.delete(pod)
      if (left === undefined) return
      const { owner, node } = left
      const set = cluster.truth.get('daemonsets', key)
      if (set === undefined || !runsOn(cluster, set, node)) return
      report.reached()
      if (touched.has('pods')) return
      const beside = pods.on(owner, node)
      if (beside.some((other) => isActive(other) && other.readySince !== undefined)) return
      // A cache that lags still shows the controller a ready pod there that a user has just deleted.
      if (
        beside.some(({ key, isLeaving }) => isLeaving && key !== pod) &&
        cluster.calm.disturbedSince(cluster.kernel.now)
      )
        return
      const nodes = new Set([...(bare.get(owner) ?? [])].filter((other) => runsOn(cluster, set, other))).add(node)
      bare.set(owner, nodes)
      const { unavailable } = bounds.of(owner)
      if (nodes.size <= unavailable || cluster.kernel.now - taintedAt < TAINT_MICROS) return
      if (!cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({
        subject: `DaemonSet ${key}`,
        shape: 'too-few',
        message: `the controller took the ready pod of ${key} away from ${[...nodes].join(', ')} at once, from ${unavailable} it may`,
      })
    })
    return {}
  },
}

function runsOn(cluster: Cluster, set: DaemonSet, node: string): boolean {
  const found = cluster.truth.get('nodes', node)
  return found !== undefined && eligibilityOf(set.spec.template.spec, found).runs
}
