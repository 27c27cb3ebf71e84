/** The parts that commands have in common: how their code is loaded, and flags and texts that several of them have. */
import type { Command } from 'commander'
import type { Io } from '../terminal/io.ts'

/** A command's code. Its parameters: the streams, each argument, the flags. Returns the exit status. */
type Run = (io: Io, ...parameters: never[]) => Promise<number> | number

/** Makes the action of a command. Its code is loaded when the command is called, so that --help is quick. */
export type Act = (load: () => Promise<Run>) => (...parameters: unknown[]) => Promise<void>

export const SCENARIO_NAMES =
  "a scenario file, a trial id (suite:seed:path), an entry of the corpus, or the start of a scenario's hash (1e55)"
export const WRITE_TEST = 'also write each failure as a Vitest file, into the folder of findings'
export const OF_CHECK = 'manifests for a trial id of "check"; default: those that were checked last'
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
