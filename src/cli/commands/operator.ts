/** Declares `seatrial operator`. */
import type { Command } from 'commander'
import { type Act, withProperties, withReports } from './shared.ts'

const WHAT =
  "the operator's repository, or a program compiled for js/wasm with folders of its CRDs, roles and samples; default: this folder"

export function addOperator(program: Command, act: Act): void {
  withReports(withProperties(program.command('operator').argument('[what...]', WHAT)))
    .description(
      'your own operator in a living cluster under faults: what it breaks after a crash or with a stale cache',
    )
    .option('--budget <time>', 'real time for all plans together; default 5m')
    .option(
      '--again <finding>',
      'only this finding of an earlier check, such as 987d39, with the operator as it is now',
    )
    .option('--all', 'every finding in full')
    .option('--seed <number>', 'default 1')
    .option('--json', 'findings as lines of JSON on standard output')
    .option('--workers <count>', 'worker threads; default: as many as there are cores')
    .option('--watchdog <time>', 'real time after which a run is given up; default 2m')
    .option('--dir <folder>', 'where findings go; default .seatrial')
    .action(act(async () => (await import('../operator/operator.ts')).operatorCommand))
}
