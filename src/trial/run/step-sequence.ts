/**
 * Gives the steps of a scenario with `sequence` one after the other, as a user at kubectl does. The waits are decided here and
 * not by the moments of the steps, so they hold for every shrunk scenario and for manifests that have changed since.
 */
import type { Cluster, WorkloadStep } from '../../cluster/index.ts'
import { type Micros, SECOND } from '../../kernel/index.ts'
import type { Scenario, Sequence } from '../scenario/scenario.ts'

/** The time between two looks at the cluster. */
const LOOK_MICROS: Micros = SECOND

/** Yields until the next look. */
type Waiting = Generator<void, void>

export class StepSequence {
  /** True once all steps and faults are over, and the cluster has settled or is stuck. */
  isOver = false
  readonly #cluster: Cluster
  readonly #sequence: Sequence
  readonly #running = new Set<string>()
  readonly #script: Waiting
  #podChangedAt: Micros = 0

  constructor(cluster: Cluster, scenario: Pick<Scenario, 'workload' | 'faults'>, sequence: Sequence) {
    this.#cluster = cluster
    this.#sequence = sequence
    this.#script = this.#all(scenario)
    cluster.kernel.subscribe('step-finished', ({ id }) => this.#running.delete(id))
    cluster.truth.onChange('pods', () => {
      this.#podChangedAt = cluster.kernel.now
    })
    this.#lookLater()
  }

  #lookLater(): void {
    this.#cluster.later(LOOK_MICROS, () => {
      this.isOver = this.#script.next().done === true
      if (!this.isOver) this.#lookLater()
    })
  }

  *#all({ workload, faults }: Pick<Scenario, 'workload' | 'faults'>): Waiting {
    const { kernel, calm } = this.#cluster
    while (!this.#cluster.booted) yield
    for (const [index, step] of workload.entries()) {
      while (kernel.now < step.atMicros - this.#sequence.settledMicros) yield
      const pace = index === 0 ? 'settled' : (step.pace ?? 'settled')
      if (pace !== 'during') yield* this.#returned()
      if (pace === 'settled') yield* this.#settled()
      while (kernel.now < step.atMicros) yield
      this.#begin(step)
      yield
    }
    yield* this.#returned()
    const lastFaultMicros = Math.max(0, ...faults.map(({ atMicros }) => atMicros))
    // Invariants that are excused by `disturbed` are judged again only after the aftermath of a fault.
    while (kernel.now <= lastFaultMicros || calm.isTroubled) yield
    yield* this.#settled()
  }

  #begin(step: WorkloadStep): void {
    this.#running.add(step.id)
    this.#cluster.scheduleWorkload([{ ...step, atMicros: this.#cluster.kernel.now }])
  }

  *#returned(): Waiting {
    while (this.#running.size > 0) yield
  }

  *#settled(): Waiting {
    const { kernel } = this.#cluster
    const { settledMicros, stuckMicros, timeoutMicros } = this.#sequence
    const begun = kernel.now
    let since = begun
    while (kernel.now - begun < timeoutMicros) {
      if (this.#cluster.unconverged().length > 0) {
        since = kernel.now
        if (kernel.now - Math.max(begun, this.#podChangedAt) >= stuckMicros) return
      } else if (kernel.now - since >= settledMicros) return
      yield
    }
  }
}
