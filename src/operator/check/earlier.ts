/** Findings of earlier checks: their runs are played first, with the operator as it is now. */
import { foundIn } from '../findings/index.ts'
import { referenceOf } from '../judge/reference.ts'
import type { FieldChange } from '../life/field-change.ts'
import type { Life } from '../life/life.ts'
import type { Plan } from '../plans/plan.ts'
import { askFor, type Play } from './ask.ts'
import { fieldTrial } from './field-trial.ts'
import { type Sure, sure } from './sure.ts'

/** The run of a finding. Plain data: it stands in the notes of the finding's recording. */
export interface KeptRun {
  readonly life: Life
  /** Missing: without faults. */
  readonly plan?: Plan
  /** Of a finding about a change of one field. */
  readonly change?: FieldChange
  /** Of the violation of an own invariant, which need not show under another seed. */
  readonly seed?: string
}

/** The finding that the run shows now; undefined if it is as without faults. */
export async function seenAgain(
  { life, plan, change }: KeptRun,
  finding: string,
  options: { readonly play: Play; readonly seed: string },
): Promise<Sure | undefined> {
  const { play, seed } = options
  const { seen: calmly } = await play(askFor(change?.created ?? life, seed))
  const calm = { life, reference: referenceOf([calmly]), left: [] }
  if (change !== undefined) return fieldTrial(change, calm, options)
  const { seen } = plan === undefined ? { seen: calmly } : await play(askFor(life, seed, plan))
  const found = foundIn({ seen, reference: calm.reference, life, ...(plan === undefined ? {} : { plan }) })
  const same = plan === undefined ? found.find((one) => one.finding.id === finding) : found[0]
  return same === undefined ? undefined : sure({ found: same, seen, life, plan }, calm, options)
}
