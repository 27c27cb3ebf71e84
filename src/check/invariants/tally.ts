/** Counts the runs in which each of the user's own invariants was judged, reached and violated. */
import type { PropertyDefinition } from '../../trial/index.ts'
import type { InvariantOutcome } from '../outcome.ts'

export type Invariant = Pick<PropertyDefinition, 'id' | 'claim' | 'mode'>

/** The ids of invariants, by their fate in one run. */
export interface RunCounts {
  readonly judged: readonly string[]
  readonly reached: readonly string[]
  /** Those of mode `sometimes` that held. */
  readonly seen: readonly string[]
  readonly violated: readonly string[]
}

export class InvariantTally {
  readonly #invariants: readonly Invariant[]
  readonly #runs: RunCounts[] = []
  readonly #errors = new Map<string, string>()

  constructor(invariants: readonly Invariant[]) {
    this.#invariants = invariants
  }

  /** The ids of the invariants that have neither thrown nor hung. */
  get working(): string[] {
    return this.#invariants.map(({ id }) => id).filter((id) => !this.#errors.has(id))
  }

  add(run: RunCounts): void {
    this.#runs.push(run)
  }

  addError(id: string, message: string): void {
    if (!this.#errors.has(id)) this.#errors.set(id, message)
  }

  outcomes(): InvariantOutcome[] {
    return this.#invariants.map(({ id, claim, mode }) => {
      const count = (list: keyof RunCounts) => this.#runs.filter((run) => run[list].includes(id)).length
      const [runs, violated] = [count('judged'), count('violated')]
      const reached = count(mode === 'sometimes' ? 'seen' : 'reached')
      const counts = { id, claim, runs, reached, violated }
      const error = this.#errors.get(id)
      if (error !== undefined) return { ...counts, verdict: 'error', remark: error }
      return { ...counts, verdict: violated > 0 ? 'violated' : reached > 0 ? 'held' : 'not reached' }
    })
  }
}
