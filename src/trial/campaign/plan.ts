/**
 * Which trials a campaign runs, in which order: blocks of all suites in turn, under one seed after another. A pure function
 * of the plan, so a campaign can be cut into shards that share nothing, and go on where it was broken off.
 */
import { hash64 } from '../scenario/canonical.ts'

/** Part `index` of `count`, counted from 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

export interface Block {
  readonly suite: string
  readonly defects: readonly string[]
  /** Default: plain random search. */
  readonly strategy?: string
  readonly seed: number
  /** Number of the first trial. */
  readonly from: number
  readonly count: number
}

export interface BlockPlan {
  readonly suites: readonly string[]
  readonly defects: readonly string[]
  /** Default: plain random search. */
  readonly strategy?: string
  /** A 32-bit integer. */
  readonly seed: number
  readonly shard: Shard
  /** The seeds count up, as in journals of earlier releases. Default: false. */
  readonly countsSeeds?: boolean
  readonly blockTrials: number
  /**
   * Trials of a suite under one seed, before the next seed begins. A trial has to draw all trials before it under its seed, so
   * far ones are expensive.
   */
  readonly seedTrials: number
  /** Trials in all, those that were done before included. Default: no end. */
  readonly most?: number
}

/** `2/8`. */
export function printShard({ index, count }: Shard): string {
  return `${index}/${count}`
}

/** The seeds of a shard, without end. The shards of a campaign divide the campaign's seeds among themselves. */
export function* seedsOf(seed: number, shard: Shard, countsSeeds = false): Generator<number> {
  for (let place = 0; ; place++) yield seedAt(seed, shard, place, countsSeeds)
}

/**
 * The shard's seed number `place`, counted from 0. The first seed of a campaign is `seed` itself. The others are hashed, so that
 * campaigns with neighbouring seeds have none in common. `countsSeeds`: they count up, as in journals of earlier releases.
 */
export function seedAt(seed: number, { index, count }: Shard, place: number, countsSeeds = false): number {
  const number = index - 1 + place * count
  if (countsSeeds || number === 0) return (seed + number) | 0
  // An odd factor gives every number of one campaign another seed.
  const stride = Number.parseInt(hash64(String(seed)).slice(0, 8), 16)
  return (seed + Math.imul(number, stride | 1)) | 0
}

/** Trials that need not be run again. */
export class DoneTrials {
  readonly #numbers = new Map<string, Set<number>>()
  #size = 0

  get size(): number {
    return this.#size
  }

  add(suite: string, seed: number, number: number, strategy?: string): void {
    const key = `${suite}~${strategy ?? ''}:${seed}`
    const numbers = this.#numbers.get(key) ?? new Set<number>()
    if (numbers.size === 0) this.#numbers.set(key, numbers)
    if (!numbers.has(number)) this.#size++
    numbers.add(number)
  }

  has(suite: string, seed: number, number: number, strategy?: string): boolean {
    return this.#numbers.get(`${suite}~${strategy ?? ''}:${seed}`)?.has(number) ?? false
  }
}

/** The blocks of a plan in order, without the trials that are done. */
export function* blocksOf(plan: BlockPlan, done: DoneTrials = new DoneTrials()): Generator<Block> {
  const { suites, defects, strategy, blockTrials, seedTrials } = plan
  const how = strategy === undefined ? {} : { strategy }
  if (suites.length === 0) return
  let left = plan.most ?? Number.POSITIVE_INFINITY
  for (const seed of seedsOf(plan.seed, plan.shard, plan.countsSeeds)) {
    for (let from = 0; from < seedTrials; from += blockTrials) {
      for (const suite of suites) {
        const count = Math.min(blockTrials, seedTrials - from, left)
        if (count <= 0) return
        left -= count
        yield* gaps({ suite, defects, ...how, seed, from, count }, done)
      }
    }
  }
}

/** The parts of a block that have not been run. */
function* gaps(block: Block, done: DoneTrials): Generator<Block> {
  const { suite, strategy, seed, from, count } = block
  let start: number | undefined
  for (let number = from; number <= from + count; number++) {
    const open = number < from + count && !done.has(suite, seed, number, strategy)
    if (open) start ??= number
    else if (start !== undefined) {
      yield { ...block, from: start, count: number - start }
      start = undefined
    }
  }
}
