/** Shrinks a run of `check` that violates an own invariant. The user's objects and cluster stay. Runs in a worker. */
import fc, { type Stream, type Value } from 'fast-check'
import { type Micros, SECOND } from '../../kernel/index.ts'
import { type StoryLine, tell } from '../../report/index.ts'
import {
  asValue,
  type Registry,
  type RunTrial,
  type Scenario,
  ScenarioArbitrary,
  shrinkFailure,
  type TrialResult,
  violatedObject,
} from '../../trial/index.ts'
import { beginOf } from '../engine/as-trial.ts'

export interface ShrunkViolation {
  readonly scenario: Scenario
  readonly result: TrialResult
  readonly story: readonly StoryLine[]
}

/** Occasions begin at least this long after everything is up. */
const SLACK_MICROS: Micros = 5 * SECOND

export function shrinkViolation(
  scenario: Scenario,
  registry: Registry,
  run: RunTrial,
  limits: { readonly maximumExecutions: number; isInterrupted(): boolean },
): ShrunkViolation {
  const objectOf = ({ violation }: TrialResult) => violation && violatedObject(violation, scenario.objects)
  const first = run(scenario)
  const sameObject = (candidate: Scenario): TrialResult => {
    const result = run(candidate)
    return objectOf(result) === objectOf(first) ? result : { ...result, signature: 'another object' }
  }
  const arbitrary = new SameManifests(scenario, registry)
  const smallest =
    first.verdict === 'failed'
      ? shrinkFailure(arbitrary, asValue(scenario), '0', first, sameObject, limits).scenario
      : scenario
  const { result, story } = tell(smallest, registry, run)
  return { scenario: smallest, result: { ...result, facts: [] }, story }
}

/** Fewer objects, or a drain or a quiet phase before the pods are up, would give the violation another cause. */
class SameManifests extends ScenarioArbitrary {
  readonly #objects: number
  readonly #upMicros: Micros
  readonly #durationMicros: Micros

  constructor(scenario: Scenario, registry: Registry) {
    super(fc.constant(scenario), registry, { keepsCluster: true })
    this.#objects = scenario.objects.length
    this.#durationMicros = scenario.durationMicros
    this.#upMicros = beginOf(scenario) - SLACK_MICROS
  }

  override shrink(value: Scenario, context: unknown): Stream<Value<Scenario>> {
    return super
      .shrink(value, context)
      .filter(
        ({ value: { objects, workload, faults, durationMicros } }) =>
          objects.length === this.#objects &&
          durationMicros === this.#durationMicros &&
          [...workload, ...faults].every(({ atMicros }) => atMicros >= this.#upMicros),
      )
  }
}
