/** Suites and strategies take turns in a campaign, a lane each. `yields.ts` says which turns are left out. */
import type { Suite } from '../scenario/registry.ts'
import type { StrategyId } from './strategy.ts'

/**
 * Twelve historical bugs over ten seeds decided: swarm finds most of them sooner than plain random search, targeted finds one that
 * the others hardly find, and lanes of both find most. Plain random search goes on within the lanes of targeted, since each of its
 * runs that show phases is one of it.
 */
export const PORTFOLIO: readonly StrategyId[] = ['swarm', 'targeted', 'swarm']

/** The faults of a broad suite belong together and to its steps, and swarm would take them apart. Every new scenario counts there. */
export const BROAD_PORTFOLIO: readonly StrategyId[] = ['random', 'random', 'targeted', 'random', 'random']

/** A campaign begins with so many trials of every suite: a minute is too short for a whole lane of each. The broad ones come first. */
const OPENING_TRIALS = 1
const BROAD_OPENING_TRIALS = 6
/** Beside broad suites the others have short lanes in the first round, so that a few minutes reach them all. */
const SHORT_TRIALS = 8

/** The suite and strategy of a lane. */
export interface Turn {
  readonly suite: string
  readonly strategy: StrategyId
  /** Default: as many as lanes of the strategy have. */
  readonly trials?: number
  /** The suite may sit this turn out, if it has found little. Default: false. */
  readonly isOptional?: boolean
}

/** The ids of the broad suites in the order of their turns. A suite with several turns has them between those of the others. */
export function broadTurns(suites: readonly Suite[]): readonly string[] {
  const broad = suites.filter(({ isBroad }) => isBroad === true)
  const places = broad.flatMap(({ id, turns = 1 }, index) =>
    Array.from({ length: turns }, (_, turn) => ({ id, place: (turn + index / broad.length) / turns })),
  )
  return places.toSorted((left, right) => left.place - right.place).map(({ id }) => id)
}

/**
 * Lanes without end. After a few trials of every suite, each round has one lane of each, and those of the broad suites between them.
 * The broad suites get half of the trials: they find the bugs that no suite was written for.
 */
export function* turnsOf(suites: readonly string[], broad: readonly string[]): Generator<Turn, void> {
  const others = suites.filter((suite) => !broad.includes(suite))
  const drawn = (suite: string, trials: number): Turn => ({ suite, strategy: PORTFOLIO[0]!, trials })
  if (suites.length > 1) {
    for (const suite of new Set(broad)) yield { suite, strategy: BROAD_PORTFOLIO[0]!, trials: BROAD_OPENING_TRIALS }
    for (const suite of others) yield drawn(suite, OPENING_TRIALS)
  }
  const strategyAt = (turn: number) => PORTFOLIO[turn % PORTFOLIO.length] as StrategyId
  const isMixed = others.length > 0 && broad.length > 0
  let broadLanes = 0
  for (let round = 0; suites.length > 0; round++)
    for (const [index, suite] of (others.length > 0 ? others : broad).entries()) {
      const isShort = isMixed && round === 0
      if (isMixed && (!isShort || index % 2 === 0)) {
        const place = broadLanes % broad.length
        const turn = place + Math.floor(broadLanes++ / broad.length)
        yield { suite: broad[place] as string, strategy: BROAD_PORTFOLIO[turn % BROAD_PORTFOLIO.length] as StrategyId }
      }
      yield isShort ? drawn(suite, SHORT_TRIALS) : { suite, strategy: strategyAt(index + round), isOptional: round > 0 }
    }
}
