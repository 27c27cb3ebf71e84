/**
 * A run that programs outside of the simulation take part in: `seatrial serve` moves its time, hands in requests and faults, and gets
 * the answers. Everything that comes from outside is recorded, so that the scenario at the end plays the same run again. The real clock is
 * not guarded here, which would cost more than a request does: the trial that plays the recording guards it.
 */

import {
  Cluster,
  callWebhooks,
  enterGateway,
  type Outgoing,
  type OutsideCall,
  type OutsideEntry,
  type ReviewCall,
  startGateway,
} from '../../cluster/index.ts'
import { EventError, type Micros } from '../../kernel/index.ts'
import type { OutsideVerdict } from '../../objects/admission/reviews.ts'
import { deepFreeze } from '../../objects/index.ts'
import { withKinds } from '../scenario/kinds.ts'
import type { PropertyDefinition, Registry } from '../scenario/registry.ts'
import type { FoundViolation, LedgerEntry } from '../scenario/result.ts'
import type { FaultStep, Scenario } from '../scenario/scenario.ts'
import { PropertyError } from '../temporal/index.ts'
import { FaultSchedule } from './fault-schedule.ts'
import { Monitors } from './monitors.ts'
import { type ActivityListener, bootCluster, clusterOptionsOf } from './play.ts'

export interface LiveResult {
  /** Plays the run again. Its properties are those that were violated; without any, those that were reached. */
  readonly scenario: Scenario
  /** False: there were too many requests, and the scenario has none of them. */
  readonly isRecorded: boolean
  /** The trace hash at the end. */
  readonly traceHash: string
  readonly violations: readonly FoundViolation[]
  /** The first violation of each property that the scenario accepts. */
  readonly accepted: readonly FoundViolation[]
  readonly reached: readonly string[]
  /** Properties of mode `sometimes` that held. */
  readonly seen: readonly string[]
  readonly ledger: readonly LedgerEntry[]
}

export interface LiveOptions {
  /** Ids of the user's own invariants. They are judged besides the scenario's properties, and named if they throw. */
  readonly own?: readonly string[]
  /** Called at the first violation of each of them. */
  onViolation?(violation: FoundViolation): void
  readonly onActivity?: ActivityListener | undefined
  /** Runs a stride of the cluster. Returns false if it had to stop code that does not end. */
  limited?(stride: () => void): boolean
}

/** A run of hours with busy clients would need more memory than the cluster. */
const CALLS_MAXIMUM = 200_000

export class LiveRun {
  readonly cluster: Cluster
  readonly #scenario: Scenario
  readonly #faults: FaultSchedule
  readonly #monitors: readonly Monitors[]
  readonly #own: Monitors[] = []
  readonly #options: LiveOptions
  #isEnded = false
  readonly #struck: FaultStep[] = []
  #calls: OutsideEntry[] = []
  #isRecorded = true
  readonly #wallMicros: number
  #outgoing: Outgoing[] = []
  #isInterrupted = false
  #lastEntry: Micros = -1
  #lastId = 0
  #reviewsFrom: Micros | undefined

  /** `wallMicros`: the time on the clocks of all hosts as the run begins, since 1970. */
  constructor(given: Scenario, registry: Registry, wallMicros: number, options: LiveOptions = {}) {
    this.#options = options
    const scenario = withKinds(given)
    this.#scenario = scenario
    this.#wallMicros = wallMicros
    const { cluster, faults, monitors } = this.#begin(scenario, registry)
    this.cluster = cluster
    this.#faults = faults
    this.#monitors = monitors
  }

