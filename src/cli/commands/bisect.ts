/** Declares `seatrial bisect`. */
import type { Command } from 'commander'
import { type Act, repeated } from './shared.ts'

export function addBisect(program: Command, act: Act): void {
  program
    .command('bisect')
    .argument('<scenario>', 'a scenario file that fails')
    .description('the first git commit at which a scenario fails; each is built and replays it in a folder of its own')
    .option('--bad <revision>', 'a commit at which it fails; default HEAD')
    .option('--good <revision>', 'a commit at which it passes; default: looked for, further back each time')
    .option(
      '--build <command>',
      'prepares a commit; default: npm ci, if its packages differ from those of the last one',
    )
    .option('--run <command>', 'replays {scenario} and ends with 0 or 1; default: seatrial replay of that commit')
    .option('--properties <file>', 'a module of your own, by its path in the repository; may be repeated', repeated)
    .option('--timeout <time>', 'for each build and each replay; default 10m')
    .option('--json', 'a JSON line for each commit that was tried, and one for the result')
    .action(act(async () => (await import('../scenario/bisect.ts')).bisectCommand))
}
