/** Finds kept files in the folders of a CI run, however its artifacts were unpacked. */
import { readdirSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { Io } from '../terminal/io.ts'

/** The files with this ending in a folder and below, hidden folders such as `.seatrial` included. None if it is no folder. */
export function filesUnder(io: Io, folder: string, ending: string): string[] {
  const full = resolve(io.folder, folder)
  if (!statSync(full).isDirectory()) return []
  return readdirSync(full, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(ending))
    .map((entry) => relative(io.folder, join(entry.parentPath, entry.name)))
    .filter((path) => !path.split(/[\\/]/).includes('node_modules'))
    .sort()
}
