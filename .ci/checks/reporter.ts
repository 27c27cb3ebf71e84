/** A Vitest reporter that writes the result of each test file to the file named by SEATRIAL_TEST_RESULTS. */
import { writeFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node'
import { type FileResult, RESULTS } from './results.ts'

export default class ResultsReporter implements Reporter {
  readonly #path = process.env[RESULTS]

  onTestRunEnd(modules: readonly TestModule[]): void {
    if (this.#path !== undefined) writeFileSync(this.#path, JSON.stringify(modules.map(resultOf)))
  }
}

function resultOf(module: TestModule): FileResult {
  const tests = (state: 'passed' | 'failed' | 'skipped') => [...module.children.allTests(state)]
  const isFailed = module.state() === 'failed'
  return {
    file: module.relativeModuleId,
    passed: tests('passed').length,
    // A file that cannot be loaded, or whose hook throws, counts as one failure.
    failed: Math.max(tests('failed').length, isFailed ? 1 : 0),
    skipped: tests('skipped').map((test) => ({
      name: test.fullName,
      reason: reasonOf(test) ?? (hasErrors(test.parent) ? 'its suite failed before it ran' : undefined),
    })),
    processorSeconds: module.meta().processorSeconds ?? 0,
    wallSeconds: module.diagnostic().duration / 1_000,
  }
}

function hasErrors(suite: TestSuite | TestModule): boolean {
  return suite.errors().length > 0 || (suite.type === 'suite' && hasErrors(suite.parent))
}

/** The reason is the note of `skip(note)`, or stands in the name of the test or its suite: `(left out: reason)`. */
function reasonOf(test: TestCase): string | undefined {
  const result = test.result()
  return (result.state === 'skipped' ? result.note : undefined) ?? /\(left out: (.+?)\)/.exec(test.fullName)?.[1]
}
