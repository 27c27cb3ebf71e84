/** Templates of invariants about a whole workload: the number of its ready pods, their places, and its Service. */
import { counted } from '../../report/names.ts'
import type { Workload } from './project.ts'
import { type Draft, forWorkload, literal, type Template } from './template.ts'

const ZONE = 'topology.kubernetes.io/zone'
const ZONES = /^(zones?|azs?|multizone)$/
const NODES = /^(nodes?|hosts?)$/
const READY = /^(ready|available|availability|replicas?|running|serving|up)$/
const AT_LEAST = 'least|min|minimum|ready|available|replicas?|running|serving|up'

const READY_PODS = `/** The pods with these labels that are Ready and not terminating. */
function readyPods(pods: Iterable<Pod>, namespace?: string, labels: Record<string, string> = {}): Pod[] {
  return [...pods].filter(
    (pod) =>
      pod.metadata.namespace === namespace &&
      Object.entries(labels).every(([key, value]) => pod.metadata.labels?.[key] === value) &&
      isPodReady(pod) &&
      pod.metadata.deletionTimestamp === undefined,
  )
}`
const PODS = "const pods = readyPods(view.list('pods'), metadata.namespace, spec.selector.matchLabels)"

const subjectOf = (workload: Workload | undefined) => workload?.name ?? 'a Deployment'

/**
 * From the first complete rollout on, `test` holds of `pods`. A workload that begins with fewer than `least` replicas
 * fails.
 */
function onceUp(workload: Workload | undefined, name: string, least: number, reads: string, test: string): Draft {
  return {
    claim: `once it is up, ${subjectOf(workload)} is always ${name}`,
    except: `while a fault is at work, and after it is scaled below ${counted(least, 'replica')}`,
    helpers: [READY_PODS],
    formula: forWorkload(
      workload,
      `const up = workload.is('up', isReconciled)
const holds = workload.is(${literal(name)}, ${reads}, ({ metadata, spec }, view) => {
  ${PODS}
  ${test}
})
const scaledDown = workload.is(
  'scaled down',
  ({ metadata, spec }) => (metadata.generation ?? 1) > 1 && (spec.replicas ?? 1) < ${least},
)
// Without "disturbed" it must also hold while nodes are lost and containers crash, several at a time.
return always(implies(up, unless(holds, or(scaledDown, disturbed))))`,
    ),
  }
}

const zones: Template = {
  example: 'two-zones',
  needs: [ZONES],
  allows: new RegExp(`^(${AT_LEAST}|across|availability|multi|multiple|over|spans?|spread)$`),
  takes: 'count',
  when: ['rollout', 'drain', 'node-lost'],
  draft: ({ count = 2 }, workload) =>
    count < 2
      ? undefined
      : onceUp(
          workload,
          `ready in ${count} zones`,
          count,
          "['pods', 'nodes']",
          `const nodes = pods.map((pod) => view.get('nodes', pod.spec.nodeName ?? ''))
  const zones = nodes.flatMap((node) => node?.metadata.labels?.['${ZONE}'] ?? [])
  return new Set(zones).size >= ${count}`,
        ),
}

const nodes: Template = {
  example: 'two-nodes',
  needs: [NODES],
  allows: zones.allows,
  takes: 'count',
  when: zones.when,
  draft: ({ count = 0 }, workload) =>
    count < 2
      ? undefined
      : onceUp(
          workload,
          `ready on ${count} nodes`,
          count,
          "['pods']",
          `return new Set(pods.map((pod) => pod.spec.nodeName)).size >= ${count}`,
        ),
}

const ready: Template = {
  example: 'at-least-2-ready',
  needs: [READY],
  allows: new RegExp(`^(${AT_LEAST})$`),
  takes: 'count',
  when: zones.when,
  draft: ({ count = 1 }, workload) =>
    count < 1
      ? undefined
      : onceUp(
          workload,
          `ready with at least ${counted(count, 'pod')}`,
          count,
          "['pods']",
          `return pods.length >= ${count}`,
        ),
}

const spread: Template = {
  example: 'pods-spread-evenly',
  needs: [/^(spread|balanced|evenly|skew)$/],
  allows: /^(across|even|over|nodes?|zones?)$/,
  when: ['rollout', 'drain'],
  draft({ words }, workload) {
    const isByZone = words.some((word) => ZONES.test(word))
    const place = isByZone ? 'zone' : 'node'
    return {
      claim: `at rest, no ${place} has two ready pods of ${subjectOf(workload)} more than another`,
      except: 'for nodes that are cordoned or tainted',
      helpers: [READY_PODS],
      formula: forWorkload(
        workload,
        `const even = workload.is('spread evenly', ['pods', 'nodes'], ({ metadata, spec }, view) => {
  ${PODS}
  const counts = new Map<string | undefined, number>()
  for (const node of view.list('nodes')) {
    if (node.spec.unschedulable === true || (node.spec.taints ?? []).length > 0) continue
    const place = node.metadata.${isByZone ? `labels?.['${ZONE}']` : 'name'}
    const here = pods.filter((pod) => pod.spec.nodeName === node.metadata.name)
    counts.set(place, (counts.get(place) ?? 0) + here.length)
  }
  return Math.max(...counts.values()) - Math.min(...counts.values()) <= 1
})
// The quiet phase begins when all faults are healed and all steps are done.
return leadsTo(quiet, always(even))`,
      ),
    }
  },
}

const apart: Template = {
  example: 'one-pod-per-node',
  needs: [NODES, /^(per|share|shared|same|different|separate)$/],
  allows: /^(never|no|most|replicas?)$/,
  takes: 'count',
  when: ['rollout', 'drain'],
  draft({ words, count = 1 }, workload) {
    const isNegated = words.some((word) => /^(never|no)$/.test(word))
    if (isNegated !== words.some((word) => /^(share|shared|same)$/.test(word))) return undefined
    const most = words.includes('per') ? count : 1
    return {
      claim: `no node runs more than ${counted(most, 'ready pod')} of ${subjectOf(workload)}`,
      helpers: [READY_PODS],
      formula: forWorkload(
        workload,
        `const crowded = workload.is('crowded on a node', ['pods'], ({ metadata, spec }, view) => {
  ${PODS}
  const nodes = pods.map((pod) => pod.spec.nodeName)
  return nodes.some((node) => nodes.filter((other) => other === node).length > ${most})
})
return never(crowded)`,
      ),
    }
  },
}

const endpoints: Template = {
  example: 'service-has-endpoints',
  needs: [/^endpoints?$/],
  allows: /^(least|ready|services?)$/,
  takes: 'count',
  when: zones.when,
  draft: ({ count = 1 }) =>
    count < 1
      ? undefined
      : {
          claim: `once a Service has ${counted(count, 'ready endpoint')}, it never has fewer`,
          except: 'while a fault is at work',
          formula: `forEach('services', (service) => {
    const served = service.is('served', ['endpointslices'], ({ metadata: { namespace, name } }, view) => {
      const endpoints = [...view.list('endpointslices')]
        .filter(({ metadata }) => metadata.namespace === namespace)
        .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
        .flatMap((slice) => slice.endpoints ?? [])
      return endpoints.filter(({ conditions }) => conditions?.ready !== false).length >= ${count}
    })
    return always(implies(served, unless(served, disturbed)))
  })`,
        },
}

export const WORKLOAD_TEMPLATES: readonly Template[] = [zones, nodes, ready, spread, apart, endpoints]
