/**
 * The resources of every command that runs trials: a registry, workers, a folder for findings. Opened from the command's flags,
 * closed at the end.
 */
import { statSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import { type Registry, suggest } from '../trial/index.ts'
import { invariantFiles } from './input/invariants.ts'
import { ACCEPTABLE, readSettingsFile, SETTINGS_FILE } from './input/settings.ts'
import type { Io } from './io.ts'
import type { WorkerSetup } from './jobs.ts'
import { parseBudget, parseCount } from './parse-values.ts'
import { Pool } from './pool.ts'
import { assertModule, ownPropertiesOf } from './registry.ts'
import type { Selection } from './selection.ts'
import { type Prepared, prepare } from './setup.ts'

/** Flags that these commands share. */
export interface SessionFlags {
  readonly json?: boolean
  readonly workers?: string
  readonly watchdog?: string
  readonly properties?: readonly string[]
  readonly dir?: string
  /** Write each failure as a Vitest file too. A text is the folder or the file. */
  readonly test?: boolean | string
}

export interface Session {
  readonly io: Io
  readonly json: boolean
  readonly registry: Registry
  readonly pool: Pool
  /**
   * A pool with a single process, to check samples for determinism. Created on first use. With SEATRIAL_REPEAT_HERE=1 it is the
   * pool of workers.
   */
  elsewhere(): Pool
  /** Folder of findings, absolute. */
  readonly dir: string
  /** The user's modules, absolute. */
  readonly propertiesFiles: readonly string[]
  /** The ids of the properties that these modules add. */
  readonly own: readonly string[]
  /** The properties that drawn trials check. Undefined for commands that draw none. */
  readonly selection: Selection | undefined
  /** The folder, or the file, for failures as Vitest files; absolute. */
  readonly testPlace: string
  /** Failures are written as Vitest files too. */
  readonly writesTests: boolean
  /** Returns the exit status: 3 if there were errors outside of any trial, which it prints; otherwise the given one. */
  settle(status: number): number
  /** Prints for people; with `--json` this goes to standard error. */
  say(text: string): void
  close(): Promise<void>
}

export interface SessionOptions {
  /** The paths of the manifests or the project that the command is about. The invariants of their `seatrial.yaml` count. */
  readonly manifests?: readonly string[] | undefined
  /** For commands that draw trials: the properties to check, and the suites to make of manifests. */
  readonly trials?: Omit<WorkerSetup, 'propertiesFiles'>
}

const WATCHDOG_MILLIS = 30_000
const WORKERS_MAXIMUM = 64

/** @throws UserError for flags that make no sense or a module that cannot be loaded. */
export async function openSession(
  io: Io,
  flags: SessionFlags,
  { manifests, trials }: SessionOptions = {},
): Promise<Session> {
  const size =
    flags.workers === undefined
      ? Math.min(availableParallelism(), 8)
      : parseCount(flags.workers, '--workers', WORKERS_MAXIMUM)
  const watchdogMillis =
    flags.watchdog === undefined ? WATCHDOG_MILLIS : parseBudget(flags.watchdog, '--watchdog') / 1_000
  const propertiesFiles = invariantFiles(io.folder, manifests, flags)
  const setup: WorkerSetup = propertiesFiles.length === 0 ? { ...trials } : { ...trials, propertiesFiles }
  const pool = new Pool({ size, setup, watchdogMillis })
  const { registry, selection } = await prepareHere(pool, setup)
  const own = ownPropertiesOf(registry)
  if (manifests !== undefined && propertiesFiles.length > 0) noteUnknownAcceptances(io, manifests, own)
  const dir = resolve(io.folder, flags.dir ?? '.seatrial')
  let second: Pool | undefined
  return {
    io,
    json: flags.json === true,
    registry,
    pool,
    elsewhere() {
      // A process needs a second of processor time to start, which is most of a command with few trials.
      if (io.environment.SEATRIAL_REPEAT_HERE === '1') return pool
      second ??= new Pool({ size: 1, setup, watchdogMillis, processes: true })
      return second
    },
    dir,
    propertiesFiles,
    own,
    selection,
    testPlace: testPlaceOf(io, flags, dir),
    writesTests: flags.test !== undefined && flags.test !== false,
    settle(status) {
      const strays = new Set([...pool.strays, ...(second?.strays ?? [])])
      for (const message of strays)
        io.err(
          `seatrial: outside of any trial: ${message}\n    code of a property runs to its end at once: no promises, no callbacks of the outside world\n`,
        )
      return strays.size > 0 ? 3 : status
    },
    say(text) {
      if (flags.json === true) io.err(`${text}\n`)
      else io.out(`${text}\n`)
    },
    async close() {
      await Promise.all([pool.close(), second?.close()])
    },
  }
}

/**
 * The registry of this thread. A worker loads the user's module first, since a worker can be stopped: a module that never
 * finishes loading would block this thread, and with it the campaign.
 */
async function prepareHere(pool: Pool, setup: WorkerSetup): Promise<Prepared> {
  try {
    for (const file of setup.propertiesFiles ?? []) assertModule(file)
    if (setup.propertiesFiles !== undefined) await pool.run({ kind: 'hello' })
    return await prepare(setup)
  } catch (error) {
    await pool.close()
    throw error
  }
}

const TEST_FOLDERS = ['tests', 'test', '__tests__']

/** Without a path, a test goes beside the project's other tests. With `--dir`, or without such a folder, it stays with the findings. */
function testPlaceOf({ folder }: Io, { test, dir }: SessionFlags, findings: string): string {
  if (typeof test === 'string') return resolve(folder, test)
  const usual = dir === undefined ? TEST_FOLDERS.map((name) => resolve(folder, name)) : []
  return usual.find((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory()) ?? findings
}

function noteUnknownAcceptances(io: Io, manifests: readonly string[], own: readonly string[]): void {
  const { accepted, places } = readSettingsFile(io.folder, manifests).settings
  const known = [...own, ...ACCEPTABLE]
  for (const [index, { finding }] of accepted.entries()) {
    if (known.includes(finding)) continue
    const where = places?.[`accepted/${index}`] ?? SETTINGS_FILE
    io.err(
      `${where}: note: there is no finding or invariant "${finding}"\n    ${suggest(finding.slice(0, 60), known)}\n`,
    )
  }
}
