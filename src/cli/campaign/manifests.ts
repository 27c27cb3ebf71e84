/** Opens a campaign on the user's manifests: reads them as `check` does, and says what is assumed and what is left out. */
import { printComplaints } from '../../check/reading/complaints.ts'
import { printHead } from '../../check/report/print/report.ts'
import { headOf, untestedOf } from '../../check/set-check.ts'
import { type ReadProject, readProjects } from '../../runner/input/projects.ts'
import { storedPaths } from '../../runner/input/stored-paths.ts'
import type { SelectionFlags } from '../../runner/selection.ts'
import { openSession, type Session, type SessionFlags } from '../../runner/session.ts'
import { canonicalText, hash64, type ManifestFlags, UserError } from '../../trial/index.ts'
import { assertSize, watchdogFor } from '../check/limits.ts'
import type { Io } from '../terminal/io.ts'

export interface ManifestsFlags extends ManifestFlags {
  readonly operations?: readonly string[]
  readonly faults?: readonly string[]
}

/** The flags that only manifests take. */
export const MANIFEST_FLAGS: Readonly<Record<keyof ManifestsFlags, string>> = {
  operations: '--operations',
  faults: '--faults',
  values: '--values',
  nodes: '--nodes',
  cluster: '--cluster',
  top: '--top',
  kubernetes: '--kubernetes',
  proxyMode: '--proxy-mode',
}

export interface ManifestsTarget {
  /** As kept scenarios have them. */
  readonly paths: readonly string[]
  /** By the id of its suite. */
  readonly projects: ReadonlyMap<string, ReadProject>
  /** A hash of everything that was read. */
  readonly hash: string
  /** True if something in the files is not simulated. */
  readonly isPartial: boolean
}

/** The id of the suite of manifests. Of several overlays or charts, each has its number after it. */
export const MANIFESTS_SUITE = 'manifests'

const WIDTH = 100

/** @throws UserError */
export async function openManifests(
  io: Io,
  paths: readonly string[],
  flags: SessionFlags & ManifestsFlags,
  selection: SelectionFlags,
): Promise<{ readonly session: Session; readonly manifests: ManifestsTarget }> {
  const { projects: read, sets, settings } = await readProjects(io, paths, flags)
  if (settings.upgrade !== undefined)
    throw new UserError({
      what: 'trials run in one release',
      where: '--kubernetes',
      mend: '"seatrial check" compares two',
    })
  assertSize(sets, paths)
  io.err(printComplaints(sets.flatMap(({ complaints }) => complaints)))
  for (const { what, where = '', mend = '' } of settings.notes) io.err(`${where}: note: ${what}\n    ${mend}\n`)
  const idOf = (index: number) => (read.length === 1 ? MANIFESTS_SUITE : `${MANIFESTS_SUITE}-${index + 1}`)
  const projects = Object.fromEntries(read.map(({ project }, index) => [idOf(index), project]))
  const { operations, faults } = flags
  const session = await openSession(
    io,
    { ...flags, watchdog: flags.watchdog ?? watchdogFor(sets) },
    { manifests: paths, trials: { selection, manifests: { projects, operations, faults } } },
  )
  let isPartial = sets.some(({ rendered }) => rendered === 'base, not rendered')
  for (const [index, { set, found }] of read.entries()) {
    const head = headOf(set, found)
    const subject = read.length === 1 ? head.subject : `${idOf(index)} is ${head.subject}`
    session.say(printHead({ ...head, subject }, { width: Math.min(io.columns ?? WIDTH, WIDTH) }))
    for (const line of untestedOf(set, found.subject)) {
      session.say(`Not tested: ${line}`)
      isPartial = true
    }
  }
  return {
    session,
    manifests: {
      paths: storedPaths(io.folder, paths),
      projects: new Map(read.map((one, index) => [idOf(index), one])),
      hash: hash64(canonicalText(projects)),
      isPartial,
    },
  }
}
