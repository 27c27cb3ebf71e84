/** Pods of one owner are spread evenly over equal nodes. */
import type { Micros } from '../../src/kernel/index.ts'
import { isPodTerminal, type Node, type Pod, sameValue } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'

/** The nodes must have been unchanged for this long, so that the scheduler has received everything. */
const KNOWN_MICROS: Micros = 3_000_000
/** Every pod is counted at each binding, which would take too long in large clusters. */
const PODS_MAX = 200
/** The largest permitted difference between two nodes before the next pod is placed. */
const MOST_AHEAD = 1

export const podsAreSharedOut: PropertyDefinition = {
  id: 'pods-are-shared-out',
  mode: 'always',
  claim: 'the pods of one owner are spread evenly over equal nodes',
  except:
    'for pods with scheduling rules, nodes with taints, beside other pods, and more than 200 pods; and while the cluster is disturbed',
  source: 'kubernetes pkg/scheduler: NodeResourcesFit (LeastAllocated) and default topology spread, v1.33',
  trigger: 'a pod without scheduling rules was bound',
  catches: ['planted-weightless-pods'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    let nodesChangedAt: Micros = 0
    truth.onChange('nodes', ({ previous, current }) => {
      if (previous?.spec !== current?.spec || previous?.metadata.labels !== current?.metadata.labels)
        nodesChangedAt = kernel.now
    })
    truth.onChange('pods', ({ key, previous, current }) => {
      const chosen = current?.spec.nodeName
      if (current === undefined || previous === undefined || chosen === undefined) return
      if (previous.spec.nodeName !== undefined || !isUndemanding(current) || truth.count('pods') > PODS_MAX) return
      if (kernel.now - nodesChangedAt < KNOWN_MICROS || calm.disturbedSince(nodesChangedAt)) return
      const nodes = [...truth.list('nodes')]
      const [first] = nodes
      if (first === undefined || nodes.length < 2 || !nodes.every((node) => isLike(node, first))) return
      const counts = new Map(nodes.map(({ metadata }) => [metadata.name, 0]))
      const owner = ownerOf(current)
      for (const pod of truth.list('pods')) {
        const { nodeName } = pod.spec
        if (pod === current || isPodTerminal(pod)) continue
        // A pod without a node may have its place already, and wait for its volumes.
        if (ownerOf(pod) !== owner) return
        if (nodeName === undefined) continue
        counts.set(nodeName, (counts.get(nodeName) ?? 0) + 1)
      }
      report.reached()
      const here = counts.get(chosen) ?? 0
      const least = Math.min(...counts.values())
      if (here - least <= MOST_AHEAD) return
      report.fail({
        subject: key,
        shape: 'crowded-node',
        about: [chosen],
        message: `${key} was bound to ${chosen} at ${seconds(kernel.now)}, which had ${here} pods of its owner, while another node had ${least}`,
      })
    })
    return {}
  },
}

function ownerOf({ metadata }: Pod): string {
  return metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid ?? ''
}

function isUndemanding({ spec }: Pod): boolean {
  const { nodeSelector, affinity, topologySpreadConstraints, volumes = [] } = spec
  const hasPorts = spec.containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort !== undefined))
  return (
    !hasPorts &&
    [nodeSelector, affinity, topologySpreadConstraints].every((wish) => wish === undefined) &&
    volumes.length === 0
  )
}

function isLike(node: Node, other: Node): boolean {
  const isFree = node.spec.unschedulable !== true && (node.spec.taints ?? []).length === 0
  return isFree && sameValue(node.status?.allocatable, other.status?.allocatable)
}
