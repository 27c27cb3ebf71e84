/** Injects and heals the faults of a scenario, and collects what each of them did. At one moment, ends come before beginnings. */
import type { Cluster } from '../../cluster/index.ts'
import { InvariantError, invariant, type Micros } from '../../kernel/index.ts'
import { deepFreeze } from '../../objects/index.ts'
import type { ActiveFault, Registry } from '../scenario/registry.ts'
import type { LedgerEntry } from '../scenario/result.ts'
import type { FaultStep, Scenario } from '../scenario/scenario.ts'

/** A fault's own code threw: the verdict is `error` and names the fault. */
export class FaultError extends Error {
  readonly fault: string

  constructor(kind: string, doing: string, cause: unknown) {
    const message = cause instanceof Error ? cause.message : String(cause)
    const wrote = cause instanceof TypeError && /read only|not extensible|Cannot delete property/.test(message)
    const hint = wrote ? ' (a fault acts on the cluster through its methods; its arguments are read-only)' : ''
    super(`fault ${kind} threw when ${doing}: ${message}${hint}`, { cause })
    this.name = 'FaultError'
    this.fault = kind
  }
}

interface Planned {
  readonly step: FaultStep
  active: ActiveFault | undefined
  healed: boolean
}

interface Moment {
  readonly atMicros: Micros
  readonly heals: boolean
  readonly planned: Planned
}

/** Watches faults being injected and healed. It must not change anything. */
export interface FaultObserver {
  beforeInject(step: FaultStep): void
  afterInject(step: FaultStep, active: ActiveFault): void
  beforeHeal(step: FaultStep): void
}

interface Watching {
  readonly faults?: FaultObserver | undefined
}

export class FaultSchedule {
  readonly #cluster: Cluster
  readonly #watchers: readonly Watching[]
  readonly #registry: Registry
  readonly #planned: Planned[]
  readonly #moments: Moment[]
  readonly #onActivity: ((speaking: string) => void) | undefined
  #next = 0

  /** `onActivity` is called with `fault partition` before that fault's code runs, and with an empty text after it. */
  constructor(
    scenario: Scenario,
    registry: Registry,
    cluster: Cluster,
    watchers: readonly Watching[] = [],
    onActivity?: (speaking: string) => void,
  ) {
    this.#cluster = cluster
    this.#watchers = watchers
    this.#registry = registry
    this.#onActivity = onActivity
    // Many runs share these steps: a fault that changed them would change later runs.
    deepFreeze(scenario.faults)
    this.#planned = scenario.faults.map((step) => ({ step, active: undefined, healed: false }))
    this.#moments = this.#planned
      .flatMap((planned): Moment[] => [
        { atMicros: planned.step.atMicros, heals: false, planned },
        { atMicros: planned.step.atMicros + planned.step.durationMicros, heals: true, planned },
      ])
      .sort((a, b) => a.atMicros - b.atMicros || order(a) - order(b))
  }

  nextMoment(): Micros | undefined {
    return this.#moments[this.#next]?.atMicros
  }

  /** Injects a fault that the scenario does not have, at the present moment. It is healed when its duration is over. */
  strike(step: FaultStep): void {
    const planned: Planned = { step: deepFreeze(step), active: undefined, healed: false }
    this.#planned.push(planned)
    this.#intervene(false, planned)
    const end: Moment = { atMicros: step.atMicros + step.durationMicros, heals: true, planned }
    const later = this.#moments.findIndex(({ atMicros }, index) => index >= this.#next && atMicros > end.atMicros)
    this.#moments.splice(later < 0 ? this.#moments.length : later, 0, end)
    // A fault without a duration ends at once.
    this.act(step.atMicros)
  }

  /** Injects and heals what is due at `moment`. The cluster must have run up to it. */
  act(moment: Micros): void {
    for (
      let due = this.#moments[this.#next];
      due !== undefined && due.atMicros <= moment;
      due = this.#moments[this.#next]
    ) {
      this.#next++
      this.#intervene(due.heals, due.planned)
    }
  }

  /** Heals all faults at the end of the active phase. */
  healAll(): void {
    this.#next = this.#moments.length
    for (const planned of this.#planned) this.#intervene(true, planned)
  }

  ledger(): LedgerEntry[] {
    return this.#planned.map(({ step, active }) => {
      const evidence = active?.evidence() ?? []
      return {
        fault: step.id,
        kind: step.kind,
        atMicros: step.atMicros,
        injected: active !== undefined,
        evidence,
        bit: evidence.some((item) => item.count > 0),
      }
    })
  }

  /** Injects or heals, under the fault's name in the trace. */
  #intervene(heals: boolean, planned: Planned): void {
    if (heals && (planned.active === undefined || planned.healed)) return
    const { step } = planned
    for (const { faults } of this.#watchers) {
      if (heals) faults?.beforeHeal(step)
      else faults?.beforeInject(step)
    }
    this.#cluster.kernel.intervene(`${heals ? 'heal' : 'inject'} ${step.id}`, () => {
      if (heals) this.#heal(planned)
      else this.#inject(planned)
    })
    if (heals || planned.active === undefined) return
    for (const { faults } of this.#watchers) faults?.afterInject(step, planned.active)
  }

  #inject(planned: Planned): void {
    const kind = this.#registry.faults.get(planned.step.kind)
    invariant(kind !== undefined, 'trial: every fault of a checked scenario has a kind', planned.step)
    invariant(planned.active === undefined, 'trial: a fault is injected once', planned.step)
    const { step } = planned
    this.#cluster.calm.beginFault()
    const active = this.#of(step, 'it was injected', () => kind.inject(this.#cluster, step))
    planned.active = {
      heal: () => this.#of(step, 'it was healed', () => active.heal()),
      evidence: () => this.#of(step, 'it counted its effects', () => active.evidence()),
    }
  }

  #heal(planned: Planned): void {
    if (planned.active === undefined || planned.healed) return
    planned.healed = true
    planned.active.heal()
    this.#cluster.calm.endFault()
  }

  /** Runs a fault's own code. */
  #of<T>({ kind }: FaultStep, doing: string, body: () => T): T {
    this.#onActivity?.(`fault ${kind}`)
    let value: T
    try {
      value = body()
    } catch (error) {
      if (error instanceof InvariantError) throw error
      throw new FaultError(kind, doing, error)
    }
    this.#onActivity?.('')
    return value
  }
}

/** Ends come before beginnings, except that a fault without a duration ends after its own beginning. */
function order(moment: Moment): number {
  return moment.heals ? (moment.planned.step.durationMicros === 0 ? 2 : 0) : 1
}
