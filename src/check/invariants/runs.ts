/** Chooses the runs that judge own invariants: coming up, and those of Vitest's `trial({ manifests })`. */
import { MINUTE, type Micros } from '../../kernel/index.ts'
import type { Scenario } from '../../trial/index.ts'
import { scenarioOf } from '../engine/as-trial.ts'
import type { EngineOutcome } from '../engine/engine.ts'
import { runOf } from '../engine/runs.ts'
import { COMES_UP, comesUp } from '../occasions/comes-up.ts'
import { occasionNamed } from '../occasions/index.ts'
import { type Ask, type Asking, trialsOf } from '../occasions/occasion.ts'
import type { CheckSubject } from '../subject/subject.ts'

/** The quiet phase: longer than any timeout in the cluster. A trial ends as soon as the cluster is at rest. */
export const SETTLE_MICROS: Micros = 18 * MINUTE

export interface InvariantRun {
  readonly occasion: string
  /** False for the runs of an occasion's first trial, which are made even if the time is over. */
  readonly isFurther: boolean
  /** Ends when the observed run did, and then has a quiet phase. The caller sets its properties. */
  readonly scenario: Scenario
}

/** The check has observed most of these runs already, so `remembering` answers for them. */
export function* invariantRuns(
  whole: CheckSubject,
  { up, start, occasions }: EngineOutcome,
  isLate: () => boolean = () => false,
): Asking<InvariantRun[]> {
  const planned: (Omit<InvariantRun, 'scenario'> & { readonly ask: Ask })[] = [
    { occasion: COMES_UP.id, isFurther: false, ask: comesUp(whole, whole.seed) },
  ]
  for (const occasion of occasions.flatMap(({ id }) => occasionNamed(id) ?? [])) {
    if (up === undefined || occasion.isFor?.(up) === false || occasion.isAssumed?.(up) === true) continue
    const first = occasion.runs(up, start, up.seed)
    if (typeof first === 'string') continue
    const count = first.length * (isLate() ? 1 : trialsOf(up, occasion))
    for (let number = 0; number < count; number++) {
      const ask = runOf(up, start, occasion, number)
      if (typeof ask !== 'string') planned.push({ occasion: occasion.id, isFurther: number >= first.length, ask })
    }
  }
  const seen = yield planned.map(({ ask }) => ask)
  return planned.map(({ ask, ...run }, index) => ({
    ...run,
    scenario: { ...scenarioOf({ ask, observation: seen[index]!.observation }), settleMicros: SETTLE_MICROS },
  }))
}
