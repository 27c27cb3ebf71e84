/**
 * Runs the properties of one trial and records which were reached, which were seen to hold, and the first violation, which ends
 * the trial. On request it also tracks which property is being called, so that one that throws or never ends can be named.
 */
import type { Cluster } from '../../cluster/index.ts'
import type { Micros } from '../../kernel/index.ts'
import { isAccepted } from '../scenario/accepted.ts'
import type { Monitor, PropertyDefinition, Reporter, Violation } from '../scenario/registry.ts'
import type { FoundViolation, TrialResult } from '../scenario/result.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { APPLIED_OBJECTS_ARE_TAKEN, watchApplied } from './applied.ts'
import { withListenersWrapped } from './listening.ts'
import type { ActivityListener, Watcher } from './play.ts'

/** What can happen to a property in a trial. */
export type PropertyState = 'reached' | 'seen' | 'violated'
export type PropertyListener = (property: string, state: PropertyState) => void

export interface MonitorsOptions {
  readonly onActivity?: ActivityListener | undefined
  readonly onProperty?: PropertyListener | undefined
  /** An object that the API refuses is no violation. Default: false. */
  readonly ignoresRefusals?: boolean
  /** Properties whose violations are only notes. Default: none. */
  readonly noted?: readonly PropertyDefinition[]
  /** True for a user's property. Its listeners get frozen arguments in every trial. Default: for none. */
  readonly isOwn?: (id: string) => boolean
}

export class Monitors implements Watcher {
  readonly #scenario: Scenario
  readonly #definitions: readonly PropertyDefinition[]
  readonly #noted: readonly PropertyDefinition[]
  readonly #notes = new Map<string, FoundViolation>()
  readonly #accepted = new Map<string, FoundViolation>()
  readonly #judges: boolean
  readonly #ignoresRefusals: boolean
  readonly #isOwn: (id: string) => boolean
  readonly #monitors: { readonly id: string; readonly monitor: Monitor }[] = []
  readonly #reached = new Set<string>()
  readonly #seen = new Set<string>()
  readonly #met = new Map<string, Set<string>>()
  readonly #onActivity: ActivityListener | undefined
  readonly #onState: PropertyListener | undefined
  #cluster: Cluster | undefined
  #speaking: string | undefined
  #violation: FoundViolation | undefined

  /** Without `definitions` nothing is judged. */
  constructor(
    scenario: Scenario,
    definitions: readonly PropertyDefinition[] | undefined,
    { onActivity, onProperty, noted = [], ignoresRefusals = false, isOwn = () => false }: MonitorsOptions = {},
  ) {
    this.#scenario = scenario
    this.#judges = definitions !== undefined
    this.#definitions = definitions ?? []
    this.#ignoresRefusals = ignoresRefusals
    this.#noted = noted
    this.#isOwn = isOwn
    this.#onActivity = onActivity
    this.#onState = onProperty
  }

  /** The properties that are judged. */
  get ids(): readonly string[] {
    return this.#definitions.map(({ id }) => id)
  }

  get violation(): FoundViolation | undefined {
    return this.#violation
  }

