/** Chooses the template that fits the name of a new invariant. */
import { readName } from './name.ts'
import { POD_TEMPLATES } from './pod-templates.ts'
import type { Workload } from './project.ts'
import { type Draft, literal, type Template } from './template.ts'
import { WORKLOAD_TEMPLATES } from './workload-templates.ts'

export const TEMPLATES: readonly Template[] = [...WORKLOAD_TEMPLATES, ...POD_TEMPLATES]

export interface Choice extends Draft {
  readonly when: readonly string[]
  /** True if no template fits: the predicate is still to be written, and throws until then. */
  readonly isSkeleton: boolean
}

/**
 * A template fits if it accounts for every word and number of the name, so that it claims nothing else than the name
 * does.
 */
export function chooseDraft(name: string, workload: Workload | undefined): Choice {
  const read = readName(name, workload?.name)
  for (const template of TEMPLATES) {
    const { needs, allows, takes, when } = template
    const isFitting =
      needs.every((need) => read.words.some((word) => need.test(word))) &&
      read.words.every((word) => [...needs, allows].some((known) => known.test(word))) &&
      (read.count === undefined || takes === 'count') &&
      (read.seconds === undefined || takes === 'seconds')
    const draft = isFitting ? template.draft(read, workload) : undefined
    if (draft !== undefined) return { ...draft, when, isSkeleton: false }
  }
  return { ...skeletonOf(name), when: ['rollout', 'drain'], isSkeleton: true }
}

function skeletonOf(name: string): Draft {
  const claim = name.replaceAll('-', ' ')
  return {
    claim,
    formula: `always(
    // Name the kinds that the predicate reads. It is evaluated again whenever one of their objects changes.
    state(${literal(claim)}, ['pods'], (view) => {
      const pods = [...view.list('pods')]
      // Return true while the claim holds, for example: return pods.every((pod) => pod.status?.phase !== 'Failed')
      throw new Error(\`the predicate is not written yet; it has \${pods.length} pods to judge\`)
    }),
  )`,
  }
}
