/**
 * Makes the story of a failure from its whole trace: the chain of causes from the faults and steps to the violation.
 * This costs two runs. The second leaves out the first fault or step, to show what would have happened anyway; for a
 * formula of the user's it finds the authors of the writes. For a small scenario, a further sentence says which faults
 * and steps the failure needs.
 */
import {
  ablate,
  asBegun,
  type Item,
  itemsOf,
  type Recording,
  type Registry,
  type RunTrial,
  record,
  type Scenario,
  type TrialResult,
  withItems,
} from '../trial/index.ts'
import { describeItem } from './chain/interventions.ts'
import { chainOf } from './chain.ts'
import { listed } from './names.ts'
import { STORY_FACT_TYPES } from './phrases.ts'
import { openingOf, STORY_LINES_MAXIMUM, type StoryLine, storyOf } from './story.ts'
import { chainOfWrites, ownFindingOf } from './writes/chain.ts'

export interface Told {
  readonly result: TrialResult
  readonly story: readonly StoryLine[]
}

/** For up to this many faults and steps, a handful of runs shows which of them the failure needs. */
const WHY_ITEMS_MAXIMUM = 3

/** Runs the scenario and makes the story of its end. `result` contains the facts of story lines. */
export function tell(scenario: Scenario, registry: Registry, run: RunTrial): Told {
  const recording = record(scenario, registry, { factTypes: STORY_FACT_TYPES }, run)
  const { result } = recording
  if (result.violation === undefined) return { result, story: storyOf(scenario, result, registry) }
  const interventions = effective(recording)
  const finding = ownFindingOf(recording, registry)
  const other = finding === undefined ? withoutFirst(scenario, interventions[0]) : undefined
  const passing = other === undefined ? undefined : record(other, registry, {}, run)
  const saw = result.violation.saw
  const room = STORY_LINES_MAXIMUM - 1 - (saw === undefined ? 0 : 1)
  const chain =
    finding === undefined
      ? chainOf(recording, interventions, registry, passing, room)
      : chainOfWrites(recording, finding, interventions, { registry, run }, room)
  const lines = chain.map(({ atMicros, text, reason }) => ({ atMicros, text: reason === 'so' ? `so ${text}` : text }))
  const seen = saw === undefined ? [] : [{ atMicros: result.violation.atMicros, text: `SAW ${saw}` }]
  return {
    result,
    story: [{ atMicros: 0, text: openingOf(scenario) }, ...lines.slice(0, -1), ...seen, ...lines.slice(-1)],
  }
}

/** The scenario without its first fault or step. If it has none: the scenario with all hosts healed, unless that is the same. */
function withoutFirst(scenario: Scenario, first: Item | undefined): Scenario | undefined {
  if (first !== undefined)
    return withItems(
      scenario,
      itemsOf(scenario).filter(({ id, list }) => id !== first.id || list !== first.list),
    )
  const { core, unhealed: _, ...healed } = scenario
  return core === undefined ? undefined : healed
}

/** Faults that had an effect and steps that were done before the end, the last ones if there are too many. */
function effective({ scenario, result }: Recording): readonly Item[] {
  const end = result.violation?.atMicros ?? result.virtualMicros
  const effective = new Set(result.ledger.filter((entry) => entry.bit).map(({ fault }) => fault))
  const items = itemsOf(scenario)
    .map((item) => asBegun(item, result))
    .filter(({ list, id, atMicros }) => atMicros <= end && (list === 'workload' || effective.has(id)))
    .toSorted((a, b) => a.atMicros - b.atMicros)
  return items.slice(-Math.floor(STORY_LINES_MAXIMUM / 2))
}

/** One sentence about the faults and steps that a small failing scenario needs. Undefined if the scenario has too many. */
export function whyOf(scenario: Scenario, signature: string, registry: Registry, run: RunTrial): string | undefined {
  if (itemsOf(scenario).length > WHY_ITEMS_MAXIMUM) return undefined
  const { needed } = ablate(scenario, signature, run)
  if (needed.length === 0 && scenario.core !== undefined)
    return 'it needs no fault and no step: a quiet phase that heals only the core is enough'
  if (needed.length === 0) return 'it needs no fault and no step: the cluster and its objects are enough'
  const texts = needed.map(({ item }) => `"${describeItem(item, scenario, registry)}"`)
  if (needed.length === 1) return `it needs ${texts[0]}, and nothing else`
  const alone = needed.filter(({ failsAlone }) => failsAlone).length
  return `it needs ${listed(texts)}${alone === 0 ? `: ${needed.length === 2 ? 'neither' : 'none of them'} can be left out` : ''}`
}
