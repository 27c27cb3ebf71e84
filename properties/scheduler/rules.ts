/**
 * A plain model of the rules that keep a pod off a node with enough room: host ports, affinity between pods, topology spread and volumes.
 * Follows the documentation "Assigning Pods to Nodes" and "Pod Topology Spread Constraints", and shares no code with the scheduler.
 */
import type { Truth } from '../../src/cluster/index.ts'
import {
  claimKeysOf,
  isPodTerminal,
  type Node,
  nodeAffinityMatches,
  nodeTermMatches,
  type Pod,
  type PodAffinityTerm,
  selectorMatches,
  type TopologySpreadConstraint,
  untolerated,
} from '../../src/objects/index.ts'

const ANY_ADDRESS = '0.0.0.0'

/** The pods that have a node and have not finished. */
export function placedPods(truth: Truth): readonly Pod[] {
  return [...truth.list('pods')].filter((pod) => pod.spec.nodeName !== undefined && !isPodTerminal(pod))
}

/** False for a pod with rules that this model does not know, or with a claim that is not bound yet. */
export function isModelled(truth: Truth, pod: Pod): boolean {
  if (selectsNamespaces(pod)) return false
  return claimKeysOf(pod).every((key) => !isPending(truth, key))
}

function isPending(truth: Truth, claim: string): boolean {
  return truth.get('persistentvolumeclaims', claim)?.status?.phase === 'Pending'
}

/** The rules here know only terms that name their namespaces. */
export function selectsNamespaces(pod: Pod): boolean {
  return [...attractions(pod), ...repulsions(pod)].some((term) => term.namespaceSelector !== undefined)
}

/** True if the rules of the pod and those of the placed pods let it onto the node. A claim that is not bound yet rules out none. */
export function rulesAllow(truth: Truth, pod: Pod, node: Node, placed: readonly Pod[]): boolean {
  const { schedulingGates = [], schedulerName = 'default-scheduler', topologySpreadConstraints = [] } = pod.spec
  if (schedulingGates.length > 0 || schedulerName !== 'default-scheduler') return false
  return (
    nodeAffinityMatches(pod.spec, identityOf(node)) &&
    placed.every((other) => conflictOf(truth, pod, node, other) === undefined) &&
    isAttracted(truth, pod, node, placed) &&
    topologySpreadConstraints.every((rule) => keepsSkew(truth, pod, node, rule, placed)) &&
    claimKeysOf(pod).every((key) => isPending(truth, key) || reachesClaim(truth, key, node, placed))
  )
}

/** The reason why the pod may not be on the node while the other one is where it is. */
export function conflictOf(truth: Truth, pod: Pod, node: Node, other: Pod): 'host port' | 'anti-affinity' | undefined {
  if (other.spec.nodeName === node.metadata.name && shareHostPort(pod, other)) return 'host port'
  const repels = (from: Pod, to: Pod) =>
    repulsions(from).some((term) => selects(term, from, to) && isInDomain(truth, other, node, term.topologyKey))
  return repels(pod, other) || repels(other, pod) ? 'anti-affinity' : undefined
}

function identityOf({ metadata: { name, labels = {} } }: Node) {
  return { name, labels }
}

