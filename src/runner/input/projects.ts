/** Reads manifests and settings as `check` does, and makes a project of each set that has pods. */
import { type Project, projectOf, type Source } from '../../check/fuzz/project.ts'
import { assertCheckable } from '../../check/reading/checkable.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { podOf } from '../../check/reading/pods.ts'
import { type SubjectFound, subjectOf } from '../../check/subject/subject-of.ts'
import type { ManifestFlags } from '../../trial/index.ts'
import type { Io } from '../io.ts'
import type { InvariantFlags } from './invariants.ts'
import { readManifestSets } from './sets.ts'
import { type ReadSettings, readSettings } from './settings.ts'
import { storedPaths } from './stored-paths.ts'
import { assertAccepted } from './subject.ts'

export interface ReadProject {
  readonly project: Project
  readonly set: ManifestSet
  readonly found: SubjectFound
}

export interface ReadProjects {
  readonly projects: readonly ReadProject[]
  /** All sets, those without pods too. */
  readonly sets: readonly ManifestSet[]
  readonly settings: ReadSettings
}

export function todaysDate(): string {
  return new Date().toISOString().slice(0, 10)
}

/** @throws UserError for manifests that cannot be read, that the API would refuse, or that have no pods */
export async function readProjects(
  io: Io,
  paths: readonly string[],
  flags: ManifestFlags & InvariantFlags,
): Promise<ReadProjects> {
  const today = todaysDate()
  const read = readSettings(io.folder, paths, flags, today)
  const { settings } = read
  const { cluster, podsLike } = settings
  const sets = await readManifestSets(io, paths, { release: cluster.kubernetes, podsLike, values: flags.values })
  assertAccepted(sets.flatMap(({ complaints }) => complaints))
  const withPods = sets.filter(({ objects }) => objects.some((object) => podOf(object) !== undefined))
  if (withPods.length === 0)
    for (const { objects, complaints, manifests } of sets) assertCheckable(objects, complaints, paths, manifests)
  const projects = withPods.map((set) => {
    const found = subjectOf(set, { settings, seed: 1 })
    const source = sourceOf(io, paths, flags, sets.length > 1 ? set : undefined)
    return { project: projectOf(found.subject, source, settings, today), set, found }
  })
  return { projects, sets, settings: read }
}

/** The way to read the same manifests again. `set`: the one that is meant, if the paths hold several. */
export function sourceOf(io: Io, paths: readonly string[], flags: ManifestFlags, set: ManifestSet | undefined): Source {
  const { values, nodes, cluster, top, kubernetes, proxyMode } = flags
  const given = Object.entries({ values, nodes, cluster, top, kubernetes, proxyMode }).filter(([, value]) => value)
  return {
    paths: storedPaths(io.folder, paths),
    ...(set?.rendered === 'rendered' ? { set: storedPaths(io.folder, [set.title]).join() } : {}),
    ...(given.length === 0 ? {} : { flags: Object.fromEntries(given) }),
  }
}
