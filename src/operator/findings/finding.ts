/** The parts of a finding of `seatrial operator`: its texts, and the signs of it in a run. */
import type { FindingTexts } from '../../check/findings/finding.ts'
import type { Micros } from '../../kernel/index.ts'
import { type Resource, wordsOf } from '../../objects/index.ts'
import { short } from '../../report/index.ts'
import type { Reference } from '../judge/reference.ts'
import type { Seen } from '../judge/seen.ts'
import type { Life } from '../life/life.ts'
import type { Plan } from '../plans/plan.ts'
import type { FieldTrial } from './field-finding.ts'

/** A run of an operator, beside runs of the same life without faults. */
export interface Trial {
  readonly seen: Seen
  readonly reference: Reference
  readonly life: Life
  /** Undefined: it is itself a run without faults. */
  readonly plan?: Plan
}

export interface OperatorFinding extends FindingTexts {
  /** It is about a state that stays: with more time the operator may still mend it. */
  readonly isLasting?: true
  /** Signs of it, the worst first. */
  find(trial: Trial): readonly Flaw[]
  /** Signs of it in runs that change one field of the custom resource. Default: none. */
  findInFields?(trial: FieldTrial): readonly Flaw[]
}

/** A sign of a finding in one run. */
export interface Flaw {
  readonly resource: Resource
  /** With the beginning of a generated name: `default/web-*`. */
  readonly key: string
  /** The kind of failure within the finding. Few values, no names or times: flaws with the same one have the same cause. */
  readonly shape: string
  /** One sentence with the name of the object. */
  readonly title: string
  readonly explanation: string
  readonly atMicros: Micros
  /** Its sign in a replay of the recording. Default: it does not show in objects. */
  readonly sign?: FlawSign
}

export type FlawSign =
  | { readonly is: 'there' | 'gone' | 'deleting' }
  | { readonly is: 'changing' }
  | { readonly is: 'field'; readonly path: string }

/** `StatefulSet web`, `ZookeeperCluster zookeeper`. */
export function nameOf({ resource, key }: Pick<Flaw, 'resource' | 'key'>, life: Life): string {
  const kind = resource === life.resource ? (life.name.split(' ')[0] ?? '') : wordsOf(resource).kind
  return `${kind} ${short(key)}`
}

const AFTER: Readonly<Record<string, string>> = {
  stale: 'a restart with a stale cache',
  crash: 'a crash',
  late: 'delayed watch events',
  refused: 'a refused write',
  api: 'a restart of the API server',
  node: 'the loss of a node',
  leader: 'a change of the leader',
}

/** The trouble of a plan, to continue the word "after". */
export function troubleOf(plan: Plan | undefined): string {
  return AFTER[plan?.family ?? ''] ?? 'faults'
}
