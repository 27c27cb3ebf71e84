/** Matchers for scenarios: `toSurvive` and `toHold`, for tests that are not written with `trial`. */

import type { Arbitrary } from 'fast-check'
import type { TestContext } from 'vitest'
import { counted } from '../report/index.ts'
import { type PropertyDefinition, type Scenario, UserError, type UserErrorParts } from '../trial/index.ts'
import { annotateAtOnce, gather } from './evidence.ts'
import { type Judgement, judge } from './judge.ts'
import { assertNoNamedInvariants } from './named-invariants.ts'
import { type JudgingOptions, type Plan, planOf, type TrialOptions } from './plan.ts'

export type SurviveOptions = JudgingOptions
export type HoldOptions = Omit<JudgingOptions, 'properties'>

/** Matchers for a scenario, for scenarios to draw from, or for a suite by its id. */
export interface Matching<T> {
  /** No property breaks and nothing throws. */
  toSurvive(options?: SurviveOptions): T
  /** This property is reached, and holds: an id, or one of your own. */
  toHold(property: string | PropertyDefinition, options?: HoldOptions): T
}

/** The part of Vitest's state that is needed here. */
interface State {
  readonly isNot: boolean
  readonly testPath?: string
  readonly currentTestName?: string
  readonly task?: { readonly name: string; readonly context: Pick<TestContext, 'annotate'> }
}

interface Answer {
  readonly pass: boolean
  readonly message: () => string
}

export function toSurvive(this: State, subject: unknown, options: SurviveOptions = {}): Answer {
  return answerOf(this, subject, options, 'to fail')
}

export function toHold(
  this: State,
  subject: unknown,
  property: string | PropertyDefinition,
  options: HoldOptions = {},
): Answer {
  const id = typeof property === 'string' ? property : property?.id
  return answerOf(this, subject, { ...options, properties: [property] }, `to break "${id}"`)
}

function answerOf(state: State, subject: unknown, options: JudgingOptions, otherwise: string): Answer {
  const title = state.task?.name ?? state.currentTestName ?? 'a scenario'
  // A matcher has no scenarios of its own in the corpus.
  const plan = { ...planOf(title, { ...options, ...sourceOf(subject) }), name: undefined }
  assertNoNamedInvariants({ ...options, ...sourceOf(subject) })
  const judgement = judge(plan)
  const { failure } = judgement
  // If nothing was checked, the matcher fails, with and without `not`.
  const vain = vainOf(plan, judgement)
  if (failure === undefined && vain !== undefined)
    return { pass: state.isNot, message: () => new UserError(vain).message }
  if (failure === undefined)
    return { pass: true, message: () => `expected the scenario ${otherwise}; of ${judgement.trials} trials none did` }
  if (state.isNot && failure.result.verdict === 'failed') return { pass: false, message: () => '' }
  const evidence = gather(plan, failure, { file: state.testPath ?? '', title })
  // Not awaited here: Vitest waits for annotations at the end of the test.
  if (state.task !== undefined) annotateAtOnce(state.task.context, evidence)
  // An error fails the matcher, with and without `not`.
  return { pass: state.isNot, message: () => evidence.message }
}

function sourceOf(subject: unknown): Pick<TrialOptions, 'suite' | 'scenario' | 'scenarios'> {
  if (typeof subject === 'string') return { suite: subject }
  if (isArbitrary(subject)) return { scenarios: subject }
  return { scenario: subject as Scenario }
}

/** Recognised by its methods, as fast-check does it: there may be another copy of fast-check, with a class of its own. */
function isArbitrary(subject: unknown): subject is Arbitrary<Scenario> {
  const { generate, shrink, canShrinkWithoutContext } = Object(subject) as Partial<Arbitrary<Scenario>>
  return [generate, shrink, canShrinkWithoutContext].every((method) => typeof method === 'function')
}

/** Why a run without a failure proves nothing, or undefined if it proves something. */
export function vainOf(
  { sources, runs }: Plan,
  { meant, unreached, isUnserved, untested, trials }: Judgement,
): UserErrorParts | undefined {
  if (unreached.length > 0)
    return {
      what: `nothing was tested: ${unreached.join(' and ')} never looked at anything in ${counted(trials, 'trial')}`,
      mend: 'check what it waits for, or draw other scenarios',
    }
  if (isUnserved)
    return {
      what: `nothing was tested: no client got three answers in a row in ${counted(trials, 'trial')}, so none could lose any`,
      mend: 'see whether the Services select the pods and send to ports on which they listen; "seatrial check" names the cause',
    }
  if (meant > 0 || (sources.length === 0 && runs === undefined)) return undefined
  if (untested.length > 0)
    return { what: `nothing was tested: ${untested.join('; ')}`, mend: 'choose another occasion, or write "steps"' }
  return {
    what: `nothing was tested: no fault took effect or no property looked at anything, in ${counted(trials, 'trial')}`,
    mend: 'check the triggers of the properties, or draw other scenarios',
  }
}
