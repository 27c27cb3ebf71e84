/** Declares `seatrial demo`. Its first name, `voyage`, still works and is not listed. */
import type { Command } from 'commander'
import { type Act, WRITE_TEST } from './shared.ts'

export function addDemo(program: Command, act: Act): void {
  for (const name of ['demo', 'voyage'])
    program
      .command(name, { hidden: name !== 'demo' })
      .description('a first look at suites, replay, invariants, fuzz and check (what npm start does)')
      .option('--json', 'JSON lines instead of prose')
      .option('--workers <count>', 'worker threads; default: as many as there are cores')
      .option('--dir <folder>', 'where the reproduction goes; default .seatrial')
      .option('--budget <time>', 'with less than 10s, each part gets fewer trials; default 25s')
      .option('--defect <id>', 'the historical bug of the second part')
      .option('--test', WRITE_TEST)
      .action(act(async () => (await import('../demo/demo.ts')).demoCommand))
}
