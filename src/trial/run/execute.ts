/**
 * One trial: a run with the scenario's properties as its watchers, and the verdict. A pure function of the scenario, the registry and
 * the cluster's program. It writes nothing and asks no clock.
 */
import type { Cluster } from '../../cluster/index.ts'
import { EventError, type FactType, guarded, InvariantError, type Micros } from '../../kernel/index.ts'
import { FootprintCollector } from '../coverage/collector.ts'
import { familyOf } from '../scenario/choose-properties.ts'
import { withKinds } from '../scenario/kinds.ts'
import { namesIn } from '../scenario/names-in.ts'
import { scenarioIdOf } from '../scenario/parse.ts'
import type { Registry } from '../scenario/registry.ts'
import type { FoundViolation, TimedFact, TrialError, TrialResult, Verdict } from '../scenario/result.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { signatureOf } from '../scenario/signature.ts'
import { PropertyError } from '../temporal/index.ts'
import { nothingWasTaken } from './applied.ts'
import { FaultError, type FaultObserver } from './fault-schedule.ts'
import { Monitors, type PropertyListener } from './monitors.ts'
import { type ActivityListener, type Branch, type CreateCluster, type Played, play, type Watcher } from './play.ts'

export interface TrialOptions {
  /** Keeps facts of these types for the story. */
  readonly factTypes?: readonly string[]
  /** Keeps the whole trace. Default: false, a ring of the last events. */
  readonly keepTrace?: boolean
  /** Stops at this moment of virtual time, to look at the cluster. The verdict then covers only what came before. */
  readonly stopAtMicros?: Micros
  /**
   * From this moment on draws come from another seed, and latencies are drawn even if the scenario fixes them. Everything before
   * stays as it was.
   */
  readonly branch?: Branch
  /** Checks no property and runs on to `stopAtMicros`, to show what comes after a violation. Default: false. */
  readonly goesOn?: boolean
  /** Called when a property is first reached, first seen to hold, or violated. */
  readonly onProperty?: PropertyListener
  /** Called with the cluster before anything happens in it, to subscribe to what is to be recorded. */
  readonly prepare?: (cluster: Cluster) => void
  /** Called with the cluster when the trial is over, whatever the verdict. It may read everything. */
  readonly inspect?: (cluster: Cluster) => void
  /** Collects what the trial saw, for `TrialResult.footprint`. Changes nothing else in the result. Default: false. */
  readonly footprint?: boolean
  /** Events after which the trial is given up. Default: 1 million and 100,000 for each node. */
  readonly maximumSteps?: number
  /**
   * Called before and after each call into a property or fault. Setting it makes the trial somewhat slower and changes nothing
   * else.
   */
  readonly onActivity?: ActivityListener
}

/** A small cluster needs some ten thousand events for a minute. Only a livelock uses up this many. */
const MAXIMUM_STEPS_BASE = 1_000_000
const MAXIMUM_STEPS_PER_NODE = 100_000

/** A user's manifests may have any number of pods, and their trials last as long as the steps need. */
const MAXIMUM_STEPS_PER_OBJECT = 300_000

function maximumStepsOf({ topology, manifests, objects }: Scenario): number {
  const forObjects = manifests === undefined ? 0 : MAXIMUM_STEPS_PER_OBJECT * objects.length
  return MAXIMUM_STEPS_BASE + MAXIMUM_STEPS_PER_NODE * topology.nodes + forObjects
}

/** Runs a scenario. Never throws for what happens inside the trial: that is the verdict `error`. */
export function executeScenario(
  scenario: Scenario,
  registry: Registry,
  createCluster: CreateCluster,
  options: TrialOptions = {},
): TrialResult {
  const result = guarded(() => new Trial(scenario, registry, createCluster, options).run())
  const threw =
    (result.verdict === 'error' && result.error?.property === undefined && result.error?.fault === undefined) ||
    result.violation?.property === 'invariant'
  if (!threw || options.onActivity !== undefined) return result
  // Something threw. Running the trial again, slower, with every call into a property labelled, finds the property.
  const again = guarded(() => new Trial(scenario, registry, createCluster, { ...options, onActivity: () => {} }).run())
  return again.verdict === 'error' ? again : result
}

class Trial {
  /** As it was given. */
  readonly #given: Scenario
  readonly #options: TrialOptions
  readonly #facts: TimedFact[] = []
  readonly #stepsBeganAt: Record<string, Micros> = {}
  readonly #monitors: Monitors
  readonly #play: (watchers: readonly Watcher[]) => Played
  #error: TrialError | undefined

  constructor(given: Scenario, registry: Registry, createCluster: CreateCluster, options: TrialOptions) {
    const scenario = withKinds(given)
    this.#given = given
    this.#options = options
    const { maximumSteps = maximumStepsOf(scenario) } = options
    const properties = options.goesOn === true ? undefined : registry.propertiesFor(scenario.properties)
    const noted = scenario.notes === true ? registry.propertiesFor([]).filter((one) => !properties?.includes(one)) : []
    const isOwn = (id: string) => registry.properties.has(id) && familyOf(registry, id) === 'own'
    this.#monitors = new Monitors(scenario, properties, { ...options, noted, isOwn })
    this.#play = (watchers) => play(scenario, registry, createCluster, watchers, { ...options, maximumSteps })
  }

