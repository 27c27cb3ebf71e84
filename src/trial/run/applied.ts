/**
 * The API must accept every object that a scenario applies: if it refuses one of the first objects or an `apply` step, the trial
 * fails, unless the step expects a refusal. This holds for every trial, whatever properties its scenario names: otherwise a
 * scenario would pass with nothing deployed.
 */
import type { Cluster } from '../../cluster/index.ts'
import { Operator } from '../../cluster/operator.ts'
import { type KubeObject, keyOf } from '../../objects/index.ts'
import type { PropertyDefinition, Violation } from '../scenario/registry.ts'

/** The id of this check in the result of a failed trial, where a property's id usually stands. */
export const APPLIED_OBJECTS_ARE_TAKEN = 'applied-objects-are-taken'

/** A scenario names this to be checked for nothing else, since an empty list of properties means all of them. */
export const appliedObjectsAreTaken: PropertyDefinition = {
  id: APPLIED_OBJECTS_ARE_TAKEN,
  mode: 'always',
  onlyByName: true,
  claim: 'the API accepts every object that a scenario applies',
  source: 'every trial checks it',
  trigger: 'none',
  catches: [],
  monitor: () => ({}),
}

/** Calls `fail` for each unexpected refusal, and for each step that should have been refused and was accepted. */
export function watchApplied(cluster: Cluster, fail: (violation: Violation) => void): void {
  cluster.kernel.subscribe('object-refused', ({ object, refusal }) => {
    fail({
      subject: nameOf(object),
      shape: refusal.kind,
      message: `${nameOf(object)} was not applied. ${refusal.message}. If that is meant, take it out of "objects" and apply it in a step of the workload with "expect": "refused"`,
    })
  })
  cluster.kernel.subscribe('step-finished', ({ id, step, code, refusal }) => {
    if (step.expect === 'either') return
    if (step.expect === 'refused') {
      if (code < 200 || code >= 300) return
      fail({
        subject: step.kind === 'apply' ? nameOf(step.object) : `step ${id}`,
        shape: 'taken',
        message: `step ${id} (${step.kind}) was to be refused, and the API took it. If that is right, take "expect": "refused" out of the step`,
      })
    } else if (step.kind === 'apply' && refusal !== undefined)
      fail({
        subject: nameOf(step.object),
        shape: refusal.kind,
        message: `step ${id} did not apply ${nameOf(step.object)}. ${refusal.message}. If that is meant, add "expect": "refused" to the step`,
      })
  })
}

/** True if there were objects to apply and no API server accepted any: the trial then says nothing about them. */
export function nothingWasTaken({ kernel }: Cluster): boolean {
  if (!kernel.hasProcess('operator')) return false
  const operator = kernel.machineOf(kernel.processNamed('operator'))
  return operator instanceof Operator && operator.asked.length > 0 && operator.taken === 0
}

function nameOf(object: KubeObject): string {
  const key = keyOf(object)
  return `${object.kind} ${key.startsWith('default/') ? key.slice('default/'.length) : key}`
}
