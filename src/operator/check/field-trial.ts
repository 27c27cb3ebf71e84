/** Tries a change of one field of the custom resource. */
import { type FieldTrial, reached } from '../findings/field-finding.ts'
import { causeOf, foundInFields } from '../findings/index.ts'
import type { FieldChange } from '../life/field-change.ts'
import { type Life, patient } from '../life/life.ts'
import { lifeWithPart } from '../life/part.ts'
import { momentAt } from '../plans/plan.ts'
import { askFor, type Play } from './ask.ts'
import { type Calm, stuckStep, usualStatusIn } from './calm.ts'
import { withoutSequel } from './shrink.ts'
import type { Sure } from './sure.ts'

/** The family of runs that change a field of the custom resource. */
export const FIELDS = 'fields'

const RESTART = { id: 'restart', family: 'fields', rank: 0 }

export interface FieldOptions {
  readonly play: Play
  readonly seed: string
  /** The other value adds objects. Gets the life in which the user asks for them. */
  onPart?(life: Life): void
}

/**
 * A change that has no effect is a finding only if a restart of the operator does not help either: it then looks at everything again, whatever it
 * has missed.
 */
export async function fieldTrial(
  change: FieldChange,
  { life, reference }: Calm,
  { play, seed, onPart }: FieldOptions,
): Promise<Sure | undefined> {
  const { seen: created } = await play(askFor(change.created, seed))
  // The operator cannot do its work with that value, which may well be right.
  if (stuckStep(created, change.created, usualStatusIn(reference.seen, life)) !== undefined) return undefined
  const { seen: changed } = await play(askFor(change.changed, seed))
  // A definition or a webhook that forbids the change leaves nothing to apply.
  if (changed.states.some(({ refusal }) => refusal !== undefined)) return undefined
  const trial: FieldTrial = { change, life, reference, created, changed }
  const part = lifeWithPart(change, reached(trial))
  if (part !== undefined) onPart?.(part)
  const found = foundInFields(trial)
  if (found === undefined) return undefined
  const shorter = patient(withoutSequel({ seen: changed, found, life: change.changed }))
  const from = momentAt(changed, life, found.flaw.atMicros)
  const faults = [{ kind: 'operator-crash', from, forMicros: 2_000_000, parameters: {} }]
  const { seen, kept } = await play({ ...askFor(shorter, seed, { faults }), keep: true })
  const again = foundInFields({ ...trial, changed: seen })
  if (kept === undefined || again === undefined || causeOf(again) !== causeOf(found)) return undefined
  return { found: again, seen, life: shorter, plan: { ...RESTART, faults }, kept }
}
