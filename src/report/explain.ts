/**
 * Explains a failure: the faults and steps it needs, the chain from there to the violation, the moment from which it was certain,
 * and the nearest scenario that passes with the differences between the two runs.
 */
import { firstDifference, type Micros } from '../kernel/index.ts'
import {
  type Ablation,
  ablate,
  asBegun,
  type Certainty,
  type CertaintyOptions,
  findCertainty,
  type Neighbour,
  nearestPassing,
  type Recording,
  type Registry,
  type RunTrial,
  record,
  type Scenario,
  type TrialResult,
} from '../trial/index.ts'
import { Tally, tallyOf } from './chain/alike.ts'
import type { ChainLine } from './chain/line.ts'
import { CHAIN_LINES_MAXIMUM, chainOf } from './chain.ts'
import { phraseOf } from './phrases.ts'
import type { StoryLine } from './story.ts'
import { chainOfWrites, ownFindingOf } from './writes/chain.ts'

export interface Differences {
  /** The first event that differs between the runs, and that event in each of them. */
  readonly atMicros: Micros
  readonly failing: string
  readonly passing: string
  /** The first facts after it that only one of the runs has. */
  readonly onlyFailing: readonly StoryLine[]
  readonly onlyPassing: readonly StoryLine[]
}

export interface Explanation {
  readonly signature: string
  readonly result: TrialResult
  readonly ablation: Ablation
  readonly chain: readonly ChainLine[]
  readonly neighbour: Neighbour | undefined
  readonly differences: Differences | undefined
  readonly certainty: Certainty | undefined
  /** The number of trials that the explanation took. */
  readonly executions: number
}

export interface ExplainOptions extends CertaintyOptions {
  /** Default: true. */
  readonly certainty?: boolean
}

const DIFFERENT_FACTS_MAXIMUM = 4

/**
 * Explains why `scenario` fails. Undefined when it does not fail.
 * @param run - executes a scenario; deterministic
 */
export function explainFailure(
  scenario: Scenario,
  registry: Registry,
  run: RunTrial,
  options: ExplainOptions = {},
): Explanation | undefined {
  let executions = 0
  const counted: RunTrial = (candidate, more) => {
    executions++
    return run(candidate, more)
  }
  const first = counted(scenario)
  const { signature } = first
  if (signature === undefined) return undefined
  const least = ablate(scenario, signature, counted)
  const failing = record(least.scenario, registry, {}, counted)
  const begun = least.needed.map((one) => ({ ...one, item: asBegun(one.item, failing.result) }))
  const ablation = { ...least, needed: begun.toSorted((a, b) => a.item.atMicros - b.item.atMicros) }
  const neighbour = nearestPassing(ablation.scenario, registry, counted)
  const passing = neighbour === undefined ? undefined : record(neighbour.scenario, registry, {}, counted)
  const needed = ablation.needed.map(({ item }) => item)
  const finding = ownFindingOf(failing, registry)
  const chain =
    finding === undefined
      ? chainOf(failing, needed, registry, passing)
      : chainOfWrites(failing, finding, needed, { registry, run: counted }, CHAIN_LINES_MAXIMUM)
  const violatedAtMicros = failing.result.violation?.atMicros ?? failing.result.virtualMicros
  const moments = needed.map(({ atMicros }) => atMicros)
  const certainty =
    options.certainty === false
      ? undefined
      : findCertainty(ablation.scenario, signature, violatedAtMicros, moments, counted, options)
  const differences = passing === undefined ? undefined : differencesOf(failing, passing)
  return { signature, result: failing.result, ablation, chain, neighbour, differences, certainty, executions }
}

function differencesOf(failing: Recording, passing: Recording): Differences | undefined {
  const difference = firstDifference(failing.kernel.trace, passing.kernel.trace)
  if (difference === undefined) return undefined
  const { left, right } = difference
  const atMicros = Math.min(left?.time ?? Number.POSITIVE_INFINITY, right?.time ?? Number.POSITIVE_INFINITY)
  const until = failing.result.violation?.atMicros ?? failing.result.virtualMicros
  return {
    atMicros: Number.isFinite(atMicros) ? atMicros : until,
    failing: left === undefined ? 'the run has ended' : failing.kernel.describe(left),
    passing: right === undefined ? 'the run has ended' : passing.kernel.describe(right),
    onlyFailing: onlyIn(failing, passing, until),
    onlyPassing: onlyIn(passing, failing, until),
  }
}

/**
 * The phrases of `one` between two moments that `other` lacks or has less often. The whole of `other` counts: a phrase that only
 * comes later there is no difference.
 */
export function onlyIn(one: Recording, other: Recording, until: Micros, from: Micros = 0): StoryLine[] {
  const elsewhere = tallyOf(other)
  const here = new Tally()
  const lines: StoryLine[] = []
  for (const { fact, time } of one.kernel.trace.facts) {
    const phrase = time > until ? undefined : phraseOf(fact)
    if (phrase === undefined) continue
    const isOnlyHere = here.add(phrase.text) > elsewhere.countOf(phrase.text)
    if (isOnlyHere && phrase.weight > 1 && time >= from) lines.push({ atMicros: time, text: phrase.text })
    if (lines.length === DIFFERENT_FACTS_MAXIMUM) break
  }
  return lines
}
