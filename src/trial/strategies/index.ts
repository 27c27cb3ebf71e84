/** The strategies by name. */
import { random } from './random.ts'
import type { Strategy } from './strategy.ts'
import { swarm } from './swarm.ts'
import { targeted } from './targeted.ts'

export { featuresOf } from './features.ts'
export { laneOf, laneTrials } from './lane.ts'
export { BROAD_PORTFOLIO, broadTurns, PORTFOLIO, turnsOf } from './portfolio.ts'
export { type LearningStrategy, laneTrialsOf, type Strategy } from './strategy.ts'
export { type Yield, Yields } from './yields.ts'

export const STRATEGIES: readonly Strategy[] = [random, swarm, targeted]

/**
 * Strategies of earlier releases, which found less than plain random search. Commands and journals may name them; the default runs
 * instead.
 */
export const RETIRED_STRATEGIES: readonly string[] = ['pct', 'feedback', 'exhaustive']

/** The strategy of that name, or undefined. */
export function strategyNamed(id: string): Strategy | undefined {
  return STRATEGIES.find((strategy) => strategy.id === id)
}
