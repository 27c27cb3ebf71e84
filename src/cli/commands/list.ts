/** Declares `seatrial list`. */
import type { Command } from 'commander'
import { type Act, repeated } from './shared.ts'

export function addList(program: Command, act: Act): void {
  program
    .command('list')
    .argument('[which]', 'properties, faults, defects, suites or strategies')
    .description('the ids of all properties, faults, defects, suites and strategies, with their titles')
    .option('--verbose', 'with the exceptions of each property')
    .option('--json', 'JSON lines')
    .option('--properties <file>', 'a module that exports invariants of your own; may be repeated', repeated)
    .action(act(async () => (await import('../list.ts')).listCommand))
}
