/** Topology spread constraints hold when a node is chosen. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  isPodTerminal,
  type Pod,
  sameValue,
  selectorMatches,
  type TopologySpreadConstraint,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'

const LEASE = 'kube-system/kube-scheduler'
/** A scheduler that nothing disturbs knows a change after this time. Until then both states are right. */
const KNOWN_MICROS: Micros = 2 * SECOND

export const spreadHolds: PropertyDefinition = {
  id: 'spread-holds-at-binding',
  mode: 'always',
  claim: 'a pod is bound only where its topology spread constraints allow it',
  source: 'kubernetes pkg/scheduler/framework/plugins/podtopologyspread/filtering.go, v1.33',
  trigger: 'a pod with a rule for spreading was given a node',
  catches: ['planted-generous-skew'],
  monitor(cluster, report) {
    /** Pods with a node, and pods that left theirs recently, by uid. */
    const placed = new Map<string, { pod: Pod; node: string; at: Micros; goneAt: Micros | undefined }>()
    let labelsChangedAt: Micros = 0
    cluster.truth.onChange('nodes', ({ previous, current }) => {
      if (previous?.metadata.labels !== current?.metadata.labels) labelsChangedAt = cluster.kernel.now
    })
    cluster.truth.onChange('pods', ({ previous, current }) => {
      const { now } = cluster.kernel
      const pod = current ?? (previous as Pod)
      const uid = pod.metadata.uid ?? ''
      const known = placed.get(uid)
      const isGone = current === undefined || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined
      // A pod with other labels leaves its group, and may come back to it.
      const isRelabelled = previous !== undefined && !sameValue(previous.metadata.labels, pod.metadata.labels)
      if (isRelabelled) labelsChangedAt = now
      if (isRelabelled && known !== undefined) known.pod = pod
      if (isGone && known !== undefined) known.goneAt ??= now
      else if (!isGone && pod.spec.nodeName !== undefined && known === undefined) {
        placed.set(uid, { pod, node: pod.spec.nodeName, at: now, goneAt: undefined })
      }
    })
    onFact(cluster, 'bind-failed', ({ uid }) => placed.delete(uid))
    onFact(cluster, 'pod-assumed', ({ pod: key, uid, node }, at) => {
      const pod = cluster.truth.get('pods', key)
      if (pod === undefined || pod.metadata.uid !== uid) return
      for (const [other, { goneAt }] of placed)
        if (goneAt !== undefined && at - goneAt > KNOWN_MICROS) placed.delete(other)
      const rules = (pod.spec.topologySpreadConstraints ?? []).filter(isJudged)
      const { nodeSelector, affinity } = pod.spec
      const isCalm = !cluster.calm.disturbedSince(at) && cluster.calm.leaderSteady(LEASE)
      const isPlain = nodeSelector === undefined && affinity?.nodeAffinity === undefined
      if (isCalm && isPlain && at - labelsChangedAt >= KNOWN_MICROS) {
        for (const rule of rules) {
          report.reached()
          const skew = leastSkew(cluster, pod, node, rule, [...placed.values()], at)
          if (skew <= rule.maxSkew) continue
          const { topologyKey, maxSkew } = rule
          report.fail({
            subject: `Pod ${key}`,
            shape: 'skewed',
            about: [node],
            message: `with ${key} on ${node} the pods are spread over ${topologyKey} with a skew of ${skew}, ${maxSkew} is allowed`,
          })
          break
        }
      }
      placed.set(uid, { pod, node, at, goneAt: undefined })
    })
    return {}
  },
}

function isJudged(rule: TopologySpreadConstraint): boolean {
  const { whenUnsatisfiable, minDomains, nodeTaintsPolicy, matchLabelKeys = [] } = rule
  if (whenUnsatisfiable !== 'DoNotSchedule' || nodeTaintsPolicy === 'Honor') return false
  return minDomains === undefined && matchLabelKeys.length === 0
}

/** The skew if all changes that the scheduler may not know yet are in its favour. */
function leastSkew(
  cluster: Cluster,
  pod: Pod,
  node: string,
  { topologyKey, labelSelector }: TopologySpreadConstraint,
  placed: readonly { pod: Pod; node: string; at: Micros; goneAt: Micros | undefined }[],
  now: Micros,
): number {
  const domainOf = (name: string) => cluster.truth.get('nodes', name)?.metadata.labels?.[topologyKey]
  const most = new Map<string, number>()
  for (const { metadata } of cluster.truth.list('nodes')) {
    const domain = metadata.labels?.[topologyKey]
    if (domain !== undefined) most.set(domain, 0)
  }
  const own = domainOf(node)
  let least = selectorMatches(labelSelector, pod.metadata.labels) ? 1 : 0
  for (const { pod: other, node: name, at, goneAt } of placed) {
    if (other.metadata.namespace !== pod.metadata.namespace) continue
    const domain = domainOf(name)
    if (domain === undefined || !selectorMatches(labelSelector, other.metadata.labels)) continue
    most.set(domain, (most.get(domain) ?? 0) + 1)
    if (domain === own && goneAt === undefined && now - at >= KNOWN_MICROS) least++
  }
  return least - Math.min(...most.values())
}
