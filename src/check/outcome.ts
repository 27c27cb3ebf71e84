/**
 * The outcome of a check as plain data: occasions with their verdicts, findings with place, cost and fix, margins. The layout of
 * texts is done elsewhere.
 */
import type { Micros } from '../kernel/index.ts'
import type { StoryLine } from '../report/index.ts'

/** A place in a user's file. Lines and columns count from 1. */
export interface SourcePlace {
  /** The file name as the user would write it. */
  readonly file: string
  readonly line: number
  readonly column: number
  /** `Deployment shop/web` */
  readonly object: string
}

/** The members and places in lists that lead to a field: `['spec', 'ports', 0]`. */
export type Path = readonly (string | number)[]

/** A change of one field. `object` is `Kind/namespace/name`, or `Kind/name` for kinds without a namespace. */
export interface Edit {
  readonly object: string
  readonly path: Path
  /** Default: the field is removed. */
  readonly value?: unknown
  /** For a new object: the one into whose file it goes. Default: the first that the fix changes. */
  readonly beside?: string
}

/** A command to run before a fix is applied. */
export interface Beforehand {
  /** `kubectl delete job migrate --namespace shop` */
  readonly run: string
  readonly why: string
  /** The only way of `kubectl apply` that needs it. Default: both. */
  readonly applyBy?: 'client-side' | 'server-side'
}

/** A change of the manifests that trials were run with, and passed. */
export interface Fix {
  /** In a few words: "a preStop sleep of 5 s". */
  readonly summary: string
  readonly edits: readonly Edit[]
  readonly trials: number
  /** The trials only showed that everything comes up with it: the harm is read from the manifests. */
  readonly onlyStart?: true
  /** Without these commands a cluster that runs the old manifests refuses the fix, or loses pods. */
  readonly first?: readonly Beforehand[]
  /** Lines of a unified diff without its file header, per file. */
  readonly diff: readonly { readonly file: string; readonly lines: readonly string[] }[]
}

export interface Replay {
  readonly command: string
  readonly scenarioFile?: string
  readonly scenarioId: string
  readonly traceHash: string
  readonly faults: number
  readonly steps: number
}

export interface CheckFinding {
  /** Stable id of the cause, such as `rollout-loses-requests`; docs and `accepted` use it. */
  readonly id: string
  /** 2 and more for further findings with the same id: one fix ends some of its objects, and others need another. */
  readonly part?: number
  /** The affected objects; the story is about the first one. */
  readonly places: readonly SourcePlace[]
  /** One sentence with the name of the object. */
  readonly title: string
  /** Why it happens and what it costs, in a sentence or two. */
  readonly explanation: string
  /** Requests lost and the longest time without an answer, in the worst occasion. Missing if no requests were made. */
  readonly cost?: { readonly lost: number; readonly requests: number; readonly silenceMicros: Micros }
  /** At most eight lines. */
  readonly story: readonly StoryLine[]
  readonly fix?: Fix
  /** Ids of the occasions that show it; empty for findings from the manifests alone. */
  readonly occasions: readonly string[]
  /** The scenario that replays it; missing if no trial is needed to see it. */
  readonly replay?: Replay
  /** From `accepted` in seatrial.yaml. */
  readonly accepted?: { readonly reason: string; readonly until?: string }
}

/** Tells findings of one check apart: `only-one-pod`, `only-one-pod-2`. */
export function findingKey({ id, part }: Pick<CheckFinding, 'id' | 'part'>): string {
  return part === undefined ? id : `${id}-${part}`
}

export type OccasionVerdict = 'passed' | 'failed' | 'not tested'

export interface OccasionOutcome {
  /** `comes-up`, `rollout`, `drain` … */
  readonly id: string
  /** `rolling restart` */
  readonly title: string
  readonly verdict: OccasionVerdict
  /** Why it was not tested, or the harm that Kubernetes always causes, as expected. */
  readonly remark?: string
  readonly trials: number
  readonly requests: number
  readonly lost: number
  /** Of the lost requests, those that no change of the manifests avoids. All others belong to findings. Missing if there are none. */
  readonly expected?: number
  readonly silenceMicros: Micros
}

/** How far the manifests hold: "holds while a pod starts within 48 s (then the liveness probe kills it)". */
export interface Margin {
  readonly object: string
  readonly text: string
}

/** The verdict on one of the user's own invariants, over all runs. */
export interface InvariantOutcome {
  readonly id: string
  readonly claim: string
  /** `error`: its code threw or hung. */
  readonly verdict: 'held' | 'violated' | 'not reached' | 'error'
  /** The numbers of runs in which it was judged, reached and violated. */
  readonly runs: number
  readonly reached: number
  readonly violated: number
  readonly remark?: string
}

export interface CheckOutcome {
  /** `k8s/web.yaml: Deployment web (3 replicas), Service web` */
  readonly subject: string
  /** What was assumed about the cluster, and how to change that. */
  readonly cluster: string
  readonly occasions: readonly OccasionOutcome[]
  /** Worst first; accepted ones are among them. */
  readonly findings: readonly CheckFinding[]
  readonly margins: readonly Margin[]
  /** Parts of the manifests that no occasion tested, with the reason. */
  readonly untested: readonly string[]
  /** Missing if the user has none. */
  readonly invariants?: readonly InvariantOutcome[]
}
