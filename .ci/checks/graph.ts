/**
 * Finds the files that a test depends on. A file depends on every file that it names in a string: imports, and also
 * fixtures, scripts and documents that it reads or starts. Imports of types do not count, since they do not run.
 */
import { posix } from 'node:path'

/** Maps a file or a folder to the files that depend on it directly. */
export type Users = ReadonlyMap<string, ReadonlySet<string>>

const CODE = /\.(?:tsx?|mjs)$/
const COMMENT = /^\s*(?:\/\/.*|\/?\*.*?(?:\*\/|$))/gm
const OF_TYPES = /^(?:import|export) type [^'=;]*? from '[^']+'/gm
/** A string that may be a path, or the beginning of a template up to its first substitution. */
const PATH = /['"`]([\w.][\w./-]*)(['"`]|\$\{)/g
/** Folders of code are named by paths in messages and by checks of the tree. They are no data of a test. */
const DATA = /^(?:fixtures|docs)(?:\/|$)/

/** Tests start the built command line and do not import it. The build takes these entries from package.json. */
const BUILD = '.ci/build.mjs'
const ENTRIES = [
  'src/index.ts',
  'src/manifests/index.ts',
  'src/vitest/index.ts',
  'src/vitest/operator.ts',
  'chaos/index.ts',
  'properties/index.ts',
]
/** Every test depends on these, but not on what they name: the global setup leads to the whole command line. */
const SETTINGS = ['vitest.config.ts', 'package-lock.json']

export const isLong = (file: string) => file.endsWith('.long.test.ts')

function foldersOf(file: string): string[] {
  const parts = file.split('/')
  return parts.slice(1).map((_, index) => parts.slice(0, index + 1).join('/'))
}

/** @param files - all files of the repository, with the deleted ones @param read - returns '' for a deleted file */
export function usersOf(files: readonly string[], read: (file: string) => string): Users {
  const known = new Set([...files, ...files.flatMap(foldersOf).filter((folder) => DATA.test(folder))])
  const users = new Map<string, Set<string>>()
  const add = (used: string, user: string) => users.set(used, (users.get(used) ?? new Set()).add(user))
  for (const file of files.filter((one) => CODE.test(one) && !SETTINGS.includes(one))) {
    const code = read(file).replaceAll(COMMENT, '').replaceAll(OF_TYPES, '')
    for (const [, text = '', end] of code.matchAll(PATH)) {
      const path = end === '${' ? text.replace(/[^/]*$/, '') : text
      if (path === '') continue
      for (const base of [posix.dirname(file), '.']) {
        const used = posix.join(base, path).replace(/\/$/, '')
        if (known.has(used)) add(used, file)
      }
    }
    if (isLong(file)) for (const setting of SETTINGS) add(setting, file)
  }
  for (const entry of ENTRIES) add(entry, BUILD)
  return users
}

/** Maps each file that depends on a changed one to the fewest steps between them. A changed file has 0. */
export function distancesFrom(changed: readonly string[], users: Users): ReadonlyMap<string, number> {
  const distances = new Map(changed.map((file) => [file, 0]))
  for (const [file, distance] of distances)
    for (const used of [file, ...foldersOf(file)])
      for (const user of users.get(used) ?? []) if (!distances.has(user)) distances.set(user, distance + 1)
  return distances
}
