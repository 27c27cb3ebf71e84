/**
 * Reads the user's settings: `seatrial.yaml` beside the manifests or in the current folder, the file of `--cluster`, and flags,
 * which override the files.
 */
import { existsSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { FINDINGS } from '../../check/findings/index.ts'
import { WORKLOAD_CLAIMS } from '../../check/fuzz/claims/index.ts'
import {
  clusterFrom,
  endedAcceptances,
  parseNodes,
  parseSettings,
  proxyModeOf,
  type ReleaseRange,
  releaseOf,
  releaseRangeOf,
  usesFrom,
} from '../../check/settings/index.ts'
import type { Settings } from '../../check/settings.ts'
import { UserError, type UserErrorParts } from '../../trial/index.ts'
import { readText } from '../disk/files.ts'
import { readClusterObjects } from './cluster-file.ts'

export const SETTINGS_FILE = 'seatrial.yaml'

export interface SettingsFlags {
  readonly cluster?: string
  /** A file with the output of `kubectl top pods --containers`. */
  readonly top?: string
  readonly nodes?: readonly string[]
  readonly kubernetes?: string
  readonly proxyMode?: string
  readonly properties?: readonly string[]
}

export interface ReadSettings {
  readonly settings: Settings
  readonly notes: readonly UserErrorParts[]
  /** The upgrade that the user wants to check. The cluster of `settings` has the newer release. */
  readonly upgrade?: ReleaseRange
  /** The absolute path of the file, which need not exist yet. */
  readonly file: string
}

/** Beside the manifests that were named first, in a folder above them up to the current one, or in the current folder. */
export function settingsFile(folder: string, paths: readonly string[]): string {
  const here = join(folder, SETTINGS_FILE)
  const [first] = paths.filter((path) => path !== '-')
  if (first === undefined) return here
  const start = resolve(folder, first)
  let at = existsSync(start) && statSync(start).isDirectory() ? start : dirname(start)
  for (; !relative(folder, at).startsWith('..'); at = dirname(at)) {
    const file = join(at, SETTINGS_FILE)
    if (existsSync(file)) return file
    if (at === folder || at === dirname(at)) break
  }
  return here
}

/** The built-in ids that `accepted` may name. */
export const ACCEPTABLE: readonly string[] = [...FINDINGS, ...WORKLOAD_CLAIMS].map(({ id }) => id)

/** Reads `seatrial.yaml` alone. @throws UserError */
export function readSettingsFile(
  folder: string,
  paths: readonly string[],
  acceptable?: readonly string[],
): Omit<ReadSettings, 'upgrade'> {
  const file = settingsFile(folder, paths)
  const shown = relative(folder, file)
  return { ...parseSettings(existsSync(file) ? readText(file, shown) : '', shown, acceptable), file }
}

/** @throws UserError for a mistake in any of it */
export function readSettings(
  folder: string,
  paths: readonly string[],
  flags: SettingsFlags,
  today: string,
): ReadSettings {
  // An accepted id may be that of an own invariant, and those are known only once their modules are loaded.
  const known = flags.properties === undefined ? ACCEPTABLE : undefined
  const { settings, notes, file } = readSettingsFile(folder, paths, known)
  const read =
    flags.cluster === undefined ? undefined : clusterFrom(readClusterObjects(folder, flags.cluster), flags.cluster)
  const { kubernetes, proxyMode, nodes } = flags
  const release =
    kubernetes === undefined ? undefined : atFlag(`--kubernetes ${kubernetes}`, () => releasesIn(kubernetes))
  const cluster = {
    ...settings.cluster,
    ...read?.cluster,
    ...(release === undefined ? {} : { kubernetes: release.to }),
    ...(proxyMode === undefined ? {} : { proxyMode: proxyModeOf(proxyMode) }),
    ...(nodes === undefined ? {} : { nodePools: parseNodes(nodes) }),
  }
  return {
    settings: {
      ...settings,
      cluster,
      ...(flags.top === undefined
        ? {}
        : { measured: usesFrom(readText(resolve(folder, flags.top), flags.top), flags.top) }),
    },
    ...(release?.from === undefined ? {} : { upgrade: { from: release.from, to: release.to } }),
    notes: [...notes, ...endedAcceptances(settings, today), ...(read?.notes ?? [])],
    file,
  }
}

/** `1.36`, or an upgrade such as `1.34..1.37`. */
function releasesIn(text: string): Partial<ReleaseRange> & Pick<ReleaseRange, 'to'> {
  return releaseRangeOf(text) ?? { to: releaseOf(text) }
}

/** Adds the flag to an error about its value. @throws UserError */
function atFlag<T>(where: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof UserError) || error.where !== undefined) throw error
    const { what, mend } = error
    throw new UserError({ what, where, ...(mend === undefined ? {} : { mend }) })
  }
}
