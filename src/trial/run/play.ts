/**
 * The only loop in which a scenario runs, for trials, for the observations of `check` and for recordings: makes the cluster, boots it,
 * injects and heals the faults, ends the run, and catches what is thrown. Watchers look on and never change the run.
 */
import { mergeDecisions } from '../../cluster/decisions.ts'
import type { Cluster, ClusterOptions } from '../../cluster/index.ts'
import { type Micros, SECOND } from '../../kernel/index.ts'
import type { Registry } from '../scenario/registry.ts'
import type { LedgerEntry } from '../scenario/result.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { UserError } from '../scenario/user-error.ts'
import { type FaultObserver, FaultSchedule } from './fault-schedule.ts'
import { OutsideSchedule } from './outside-schedule.ts'
import { StepSequence } from './step-sequence.ts'

export type CreateCluster = (options: ClusterOptions) => Cluster

/**
 * Called before the code of a property or fault runs, with the property's id or `fault <kind>`, and with "" after it. A watchdog
 * in another thread can then name the code that hangs.
 */
export type ActivityListener = (activity: string) => void

/** Looks on while a scenario runs. */
export interface Watcher {
  /** Called before anything happens in the cluster, to subscribe to what is to be seen. */
  watch?(cluster: Cluster): void
  /** Sees faults being injected and healed. */
  readonly faults?: FaultObserver | undefined
  /** True once the watcher knows its verdict: the run ends there. */
  isDecided?(): boolean
  /** The active phase is over, and all faults are healed. */
  onQuiet?(): void
  /** True if something is pending that will be decided by `limit` at the latest: a cluster at rest runs on until then. */
  isWaiting?(limit: Micros): boolean
  /** The run came to its end. */
  onEnd?(): void
  /** The run came to its end after the active phase, because it has recorded programs. */
  onOver?(): void
}

/** The moment from which a run draws from another seed. */
export interface Branch {
  readonly atMicros: Micros
  readonly seed: string
}

export interface PlayOptions {
  /** Events after which the run is given up. */
  readonly maximumSteps: number
  /** Ends the run, at the latest at the end of the active phase. Called every second and after each fault. Default: the scenario decides. */
  readonly until?: (cluster: Cluster) => boolean
  /** Stops at this moment of virtual time. */
  readonly stopAtMicros?: Micros | undefined
  /** Runs on to `stopAtMicros` although the cluster is at rest. Default: false. */
  readonly goesOn?: boolean | undefined
  /** From this moment on draws come from another seed, and latencies are drawn even if the scenario fixes them. */
  readonly branch?: Branch | undefined
  /** Keeps the whole trace. Default: false, a ring of the last events. */
  readonly keepTrace?: boolean | undefined
  /** Follows the caches of informers, which only properties look at. Default: true. */
  readonly observeInformers?: boolean
  readonly onActivity?: ActivityListener | undefined
}

export interface Played {
  /** Undefined if it could not be made. */
  readonly cluster: Cluster | undefined
  readonly ledger: readonly LedgerEntry[]
  /** The sentence for a run that used up its events. */
  readonly exhausted: string | undefined
  /** Everything that was thrown, in order. */
  readonly thrown: readonly unknown[]
}

interface Schedules {
  readonly faults: FaultSchedule
  readonly calls: OutsideSchedule | undefined
  readonly sequence: StepSequence | undefined
}

const LOOK_EVERY_MICROS: Micros = SECOND

/** Runs a scenario that has the kinds that it needs (`withKinds`). @throws UserError; anything else that is thrown is in the result */
export function play(
  scenario: Scenario,
  registry: Registry,
  createCluster: CreateCluster,
  watchers: readonly Watcher[],
  options: PlayOptions,
): Played {
  return new Run(scenario, registry, watchers, options).play(createCluster)
}

class Run {
  readonly #scenario: Scenario
  readonly #registry: Registry
  readonly #watchers: readonly Watcher[]
  readonly #options: PlayOptions
  #exhausted: string | undefined
  #branched = false

  constructor(scenario: Scenario, registry: Registry, watchers: readonly Watcher[], options: PlayOptions) {
    this.#scenario = scenario
    this.#registry = registry
    this.#watchers = watchers
    this.#options = options
  }

