/** Looks up the objects that a harm names. Ids are `Deployment/shop/web`. */

import type { Service } from '../../../objects/index.ts'
import { type PodDisruptionBudget, selectorMatches } from '../../../objects/index.ts'
import { namespaceOf } from '../../reading/objects-in.ts'
import { type CheckSubject, type Workload, workloadId } from '../../subject/subject.ts'

export function workloadOf({ workloads }: Pick<CheckSubject, 'workloads'>, id: string): Workload {
  const found = workloads.find((workload) => workloadId(workload) === id)
  if (found === undefined) throw new Error(`there is no workload ${id}`)
  return found
}

/** `key`: `shop/web` */
export function serviceOf({ services }: Pick<CheckSubject, 'services'>, key: string): Service | undefined {
  return services.find(({ metadata: { namespace = 'default', name } }) => `${namespace}/${name}` === key)
}

/** `shop/web` of `Deployment/shop/web`. */
export function keyIn(id: string): string {
  return id.slice(id.indexOf('/') + 1)
}

export function nameIn(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1)
}

/** The budgets that cover the pods of a workload. */
export function budgetsOf(object: string, subject: Pick<CheckSubject, 'workloads' | 'objects'>): PodDisruptionBudget[] {
  const { namespace, labels } = workloadOf(subject, object)
  return subject.objects.filter((candidate): candidate is PodDisruptionBudget => {
    if (candidate.kind !== 'PodDisruptionBudget' || namespaceOf(candidate) !== namespace) return false
    const { selector } = (candidate as PodDisruptionBudget).spec
    return selector !== undefined && selectorMatches(selector, labels)
  })
}
