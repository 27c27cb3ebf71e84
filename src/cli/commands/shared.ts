/** The parts that commands have in common: how their code is loaded, and flags and texts that several of them have. */
import type { Command } from 'commander'
import type { Io } from '../terminal/io.ts'

/** A command's code. Its parameters: the streams, each argument, the flags. Returns the exit status. */
type Run = (io: Io, ...parameters: never[]) => Promise<number> | number

/** Makes the action of a command. Its code is loaded when the command is called, so that --help is quick. */
export type Act = (load: () => Promise<Run>) => (...parameters: unknown[]) => Promise<void>

export const SCENARIO_NAMES =
  "a scenario file, a trial id (suite:seed:path), an entry of the corpus, the start of a scenario's hash (1e55), or with --seed a suite or manifests"
export const WRITE_TEST =
  'also write each failure as a Vitest file: into tests/ if there is one, else with the findings'
export const STRICT = 'also fail when a property was never reached, or one of mode "sometimes" never held'
export const FAULT_TABLE = 'also a table of faults: the components that each kind struck, by phase of the cluster'

/** The flag that loads own invariants. It may be repeated. */
export function withProperties(command: Command): Command {
  return command.option(
    '--properties <file>',
    'a module that exports invariants of your own; may be repeated',
    repeated,
  )
}

/** Collects the values of a flag that may be repeated. */
export function repeated(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value]
}

/** The flags of commands that run trials. */
export function withTrials(command: Command): Command {
  return withProperties(command)
    .option('--json', 'one line of JSON for each trial on standard output')
    .option('--workers <count>', 'worker threads; default: as many as there are cores')
    .option('--watchdog <time>', 'real time after which a trial is given up; default 30s')
    .option('--dir <folder>', 'where findings go; default .seatrial')
}

/** The flags of commands that draw trials of suites or of manifests. */
export function withDrawing(command: Command): Command {
  return command
    .optionsGroup('Properties:')
    .option('--only <properties>', 'check only these: ids, families or patterns with *, separated by commas', repeated)
    .option('--except <properties>', 'do not check these', repeated)
    .optionsGroup('With manifests:')
    .option('--operations <kinds>', OPERATIONS, repeated)
    .option(
      '--faults <kinds>',
      'kinds of "list faults", or none; default: those of nodes, pods and the network',
      repeated,
    )
    .option('--values <files...>', 'files of values for Helm charts')
    .option('--nodes <sizes>', 'your nodes: 3x4cpu,8Gi; several pools joined by +', repeated)
    .option('--cluster <file>', 'your cluster, as "kubectl get nodes -o yaml" prints it')
    .option('--top <file>', 'the memory that your pods use, as "kubectl top pods --containers" prints it')
    .option('--kubernetes <release>', '1.33 to 1.37; default 1.36')
    .option('--proxy-mode <mode>', 'iptables (default), ipvs, nftables or ebpf (Cilium)')
}

const OPERATIONS =
  'drain, cordon, reboot-node, replace-node, rollout, rollout-all, scale, delete-pod, or none; default: all'

/** The flags of commands that run one scenario again. */
export function withScenario(command: Command): Command {
  command
    .option(
      '--manifests <files...>',
      'the manifests of a trial id, or those that a kept failure gets in place of its own',
    )
    .option('--as-kept', "run a kept failure with the manifests as they were; default: with today's")
    .optionsGroup('With a seed:')
    .option('--seed <number>', 'the first trial of this seed that fails; the argument is a suite or manifests')
    .option('--trials <count>', 'trials to look at; default 100')
    .option('--defects <ids...>', 'historical bugs to switch on')
  return withDrawing(command)
}

/** The flags of commands that report to continuous integration. */
export function withReports(command: Command): Command {
  return command
    .option('--junit <file>', 'also write a JUnit file: a test case for each property')
    .option('--sarif <file>', 'also write a SARIF 2.1.0 file, for code scanning')
    .option('--summary <file>', 'also write a page in Markdown')
    .option('--html <file>', 'also write an HTML page: a timeline of each finding, with the cluster at any moment')
    .option('--github', 'annotations and a job summary for GitHub Actions, where this is the default')
    .option('--no-github', 'no annotations and no job summary, even in GitHub Actions')
}