  run(): TrialResult {
    const { prepare, footprint, inspect } = this.#options
    const coverage = footprint === true ? new Coverage() : undefined
    const played = this.#play([
      { watch: (cluster) => this.#keepFacts(cluster) },
      ...(coverage === undefined ? [] : [coverage]),
      ...(prepare === undefined ? [] : [{ watch: prepare }]),
      this.#monitors,
    ])
    for (const error of played.thrown) if (this.#error === undefined) this.#onError(error, played.cluster)
    if (played.cluster !== undefined) inspect?.(played.cluster)
    return this.#result(played, coverage)
  }

  #keepFacts({ kernel }: Cluster): void {
    if (this.#given.sequence !== undefined)
      kernel.subscribe('step-started', ({ id }) => {
        this.#stepsBeganAt[id] = kernel.now
      })
    for (const type of this.#options.factTypes ?? [])
      kernel.subscribe(type as FactType, (fact) => this.#facts.push({ atMicros: kernel.now, fact }))
  }

  #onError(error: unknown, cluster: Cluster | undefined): void {
    // A broken invariant of a machine is a failure like a property's, unless it was a property that broke it.
    const property = error instanceof PropertyError ? error.property : this.#monitors.speaking
    if (error instanceof InvariantError && property === undefined && cluster !== undefined) {
      const { facts, message, invariant } = error
      const about = typeof facts === 'object' && facts !== null ? namesIn(facts) : []
      this.#monitors.record({ property: 'invariant', subject: 'machine', about, message, shape: invariant })
      return
    }
    const thrown = property !== undefined && error instanceof EventError ? error.cause : error
    const cause = thrown instanceof Error ? thrown : new Error(String(thrown))
    this.#error = {
      message: property === undefined ? cause.message : `property ${property} threw: ${cause.message}${hintOf(cause)}`,
      ...(property === undefined ? {} : { property }),
      ...(error instanceof FaultError ? { fault: error.fault } : {}),
      ...(cause.stack === undefined ? {} : { stack: cause.stack }),
    }
  }

  #result({ cluster, ledger, exhausted }: Played, coverage: Coverage | undefined): TrialResult {
    const { violation } = this.#monitors
    const [reached, seen, met] = [this.#monitors.reached(), this.#monitors.seen(), this.#monitors.met()]
    const nothingApplied = cluster !== undefined && nothingWasTaken(cluster)
    const idle =
      (ledger.some((entry) => entry.injected) && !ledger.some((entry) => entry.bit)) ||
      reached.length === 0 ||
      nothingApplied
    const verdict: Verdict =
      this.#error !== undefined
        ? 'error'
        : violation !== undefined
          ? 'failed'
          : exhausted !== undefined
            ? 'exhausted'
            : idle
              ? 'vacuous'
              : 'passed'
    const signature = signatureFor(verdict, violation, this.#error)
    const error = this.#error ?? (exhausted === undefined ? undefined : { message: exhausted })
    const footprint = coverage?.collector?.footprint({ reached, seen, met, ledger, ...(signature && { signature }) })
    return {
      verdict,
      scenarioId: scenarioIdOf(this.#given),
      ...(violation === undefined || verdict !== 'failed' ? {} : { violation }),
      ...this.#monitors.tolerated(),
      ...(signature === undefined ? {} : { signature }),
      ...(error === undefined ? {} : { error }),
      traceHash: cluster?.kernel.fingerprint() ?? '0000000000000000',
      virtualMicros: cluster?.kernel.now ?? 0,
      steps: cluster?.kernel.steps ?? 0,
      ledger,
      ...(this.#given.sequence === undefined ? {} : { stepsBeganAt: this.#stepsBeganAt }),
      reached,
      ...(met.length === 0 ? {} : { met }),
      seen,
      ...(nothingApplied ? { nothingApplied } : {}),
      ...(footprint === undefined ? {} : { footprint }),
      facts: this.#facts,
    }
  }
}

/** Collects the footprint. */
class Coverage implements Watcher {
  collector: FootprintCollector | undefined

  get faults(): FaultObserver | undefined {
    return this.collector?.strikes
  }

  watch(cluster: Cluster): void {
    this.collector = new FootprintCollector(cluster)
  }
}

function signatureFor(
  verdict: Verdict,
  violation: FoundViolation | undefined,
  error: TrialError | undefined,
): string | undefined {
  if (verdict === 'failed' && violation !== undefined)
    return signatureOf(violation.property, violation.shape, violation.subject)
  if (verdict === 'error' && error !== undefined)
    return signatureOf(error.property ?? error.fault ?? 'harness', 'threw', 'error')
  return undefined
}

/** Explains JavaScript's error for writing to a frozen object, which does not say why the object is frozen. */
function hintOf(error: Error): string {
  const isWrite =
    error instanceof TypeError && /read only property|not extensible|Cannot delete property/.test(error.message)
  return isWrite ? ' (a property may read everything in the cluster and change nothing)' : ''
}
