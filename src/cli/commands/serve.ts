/** Declares `seatrial serve`. */
import type { Command } from 'commander'
import { type Act, withProperties } from './shared.ts'

export function addServe(program: Command, act: Act): void {
  withProperties(program.command('serve'))
    .usage('[options] [manifests or scenario...] [-- command...]')
    .argument('[what...]', 'manifests, kustomizations, Helm charts, or a scenario file; default: an empty cluster')
    .description(
      'a living cluster for kubectl, Helm, controllers and their tests; with a command, for as long as it runs',
    )
    .option('--speed <factor>', 'how fast the time of the cluster goes; default 1')
    .option('--nodes <sizes...>', 'nodes: 3x4cpu,8Gi; 3..10x4cpu,16Gi with an autoscaler; several joined by +')
    .option('--kubernetes <release>', '1.33 to 1.37; default 1.36')
    .option('--without <components...>', 'scheduler, controller-manager: you run your own')
    .option('--service-account <namespace/name>', 'the kubeconfig is that of this account, whose rights count')
    .option('--seats <number>', 'requests that an API server handles at once, by priority; default 600')
    .option('--faults', 'things break, drawn from the seed')
    .option('--seed <number>', 'default 1')
    .option('--port <number>', 'default: any that is free')
    .option('--record <file>', 'where the recording for "seatrial replay" goes; default: in the folder of findings')
    .option('--html <file>', 'also write an HTML page: what your programs did, on a timeline of the cluster')
    .option('--dir <folder>', 'the folder of findings; default .seatrial')
    .action((words: readonly string[], flags: object, self: Command) => {
      const command = afterDashes(program)
      const what = words.slice(0, words.length - command.length)
      return act(async () => (await import('../serve/serve.ts')).serveCommand)(what, flags, command, self)
    })
}

/** The words behind `--`, which commander puts among the arguments. */
function afterDashes(program: Command): readonly string[] {
  const { rawArgs } = program as Command & { readonly rawArgs: readonly string[] }
  const dashes = rawArgs.indexOf('--')
  return dashes < 0 ? [] : rawArgs.slice(dashes + 1)
}
