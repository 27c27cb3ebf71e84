/** Declares `seatrial explain`. */
import type { Command } from 'commander'
import { type Act, SCENARIO_NAMES, withScenario, withTrials } from './shared.ts'

export function addExplain(program: Command, act: Act): void {
  const command = withTrials(
    program.command('explain').argument('<what>', `the id of a finding of "check", ${SCENARIO_NAMES}`),
  )
    .summary('why a scenario fails, or what a finding means')
    .description(
      'what a finding of "check" means; or why a scenario fails: the faults and steps it needs, the chain of causes, when the failure was certain, and the nearest scenario that passes',
    )
    .option('--branches <count>', 'runs with other randomness from each point along the run; default 10')
    .option('--html <file>', 'also write an HTML page: the run, and beside it the nearest one that passes')
    .option('--no-certainty', 'do not search for the moment when the failure was certain, which takes most of the time')
  withScenario(command).action(act(async () => (await import('../scenario/explain.ts')).explainCommand))
}
