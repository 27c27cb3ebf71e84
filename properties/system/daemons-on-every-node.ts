/** A DaemonSet has a pod on every eligible node: within 30 s in an undisturbed cluster, and at the end in any. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { type DaemonSet, eligibilityOf, keyOf } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { DaemonPods, isActive } from '../controllers/daemon-pods.ts'
import { afterwards, CONTROLLER_LEASE, onFact, seconds } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { excusedByScarcity, subjectOf } from './blocked.ts'

/** Longer than a controller manager's caches and rate limits take. */
const BOUND_MICROS: Micros = 30_000_000
const FORBIDDEN = 403
/** After so many failed syncs the back-off, which doubles from 5 ms, comes near the bound. */
const MANY_FAILURES = 12

export const daemonsOnEveryNode: PropertyDefinition = {
  id: 'daemonset-on-every-node',
  mode: 'always',
  claim: 'a DaemonSet has a pod on each of its nodes within 30 s, and a ready one at the end',
  except:
    'while the cluster is disturbed, and after admission has refused pods or many syncs have failed; and if etcd can no longer serve the API servers',
  source: 'documentation "DaemonSet": all (or some) nodes run a copy of a pod',
  trigger: 'there was a node for a DaemonSet',
  catches: ['planted-idle-daemonsets'],
  monitor(cluster, report, scenario) {
    const pods = new DaemonPods(cluster, (_before, after, { metadata }) => {
      const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)
      if (after === undefined) look(cluster.truth.get('daemonsets', `${metadata.namespace}/${owner?.name}`))
    })
    /** The time since when a node has lacked its pod, by uid of the DaemonSet and name of the node. */
    const lacking = new Map<string, Micros>()
    /** The namespaces in which admission has refused a pod. The controller then backs off for up to 1,000 s. */
    const refusing = new Set<string | undefined>()
    onFact(cluster, 'api-request', ({ verb, resource, namespace, code }) => {
      if (code === FORBIDDEN && verb === 'create' && resource === 'pods') refusing.add(namespace)
    })
    const failures = new Map<string, number>()
    onFact(cluster, 'sync-failed', ({ controller, key }) => {
      if (controller === 'daemonset' && cluster.calm.disturbedSince(cluster.kernel.now))
        failures.set(key, (failures.get(key) ?? 0) + 1)
    })
    const isBare = (set: DaemonSet, node: string) =>
      pods.on(set.metadata.uid as string, node).every(({ hasEnded, isLeaving }) => hasEnded && isLeaving)

    function look(set: DaemonSet | undefined): void {
      if (set === undefined) return
      const places = new Set(placesOf(cluster, set))
      for (const { metadata } of cluster.truth.list('nodes'))
        if (lacking.size > 0 && !places.has(metadata.name)) lacking.delete(`${set.metadata.uid}/${metadata.name}`)
      for (const node of places) {
        report.reached()
        const place = `${set.metadata.uid}/${node}`
        if (!isBare(set, node)) lacking.delete(place)
        else if (!lacking.has(place)) {
          const since = cluster.kernel.now
          lacking.set(place, since)
          afterwards(cluster, BOUND_MICROS, () => judge(keyOf(set), node, place, since))
        }
      }
    }

    function judge(key: string, node: string, place: string, since: Micros): void {
      const set = cluster.truth.get('daemonsets', key)
      if (lacking.get(place) !== since || set === undefined || `${set.metadata.uid}/${node}` !== place) return
      lacking.delete(place)
      if (!isBare(set, node) || !placesOf(cluster, set).includes(node)) return
      if (refusing.has(set.metadata.namespace) || (failures.get(key) ?? 0) >= MANY_FAILURES) return
      if (cluster.calm.disturbedSince(since) || !cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({
        subject: `DaemonSet ${key}`,
        shape: 'none-for-long',
        message: `${node} has had no pod of ${key} since ${seconds(since)}`,
      })
    }

    cluster.truth.onChange('daemonsets', ({ current }) => look(current))
    cluster.truth.onChange('nodes', () => {
      for (const set of cluster.truth.list('daemonsets')) look(set)
    })
    return {
      onEnd() {
        if (!etcdCanServe(cluster)) return
        const excused = excusedByScarcity(cluster, scenario)
        for (const set of cluster.truth.list('daemonsets')) {
          if (excused.has(subjectOf(set))) continue
          for (const node of placesOf(cluster, set).filter((name) => !cluster.isLost(name))) {
            const present = pods.on(set.metadata.uid as string, node).filter(isActive)
            if (present.length === 1 && present[0]?.readySince !== undefined) continue
            report.fail({
              subject: `DaemonSet ${keyOf(set)}`,
              shape: present.length === 0 ? 'none' : present.length > 1 ? 'too-many' : 'not-ready',
              message: `at the end of the quiet phase ${node} has ${present.length} pods of ${keyOf(set)}, ${present.filter(({ readySince }) => readySince !== undefined).length} of them ready`,
            })
            return
          }
        }
      },
    }
  },
}

/** The eligible nodes of a DaemonSet. */
function placesOf(cluster: Cluster, set: DaemonSet): readonly string[] {
  if (set.metadata.deletionTimestamp !== undefined) return []
  return [...cluster.truth.list('nodes')]
    .filter((node) => eligibilityOf(set.spec.template.spec, node).runs)
    .map(({ metadata }) => metadata.name)
}
