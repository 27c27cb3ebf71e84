/** Compares each placement with a plain model of node selectors, affinity, taints and cordons. */
import type { Truth } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { keyOf, type Node, nodeAffinityMatches, type Pod, sameValue, untolerated } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { conflictOf, placedPods } from './rules.ts'

/** An undisturbed scheduler has received a change of a node after this time. */
const KNOWN_MICROS: Micros = 5_000_000
const CORDONED = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as const

export const placedWhereAllowed: PropertyDefinition = {
  id: 'pod-is-placed-where-it-may',
  mode: 'always',
  claim: 'a pod is bound only to nodes that its node selector, its affinity, its host ports and its tolerations allow',
  except: 'within 5 s after a change of the node, and while the cluster is disturbed',
  source: 'documentation "Assigning Pods to Nodes" and "Taints and Tolerations"',
  trigger: 'a pod was bound while some node was closed to it',
  catches: ['planted-old-snapshot'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    let isReached = false
    /** The last change of a node's labels, taints or cordon, by name. */
    const changedAt = new Map<string, Micros>()
    const bound = new Set<string | undefined>()
    truth.onChange('nodes', ({ key, previous, current }) => {
      if (previous?.spec !== current?.spec || previous?.metadata.labels !== current?.metadata.labels)
        changedAt.set(key, kernel.now)
    })
    truth.onChange('pods', ({ key, previous, current }) => {
      if (previous !== undefined && previous.metadata.labels !== current?.metadata.labels)
        if (!sameValue(previous.metadata.labels, current?.metadata.labels)) bound.delete(previous.metadata.uid)
      const name = current?.spec.nodeName
      if (current === undefined || previous === undefined) return
      if (previous.spec.nodeName !== undefined || name === undefined) return
      const node = truth.get('nodes', name)
      if (node === undefined) return
      const clash = clashOf(truth, current, node, bound)
      bound.add(current.metadata.uid)
      if (clash !== undefined && !calm.disturbedSince(kernel.now - KNOWN_MICROS))
        report.fail({ subject: key, shape: 'clash', about: [name], message: `${key} was bound to ${name}, ${clash}` })
      const why = whyNot(current, node)
      isReached ||= [...truth.list('nodes')].some((other) => whyNot(current, other) !== undefined)
      if (isReached) report.reached()
      if (why === undefined || kernel.now - (changedAt.get(name) ?? 0) < KNOWN_MICROS) return
      if (calm.disturbedSince(kernel.now - KNOWN_MICROS)) return
      report.fail({
        subject: key,
        shape: why.shape,
        about: [name],
        message: `${key} was bound to ${name}, ${why.text}, as it has been since ${seconds(changedAt.get(name) ?? 0)}`,
      })
    })
    return {}
  },
}

/** Names a pod that keeps this one off the node. Pods whose labels have changed do not count. */
function clashOf(truth: Truth, pod: Pod, node: Node, bound: ReadonlySet<string | undefined>): string | undefined {
  const { affinity, containers } = pod.spec
  if (affinity?.podAntiAffinity === undefined && !containers.some(({ ports }) => ports?.some((one) => one.hostPort)))
    return undefined
  for (const other of placedPods(truth)) {
    const conflict = bound.has(other.metadata.uid) ? conflictOf(truth, pod, node, other) : undefined
    if (conflict !== undefined) return `against the ${conflict} of ${keyOf(other)}`
  }
  return undefined
}

function whyNot({ spec }: Pod, node: Node): { readonly shape: string; readonly text: string } | undefined {
  const { name, labels = {} } = node.metadata
  if (!nodeAffinityMatches(spec, { name, labels }))
    return { shape: 'excluded', text: 'which its node affinity excludes' }
  const taints = (node.spec.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule')
  const taint = untolerated(node.spec.unschedulable === true ? [...taints, CORDONED] : taints, spec.tolerations ?? [])
  return taint && { shape: 'tainted', text: `whose taint ${taint.key} it does not tolerate` }
}
