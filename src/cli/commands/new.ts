/** Declares `seatrial new`. */
import type { Command } from 'commander'
import type { Act } from './shared.ts'

export function addNew(program: Command, act: Act): void {
  program
    .command('new')
    .argument('<what>', 'invariant')
    .argument('<name>', 'the claim in lower-case words joined by hyphens, such as two-zones or ready-in-30s')
    .description('an invariant that fits its name, and a test of it')
    .option('--dir <folder>', 'default: this folder')
    .option(
      '--manifests <path>',
      'the manifests to take a workload from and to test; default: k8s/ or a similar folder',
    )
    .option('--json', 'a JSON line')
    .action(act(async () => (await import('../new/new.ts')).newCommand))
}
