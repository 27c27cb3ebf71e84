/**
 * Notes kept with a scenario of the corpus: how its trial ended, where it was found, what it taught. They stand in the scenario's
 * file, so they cannot be lost or mixed up. They have no effect: a run is the same with and without them.
 */
import type { ManifestOrigin } from './origin.ts'
import type { TrialResult, Verdict } from './result.ts'
import type { Scenario } from './scenario.ts'

export interface About {
  /** The trial's verdict when the scenario was kept. */
  readonly verdict: Verdict
  /** What failed, and how, such as `replica-convergence/too-many/pod`. */
  readonly signature?: string
  /** The causal signature of the failure, if one is known: failures with the same cause have the same text. */
  readonly cause?: string
  /** The message of the violation or error, in one sentence. */
  readonly message?: string
  /** The trial in which it was first met. */
  readonly trial?: string
  /** True: shrunk, so nothing smaller fails in the same way. False: as it was drawn. */
  readonly shrunk?: boolean
  /** How many trials of its campaign failed like this, and of how many. */
  readonly failed?: number
  readonly of?: number
  /** What the scenario taught, written by a person. An entry with such a text is never pruned. */
  readonly tells?: string
  /** The user's module that registers the properties it names, from the folder in which it was found. */
  readonly propertiesFile?: string
  /** Further such modules. */
  readonly morePropertiesFiles?: readonly string[]
  /** Left by `seatrial check`: what was found, and in which manifests. */
  readonly check?: CheckedAbout
  /** Left by `seatrial operator`: what was found, and the run to play with the operator again. */
  readonly operator?: OperatorAbout
}

export interface OperatorAbout {
  /** The finding's id, such as `ends-differently`. */
  readonly finding: string
  /** The object that it is about, such as `Secret default/web`. */
  readonly object: string
  /** The operator as it was named on the command line. */
  readonly project: readonly string[]
  /** The user's steps and the faults, as `src/operator` reads them. */
  readonly run: unknown
}

/** Where a finding of `check` comes from. The scenario holds the objects as they were then. */
export interface CheckedAbout {
  /** The finding's id, such as `only-one-pod`. */
  readonly finding: string
  /** The object that it is about, such as `shop/web`. */
  readonly object: string
  /** Paths of the files that were checked. */
  readonly manifests: readonly string[]
  /** The way in which they were read. Missing in entries of earlier releases. */
  readonly origin?: ManifestOrigin
}

/**
 * Makes the notes of a scenario from its trial's result. Callers that know the cause pass it in `more`; it enters the notes
 * nowhere else.
 */
export function aboutOf(result: TrialResult, more: Partial<About> = {}): About {
  const message = result.violation?.message ?? result.error?.message
  return {
    verdict: result.verdict,
    ...(result.signature === undefined ? {} : { signature: result.signature }),
    ...(message === undefined ? {} : { message }),
    ...more,
  }
}

/**
 * Groups failures that probably have the same cause: the same property broke in the same way (the signature), for the same reason
 * (`cause`, if known), by the same kinds of faults and steps (the shape of the shrunk scenario). A scenario that was not shrunk
 * still has irrelevant faults in it, so only its signature and cause count.
 */
export function groupOf(scenario: Scenario, about: About): string {
  const shape = about.shrunk === true ? shapeOf(scenario) : ''
  return [about.signature ?? about.verdict, about.cause ?? '', shape].filter((part) => part !== '').join(' | ')
}

/** Kinds of faults and steps with their number, in alphabetical order: `2 partition, drain`; "undisturbed" if there are none. */
export function shapeOf({ faults, workload }: Scenario): string {
  const counts = new Map<string, number>()
  for (const { kind } of [...faults, ...workload]) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  const kinds = [...counts.keys()].sort()
  if (kinds.length === 0) return 'undisturbed'
  return kinds.map((kind) => (counts.get(kind) === 1 ? kind : `${counts.get(kind)} ${kind}`)).join(', ')
}
