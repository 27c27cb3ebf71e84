/**
 * Judges own invariants in one trial. The trial goes on after a violation, so that neither an invariant nor an accepted
 * object hides another. Runs in a worker.
 */
import {
  type FoundViolation,
  Registry,
  runScenario,
  type Scenario,
  type TrialError,
  type TrialOptions,
  violatedObject,
} from '../../trial/index.ts'
import { excusing } from './excusing.ts'

export interface ObjectViolation extends Pick<FoundViolation, 'property' | 'subject' | 'message'> {
  /** `Deployment/shop/web`, or `cluster`. */
  readonly object: string
}

export interface JudgedRun {
  /** The first violation of each invariant by each subject, in the order of time. */
  readonly violations: readonly ObjectViolation[]
  readonly reached: readonly string[]
  readonly seen: readonly string[]
  /** Set if the trial did not come to its end. */
  readonly error?: TrialError
}

/** Judges the properties that the scenario names. */
export function judgeRun(scenario: Scenario, registry: Registry, options: TrialOptions = {}): JudgedRun {
  const violations = new Map<string, ObjectViolation>()
  const collecting = new Registry()
  for (const [id, fault] of registry.faults) collecting.faults.set(id, fault)
  for (const [id, defect] of registry.defects) collecting.defects.set(id, defect)
  for (const definition of registry.propertiesFor(scenario.properties)) {
    const { id: property } = definition
    const collector = excusing(definition, (violation) => {
      const object = violatedObject(violation, scenario.objects)
      const { subject, message } = violation
      const key = `${property} ${subject}`
      if (!violations.has(key)) violations.set(key, { property, subject, object, message })
      return true
    })
    collecting.properties.set(property, collector)
  }
  const { reached, seen, violation, error } = runScenario(scenario, collecting, options)
  // Only the checks that every trial has can still fail, such as the one for refused objects.
  const ended = error ?? (violation === undefined ? undefined : { message: violation.message })
  return { violations: [...violations.values()], reached, seen, ...(ended === undefined ? {} : { error: ended }) }
}
