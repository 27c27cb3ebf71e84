/** Follows the findings of a campaign's lanes, and lets the suites that find little sit out every second turn. */

/** The cost of a lane, and its counts of features and kinds of failure that no earlier lane had. */
export interface Yield {
  readonly suite: string
  readonly events: number
  readonly features: number
  readonly failures: number
}

/** A suite is compared with so many of the latest lanes. */
const RECENT_LANES = 64
/** A lane finds little if its events show less than this share of the new features that those of the latest lanes show. */
const LITTLE = 1 / 4

export class Yields {
  readonly #recent: Yield[] = []
  readonly #findsLittle = new Set<string>()
  readonly #hasSatOut = new Set<string>()

  /** Must be called in the campaign's order. */
  add(lane: Yield): void {
    this.#recent.push(lane)
    if (this.#recent.length > RECENT_LANES) this.#recent.shift()
    const events = this.#recent.reduce((sum, one) => sum + one.events, 0)
    const features = this.#recent.reduce((sum, one) => sum + one.features, 0)
    if (lane.failures === 0 && lane.features * events < LITTLE * features * lane.events)
      this.#findsLittle.add(lane.suite)
    else this.#findsLittle.delete(lane.suite)
  }

  /** Called once for each turn of the suite. It never sits out twice in a row: a rare bug shows no new state before it strikes. */
  sitsOut(suite: string): boolean {
    if (this.#hasSatOut.delete(suite) || !this.#findsLittle.has(suite)) return false
    this.#hasSatOut.add(suite)
    return true
  }
}
