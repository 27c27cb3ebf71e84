/**
 * Measures the processor time of each test file. Vitest runs this before every file (`setupFiles`). The clock starts
 * after the imports of the file: files share their modules, and the first one would pay for all of them.
 */
import { existsSync, readFileSync } from 'node:fs'
import { afterAll } from 'vitest'
import { START_CLOCK } from './clock-plugin.ts'

declare module 'vitest' {
  interface TaskMeta {
    processorSeconds?: number
  }
}

const STAT = '/proc/self/stat'
const TICKS_A_SECOND = 100

/** Counts this process with its threads and, on Linux, the child processes that have ended. */
function processorSeconds(): number {
  const { user, system } = process.cpuUsage()
  const fields = existsSync(STAT)
    ? readFileSync(STAT, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ')
    : []
  const [childrenUser = 0, childrenSystem = 0] = fields.slice(13, 15).map(Number)
  return (user + system) / 1e6 + (childrenUser + childrenSystem) / TICKS_A_SECOND
}

let start = processorSeconds()
Object.assign(globalThis, {
  [START_CLOCK]: () => {
    start = processorSeconds()
  },
})

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern as the first parameter.
afterAll(({}, file) => {
  file.meta.processorSeconds = processorSeconds() - start
})
