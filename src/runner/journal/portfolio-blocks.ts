/** The blocks of a portfolio campaign, one lane after the other, and the results of its strategies. */
import {
  type Block,
  BROAD_PORTFOLIO,
  featuresOf,
  laneTrialsOf,
  PORTFOLIO,
  parseTrialId,
  type Shard,
  seedAt,
  strategyOf,
  turnsOf,
  type Yield,
  Yields,
} from '../../trial/index.ts'
import type { Delivered } from '../drive.ts'
import { failureOf } from './keeper.ts'

/** A finished lane, as the journal stores it. */
export interface LaneRecord {
  readonly lane: string
  readonly events: number
  /** Features and kinds of failure that no lane before had. */
  readonly features: readonly number[]
  readonly failures: readonly string[]
}

export interface PortfolioPlan {
  readonly suites: readonly string[]
  /** Those of them that get a larger share, each once for every turn that it has. */
  readonly broad: readonly string[]
  readonly defects: readonly string[]
  readonly seed: number
  readonly shard: Shard
  readonly countsSeeds?: boolean
  readonly seedTrials: number
  readonly most: number
  /** Lanes of the past, by name: they are not run again. */
  readonly past: ReadonlyMap<string, LaneRecord>
  isStopped(): boolean
  onLane(record: LaneRecord): void
}

interface LaneBlock extends Block {
  readonly strategy: string
  readonly lane: string
  /** Its place among all lanes of the campaign. */
  readonly number: number
  /** False for a lane that the limit of trials cuts short. */
  readonly isWhole: boolean
}

export interface StrategyRow {
  readonly strategy: string
  readonly lanes: number
  readonly features: number
  readonly failures: number
  readonly events: number
}

/**
 * The choice of a lane depends only on lanes that are at least so far before it. Those between may be under way, so the order is the same
 * with any number of workers.
 */
const LANES_AHEAD = 64

export class PortfolioBlocks {
  readonly #plan: PortfolioPlan
  readonly #rows = new Map<string, StrategyRow>()
  readonly #features = new Set<number>()
  readonly #failures = new Set<string>()
  /** Of the lane that is being delivered. */
  #now = nothing()
  /** By their numbers: the finished lanes that no choice has used yet. */
  readonly #finished = new Map<number, Yield>()
  readonly #waiting: (() => void)[] = []

  constructor(plan: PortfolioPlan) {
    this.#plan = plan
    for (const strategy of plan.broad.length > 0 ? [...PORTFOLIO, ...BROAD_PORTFOLIO] : PORTFOLIO)
      this.#rows.set(strategy, { strategy, lanes: 0, features: 0, failures: 0, events: 0 })
  }

  /** The lanes that have not been run, in order. A promise says that the next one is not known before it has settled. */
  *blocks(): Generator<LaneBlock | Promise<void>, void> {
    const { suites, broad, defects, seed, shard, seedTrials, most, past } = this.#plan
    const places = new Map<string, number>()
    const yields = new Yields()
    let left = most
    let lanes = 0
    for (const { suite, strategy, trials, isOptional } of turnsOf(suites, broad)) {
      if (left <= 0) return
      if (isOptional === true && yields.sitsOut(suite)) continue
      const number = lanes++
      const key = `${suite}~${strategy}`
      const length = trials ?? laneTrialsOf(strategyOf(strategy))
      const place = places.get(key) ?? 0
      places.set(key, place + length)
      const count = Math.min(length, left)
      left -= count
      const own = seedAt(seed, shard, Math.floor(place / seedTrials), this.#plan.countsSeeds)
      const from = place % seedTrials
      const lane = `${key}:${own}:${from}`
      const known = past.get(lane)
      if (known === undefined)
        yield { suite, defects, strategy, seed: own, from, count, lane, number, isWhole: count === length }
      else {
        for (const feature of known.features) this.#features.add(feature)
        for (const failure of known.failures) this.#failures.add(failure)
        this.#enter({ suite, strategy, number }, known)
      }
      if (number >= LANES_AHEAD && left > 0) yields.add(yield* this.#yieldOf(number - LANES_AHEAD))
    }
  }

  *#yieldOf(number: number): Generator<Promise<void>, Yield> {
    for (;;) {
      const found = this.#finished.get(number)
      if (found === undefined) yield new Promise((resolve) => this.#waiting.push(resolve))
      else {
        this.#finished.delete(number)
        return found
      }
    }
  }

  /** Must be called in the campaign's order. */
  onTrial({ record }: Delivered): void {
    if (parseTrialId(record.trialId) === undefined) return
    const { result } = record
    this.#now.trials++
    this.#now.events += result.steps
    for (const feature of featuresOf(result)) {
      if (this.#features.has(feature)) continue
      this.#features.add(feature)
      this.#now.features.push(feature)
    }
    const failure = failureOf(result)
    if (failure === undefined || this.#failures.has(failure)) return
    this.#failures.add(failure)
    this.#now.failures.push(failure)
  }

  /** Called when all trials of the block have been delivered. If the campaign is stopped, only those that ran. */
  onBlock(block: Block): void {
    const { trials, ...found } = this.#now
    this.#now = nothing()
    for (const wake of this.#waiting.splice(0)) wake()
    if (trials < block.count && this.#plan.isStopped()) return
    const { lane, isWhole } = block as LaneBlock
    this.#enter(block as LaneBlock, found)
    // A lane that was cut short is not recorded, so a resumed campaign can run it in full.
    if (isWhole) this.#plan.onLane({ lane, ...found })
  }

  /** The results of each strategy. */
  rows(): readonly StrategyRow[] {
    return [...this.#rows.values()]
  }

  #enter(
    { suite, strategy, number }: Pick<LaneBlock, 'suite' | 'strategy' | 'number'>,
    { events, features, failures }: Omit<LaneRecord, 'lane'>,
  ): void {
    this.#finished.set(number, { suite, events, features: features.length, failures: failures.length })
    const row = this.#rows.get(strategy) as StrategyRow
    this.#rows.set(strategy, {
      strategy,
      lanes: row.lanes + 1,
      features: row.features + features.length,
      failures: row.failures + failures.length,
      events: row.events + events,
    })
  }
}

function nothing() {
  return { events: 0, features: [] as number[], failures: [] as string[], trials: 0 }
}
