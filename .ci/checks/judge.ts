/**
 * Prints a judgement of the files that `reporter.ts` wrote. The exit status is 1 if the judgement is bad.
 *
 * Usage: judge.ts count <results> <exit status of the run>, which prints "<passed> <failed>"
 *        judge.ts budget|skips|slowest <results>...
 */
import { spawnSync } from 'node:child_process'
import { count, judgeBudget, judgeSkips, readResults, slowest, type Verdict } from './results.ts'

const [question, ...words] = process.argv.slice(2)
const resultsIn = (paths: readonly string[]) => paths.flatMap((path) => readResults(path) ?? [])

function judge(): Verdict {
  switch (question) {
    case 'count': {
      const { passed, failed } = count(resultsIn(words.slice(0, 1)), Number(words[1]))
      return { lines: [`${passed} ${failed}`], isGood: true }
    }
    case 'budget':
      return judgeBudget(resultsIn(words))
    case 'skips':
      return judgeSkips(resultsIn(words), spawnSync('go', ['version']).status === 0)
    case 'slowest':
      return { lines: slowest(resultsIn(words)), isGood: true }
    default:
      throw new Error(`expected count, budget, skips or slowest, not ${question}`)
  }
}

const { lines, isGood } = judge()
console.log(lines.join('\n'))
process.exitCode = isGood ? 0 : 1
