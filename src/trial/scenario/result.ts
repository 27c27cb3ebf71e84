/** What comes out of a trial. Plain data: it crosses threads and is printed as JSON. */
import type { Fact, Micros } from '../../kernel/index.ts'
import type { Footprint } from './footprint.ts'
import type { Evidence } from './registry.ts'

export type Verdict = 'passed' | 'failed' | 'vacuous' | 'diverged' | 'exhausted' | 'error'

/** One fault's line in the effect ledger. */
export interface LedgerEntry {
  readonly fault: string
  readonly kind: string
  readonly atMicros: Micros
  /** False: the trial ended before the fault began. */
  readonly injected: boolean
  readonly evidence: readonly Evidence[]
  /** The fault had an effect (it "bit"): some count of the evidence is above 0. Journals and JSON lines have this member too. */
  readonly bit: boolean
}

export interface FoundViolation {
  /** A property's id, or `invariant` when a machine's own always-on claim broke. */
  readonly property: string
  readonly subject: string
  readonly message: string
  /** Names in the message besides the subject's. */
  readonly about?: readonly string[]
  readonly shape: string
  readonly atMicros: Micros
  /** What was seen of the subject, short. */
  readonly saw?: string
  readonly details?: unknown
  readonly drawing?: { readonly text: string; readonly svg: string }
}

export interface TrialError {
  readonly message: string
  /** The property that threw, if one did. */
  readonly property?: string
  /** The kind of fault that threw, if one did. */
  readonly fault?: string
  readonly stack?: string
}

/** A fact with its moment, kept for the story. */
export interface TimedFact {
  readonly atMicros: Micros
  readonly fact: Fact
}

export interface TrialResult {
  readonly verdict: Verdict
  readonly scenarioId: string
  /** Present when the verdict is `failed`. */
  readonly violation?: FoundViolation
  /** The first violation of each property that the scenario accepts. */
  readonly accepted?: readonly FoundViolation[]
  /** The first violation of each property that the scenario checks only for notes. */
  readonly notes?: readonly FoundViolation[]
  /** Two failures with one signature count as the same. Present when the verdict is `failed` or `error`. */
  readonly signature?: string
  /** Present when the verdict is `error`, `exhausted` or `diverged`. */
  readonly error?: TrialError
  /** 64 bits over every event of the run, in order. */
  readonly traceHash: string
  readonly virtualMicros: Micros
  /** Events that the kernel carried out. */
  readonly steps: number
  readonly ledger: readonly LedgerEntry[]
  /** In a scenario with `sequence`: the moment at which each step began, by its id. */
  readonly stepsBeganAt?: Readonly<Record<string, Micros>>
  /** Properties whose trigger was met. */
  readonly reached: readonly string[]
  /** For properties made of formulas: which of their triggers came up. */
  readonly met?: readonly { readonly property: string; readonly triggers: readonly string[] }[]
  /** `sometimes` properties that were seen to hold. */
  readonly seen: readonly string[]
  /** No API server accepted any of the objects, because of faults or for lack of time. The trial is vacuous, unless it failed. */
  readonly nothingApplied?: true
  /** The features of the trial, if `TrialOptions.footprint` was set. */
  readonly footprint?: Footprint
  /** The facts of the types in `TrialOptions.factTypes`, in order. */
  readonly facts: readonly TimedFact[]
}
