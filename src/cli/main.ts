/**
 * The command line. Each command declares itself in `commands`, and its code is loaded when it is called. Status: 0 passed, 1 a
 * property failed, 2 bad input or usage, 3 two runs differed or the harness erred.
 */
import { Command, CommanderError } from 'commander'
import { packageVersion } from '../runner/disk/version.ts'
import { COMMAND_GROUPS } from './commands/index.ts'
import type { Act } from './commands/shared.ts'
import type { Io } from './terminal/io.ts'

const EPILOGUE = `
Status: 0 passed, 1 a property failed, 2 bad input or usage, 3 two runs differed or the harness erred, 130 interrupted.
SEATRIAL_DEBUG=1 shows stacks.`

/** Runs a command. @returns the exit status; it never throws. */
export async function main(argv: readonly string[], io: Io): Promise<number> {
  let status = 0
  // commander passes the arguments, the flags and the command itself.
  const act: Act =
    (load) =>
    async (...parameters) => {
      const run = await load()
      status = await run(io, ...(parameters.slice(0, -1) as never[]))
    }
  try {
    await buildProgram(io, act).parseAsync([...argv], { from: 'user' })
    return status
  } catch (error) {
    return await explain(error, io)
  }
}

function buildProgram(io: Io, act: Act): Command {
  const output = { writeOut: (text: string) => io.out(text), writeErr: (text: string) => io.err(text) }
  const program = new Command('seatrial')
    .description(
      'Simulates whole Kubernetes clusters in one thread, from a seed, in virtual time. Injects faults, checks properties, and shrinks each failure to a short story that anyone can replay.',
    )
    .exitOverride()
    .configureOutput(output)
    .addHelpText('after', EPILOGUE)
    .showSuggestionAfterError()
    .version(packageVersion(), '-V, --version')
  for (const [heading, commands] of COMMAND_GROUPS) {
    program.commandsGroup(heading)
    for (const add of commands) add(program, act)
  }
  program.commandsGroup('Help:').helpCommand(true)
  for (const command of program.commands.flatMap((outer) => [outer, ...outer.commands]))
    command
      .showHelpAfterError(`    see "seatrial ${pathOf(command)} --help"`)
      .exitOverride()
      .configureOutput(output)
  return program
}

function pathOf(command: Command): string {
  const parent = command.parent
  return parent === null || parent.parent === null ? command.name() : `${parent.name()} ${command.name()}`
}

/** Prints an error. @returns the exit status */
async function explain(error: unknown, io: Io): Promise<number> {
  const debug = io.environment.SEATRIAL_DEBUG === '1'
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2
  const { UserError } = await import('../trial/scenario/user-error.ts')
  if (error instanceof UserError) {
    const where = error.where === undefined ? '' : `${error.where}: `
    io.err(`seatrial: ${where}${error.what}\n${error.mend === undefined ? '' : `    ${error.mend}\n`}`)
    if (debug) io.err(`${error.stack ?? ''}\n`)
    return 2
  }
  const { message, stack } = error instanceof Error ? error : new Error(String(error))
  const { mend = 'this is a fault of Seatrial or of a module that it loaded; SEATRIAL_DEBUG=1 shows the stack' } =
    error as { readonly mend?: string }
  io.err(`seatrial: ${message}\n    ${mend}\n`)
  if (debug) io.err(`${stack ?? ''}\n`)
  return 3
}
