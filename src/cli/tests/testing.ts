/** For tests of commands: an `Io` that records the output, and temporary folders. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { main } from '../main.ts'
import type { Io } from '../terminal/io.ts'

export interface Ran {
  readonly status: number
  readonly out: string
  readonly err: string
}

/** Names the command line that was built for all test files of a run (testing-build.ts). */
export const BUILT = 'SEATRIAL_TESTS_BUILT'

/** The built `main`, if there is one. From source, each worker of a command would first compile all of the simulator. */
async function loadMain(): Promise<typeof main> {
  const built = process.env[BUILT]
  const file = built === undefined ? '../main.ts' : pathToFileURL(join(dirname(built), 'main.js')).href
  return ((await import(file)) as { readonly main: typeof main }).main
}

/** Runs a command in this process, with `folder` as the current folder. */
export async function runMain(argv: readonly string[], folder: string, more: Partial<Io> = {}): Promise<Ran> {
  let out = ''
  let err = ''
  const io: Io = {
    out: (text) => {
      out += text
    },
    err: (text) => {
      err += text
    },
    environment: {},
    folder,
    onInterrupt: () => () => {},
    ...more,
  }
  const run = await loadMain()
  const status = await run(argv, io)
  return { status, out, err }
}

/**
 * Builds the command line from the current sources: once for a whole run of tests, or else for the calling test file.
 * @returns the file to start, and a function that deletes the build
 */
export function buildCommandLine(): { readonly file: string; readonly remove: () => void } {
  const built = process.env[BUILT]
  if (built !== undefined) return { file: built, remove: () => {} }
  const cache = resolve('node_modules/.cache')
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'seatrial-command-line-'))
  for (const script of ['.ci/build.mjs', '.ci/page.mjs'])
    execFileSync(process.execPath, [script, folder], { stdio: ['ignore', 'ignore', 'inherit'] })
  return {
    file: join(folder, 'src/cli/start.js'),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}

/** Has the command line built before the tests of a file; `before` is Vitest's `beforeAll`. */
export function builtBefore(before: (hook: () => () => void) => void): { readonly file: string } {
  const command = { file: '' }
  before(() => {
    const built = buildCommandLine()
    command.file = built.file
    return built.remove
  })
  return command
}

/**
 * Starts the built command line in a process of its own. `onText` sees everything as it comes. Samples are repeated by the same
 * workers, unless `repeatsElsewhere` is set: a second process costs a second of processor time.
 */
export function startProcess(
  file: string,
  argv: readonly string[],
  folder: string,
  onText: (text: string, child: ChildProcess) => void = () => {},
  options: { readonly detached?: boolean; readonly isWatched?: boolean; readonly repeatsElsewhere?: boolean } = {},
): Promise<Ran> {
  const child = spawn(process.execPath, [file, ...argv], {
    cwd: folder,
    env: {
      ...process.env,
      CI: options.isWatched === true ? undefined : '1',
      GITHUB_ACTIONS: 'false',
      SEATRIAL_REPEAT_HERE: options.repeatsElsewhere === true ? undefined : '1',
    },
    detached: options.detached ?? false,
  })
  let out = ''
  let err = ''
  child.stdout.on('data', (data: Buffer) => {
    out += data.toString()
    onText(data.toString(), child)
  })
  child.stderr.on('data', (data: Buffer) => {
    err += data.toString()
    onText(data.toString(), child)
  })
  return new Promise((settle) => child.on('close', (status) => settle({ status: status ?? -1, out, err })))
}
