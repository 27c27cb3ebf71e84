/**
 * The data of an HTML page, as types. `fixtures/page.schema.json` documents the same for other programs. Times are
 * microseconds of virtual time from the start of the run. Members are only ever added; a change of meaning raises the version.
 *
 * The page holds one `PageData` and beside it the recordings that its stories refer to, which this format calls films. Each of them
 * is a text of its own, which is read when a reader opens it. Long lists are columns: arrays of equal length, with times as the difference from the row before.
 */
import type { Resource } from '../../objects/index.ts'
import type { TableHead } from '../table-layout.ts'
import type { Patch } from './patch.ts'

export const PAGE_FORMAT = 'seatrial/page'
export const PAGE_VERSION = 1

export interface PageData {
  readonly format: typeof PAGE_FORMAT
  readonly version: typeof PAGE_VERSION
  /** The release of Seatrial that wrote it. */
  readonly release: string
  readonly title: string
  /** One for each cluster of a `check`. */
  readonly checks: readonly CheckPart[]
  readonly campaign?: CampaignPart
  readonly stories: readonly Story[]
}

/** The result of `check` for one set of manifests. */
export interface CheckPart {
  readonly subject: string
  readonly cluster: string
  readonly occasions: readonly {
    readonly title: string
    readonly verdict: 'passed' | 'failed' | 'not tested'
    readonly remark?: string
    readonly requests: number
    readonly lost: number
    /** Of the lost requests, those that no manifest avoids. */
    readonly expected?: number
    readonly silenceMicros: number
  }[]
  readonly margins: readonly { readonly object: string; readonly text: string }[]
  readonly untested: readonly string[]
  /** A line for each of the user's own invariants. */
  readonly invariants?: readonly string[]
  /** Indexes in `stories`. */
  readonly stories: readonly number[]
}

/** The result of `run` or `fuzz`. */
export interface CampaignPart {
  readonly name: string
  readonly trials: number
  readonly verdicts: Readonly<Record<string, number>>
  readonly virtualMicros: number
  readonly faults: readonly { readonly kind: string; readonly injected: number; readonly bit: number }[]
  /** The number of states that were seen after this many trials. */
  readonly curve: readonly { readonly trials: number; readonly features: number }[]
  readonly phases: readonly string[]
  readonly faultsByPhase: readonly {
    readonly kind: string
    readonly phase: string
    readonly injected: number
    readonly bit: number
  }[]
  /** Failures grouped by cause: how often each occurred, and the index of its story in `stories`. */
  readonly failures: readonly {
    readonly signature: string
    readonly count: number
    readonly message: string
    readonly story?: number
  }[]
}

/** One finding or one trial: a headline, the story, and the recording. */
export interface Story {
  /** Unique on the page. */
  readonly id: string
  readonly headline: string
  readonly why: string
  /** The cluster in which the finding occurred. */
  readonly cluster?: string
  readonly places: readonly { readonly file: string; readonly line: number; readonly object: string }[]
  readonly fix?: {
    readonly summary: string
    readonly trials: number
    readonly diff: readonly { readonly file: string; readonly lines: readonly string[] }[]
  }
  readonly accepted?: string
  readonly lines: readonly StoryPoint[]
  /** The command that replays it. */
  readonly replay?: string
  /** The address of an example in the playground. */
  readonly example?: string
  /** Index of the recording. Left out if no trial was run to find this. */
  readonly film?: number
  /** The part of the timeline that is shown first. */
  readonly view?: { readonly from: number; readonly to: number }
  readonly gap?: Gap
  /** A run that passes, with the first event that differs. */
  readonly beside?: {
    readonly title: string
    readonly film: number
    /** The first phrase that only one of the two runs has. */
    readonly firstDifference?: FirstDifference
  }
}

export interface FirstDifference {
  readonly at: number
  readonly text: string
  /** True if it occurred in the run that fails. */
  readonly isHere: boolean
}

export interface StoryPoint {
  readonly at: number
  readonly text: string
  /** The lane of the object that the line is about, if there is one. */
  readonly lane?: string
  /** The event of the line. Arrows lead from it back to its causes. */
  readonly step?: number
}

/** The time during which nodes sent clients of a Service to pods that did not listen. */
export interface Gap {
  readonly service: string
  readonly from: number
  readonly to: number
  readonly nodes: number
  /** Requests in that time, and those of them that were lost. */
  readonly requests: number
  readonly lost: number
  /** All requests that were lost from the first loss to the end of the run. */
  readonly lostInAll: number
}

