/** The messages between workers and their parent. Plain data, since they cross threads and processes. */

import type { Project } from '../check/fuzz/project.ts'
import type { JudgedRun } from '../check/invariants/judge-run.ts'
import type { ShrunkViolation } from '../check/invariants/shrink.ts'
import type { Observed, ObserveOptions } from '../check/observe/observe.ts'
import type { KubeObject } from '../objects/index.ts'
import type { Explanation, ExportFormat, LifeLine, ObjectName, StoryLine } from '../report/index.ts'
import type { PageRecording, PageRecordingRequest } from '../report/page/record.ts'
import type { Scenario, TrialId, TrialResult } from '../trial/index.ts'
import type { SelectionFlags } from './selection.ts'

/** The sources of a worker's registry, besides the built-in ones. */
export interface WorkerSetup {
  /** Paths of the user's own modules. */
  readonly propertiesFiles?: readonly string[]
  /** The choice of properties in a campaign. Default: scenarios are checked for those that they name. */
  readonly selection?: SelectionFlags
  readonly manifests?: ManifestsSetup
}

/** The suites that are made of the user's manifests. */
export interface ManifestsSetup {
  /** By the id of its suite. */
  readonly projects: Readonly<Record<string, Project>>
  /** The words of `--operations` and `--faults`. */
  readonly operations?: readonly string[] | undefined
  readonly faults?: readonly string[] | undefined
}

export interface TrialsJob {
  readonly kind: 'trials'
  readonly suite: string
  readonly defects: readonly string[]
  /** Default: plain random. With a learning strategy, the worker runs whole lanes and reports only the requested trials. */
  readonly strategy?: string
  readonly seed: number
  /** Number of the first trial. */
  readonly from: number
  readonly count: number
  /** Collect what each trial saw. */
  readonly footprint?: boolean
}

export interface ScenarioJob {
  readonly kind: 'scenario'
  readonly scenario: Scenario
  /** Keep the facts that a story needs, and return the story. */
  readonly story?: boolean
  /** Return a sentence about what the failure needs, if that is cheap to find out. */
  readonly why?: boolean
  /** Answer with the objects at the end, as they are and as tables. */
  readonly objects?: boolean
  readonly stopAtMicros?: number
  /** Collect what the trial saw. */
  readonly footprint?: boolean
  /** Return every event, a line each. */
  readonly trace?: boolean
  /** Among the events of `trace`, the facts: a line each, under the event that published it. */
  readonly facts?: boolean
  /** Return the whole trace in this format. */
  readonly export?: ExportFormat
  /** Return the life of this object. `objects` and `export` are then of what concerns it. */
  readonly about?: ObjectName
  /** Include in the exported trace the contents of objects, the targets of rules, and the events after a violation. */
  readonly contents?: boolean
}

export interface ShrinkJob {
  readonly kind: 'shrink'
  /** The origin of the failure: the place of the trial, or a scenario on its own. */
  readonly from: (TrialId & { readonly scenario?: Scenario }) | { readonly scenario: Scenario }
  readonly maximumExecutions: number
}

/** Nothing to do: answered as soon as the worker has loaded everything. */
export interface HelloJob {
  readonly kind: 'hello'
}

export interface ExplainJob {
  readonly kind: 'explain'
  readonly scenario: Scenario
  /** Branches from each point along the run; 0 leaves out the question when it was certain. */
  readonly branches: number
}

/** Runs a scenario to observe it, without judging it. */
export interface ObserveJob {
  readonly kind: 'observe'
  readonly scenario: Scenario
  readonly options: ObserveOptions
}

/** Judges the own invariants that a run of `check` names, and goes on after a violation. */
export interface InvariantsJob {
  readonly kind: 'invariants'
  readonly scenario: Scenario
}

/** Shrinks a run of `check` that violates an own invariant, and makes its story. */
export interface ShrinkViolationJob {
  readonly kind: 'shrink-violation'
  readonly scenario: Scenario
  readonly maximumExecutions: number
}

