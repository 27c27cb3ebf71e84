/** Declares `seatrial list`. */
import type { Command } from 'commander'
import { type Act, repeated } from './shared.ts'

export function addList(program: Command, act: Act): void {
  program
    .command('list')
    .argument('[which]', 'properties, faults, defects, suites, strategies, facts or kinds')
    .argument('[filters...]', 'only these: ids, families such as raft, patterns with *, or parts of ids or titles')
    .description('the ids and titles of properties, faults, defects, suites, strategies, facts and kinds')
    .option('--verbose', 'with the exceptions of each property and the parameters of each fault')
    .option('--json', 'JSON lines')
    .option('--properties <file>', 'a module that exports invariants of your own; may be repeated', repeated)
    .action(act(async () => (await import('../list.ts')).listCommand))
}
