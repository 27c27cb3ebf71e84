/**
 * Finds the nearest scenario that passes: the smallest shift of one time or amount of one fault or step that is enough. Distances
 * are compared in microseconds. If no shift of up to half a minute helps, the nearest scenario is one without one of the items.
 */
import type { WorkloadStep } from '../../cluster/index.ts'
import { MILLISECOND, type Micros, SECOND } from '../../kernel/index.ts'
import { mistakesOf } from '../scenario/check.ts'
import { type Item, itemsOf, withItems } from '../scenario/items.ts'
import type { Registry } from '../scenario/registry.ts'
import type { TrialResult } from '../scenario/result.ts'
import type { FaultStep, Scenario } from '../scenario/scenario.ts'
import type { RunTrial } from './recording.ts'

export interface Neighbour {
  readonly scenario: Scenario
  readonly result: TrialResult
  readonly item: Item
  /** The number that was changed: `atMicros`, `durationMicros` or a parameter in microseconds. Unset: the item was left out. */
  readonly field?: string
  readonly from?: Micros
  readonly to?: Micros
  readonly executions: number
}

const DELTAS_MICROS: readonly Micros[] = [
  MILLISECOND,
  10 * MILLISECOND,
  100 * MILLISECOND,
  SECOND,
  3 * SECOND,
  10 * SECOND,
  30 * SECOND,
]

interface Dial {
  readonly item: Item
  readonly field: string
  readonly now: Micros
  set(micros: Micros): Scenario
}

/**
 * Searches around a scenario that fails and holds nothing needless. Undefined if the scenario fails even without any one item.
 * After `maximumShifts` runs it tries no further shifts, and only leaves out items.
 */
export function nearestPassing(
  scenario: Scenario,
  registry: Registry,
  run: RunTrial,
  maximumShifts = Number.POSITIVE_INFINITY,
): Neighbour | undefined {
  let executions = 0
  const passing = (candidate: Scenario): TrialResult | undefined => {
    if (mistakesOf(candidate, registry).length > 0) return undefined
    executions++
    const result = run(candidate)
    return result.verdict === 'passed' || result.verdict === 'vacuous' ? result : undefined
  }
  const dials = dialsOf(scenario)
  let nearer: Micros = 0
  for (const delta of DELTAS_MICROS) {
    let best: (Neighbour & { readonly distance: Micros }) | undefined
    for (const dial of dials)
      for (const direction of [-1, 1]) {
        const limit = Math.min(best?.distance ?? delta, direction < 0 ? dial.now : delta)
        if (limit <= nearer || executions >= maximumShifts) continue
        let found = shifted(dial, direction * limit, passing)
        if (found === undefined) continue
        // Bisect to the smallest shift of this dial that passes, to a tenth of the shift.
        let fails = nearer
        let passes = limit
        while (passes - fails > Math.max(1, Math.floor(limit / 10))) {
          const middle = Math.floor((fails + passes) / 2)
          const closer = shifted(dial, direction * middle, passing)
          if (closer === undefined) fails = middle
          else {
            passes = middle
            found = closer
          }
        }
        const to = dial.now + direction * passes
        if (best === undefined || passes < best.distance)
          best = { ...found, item: dial.item, field: dial.field, from: dial.now, to, executions, distance: passes }
      }
    if (best !== undefined) {
      const { distance: _, ...neighbour } = best
      return { ...neighbour, executions }
    }
    nearer = delta
  }
  const items = itemsOf(scenario)
  for (const item of items.toReversed()) {
    const without = withItems(
      scenario,
      items.filter((other) => other !== item),
    )
    const result = passing(without)
    if (result !== undefined) return { scenario: without, result, item, executions }
  }
  return undefined
}

function shifted(
  dial: Dial,
  by: Micros,
  passing: (candidate: Scenario) => TrialResult | undefined,
): { readonly scenario: Scenario; readonly result: TrialResult } | undefined {
  const to = dial.now + by
  if (to < 0) return undefined
  const scenario = dial.set(to)
  const result = passing(scenario)
  return result === undefined ? undefined : { scenario, result }
}

/** Every time and every amount in microseconds of the scenario's faults and steps. */
function dialsOf(scenario: Scenario): Dial[] {
  const items = new Map(itemsOf(scenario).map((item) => [`${item.list}/${item.id}`, item]))
  const dials: Dial[] = []
  for (const [index, fault] of scenario.faults.entries()) {
    const item = items.get(`faults/${fault.id}`)!
    const put = (changed: FaultStep) => ({ ...scenario, faults: scenario.faults.with(index, changed) })
    dials.push({ item, field: 'atMicros', now: fault.atMicros, set: (atMicros) => put({ ...fault, atMicros }) })
    dials.push({
      item,
      field: 'durationMicros',
      now: fault.durationMicros,
      set: (durationMicros) => put({ ...fault, durationMicros }),
    })
    for (const [name, value] of Object.entries(fault.parameters)) {
      if (!name.endsWith('Micros') || typeof value !== 'number') continue
      const set = (micros: Micros) => put({ ...fault, parameters: { ...fault.parameters, [name]: micros } })
      dials.push({ item, field: name, now: value, set })
    }
  }
  // The steps of a sequence begin when their turn comes, whatever their moments are.
  if (scenario.sequence !== undefined) return dials
  for (const [index, step] of scenario.workload.entries()) {
    const set = (atMicros: Micros) => ({
      ...scenario,
      workload: scenario.workload.with(index, { ...step, atMicros } as WorkloadStep),
    })
    dials.push({ item: items.get(`workload/${step.id}`)!, field: 'atMicros', now: step.atMicros, set })
  }
  return dials
}
