/** The runs that a check of an operator needs, as plain data for workers. */

import type { KubeObject } from '../../objects/index.ts'
import type { Seen } from '../judge/seen.ts'
import { deedsOf, type Life } from '../life/life.ts'
import type { Plan } from '../plans/plan.ts'
import type { Deed, Observed, PlannedFault } from '../run/trial.ts'

export interface Ask {
  readonly deeds: readonly Deed[]
  readonly faults: readonly PlannedFault[]
  readonly seed: string
  /** Replicas of the operator. Default: those of its Deployment. */
  readonly replicas?: number
  /** Variables besides those of its Deployment. */
  readonly environment?: Readonly<Record<string, string>>
  /** Answer with all that a recording is made of. Default: without, since it is large. */
  readonly keep?: true
  /** Answer with the CustomResourceDefinitions that are there at the end, too. */
  readonly definitions?: true
  /** The life and the plan that the run is made of. Workers do not get them. */
  readonly origin?: { readonly life: Life; readonly plan?: Plan }
}

export interface Answer {
  readonly seen: Seen
  /** The fate of the user's own invariants, if there are any. */
  readonly own?: Pick<Observed, 'violations' | 'reached'> & { readonly seen: readonly string[] }
  readonly kept?: Kept
  readonly definitions?: readonly KubeObject[]
}

export type Kept = Pick<Observed, 'states' | 'changes' | 'scenario'>

/** Has the run played. Rejects with a WorkerLost if it never ends. */
export type Play = (ask: Ask) => Promise<Answer>

export function askFor(life: Life, seed: string, plan: Plan | Partial<Pick<Ask, 'faults' | 'replicas'>> = {}): Ask {
  const { faults = [], replicas } = plan
  const origin = 'family' in plan ? { life, plan } : { life }
  return { deeds: deedsOf(life), faults, seed, origin, ...(replicas === undefined ? {} : { replicas }) }
}
