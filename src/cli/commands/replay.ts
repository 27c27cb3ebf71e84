/** Declares `seatrial replay`. */
import type { Command } from 'commander'
import { type Act, SCENARIO_NAMES, withScenario, withTrials } from './shared.ts'

export function addReplay(program: Command, act: Act): void {
  const command = withTrials(program.command('replay').argument('[what]', SCENARIO_NAMES))
    .summary('a failure or a seed again, with its story; as a regression test with --test')
    .description("run one scenario again; a failure of your manifests runs with today's files")
    .option('--trace', 'print every event')
    .option('--twice', 'run it in a second process as well and compare the two, event by event')
    .option('--html <file>', 'also write an HTML page: a timeline of the run, with the cluster at any moment')
    .option('--svg <file>', 'draw the history of etcd requests, if the failure is that it is not linearizable')
    .option(
      '--test [path]',
      'also write a regression test for Vitest into this folder or file; default: tests/ if there is one',
    )
    .option(
      '--at <time>',
      'stop at this virtual time (12.5s, or 0:12.503 as a story prints it) and print the objects as kubectl get would',
    )
    .option(
      '--about <object>',
      'print only what concerns this object, from its creation to its end: pod/web-1, deploy/shop/web, node/node-0',
    )
    .option(
      '--export <format-and-file...>',
      'jsonl, perfetto or shiviz: the whole trace into a file, or onto standard output',
    )
    .option(
      '--contents',
      'with --export jsonl: also the contents of objects and the endpoints in the rules of nodes, and 5 s more after a violation',
    )
  withScenario(command).action(act(async () => (await import('../scenario/replay.ts')).replayCommand))
}
