/**
 * The chain of causes from what a failure needs to the violation, in plain sentences. A line is in it because the trace has it on
 * the way from a needed fault or step to the violation, because it happened in this run and not in the nearest one that passes, or
 * because it names what the violation names. Lines from the causal past of the violation come first. If there is room, lines from
 * beside it follow: no message says that a pod no longer listens.
 */
import { familyOf, type Item, Past, type Recording, type Registry, type TrialResult } from '../trial/index.ts'
import { fewAlike, onceEach } from './chain/alike.ts'
import { factLines } from './chain/facts.ts'
import { interventionLines } from './chain/interventions.ts'
import type { Candidate, ChainLine } from './chain/line.ts'
import { hopsOf, waysOf } from './chain/ways.ts'
import { concerns, namesOf } from './concern.ts'
import { phraseOf } from './phrases.ts'

export const CHAIN_LINES_MAXIMUM = 12

/** The lines, first cause first. `passing` is the nearest run that passes, if there is one. */
export function chainOf(
  failing: Recording,
  needed: readonly Item[],
  registry: Registry,
  passing: Recording | undefined,
  maximum = CHAIN_LINES_MAXIMUM,
): ChainLine[] {
  const { violation, virtualMicros } = failing.result
  const atMicros = violation?.atMicros ?? virtualMicros
  const property = violation?.property ?? ''
  const names = namesOf(violation)
  const step = endStep(failing, names)
  const past = new Past(failing.kernel.trace, step)
  const interventions = interventionLines(failing, needed, registry, atMicros)
  const ways = waysOf(failing, past, needed)
  const onWay = new Set(ways.flat().map((stop) => stop.step))
  const { leading, beside } = factLines(failing, passing, { step, atMicros, past, names, interventions, onWay })
  const steps = new Set(leading.map((line) => line.step))
  const withEtcd =
    !registry.properties.has(property) ||
    familyOf(registry, property) !== 'own' ||
    names.some((name) => name.includes('etcd'))
  const hops = ways.flatMap((way) => hopsOf(failing, way, withEtcd)).filter((line) => !steps.has(line.step))
  const best = fewAlike(onceEach([...byRank([...leading, ...hops]), ...byRank(beside)]))
  const room = Math.max(0, maximum - 1 - interventions.length)
  const lines = [...interventions, ...best.slice(0, room)].toSorted(
    (a, b) => a.atMicros - b.atMicros || a.step - b.step,
  )
  return [
    ...lines.map(({ atMicros, text, reason }) => ({ atMicros, text, reason })),
    { atMicros, text: endingOf(failing.result), reason: 'violation' },
  ]
}

function byRank(lines: readonly Candidate[]): readonly Candidate[] {
  return lines.toSorted((a, b) => b.rank - a.rank)
}

function endingOf({ violation, verdict }: TrialResult): string {
  return violation === undefined ? `it ends as ${verdict}` : `BROKEN ${violation.property}: ${violation.message}`
}

/**
 * The event in which the property failed. If it failed between two events, or in a timer of its own: the last event with a fact
 * about one of the names.
 */
function endStep({ kernel, result }: Recording, names: readonly string[]): number {
  const at = result.violation?.atMicros ?? result.virtualMicros
  const last = kernel.trace.row(kernel.steps)
  if (last !== undefined && last.time === at && last.target !== 0) return last.step
  const found = kernel.trace.facts.findLast(({ fact }) => concerns(phraseOf(fact)?.about ?? [], names))
  return found?.step ?? kernel.steps
}