function attractions({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

function repulsions({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
}

function selects({ namespaces = [], labelSelector }: PodAffinityTerm, owner: Pod, { metadata }: Pod): boolean {
  const isInReach =
    namespaces.length === 0
      ? metadata.namespace === owner.metadata.namespace
      : namespaces.includes(metadata.namespace ?? '')
  return isInReach && selectorMatches(labelSelector, metadata.labels)
}

function domainOf(truth: Truth, { spec }: Pod, topologyKey: string): string | undefined {
  return truth.get('nodes', spec.nodeName ?? '')?.metadata.labels?.[topologyKey]
}

function isInDomain(truth: Truth, pod: Pod, node: Node, topologyKey: string): boolean {
  const domain = node.metadata.labels?.[topologyKey]
  return domain !== undefined && domainOf(truth, pod, topologyKey) === domain
}

function shareHostPort(pod: Pod, other: Pod): boolean {
  const portsOf = ({ spec }: Pod) => spec.containers.flatMap(({ ports = [] }) => ports.filter((one) => one.hostPort))
  return portsOf(pod).some(({ hostPort, protocol, hostIP = ANY_ADDRESS }) =>
    portsOf(other).some(
      ({ hostIP: otherIP = ANY_ADDRESS, ...taken }) =>
        taken.hostPort === hostPort &&
        taken.protocol === protocol &&
        (hostIP === otherIP || hostIP === ANY_ADDRESS || otherIP === ANY_ADDRESS),
    ),
  )
}

/** The first pod of a group that attracts itself may go anywhere. */
function isAttracted(truth: Truth, pod: Pod, node: Node, placed: readonly Pod[]): boolean {
  const terms = attractions(pod)
  if (terms.some(({ topologyKey }) => node.metadata.labels?.[topologyKey] === undefined)) return false
  const isMeant = (other: Pod) => terms.every((term) => selects(term, pod, other))
  const company = placed.filter(isMeant)
  if (company.length === 0) return isMeant(pod)
  return terms.every(({ topologyKey }) => company.some((other) => isInDomain(truth, other, node, topologyKey)))
}

function keepsSkew(truth: Truth, pod: Pod, node: Node, rule: TopologySpreadConstraint, placed: readonly Pod[]) {
  const { topologyKey, labelSelector, maxSkew, minDomains = 1, matchLabelKeys = [] } = rule
  if (rule.whenUnsatisfiable !== 'DoNotSchedule') return true
  const own = node.metadata.labels?.[topologyKey]
  if (own === undefined) return false
  const { namespace, labels = {} } = pod.metadata
  const isCounted = ({ metadata }: Pod) =>
    metadata.namespace === namespace &&
    metadata.deletionTimestamp === undefined &&
    selectorMatches(labelSelector, metadata.labels) &&
    matchLabelKeys.every((key) => labels[key] === undefined || metadata.labels?.[key] === labels[key])
  const counts = new Map<string, number>()
  for (const one of truth.list('nodes')) {
    const domain = one.metadata.labels?.[topologyKey]
    if (domain === undefined || !isEligible(pod, one, rule)) continue
    const there = placed.filter((other) => other.spec.nodeName === one.metadata.name && isCounted(other))
    counts.set(domain, (counts.get(domain) ?? 0) + there.length)
  }
  const least = counts.size < minDomains ? 0 : Math.min(...counts.values())
  return (counts.get(own) ?? 0) + (isCounted(pod) ? 1 : 0) - least <= maxSkew
}

function isEligible({ spec }: Pod, node: Node, rule: TopologySpreadConstraint): boolean {
  if (rule.nodeAffinityPolicy !== 'Ignore' && !nodeAffinityMatches(spec, identityOf(node))) return false
  const taints = (node.spec.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule')
  return rule.nodeTaintsPolicy !== 'Honor' || untolerated(taints, spec.tolerations ?? []) === undefined
}

function reachesClaim(truth: Truth, key: string, node: Node, placed: readonly Pod[]): boolean {
  const claim = truth.get('persistentvolumeclaims', key)
  const volume = truth.get('persistentvolumes', claim?.spec.volumeName ?? '')
  if (claim?.status?.phase !== 'Bound' || claim.metadata.deletionTimestamp !== undefined || volume === undefined)
    return false
  const isForOnePod = claim.spec.accessModes?.includes('ReadWriteOncePod') === true
  if (isForOnePod && placed.some((other) => claimKeysOf(other).includes(key))) return false
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms
  return terms === undefined || terms.some((term) => nodeTermMatches(term, identityOf(node)))
}
