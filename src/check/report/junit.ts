/** Writes a check as a JUnit file: a test case for each occasion, and one for findings from the manifests alone. */

import { type TestCase, testSuiteXml } from '../../report/junit.ts'
import { visible } from '../../report/visible-text.ts'
import { invariantVerdict } from '../invariants/text.ts'
import type { CheckFinding, CheckOutcome } from '../outcome.ts'
import { printFinding } from './print/findings.ts'
import { type ReportedCheck, refusalsIn } from './reported.ts'

const WIDTH = 100

/** The XML text. */
export function checkJunit({ sets, wallMicros }: ReportedCheck): string {
  const cases = sets.flatMap(({ set, outcome }) => {
    // Names stay the same from run to run; those of several clusters must differ.
    const before = sets.length === 1 ? '' : `${visible(set.title)}: `
    return casesOf(outcome, refusalsIn(set)).map((one) => ({ ...one, name: `${before}${one.name}` }))
  })
  return testSuiteXml({ name: 'seatrial check', wallMicros, cases })
}

function casesOf(outcome: CheckOutcome, refusals: readonly CheckFinding[]): TestCase[] {
  const { occasions, findings } = outcome
  const open = findings.filter(({ accepted }) => accepted === undefined)
  const seen = occasions.map(({ id, title, verdict, remark }): TestCase => {
    const shown = open.filter((finding) => finding.occasions.includes(id))
    if (shown.length > 0) return failed(title, shown)
    const one = { classname: 'seatrial.check', name: title }
    if (verdict === 'not tested') return { ...one, outcome: 'skipped', message: visible(remark ?? 'not tested') }
    const isAccepted = findings.some((finding) => finding.occasions.includes(id))
    if (verdict === 'passed' || isAccepted) return { ...one, outcome: 'passed' }
    return { ...one, outcome: 'failure', type: 'occasion', message: visible(remark ?? 'failed') }
  })
  const still = [...refusals, ...open.filter((finding) => finding.occasions.length === 0)]
  const manifests: TestCase = { classname: 'seatrial.check', name: MANIFESTS, outcome: 'passed' }
  return [
    still.length > 0 ? failed(MANIFESTS, still) : manifests,
    ...seen,
    ...invariantCases(outcome, 'seatrial.check'),
  ]
}

/** A test case for each own invariant. An accepted violation passes. */
export function invariantCases({ invariants = [], findings }: CheckOutcome, classname: string): TestCase[] {
  return invariants.map((invariant) => {
    const { id, verdict } = invariant
    const one = { classname, name: `invariant ${id}` }
    const message = visible(invariantVerdict(invariant))
    if (verdict === 'error') return { ...one, outcome: 'error', type: id, message }
    if (verdict === 'not reached') return { ...one, outcome: 'skipped', message }
    const open = findings.filter((finding) => finding.id === id && finding.accepted === undefined)
    return open.length === 0 ? { ...one, outcome: 'passed' } : { ...failed(one.name, open), classname }
  })
}

const MANIFESTS = 'the manifests by themselves'

function failed(name: string, findings: readonly CheckFinding[]): TestCase {
  const [first] = findings
  return {
    ...{ classname: 'seatrial.check', name, outcome: 'failure' },
    type: first?.id ?? '',
    message: visible(first?.title ?? ''),
    text: visible(findings.map((finding, index) => printFinding(finding, index + 1, WIDTH)).join('\n\n')),
  }
}
