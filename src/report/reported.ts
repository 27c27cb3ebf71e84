/**
 * The result of a campaign for continuous integration: the properties that were checked, the failures, and one example of each.
 */
import type { Micros } from '../kernel/index.ts'
import type { CampaignSummary, PropertyDefinition, Verdict } from '../trial/index.ts'
import type { FilePlace } from './sarif.ts'

/** A failure with one example. */
export interface ReportedFailure {
  readonly signature: string
  readonly verdict: Verdict
  /** The property that broke or threw. Left out if the failure belongs to no property. */
  readonly property?: string
  /** Trials that failed like this. */
  readonly count: number
  readonly message: string
  /** Path of the kept scenario from the root of the repository, with forward slashes; left out if none was kept. */
  readonly file?: string
  /** The place in the user's files: the manifest of the violation's workload, or else the invariant. */
  readonly place?: FilePlace
  /** The id of the example's trial, and the command that replays it. */
  readonly trial: string
  readonly replay: string
  /** Lines of the story; empty if there is none. */
  readonly story: readonly string[]
}

export interface ReportedCampaign {
  /** The command that ran, such as `seatrial fuzz`. */
  readonly name: string
  readonly release: string
  readonly summary: CampaignSummary
  readonly wallMicros: Micros
  readonly failures: readonly ReportedFailure[]
  /** All registered properties. */
  readonly properties: readonly PropertyDefinition[]
}

/** True if a property failed. Otherwise the cause is the harness, determinism or a budget. */
export function isViolation({ verdict }: ReportedFailure): boolean {
  return verdict === 'failed'
}