  play(createCluster: CreateCluster): Played {
    const thrown: unknown[] = []
    const caught = <T>(body: () => T): T | undefined => {
      try {
        return body()
      } catch (error) {
        if (error instanceof UserError) throw error
        thrown.push(error)
        return undefined
      }
    }
    const cluster = caught(() => createCluster(this.#clusterOptions()))
    if (cluster === undefined) return { cluster, ledger: [], exhausted: undefined, thrown }
    const { onActivity } = this.#options
    const faults = new FaultSchedule(this.#scenario, this.#registry, cluster, this.#watchers, onActivity)
    caught(() => this.#phases(cluster, faults))
    const ledger = caught(() => faults.ledger()) ?? []
    return { cluster, ledger, exhausted: this.#exhausted, thrown }
  }

  #clusterOptions(): ClusterOptions {
    const { maximumSteps, keepTrace = false, observeInformers } = this.#options
    return {
      ...clusterOptionsOf(this.#scenario, this.#registry),
      maxSteps: maximumSteps,
      record: keepTrace,
      ...(observeInformers === undefined ? {} : { observeInformers }),
    }
  }

  #phases(cluster: Cluster, faults: FaultSchedule): void {
    const { settleMicros, core, unhealed, outside } = this.#scenario
    const { stopAtMicros = Number.POSITIVE_INFINITY, goesOn = false } = this.#options
    for (const watcher of this.#watchers) watcher.watch?.(cluster)
    const calls = outside === undefined ? undefined : new OutsideSchedule(cluster, outside)
    const sequence = bootCluster(cluster, this.#scenario)
    const end = Math.min(this.#scenario.durationMicros, stopAtMicros)
    const isThrough = this.#active(cluster, { faults, calls, sequence }, end)
    const durationMicros = sequence?.isOver === true ? cluster.kernel.now : this.#scenario.durationMicros
    if (isThrough && calls !== undefined && stopAtMicros >= durationMicros)
      for (const watcher of this.#watchers) {
        watcher.onOver?.()
        if (outside?.endsAtRest !== true) continue
        watcher.onQuiet?.()
        watcher.onEnd?.()
      }
    if (!isThrough || stopAtMicros <= durationMicros || calls !== undefined) return
    faults.healAll()
    cluster.kernel.intervene('stop load', () => cluster.stopLoad())
    if (core !== undefined) cluster.kernel.intervene('keep only the core', () => cluster.keepOnly(core, unhealed))
    for (const watcher of this.#watchers) watcher.onQuiet?.()
    if (this.#isDecided()) return
    const limit = durationMicros + settleMicros
    const isSettled = goesOn
      ? this.#advance(cluster, stopAtMicros)
      : this.#settle(cluster, Math.min(limit, stopAtMicros), limit)
    if (isSettled && stopAtMicros >= limit) for (const watcher of this.#watchers) watcher.onEnd?.()
  }

  /** Runs up to `end`, with the faults that are due. False when the run is over. */
  #active(cluster: Cluster, { faults, calls, sequence }: Schedules, end: Micros): boolean {
    const { until } = this.#options
    const { kernel } = cluster
    for (;;) {
      const moment = Math.min(
        faults.nextMoment() ?? Number.POSITIVE_INFINITY,
        calls?.nextMoment() ?? Number.POSITIVE_INFINITY,
      )
      const look = until === undefined && sequence === undefined ? end : Math.min(end, kernel.now + LOOK_EVERY_MICROS)
      if (!this.#advance(cluster, Math.min(moment, look))) return false
      if (moment <= look) {
        faults.act(moment)
        calls?.act(moment)
      }
      if (until?.(cluster) === true) return false
      // A run that ends by itself has no quiet phase.
      if ((moment > look && look === end) || sequence?.isOver === true) return until === undefined
    }
  }

  /**
   * Runs the quiet phase up to `until`, or until the cluster is at rest and no watcher waits for anything. `limit`: the end of
   * the whole quiet phase. False when the run is over.
   */
  #settle(cluster: Cluster, until: Micros, limit: Micros): boolean {
    while (cluster.kernel.now < until) {
      if (!this.#advance(cluster, Math.min(until, cluster.kernel.now + LOOK_EVERY_MICROS))) return false
      if (cluster.isQuiet() && !this.#watchers.some((watcher) => watcher.isWaiting?.(limit) === true)) break
    }
    return true
  }

  /** False when the run is over: a watcher knows its verdict, or the budget of events is used up. */
  #advance(cluster: Cluster, until: Micros): boolean {
    if (this.#isDecided()) return false
    const { branch } = this.#options
    if (branch !== undefined && !this.#branched && branch.atMicros <= until) {
      this.#branched = true
      if (branch.atMicros > cluster.kernel.now && !this.#advance(cluster, branch.atMicros)) return false
      cluster.kernel.streams.takeOver(branch.seed)
      cluster.kernel.network.useDrawnLatency()
    }
    const outcome = cluster.run(until)
    if (this.#isDecided()) return false
    if (outcome === 'exhausted') this.#exhausted = loopOf(cluster)
    return outcome !== 'exhausted'
  }

  #isDecided(): boolean {
    return this.#watchers.some((watcher) => watcher.isDecided?.() === true)
  }
}

/** The options of a cluster that the scenario decides. */
export function clusterOptionsOf(scenario: Scenario, registry: Registry): ClusterOptions {
  const { topology, seed, apps, programs, jitter, schedule, defects } = scenario
  return {
    // Many scenarios share one topology: a property that changed it would change later trials.
    topology: Object.freeze(topology),
    seed,
    apps,
    ...(programs === undefined ? {} : { programs }),
    decisions: mergeDecisions(defects.flatMap((id) => registry.defects.get(id)?.decisions ?? [])),
    jitter: jitter ?? 'drawn',
    ...(schedule === undefined ? {} : { schedule }),
  }
}

/** Applies the scenario's objects and starts what it has besides faults. Returns the sequence of its steps, if it has one. */
export function bootCluster(cluster: Cluster, scenario: Scenario): StepSequence | undefined {
  const { objects, workload, traffic, nameClients, etcdClients } = scenario
  let sequence: StepSequence | undefined
  cluster.kernel.intervene('boot', () => {
    cluster.boot(objects)
    if (scenario.sequence === undefined) cluster.scheduleWorkload(workload)
    else sequence = new StepSequence(cluster, scenario, scenario.sequence)
    cluster.startTraffic(traffic)
    if (nameClients !== undefined) cluster.startNameClients(nameClients)
    if (etcdClients !== undefined) cluster.startEtcdClients(etcdClients)
  })
  return sequence
}

/** The sentence for a run that used up its events. */
function loopOf(cluster: Cluster): string {
  const [first] = cluster.kernel.busiest(1)
  const who = first === undefined ? '' : `; of the last ones, ${first.count} were "${first.event}" of ${first.process}`
  return `the budget of events was used up after ${cluster.kernel.steps} events at ${cluster.kernel.now} us${who}`
}
