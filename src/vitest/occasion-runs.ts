/**
 * The runs of `seatrial check` as trials of a test: the same occasions, numbers and rules, so both come to the same verdict. A run is
 * observed first. Only one that shows a finding has to be run as a trial.
 */

import fc, { type Arbitrary } from 'fast-check'
import { scenarioOf } from '../check/engine/as-trial.ts'
import { comeUp, runOf } from '../check/engine/runs.ts'
import { settled } from '../check/engine/settled.ts'
import { harmOf } from '../check/findings/judge.ts'
import type { Look } from '../check/findings/symptoms/symptom.ts'
import { SETTLE_MICROS } from '../check/invariants/runs.ts'
import { observe } from '../check/observe/observe.ts'
import { COMES_UP } from '../check/occasions/comes-up.ts'
import { moderateFaults } from '../check/occasions/faults.ts'
import { OCCASIONS } from '../check/occasions/index.ts'
import { type Ask, beginsAt, type Occasion, type Start, trialsOf } from '../check/occasions/occasion.ts'
import type { CheckSubject } from '../check/subject/subject.ts'
import type { TrafficClient } from '../cluster/index.ts'
import { MINUTE } from '../kernel/index.ts'
import { faultsArbitrary, type Registry, type Scenario } from '../trial/index.ts'

export interface RunsOptions {
  /** The test's name. It ends the names of the scenarios. */
  readonly name: string
  /** Default: all that a check tries. */
  readonly occasions?: readonly Occasion[] | undefined
  /** Runs of each occasion. Default: as many as a check makes. */
  readonly trials?: number | undefined
  /** Clients in place of those of the occasion. */
  readonly clients?: Arbitrary<readonly TrafficClient[]> | undefined
  /** Kinds of faults to draw, one or two a run, in place of those of the occasion. */
  readonly faults?: readonly string[] | undefined
  readonly defects: readonly string[]
  /** Ids of properties to check as well. */
  readonly properties: readonly string[]
  /** Checks for nothing but `properties`. */
  readonly isOnlyFor: boolean
  /** True for a finding that the user accepts. */
  isAccepted(finding: string, object: string): boolean
}

export interface OccasionRun {
  /** "drain of each node" */
  readonly title: string
  /** From 1. */
  readonly trial: number
  readonly of: number
  /** Undefined: it has to be run to know. */
  readonly verdict: 'passed' | 'not tested' | undefined
  /** Why nothing was tested. */
  readonly remark?: string | undefined
  /** Fails as the run did. Missing if there was nothing to run. */
  readonly scenario?: Scenario
}

/** The occasions that a check tries for these objects. */
function usualFor(subject: CheckSubject): readonly Occasion[] {
  return OCCASIONS.filter((occasion) => reasonAgainst(occasion, subject) === undefined)
}

export function* runsOf(registry: Registry, subject: CheckSubject, options: RunsOptions): Generator<OccasionRun> {
  const { name, defects, isOnlyFor, trials } = options
  const { attempts, start } = comeUp(subject, registry, (scenario) => ({
    ...scenario,
    name: `${scenario.name} ${name}`,
    defects,
  }))
  const [{ look }] = attempts
  const failures = findingsIn(subject, look, options)
  if (failures.length > 0 && !isOnlyFor) {
    yield { title: COMES_UP.title, trial: 1, of: 1, verdict: undefined, scenario: scenarioOf(look, failures[0]) }
    return
  }
  for (const occasion of options.occasions ?? usualFor(subject)) {
    const { title } = occasion
    const each = occasion.runs(subject, start, subject.seed)
    const skipped = typeof each === 'string' ? each : reasonAgainst(occasion, subject)
    if (typeof each === 'string' || skipped !== undefined) {
      const { verdict, remark } = settled(subject, { occasion, looks: [], harms: [], skipped, trials: 0 })
      yield { title, trial: 0, of: 0, verdict: verdict === 'passed' ? 'passed' : 'not tested', remark }
      continue
    }
    const of = trials ?? trialsOf(subject, occasion) * each.length
    for (let number = 0; number < of; number++) {
      const ask = runOf(subject, start, occasion, number)
      if (typeof ask === 'string') break
      const varied = variedBy(registry, subject, start, ask, number, options)
      yield { title, trial: number + 1, of, ...observed(registry, subject, occasion, varied, options) }
    }
  }
}

/** Why a check has no findings on an occasion that it could try. */
function reasonAgainst(occasion: Occasion, subject: CheckSubject): string | undefined {
  if (occasion.isFor?.(subject) === false) return 'not for these objects'
  // What a check finds there is a margin.
  return occasion.isAssumed?.(subject) === true ? 'no program has "dependsOn" in seatrial.yaml' : undefined
}

function observed(
  registry: Registry,
  subject: CheckSubject,
  planned: Occasion,
  ask: Ask,
  options: RunsOptions,
): Pick<OccasionRun, 'verdict' | 'remark' | 'scenario'> {
  const occasion = options.faults === undefined ? planned : moderateFaults
  const { observation } = observe(ask.scenario, registry, ask.options)
  const look = { occasion: occasion.id, ask, observation }
  const findings = findingsIn(subject, look, options)
  const accepted = new Set(harmOf(subject, look).map(({ cause }) => cause))
  const scenario = scenarioOf(look, findings[0], accepted)
  const { properties, isOnlyFor } = options
  if (properties.length > 0) {
    const all = isOnlyFor ? properties : [...properties, ...scenario.properties]
    return { verdict: undefined, scenario: { ...scenario, properties: all, settleMicros: SETTLE_MICROS } }
  }
  if (findings.length > 0) return { verdict: undefined, scenario }
  const { verdict, remark } = settled(subject, { occasion, looks: [look], harms: [], skipped: undefined, trials: 1 })
  return verdict === 'passed' ? { verdict, scenario } : { verdict: 'not tested', remark, scenario }
}

/** The findings of a run that the user did not accept. */
function findingsIn(subject: CheckSubject, look: Look, { isAccepted }: RunsOptions): readonly string[] {
  return harmOf(subject, look).flatMap(({ cause, object }) => (isAccepted(cause, object) ? [] : [cause]))
}

/** The run with the clients, faults and defects of the test. */
function variedBy(
  registry: Registry,
  { objects, topology, seed }: CheckSubject,
  start: Start,
  { scenario, options }: Ask,
  number: number,
  { name: test, clients, faults, defects }: RunsOptions,
): Ask {
  const drawn = <T>(source: Arbitrary<T>): T => fc.sample(source, { numRuns: 1, seed, path: String(number) })[0]!
  const traffic = clients === undefined ? scenario.traffic : drawn(clients)
  const name = `${faults === undefined ? scenario.name : `check-${moderateFaults.id}`} ${test}`
  if (faults === undefined) return { scenario: { ...scenario, name, traffic, defects }, options }
  const fromMicros = beginsAt(start)
  const window = { fromMicros, toMicros: fromMicros + MINUTE }
  const around = { ...window, objects, workload: scenario.workload, kinds: faults, least: 1, most: 2 }
  const struck = drawn(faultsArbitrary(registry, topology, around))
  return { scenario: { ...scenario, name, traffic, defects, faults: struck }, options }
}
