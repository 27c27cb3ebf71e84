/** Turns the violations of own invariants into findings, and marks the occasions that show them. */
import { listed } from '../../report/index.ts'
import type { FindingTexts } from '../findings/finding.ts'
import { lostNode, SAME_AS_NODE } from '../occasions/nodes.ts'
import type { CheckFinding, CheckOutcome, InvariantOutcome, OccasionOutcome } from '../outcome.ts'

/** The results of judging own invariants, as they enter the outcome of a check. */
export interface JudgedInvariants {
  readonly invariants: readonly InvariantOutcome[]
  readonly findings: readonly CheckFinding[]
  /** Runs in which they were not judged, with the reason. */
  readonly untested: readonly string[]
}

export function violationTitle({ id, claim }: Pick<InvariantOutcome, 'id' | 'claim'>): string {
  return `The invariant ${id} does not hold: ${claim}`
}

export function withViolations(
  occasions: readonly OccasionOutcome[],
  findings: readonly CheckFinding[],
): OccasionOutcome[] {
  return occasions.map((occasion) => {
    const isCovered = occasion.remark === SAME_AS_NODE
    const id = isCovered ? lostNode.id : occasion.id
    const violated = findings.filter((finding) => finding.occasions.includes(id)).map((finding) => finding.id)
    if (violated.length === 0 || occasion.verdict === 'failed') return occasion
    return { ...occasion, verdict: 'failed', remark: isCovered ? SAME_AS_NODE : `violates ${listed(violated)}` }
  })
}

/** The description of an own invariant, for reports that explain each id. */
export function describeInvariant(id: string, outcomes: readonly CheckOutcome[]): FindingTexts | undefined {
  const invariant = outcomes.flatMap(({ invariants = [] }) => invariants).find((one) => one.id === id)
  return invariant && describedAs(invariant)
}

export function describedAs(invariant: Pick<InvariantOutcome, 'id' | 'claim'>): FindingTexts {
  return {
    id: invariant.id,
    title: violationTitle(invariant),
    why: `It is an invariant of this project: ${invariant.claim}.`,
    whatToDo: 'Replay the story, then fix its cause or correct the invariant.',
  }
}
