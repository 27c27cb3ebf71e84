/** The recorded seconds of each long test file. They decide how many files `verify` runs, and their order in Vitest. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isLong } from './graph.ts'
import { costOf, type FileResult } from './results.ts'

export type Durations = Readonly<Record<string, number>>

export const DURATIONS = fileURLToPath(new URL('durations.json', import.meta.url))
/** The estimate for a file without a record: about the mean. */
const UNKNOWN_SECONDS = 30

export const readDurations = () => JSON.parse(readFileSync(DURATIONS, 'utf8')) as Durations

export const secondsIn = (durations: Durations, file: string) => durations[file] ?? UNKNOWN_SECONDS

/** A file with a failed or skipped test keeps its old record, since it ended early. */
export function refreshed(
  old: Durations,
  results: readonly FileResult[],
  exists: (file: string) => boolean,
): Durations {
  const measured = results
    .filter(({ file, failed, skipped }) => isLong(file) && failed === 0 && skipped.length === 0)
    .map((result) => [result.file, Math.ceil(costOf(result))] as const)
  const all = Object.entries({ ...old, ...Object.fromEntries(measured) })
  return Object.fromEntries(all.filter(([file]) => exists(file)).toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
