/** Writes the times of the long tests in the last `.ci/run` or `npm run verify` into durations.json. */
import { existsSync, writeFileSync } from 'node:fs'
import { DURATIONS, readDurations, refreshed } from './durations.ts'
import { readResults } from './results.ts'

const results = readResults('.cache/results/long.json')
if (results === undefined) {
  console.error('there are no results of long tests: run .ci/run or npm run verify first')
  process.exit(1)
}
const durations = refreshed(readDurations(), results, existsSync)
writeFileSync(DURATIONS, `${JSON.stringify(durations, undefined, 2)}\n`)
console.log(`${DURATIONS}: ${Object.keys(durations).length} files`)
