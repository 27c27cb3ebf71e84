/** The state of a call of `fuzz`, which the replay of the corpus and the search share. */
import type { Journal } from '../../runner/journal/journal.ts'
import type { Keeper } from '../../runner/journal/keeper.ts'
import type { Campaign, TrialRecord } from '../../trial/index.ts'
import type { EndFlags } from './end.ts'
import type { FuzzFlags, FuzzPlan } from './fuzz-plan.ts'
import type { NewsRule } from './news-rule.ts'
import type { Target } from './target.ts'

export interface FuzzCommandFlags extends FuzzFlags, EndFlags {
  /** Also replay the findings that `check` added to the corpus. */
  readonly checks?: boolean
}

export interface Work extends Target {
  readonly flags: FuzzCommandFlags
  readonly plan: FuzzPlan
  readonly campaign: Campaign
  readonly journal: Journal
  readonly keeper: Keeper
  /** Failures that were drawn, by signature: the first and their count. */
  readonly drawn: Map<string, { first: TrialRecord; count: number }>
  /** Suites of which a trial was run. */
  readonly suitesRun: Set<string>
  /** Signatures of which a shrunk example is on disk. */
  readonly shrunk: Set<string>
  readonly newsRule: NewsRule
  /** Real time of this call so far, in milliseconds. */
  elapsed(): number
  isStopped(): boolean
}
