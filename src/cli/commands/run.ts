/** Declares `seatrial run`. */
import type { Command } from 'commander'
import { type Act, FAULT_TABLE, STRICT, WRITE_TEST, withDrawing, withReports, withTrials } from './shared.ts'

const WHAT =
  'suites, or manifests as "check" reads them; default: all suites. "large" compares the bottlenecks of a cluster of --nodes 1000'

export function addRun(program: Command, act: Act): void {
  const command = withReports(withTrials(program.command('run').argument('[what...]', WHAT)))
    .summary('a fixed number of trials of suites or of your manifests')
    .description('trials of suites or of your manifests under a seed; the same result on every machine')
    .option('--seed <number>', 'default 1')
    .option('--trials <count>', 'trials of each suite or set of manifests; default 100')
    .option('--defects <ids...>', 'historical bugs to switch on')
    .option('--no-shrink', 'report failures as they were drawn')
    .option('--test', WRITE_TEST)
    .option('--strict', STRICT)
    .option('--verbose', 'the whole summary: each property, each kind of fault')
    .option('--coverage', FAULT_TABLE)
  withDrawing(command).action(act(async () => (await import('../campaign/run.ts')).runCommand))
}