/** Records a trial for an HTML page, and beside it one that passes. */
export interface RecordJob {
  readonly kind: 'record'
  readonly request: PageRecordingRequest
}

export type Job =
  | HelloJob
  | TrialsJob
  | ScenarioJob
  | ShrinkJob
  | ExplainJob
  | ObserveJob
  | InvariantsJob
  | ShrinkViolationJob
  | RecordJob

export interface TrialNews {
  readonly kind: 'trial'
  readonly number: number
  readonly result: TrialResult
  /** The ids that the scenario names; empty means all. */
  readonly properties: readonly string[]
  readonly wallMicros: number
  /** Set by learning strategies: without it, the lane would have to run again to find the scenario. */
  readonly scenario?: Scenario
}
/** A trial of a learning strategy begins. If it hangs, this is the only record of its scenario. */
export interface BeginNews {
  readonly kind: 'begins'
  readonly number: number
  readonly scenario: Scenario
}
export interface ShrinkNews {
  readonly kind: 'shrinking'
  readonly executions: number
  readonly accepted: number
  readonly faults: number
  readonly steps: number
}
export interface ExplainNews {
  readonly kind: 'explaining'
  readonly executions: number
}
export type News = TrialNews | BeginNews | ShrinkNews | ExplainNews

export interface ScenarioAnswer {
  readonly result: TrialResult
  readonly wallMicros: number
  readonly tables?: string
  readonly objects?: readonly KubeObject[]
  readonly trace?: readonly string[]
  readonly exported?: string
  readonly life?: readonly LifeLine[]
  /** Of a failure, if the job requested it. */
  readonly story?: readonly StoryLine[]
  readonly why?: string
}
export interface ShrinkAnswer {
  readonly scenario: Scenario
  readonly result: TrialResult
  readonly path: string
  readonly executions: number
  readonly complete: boolean
}

export interface ExplainAnswer {
  readonly result: TrialResult
  /** Undefined when the scenario does not fail. */
  readonly explanation: Explanation | undefined
}

export interface Answers {
  readonly hello: { readonly ready: true }
  readonly trials: { readonly done: number }
  readonly scenario: ScenarioAnswer
  readonly shrink: ShrinkAnswer
  readonly explain: ExplainAnswer
  readonly observe: Observed
  readonly invariants: JudgedRun
  readonly 'shrink-violation': ShrunkViolation
  readonly record: PageRecording
}

/** From the parent to a worker. `labelled`: every call into a property or fault announces itself, so that one that hangs can be named. */
export interface Order<J extends { readonly kind: string } = { readonly kind: string }> {
  readonly id: number
  readonly job: J
  readonly labelled: boolean
}

/** From a worker to the parent. */
export type Report =
  /** The worker starts to load the user's module. */
  | { readonly kind: 'loading' }
  /** `speakers`: the properties by id, and `fault <kind>` for each kind; the shared memory has their numbers. */
  | { readonly kind: 'ready'; readonly speakers: readonly string[] }
  | { readonly kind: 'news'; readonly id: number; readonly news: News }
  | { readonly kind: 'done'; readonly id: number; readonly answer: unknown }
  | { readonly kind: 'refused'; readonly id: number; readonly error: RefusedError }
  /** An error that came when no trial was running, such as a promise of a user's property that was rejected. */
  | { readonly kind: 'stray'; readonly message: string }
export interface RefusedError {
  readonly isUserError: boolean
  readonly what: string
  readonly where?: string
  readonly mend?: string
  readonly stack?: string
}

/**
 * Cells of the memory that a worker shares with its parent: the count of trials begun, the property or fault that is running
 * (number + 1), and the request to stop.
 */
export const CELL_TRIALS = 0
export const CELL_SPEAKER = 1
export const CELL_STOP = 2
export const CELLS = 4
