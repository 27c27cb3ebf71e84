/**
 * Tracks whether faults disturb the cluster, and since when none does. Properties with time bounds only apply while their part of
 * the cluster works, so they check it here. Follows faults (which register their disturbances) and the facts about lost
 * connections and changes of leadership.
 */
import { type Kernel, type Micros, type ProcessId, SECOND } from '../kernel/index.ts'

/** The time for which the consequences of a fault last after it healed: leases run out, connections are found dead, back-offs end. */
export const AFTERMATH_MICROS: Micros = 45 * SECOND
/** The time that a new leader needs until its caches are complete. */
const SETTLED_MICROS: Micros = 10 * SECOND

export class Calm {
  readonly #kernel: Kernel
  #active = 0
  #lastEnd: Micros = Number.NEGATIVE_INFINITY
  #faults = 0
  #lastFaultEnd: Micros = Number.NEGATIVE_INFINITY
  #lastClockTrouble: Micros = Number.NEGATIVE_INFINITY
  #wereClocksSet = false
  readonly #leaderSince = new Map<string, { process: ProcessId; at: Micros }>()
  /** The last time that a former leader noticed that it had lost the lease, by lease. */
  readonly #leaderStopped = new Map<string, Micros>()
  readonly #lastTimeout = new Map<string, Micros>()
  readonly #struckAt = new Map<ProcessId, Micros>()
  /** By process: disturbances going on, and when the last one ended. */
  readonly #targets = new Map<ProcessId, { active: number; lastEnd: Micros }>()

  readonly #listeners: (() => void)[] = []
  readonly #faultListeners: (() => void)[] = []

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    kernel.subscribe('leader-started', (fact, process, at) => {
      this.#leaderSince.set(fact.lease, { process, at })
    })
    kernel.subscribe('leader-stopped', (fact, _process, at) => {
      this.#leaderStopped.set(fact.lease, at)
    })
    for (const type of ['client-timeout', 'client-failover'] as const) {
      kernel.subscribe(type, (fact, _process, at) => {
        this.#lastTimeout.set(fact.client, at)
      })
    }
    for (const type of ['process-crashed', 'process-paused', 'process-resumed', 'process-started'] as const) {
      kernel.subscribe(type, (fact, _process, at) => {
        this.#struckAt.set(fact.process, at)
        if (type === 'process-paused' || type === 'process-resumed') this.#lastClockTrouble = at
      })
    }
    kernel.subscribe('clock-set', (_fact, _process, at) => {
      this.#wereClocksSet = true
      this.#lastClockTrouble = at
    })
  }

  /** Marks the start of a disturbance that hits these processes and no others. Call the returned function when it ends. */
  disturb(targets: Iterable<ProcessId>): () => void {
    const struck = [...targets].map((target) => this.#target(target))
    this.#active++
    for (const target of struck) target.active++
    for (const listener of this.#listeners) listener()
    let ended = false
    return () => {
      if (ended) return
      ended = true
      this.#active--
      this.#lastEnd = this.#kernel.now
      for (const target of struck) {
        target.active--
        target.lastEnd = this.#kernel.now
      }
    }
  }

  /** Marks the start of a fault. Many faults, such as the crash of a container, disturb no process of the cluster itself. */
  beginFault(): void {
    this.#faults++
    for (const listener of this.#faultListeners) listener()
  }

  endFault(): void {
    this.#faults--
    this.#lastFaultEnd = this.#kernel.now
  }

  /** True during a disturbance or a fault of any kind, and in their aftermath. This is `disturbed` in formulas. */
  get isTroubled(): boolean {
    const { now } = this.#kernel
    return this.#faults > 0 || this.#lastFaultEnd + AFTERMATH_MICROS >= now || this.disturbedSince(now)
  }

  /** Calls `listener` whenever a disturbance or a fault begins. */
  onTroubled(listener: () => void): void {
    this.#listeners.push(listener)
    this.#faultListeners.push(listener)
  }

  /** Calls `listener` whenever a disturbance begins. */
  onDisturbed(listener: () => void): void {
    this.#listeners.push(listener)
  }

  /** No disturbance of anything is going on, and none ended in the last `micros`. */
  isCalmFor(micros: Micros): boolean {
    return this.#active === 0 && this.#kernel.now - this.#lastEnd >= micros
  }

  /** No disturbance of this process is going on, and none ended in the last `micros`. */
  undisturbedFor(process: ProcessId, micros: Micros): boolean {
    const target = this.#targets.get(process)
    return target === undefined || (target.active === 0 && this.#kernel.now - target.lastEnd >= micros)
  }

  #target(process: ProcessId): { active: number; lastEnd: Micros } {
    let target = this.#targets.get(process)
    if (target === undefined) {
      target = { active: 0, lastEnd: Number.NEGATIVE_INFINITY }
      this.#targets.set(process, target)
    }
    return target
  }

  /** True if a disturbance, or its aftermath, fell into the time from `since` until now. */
  disturbedSince(since: Micros): boolean {
    return this.#active > 0 || this.#lastEnd + AFTERMATH_MICROS >= since
  }

  /** True while a process is paused or a clock is wrong, and for a while after. */
  clocksWereDisturbed(): boolean {
    return this.#lastClockTrouble + AFTERMATH_MICROS >= this.#kernel.now
  }

  /** True once any clock has been wrong. Stored times may be wrong from then on. */
  get wereClocksSet(): boolean {
    return this.#wereClocksSet
  }

  /**
   * Requests of a former leader may still take effect: after a pause it sends one more before it looks at the clock, and a Lease
   * does not fence it off.
   */
  formerLeaderMayAct(lease: string): boolean {
    const at = this.#leaderStopped.get(lease)
    return at !== undefined && this.#kernel.now - at < AFTERMATH_MICROS
  }

  /** When the present leader of the lease began to lead. */
  leaderSince(lease: string): Micros | undefined {
    return this.#leaderSince.get(lease)?.at
  }

  /** True if the lease has had only one leader for a while, which was not hit by a fault and whose calls all got a response. */
  leaderSteady(lease: string): boolean {
    const now = this.#kernel.now
    if (this.formerLeaderMayAct(lease)) return false
    const leader = this.#leaderSince.get(lease)
    if (leader === undefined || now - leader.at < SETTLED_MICROS) return false
    if ((this.#struckAt.get(leader.process) ?? Number.NEGATIVE_INFINITY) > leader.at) return false
    const name = this.#kernel.nameOf(leader.process)
    for (const [client, at] of this.#lastTimeout) {
      if (client.startsWith(name) && now - at < AFTERMATH_MICROS) return false
    }
    return true
  }
}
