/** Writes a check of an operator as a JUnit file: a test case for each kind of trouble. */

import type { CheckOutcome } from '../../check/outcome.ts'
import { invariantCases } from '../../check/report/junit.ts'
import { printFinding } from '../../check/report/print/findings.ts'
import { type TestCase, testSuiteXml } from '../../report/junit.ts'
import { visible } from '../../report/visible-text.ts'

const WIDTH = 100

export function operatorJunit(outcome: CheckOutcome, wallMicros: number): string {
  const { occasions, findings } = outcome
  const cases = occasions.map(({ id, title, verdict, remark = '' }): TestCase => {
    const one = { classname: 'seatrial.operator', name: title }
    const shown = findings.filter((finding) => finding.occasions.includes(id))
    if (verdict === 'not tested') return { ...one, outcome: 'skipped', message: visible(remark) }
    if (shown.length === 0) return { ...one, outcome: 'passed' }
    return {
      ...{ ...one, outcome: 'failure', type: shown.map((finding) => finding.id).join(' ') },
      message: visible(shown.map((finding) => finding.title).join('; ')),
      text: visible(shown.map((finding, index) => printFinding(finding, index + 1, WIDTH)).join('\n\n')),
    }
  })
  cases.push(...invariantCases(outcome, 'seatrial.operator'))
  return testSuiteXml({ name: 'seatrial operator', wallMicros, cases })
}