  #begin(scenario: Scenario, registry: Registry) {
    const cluster = new Cluster({ ...clusterOptionsOf(scenario, registry), maxSteps: Number.MAX_SAFE_INTEGER })
    const faults = new FaultSchedule(scenario, registry, cluster)
    // A violation ends the work of its own monitors only.
    const { own = [] } = this.#options
    const others = registry.propertiesFor(scenario.properties).filter(({ id }) => !own.includes(id))
    this.#own.push(...own.map((id) => this.#ownMonitors(scenario, registry.propertiesFor([id]))))
    const monitors = [...others.map((one) => new Monitors(scenario, [one])), ...this.#own]
    this.#naming(() => {
      for (const one of monitors) one.watch(cluster)
    })
    startGateway(cluster.kernel, { wallMicros: this.#wallMicros }, (outgoing) => {
      this.#outgoing.push(outgoing)
      cluster.kernel.stop()
    })
    bootCluster(cluster, scenario)
    return { cluster, faults, monitors }
  }

  #ownMonitors(scenario: Scenario, definitions: readonly PropertyDefinition[]): Monitors {
    const { onViolation, onActivity = () => {} } = this.#options
    const monitors: Monitors = new Monitors(scenario, definitions, {
      onActivity,
      ignoresRefusals: true,
      onProperty: (_id, state) => {
        if (state === 'violated' && !this.#isEnded) onViolation?.(monitors.violation!)
      },
    })
    return monitors
  }

  /** Runs code that may call own invariants. @throws PropertyError that names one that throws or hangs */
  #naming(body: () => void): void {
    const { limited } = this.#options
    const speaking = () => this.#own.find((one) => one.speaking !== undefined)?.speaking
    let hasEnded = true
    try {
      if (limited === undefined) body()
      else hasEnded = limited(body)
    } catch (error) {
      const cause = error instanceof EventError ? error.cause : error
      const id = cause instanceof PropertyError ? cause.property : speaking()
      if (id === undefined) throw error
      throw new PropertyError(id, `property ${id} threw: ${cause instanceof Error ? cause.message : cause}`, cause)
    }
    if (hasEnded) return
    const id = speaking()
    throw id === undefined
      ? new Error('the simulation hangs')
      : new PropertyError(id, `property ${id} hangs`, undefined)
  }

  /**
   * Decides own invariants as the end of a trial does: an `eventually` that is still open fails. `isAtRest`:
   * `quiet` holds first. @returns the violations that this adds
   */
  end(isAtRest: boolean): readonly FoundViolation[] {
    this.#isEnded = true
    const open = this.#own.filter(({ violation }) => violation === undefined)
    this.#naming(() => {
      for (const one of open) {
        if (isAtRest) one.onQuiet()
        one.onEnd()
      }
    })
    return open.flatMap(({ violation }) => violation ?? [])
  }

  get now(): Micros {
    return this.cluster.kernel.now
  }

  /** The wall clock of the hosts, in microseconds since 1970. */
  get wallMicros(): number {
    return this.#wallMicros + this.now
  }

  /** Ends `advance` after the event that is being handled. */
  interrupt(): void {
    this.#isInterrupted = true
    this.cluster.kernel.stop()
  }

  /** Runs up to `until`, to the first answer for a client, or to an interruption. Returns what goes out to clients. */
  advance(until: Micros): readonly Outgoing[] {
    this.#isInterrupted = false
    while (this.now < until && this.#outgoing.length === 0 && !this.#isInterrupted) this.#step(until)
    const outgoing = this.#outgoing
    this.#outgoing = []
    return outgoing
  }

  /** Runs to `until` or to the next stop, with the faults that are due. True once all events up to `until` have happened. */
  #step(until: Micros): boolean {
    const moment = Math.min(until, this.#faults.nextMoment() ?? Number.POSITIVE_INFINITY)
    let isThere = false
    this.#naming(() => {
      isThere = this.cluster.run(Math.max(moment, this.now)) !== 'stopped'
      if (isThere) this.#faults.act(moment)
    })
    return isThere && moment === until
  }

  /**
   * Each entry has a moment of its own, after all its events and faults. Then the moment alone says where it belongs when the run is
   * played again.
   */
  #enter(): Micros {
    const moment = Math.max(this.now, this.#lastEntry + 1)
    while (!this.#step(moment));
    this.#lastEntry = moment
    return moment
  }

  /** Sends a request to an API server. Returns the id that its answers have. */
  call(server: string, user: string, request: OutsideCall['request']): number {
    const id = ++this.#lastId
    this.#record({ atMicros: this.#enter(), id, server, user, request: deepFreeze(request) })
    return id
  }

  /** The client of a call does not wait for its answers any more. */
  cancel(id: number): void {
    this.#record({ atMicros: this.#enter(), cancels: id })
  }

  /** From now on webhooks outside of the simulation are called. `onReview` must not enter the run at once. */
  callWebhooks(onReview: (call: ReviewCall) => void): void {
    this.#reviewsFrom = this.#enter()
    callWebhooks(this.cluster.kernel, onReview)
  }

  /** The answer of such a webhook. */
  answer({ server, id }: ReviewCall, verdict: OutsideVerdict): void {
    const name = this.cluster.kernel.nameOf(server)
    this.#record({ atMicros: this.#enter(), answers: id, server: name, verdict: deepFreeze(verdict) })
  }

  #record(entry: OutsideEntry): void {
    if (this.#calls.length === CALLS_MAXIMUM) {
      this.#isRecorded = false
      this.#calls = []
    }
    if (this.#isRecorded) this.#calls.push(entry)
    enterGateway(this.cluster.kernel, entry)
  }

  /** Injects a fault now. It must be valid for the topology. */
  strike(fault: Omit<FaultStep, 'id' | 'atMicros'>): FaultStep {
    const step = {
      ...fault,
      id: `f${this.#scenario.faults.length + this.#struck.length + 1}`,
      atMicros: this.#enter(),
    }
    this.#struck.push(step)
    this.#faults.strike(step)
    return step
  }

  get violations(): readonly FoundViolation[] {
    const found = new Map<string, FoundViolation>()
    for (const { violation } of this.#monitors)
      if (violation !== undefined && !found.has(violation.property)) found.set(violation.property, violation)
    return [...found.values()]
  }

  /** The run as it is now. */
  result(): LiveResult {
    const { violations } = this
    const reached = this.#monitors.flatMap((one) => one.reached())
    const ids = new Set(this.#monitors.flatMap((one) => one.ids))
    const violated = violations.map(({ property }) => property).filter((id) => ids.has(id))
    // What was to come later has had no effect.
    const isPast = ({ atMicros }: { readonly atMicros: Micros }) => atMicros <= this.now
    return {
      scenario: {
        ...this.#scenario,
        workload: this.#scenario.workload.filter(isPast),
        faults: [...this.#scenario.faults, ...this.#struck].filter(isPast),
        durationMicros: this.now,
        settleMicros: 0,
        properties: violated.length > 0 ? violated : reached,
        outside: {
          wallMicros: this.#wallMicros,
          calls: this.#calls,
          ...(this.#reviewsFrom === undefined ? {} : { reviewsFromMicros: this.#reviewsFrom }),
        },
      },
      isRecorded: this.#isRecorded,
      traceHash: this.cluster.kernel.fingerprint(),
      violations,
      accepted: this.#monitors.flatMap((one) => one.tolerated().accepted ?? []),
      reached,
      seen: this.#monitors.flatMap((one) => one.seen()),
      ledger: this.#faults.ledger(),
    }
  }
}
