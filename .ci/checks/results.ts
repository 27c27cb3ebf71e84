/** Judges the results of test runs: counts, skipped tests, the slowest files, and the budget of quick files. */
import { existsSync, readFileSync } from 'node:fs'

/** The environment variable that names the file which `reporter.ts` writes. */
export const RESULTS = 'SEATRIAL_TEST_RESULTS'

export interface FileResult {
  readonly file: string
  readonly passed: number
  readonly failed: number
  readonly skipped: readonly { readonly name: string; readonly reason?: string }[]
  readonly processorSeconds: number
  readonly wallSeconds: number
}

export interface Verdict {
  readonly lines: readonly string[]
  readonly isGood: boolean
}

/** The processor seconds that a quick file may take. The slowest take less than half of it. */
export const BUDGET_SECONDS = 8
/** The processor seconds of all quick files on the machine for which the budget is set. */
const QUICK_SECONDS = 80
const SLOWEST = 20

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)

/** Undefined: the run wrote no results. */
export function readResults(path: string): readonly FileResult[] | undefined {
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as FileResult[]) : undefined
}

/** A run without a passed test counts as one failure, and so does a bad exit status without a failed test. */
export function count(results: readonly FileResult[], status: number): { passed: number; failed: number } {
  const passed = sum(results.map((one) => one.passed))
  const failed = sum(results.map((one) => one.failed))
  return { passed, failed: Math.max(failed, passed === 0 || status !== 0 ? 1 : 0) }
}

/** Holds each quick file to the budget. A machine on which the other files take longer gets a larger one. */
export function judgeBudget(quick: readonly FileResult[]): Verdict {
  const all = sum(quick.map((one) => one.processorSeconds))
  const lines = quick.flatMap(({ file, processorSeconds }) => {
    const budget = BUDGET_SECONDS * Math.max(1, (all - processorSeconds) / QUICK_SECONDS)
    if (processorSeconds <= budget) return []
    const taken = `${processorSeconds.toFixed(1)} s of processor time, over the budget of ${budget.toFixed(1)} s`
    return [`${file}: ${taken}; move its slow tests to a *.long.test.ts file`]
  })
  if (all === 0) lines.push('no processor time was measured')
  const total = `${quick.length} quick files took ${all.toFixed(0)} s of processor time, imports not counted`
  return { lines: [...lines, total], isGood: lines.length === 0 }
}

/** Lists skipped tests by reason. Each needs a reason, and with Go on the machine no test of operators is skipped. */
export function judgeSkips(results: readonly FileResult[], hasGo: boolean): Verdict {
  const counts = new Map<string, number>()
  const problems: string[] = []
  for (const { file, skipped } of results)
    for (const { name, reason } of skipped) {
      const group = `${file}: ${reason ?? 'no reason'}`
      counts.set(group, (counts.get(group) ?? 0) + 1)
      if (reason === undefined) problems.push(`${file}: "${name}" needs "(left out: <reason>)" in its name`)
      else if (hasGo && file.startsWith('src/operator/')) problems.push(`${file}: "${name}" must run, as Go is here`)
    }
  const groups = [...counts].map(([group, tests]) => `${String(tests).padStart(5)} in ${group}`)
  return { lines: [`${sum([...counts.values()])} skipped`, ...groups, ...problems], isGood: problems.length === 0 }
}

/** The time for which a file holds a core: it may wait, or it may keep several cores busy. */
export function costOf({ processorSeconds, wallSeconds }: FileResult): number {
  return Math.max(processorSeconds, wallSeconds)
}

export function slowest(results: readonly FileResult[]): readonly string[] {
  const column = (seconds: number) => `${seconds.toFixed(1)} s`.padStart(10)
  const rows = results
    .toSorted((a, b) => costOf(b) - costOf(a))
    .slice(0, SLOWEST)
    .map(({ file, processorSeconds, wallSeconds }) => `${column(processorSeconds)}${column(wallSeconds)}  ${file}`)
  return [' processor      wall  file', ...rows]
}