export interface RecordingData {
  readonly scenario: string
  readonly seed: string
  readonly endedAt: number
  /** The time at which a property was violated, if one was. */
  readonly violatedAt?: number
  readonly lanes: readonly Lane[]
  readonly requests: Requests
  readonly objects: ObjectsData
  readonly beliefs: InformerCachesData
  /** The facts in words, without requests that succeeded. */
  readonly told: readonly ToldFact[]
  readonly trace: TraceData
}

export interface ToldFact {
  readonly at: number
  readonly step: number
  readonly text: string
}

export type LaneGroup =
  | 'steps'
  | 'faults'
  | 'programs'
  | 'leaders'
  | 'controllers'
  | 'node'
  | 'pod'
  | 'rules'
  | 'balancer'

/** One row of the timeline. */
export interface Lane {
  readonly id: string
  readonly group: LaneGroup
  readonly title: string
  /** For a pod: its node. For rules: the Service. */
  readonly under?: string
  readonly namespace?: string
  /** The path of the lane's object, as in `pods/shop/web-1`. */
  readonly object?: string
  readonly spans: readonly Span[]
  readonly marks: readonly Mark[]
}

/** The look of a stretch of time. `dead`: clients are sent to a pod that does not listen. */
export type Look =
  | 'waiting'
  | 'starting'
  | 'ready'
  | 'unready'
  | 'prestop'
  | 'term'
  | 'gone'
  | 'fault'
  | 'down'
  | 'leads'
  | 'dead'
  | 'plain'

export interface Span {
  readonly from: number
  readonly to: number
  readonly look: Look
  readonly text: string
}

export interface Mark {
  readonly at: number
  readonly text: string
  readonly look?: 'harm'
}

/** Requests in the order in which they ended. */
export interface Requests {
  readonly clients: readonly {
    readonly name: string
    readonly service: string
    readonly from: string
    readonly node: string
  }[]
  readonly outcomes: readonly string[]
  readonly backends: readonly string[]
  /** Time since the previous request ended. */
  readonly ends: readonly number[]
  /** From its start to its end. */
  readonly took: readonly number[]
  readonly client: readonly number[]
  readonly outcome: readonly number[]
  readonly backend: readonly number[]
}

export interface ObjectsData {
  readonly keys: readonly { readonly resource: Resource; readonly key: string }[]
  readonly writers: readonly string[]
  readonly versions: readonly ObjectChange[]
  readonly tables: TablesData
}

/** The tables of `kubectl get`, without names and ages. */
export interface TablesData {
  /** In the order in which they are printed. */
  readonly heads: readonly (TableHead & { readonly resource: Resource })[]
  /** Each distinct row of cells once. */
  readonly rows: readonly (readonly string[])[]
  /** For each version of an object its index in `rows`, or -1 if no table shows it. */
  readonly cells: readonly number[]
}

/**
 * `[time since the previous change, event, index in keys, revision, index in writers or -1, patch]`. Without a patch, the object
 * was deleted.
 */
export type ObjectChange = readonly [number, number, number, number, number, Patch?]

/** The versions of objects that each informer received. */
export interface InformerCachesData {
  readonly informers: readonly { readonly process: string; readonly resource: Resource }[]
  /** Time since the previous row. */
  readonly times: readonly number[]
  readonly informer: readonly number[]
  /** Place in `keys` of the objects. */
  readonly object: readonly number[]
  /** 0: the informer received the object's deletion. */
  readonly revision: readonly number[]
}

/** Every event with its cause. */
export interface TraceData {
  /** The step of the first event here: those before it were left out. */
  readonly first: number
  readonly processes: readonly { readonly name: string; readonly host: string }[]
  readonly names: readonly string[]
  readonly times: readonly number[]
  readonly process: readonly number[]
  readonly name: readonly number[]
  /** The distance to the cause in events. Below 0: the number of the intervention in `deeds` that caused it. 0: no cause. */
  readonly cause: readonly number[]
  readonly deeds: readonly {
    readonly number: number
    readonly name: string
    readonly at: number
    readonly afterStep: number
    readonly touched: readonly { readonly process: number; readonly afterStep: number }[]
  }[]
  /** `[event, cause]` for causes without a message: a request reached a program that had closed its ports. */
  readonly links: readonly (readonly [number, number])[]
  /** Events in which a step of the workload began. */
  readonly begun: readonly { readonly step: number; readonly title: string }[]
  readonly bites: readonly {
    readonly step: number
    readonly rules: readonly string[]
    readonly from: number
    readonly to: number
    readonly dropped: boolean
  }[]
}