  /** Starts the monitor of every property, which subscribes to what it needs. */
  watch(cluster: Cluster): void {
    this.#cluster = cluster
    if (!this.#judges) return
    if (!this.#ignoresRefusals)
      watchApplied(cluster, (violation) => this.#fail(cluster, { ...violation, property: APPLIED_OBJECTS_ARE_TAKEN }))
    for (const definition of [...this.#definitions, ...this.#noted]) {
      const { id } = definition
      const start = () => definition.monitor(cluster, this.#reporter(cluster, id), this.#scenario)
      const monitor = this.#while(id, () => this.#labelled(cluster, id, start))
      this.#monitors.push({ id, monitor })
    }
  }

  isDecided(): boolean {
    return this.#violation !== undefined
  }

  onQuiet(): void {
    for (const { id, monitor } of this.#monitors) {
      if (monitor.onQuiet !== undefined) this.#while(id, () => monitor.onQuiet?.())
    }
  }

  onEnd(): void {
    for (const { id, monitor } of this.#monitors) {
      if (monitor.onEnd !== undefined) this.#while(id, () => monitor.onEnd?.())
    }
  }

  onOver(): void {
    for (const { id, monitor } of this.#monitors) {
      if (monitor.onOver !== undefined) this.#while(id, () => monitor.onOver?.())
    }
  }

  /** True if some property has something pending that is decided by `limit`. */
  isWaiting(limit: Micros): boolean {
    return this.#monitors.some(({ id, monitor }) => this.#while(id, () => monitor.isWaiting?.(limit) === true))
  }

  /** Takes down a violation; only the first counts. */
  record(violation: Violation & { readonly property: string }): void {
    if (this.#violation !== undefined) return
    this.#violation = { ...violation, atMicros: this.#cluster?.kernel.now ?? 0 }
    this.#onState?.(violation.property, 'violated')
  }

  #fail(cluster: Cluster, violation: Violation & { readonly property: string }): void {
    const tolerated = this.#toleratedIn(violation)
    if (tolerated === undefined) {
      this.record(violation)
      cluster.kernel.stop()
    } else if (!tolerated.has(violation.property))
      tolerated.set(violation.property, { ...violation, atMicros: cluster.kernel.now })
  }

  /** The list for a violation that does not end the trial. */
  #toleratedIn(violation: Violation & { readonly property: string }) {
    if (this.#noted.some(({ id }) => id === violation.property)) return this.#notes
    return isAccepted(violation, this.#scenario) ? this.#accepted : undefined
  }

  /** The violations that did not end the trial. */
  tolerated(): Pick<TrialResult, 'accepted' | 'notes'> {
    return {
      ...(this.#accepted.size === 0 ? {} : { accepted: [...this.#accepted.values()] }),
      ...(this.#notes.size === 0 ? {} : { notes: [...this.#notes.values()] }),
    }
  }

  /** The property whose code is running, or threw, as far as that is known. */
  get speaking(): string | undefined {
    return this.#speaking
  }

  reached(): string[] {
    return this.#definitions.map((definition) => definition.id).filter((id) => this.#reached.has(id))
  }

  seen(): string[] {
    return this.#definitions.map((definition) => definition.id).filter((id) => this.#seen.has(id))
  }

  met(): NonNullable<TrialResult['met']> {
    return [...this.#met].map(([property, triggers]) => ({ property, triggers: [...triggers] }))
  }

  #reporter(cluster: Cluster, id: string): Reporter {
    return {
      fail: (violation) => this.#fail(cluster, { ...violation, property: id }),
      reached: () => {
        this.#enter(this.#reached, id, 'reached')
      },
      seen: () => {
        this.#enter(this.#reached, id, 'reached')
        this.#enter(this.#seen, id, 'seen')
      },
      met: (trigger) => {
        const known = this.#met.get(id)
        if (known === undefined) this.#met.set(id, new Set([trigger]))
        else known.add(trigger)
      },
    }
  }

  #enter(set: Set<string>, id: string, state: PropertyState): void {
    if (this.#onState === undefined || set.has(id)) set.add(id)
    else {
      set.add(id)
      this.#onState(id, state)
    }
  }

  /** Runs a property's own code. When it throws, `#speaking` stays set and names it. */
  #while<T>(id: string, body: () => T): T {
    this.#speaking = id
    this.#onActivity?.(id)
    const value = body()
    this.#speaking = undefined
    // Otherwise this property would be blamed for whatever hangs later.
    this.#onActivity?.('')
    return value
  }

  /**
   * Wraps the listeners that a property subscribes, so that each call is labelled with the property. A built-in property
   * is wrapped only if `onActivity` is set.
   */
  #labelled<T>(cluster: Cluster, id: string, body: () => T): T {
    if (this.#onActivity === undefined && !this.#isOwn(id)) return body()
    return withListenersWrapped(cluster, (listener) => this.#while(id, listener), body)
  }
}
