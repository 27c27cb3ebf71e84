/** Counts, for the properties that a campaign lists, the trials in which each was checked, reached, held and violated. */
import type { Registry } from '../scenario/registry.ts'
import type { TrialResult } from '../scenario/result.ts'

export interface PropertyRow {
  readonly property: string
  /** Trials that checked it. The others of them ended early, at another violation or an error. */
  readonly checked: number
  /** Trials that came to their end without violating it. For mode `sometimes`: trials in which it was seen to hold. */
  readonly held: number
  /** Trials in which its trigger was met. */
  readonly reached: number
  readonly failed: number
  /** Trials with a violation that the user accepts. */
  readonly accepted: number
}

export class PropertyTally {
  readonly #registry: Registry
  readonly #rows: Map<string, { -readonly [K in keyof PropertyRow]: PropertyRow[K] }>

  constructor(registry: Registry, listed: readonly string[]) {
    this.#registry = registry
    const none = { checked: 0, held: 0, reached: 0, failed: 0, accepted: 0 }
    this.#rows = new Map(listed.map((property) => [property, { property, ...none }]))
  }

  add(result: TrialResult, checked: readonly { readonly id: string }[]): void {
    const isWhole = result.verdict === 'passed' || result.verdict === 'vacuous'
    for (const { id } of checked) {
      const row = this.#rows.get(id)
      if (row === undefined) continue
      const isFailed = result.violation?.property === id
      const isSometimes = this.#registry.properties.get(id)?.mode === 'sometimes'
      row.checked++
      if (isFailed || result.reached.includes(id)) row.reached++
      if (isFailed) row.failed++
      else if (result.accepted?.some(({ property }) => property === id)) row.accepted++
      else if (isSometimes ? result.seen.includes(id) : isWhole && result.error === undefined) row.held++
    }
  }

  rows(): PropertyRow[] {
    return [...this.#rows.values()].map((row) => ({ ...row }))
  }
}
