/** What a property reports when it fails: the sentence, the fields before and after, and everything in full for `--json`. */
import type { Change } from '../../cluster/index.ts'
import type { Fact, Micros } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { rangeOf } from './claim.ts'
import type { Compiled } from './compile.ts'
import { type DecidingObject, decidersOf, pathsByKind, printDeciders } from './deciders.ts'
import { type Explanation, explain, type Moment } from './explain.ts'
import { type FieldSeen, printValue } from './fields.ts'
import { type Formula, or } from './formula.ts'
import type { Claimant, Instance } from './instance.ts'
import { type Kind, nameOfKind } from './kinds.ts'
import { atomsOf } from './normal-form.ts'
import { inner, printFormula, printTime } from './print.ts'
import type { Residual } from './residual.ts'
import { type SecondLook, secondLook } from './second-look.ts'

/** The write that made a formula false. */
export interface FlippingWrite {
  readonly kind: Kind
  readonly key: string
  readonly revision: number
  readonly change: 'created' | 'updated' | 'deleted'
  /** The predicates whose value it changed, with the new value. */
  readonly flipped: SecondLook['flipped']
}

/** Passed to the property's `says` function, and printed whole with `--json`. */
export interface Finding {
  /** The whole claim, and the part of it that failed. */
  readonly formula: string
  readonly failed: string
  readonly how: Explanation['how']
  /** File and line of the predicates that decided. */
  readonly places: readonly string[]
  readonly atMicros: Micros
  /** From when on it was required, because of what, and until when it had to come. */
  readonly sinceMicros: Micros
  readonly because: string | undefined
  readonly untilMicros: Micros | undefined
  /** The object's key, or the name in facts. */
  readonly key: string
  /** The fields that decided, in one list and by object. */
  readonly fields: readonly FieldSeen[]
  readonly objects: readonly DecidingObject[]
  /** The paths that the predicates read, for each kind that the claim follows. */
  readonly reads: Readonly<Record<string, readonly string[]>>
  /** The kind of a `forEach`, and the types of facts that the claim follows. */
  readonly kind: Kind | undefined
  readonly factTypes: readonly string[]
  /** Undefined if a deadline, a fact or the end of the trial decided. */
  readonly write: FlippingWrite | undefined
  /** The object's version before the present one, and the present one or the last. */
  readonly before: KubeObject | undefined
  readonly after: KubeObject | undefined
  readonly opening: Fact | undefined
  readonly fact: Fact | undefined
}

/** The finding in the details of a violation, if a formula reported it. */
export function findingIn(details: unknown): Finding | undefined {
  const isFinding = typeof details === 'object' && details !== null && 'formula' in details && 'objects' in details
  return isFinding ? (details as Finding) : undefined
}

export function findingOf(
  claimant: Claimant & { readonly fact: Fact | undefined; readonly change: Change | undefined },
  instance: Instance,
  left: Residual | undefined,
  moment: Moment,
): { readonly finding: Finding; readonly sentence: string } {
  const { compiled } = claimant
  const explanation = explain(left ?? compiled.root, moment)
  const change = explanation.how === 'broken' ? claimant.change : undefined
  const whole = secondLook(explanation.atoms, claimant, instance, change)
  // The left side of an implication that held earlier has no part in what broke now.
  const isLasting = explanation.how === 'broken' && explanation.sinceMicros < claimant.now
  const look = isLasting ? secondLook(atomsOf(explanation.failed), claimant, instance, change) : whole
  // A write may only be the moment at which something else is noticed, such as the end of a disturbance.
  const isCause =
    look.flipped.length > 0 || instance.isFirst || explanation.atoms.some(({ source }) => source.on === 'asked')
  const cause = isCause ? change : undefined
  const objects = decidersOf(look, claimant, instance, cause)
  const finding: Finding = {
    formula: compiled.text,
    failed: printFormula(explanation.failed),
    how: explanation.how,
    places: [...new Set(explanation.atoms.map(({ place }) => place))].filter((place) => place !== ''),
    atMicros: claimant.now,
    sinceMicros: explanation.sinceMicros,
    because: explanation.because === undefined ? undefined : printFormula(explanation.because),
    untilMicros: explanation.untilMicros,
    key: instance.key,
    fields: objects.flatMap(({ kind, key, isSubject, fields }) =>
      fields.map((field) => (isSubject ? field : { ...field, path: `${nameOfKind(kind)} ${key} ${field.path}` })),
    ),
    objects,
    reads: { ...Object.fromEntries(compiled.kinds.map(({ kind }) => [kind, []])), ...pathsByKind(whole) },
    kind: compiled.over?.op === 'for-each-object' ? compiled.over.kind : undefined,
    factTypes: compiled.factTypes,
    write: cause && writeOf(cause, look),
    before: instance.before,
    after: instance.object,
    opening: instance.opening,
    fact: claimant.fact,
  }
  return { finding, sentence: `${sentenceOf(finding, explanation)}${valuesOf(explanation.failed, compiled, instance)}` }
}

function writeOf({ resource, key, revision, previous, current }: Change, { flipped }: SecondLook): FlippingWrite {
  const change = current === undefined ? 'deleted' : previous === undefined ? 'created' : 'updated'
  return { kind: resource, key, revision, change, flipped }
}

/** The value of each part of a formula, if the formula alone does not show it: `; "ready" was true, "named" was false`. */
function valuesOf(failed: Formula, { formula }: Compiled, instance: Instance): string {
  const parts = atomsOf(failed)
  if (parts.length < 2 || isPlain(failed.op === 'unless' ? or(failed.hold, failed.goal) : failed)) return ''
  const atoms = atomsOf(formula)
  return `; ${parts.map((atom) => `"${atom.name}" was ${instance.holds(atom, atoms.indexOf(atom))}`).join(', ')}`
}

/**
 * True if the failure alone shows the values: in an `or` of atoms that failed none held, in an `and` of atoms that was not to
 * hold all did.
 */
function isPlain(failed: Formula): boolean {
  const [operator, of] = failed.op === 'not' ? ['and', failed.of] : ['or', failed]
  return of.op === operator && (of as Extract<Formula, { op: 'and' | 'or' }>).of.every(({ op }) => op === 'atom')
}

/** The claim's subject, kind first: `Pod default/web-1`. */
export function subjectOf({ over }: Compiled, key: string): string {
  return over === undefined ? 'cluster' : `${rangeOf(over)} ${key}`
}

/** One sentence: what was expected, because of what, and what came. */
function sentenceOf(finding: Finding, explained: Explanation): string {
  const { how, failed, sinceMicros, untilMicros, atMicros } = finding
  const because = explained.because === undefined ? undefined : inner(explained.because)
  const since = because === undefined ? `from ${at(sinceMicros)} on` : `after ${because} at ${at(sinceMicros)}`
  if (how === 'late' && untilMicros !== undefined)
    return `${failed} was to come within ${printTime(untilMicros - sinceMicros)} ${since}, by ${at(untilMicros)}, and did not`
  if (how === 'missing') return `${failed} was to come ${since}, and had not when the trial ended at ${at(atMicros)}`
  const { operator } = explained
  const part = explained.failed.op === 'unless' ? explained.failed.hold : explained.failed
  const when = `at ${at(atMicros)}${writtenOf(finding)}`
  const against = `against: ${printFormula(operator)}`
  const isLasting = because !== undefined && sinceMicros < atMicros
  if (isLasting && because === inner(part))
    return `${because} held from ${at(sinceMicros)} and stopped holding ${when}, ${against}`
  const isAlone = because === undefined || isLasting
  const came = part.op !== 'not' ? `not ${inner(part)}` : isAlone ? printFormula(part.of) : inner(part.of)
  return `${isAlone ? '' : `${because} and `}${came} ${when}, ${isLasting ? `${since}, ` : ''}${against}`
}

const WRITTEN = { created: 'was created', updated: 'changed', deleted: 'was removed' } as const

/** Names the object whose write decided, unless it is the subject. */
function writtenOf({ write, kind, key }: Finding): string {
  if (write === undefined || (write.kind === kind && write.key === key)) return ''
  return `, when ${nameOfKind(write.kind)} ${write.key} ${WRITTEN[write.change]}`
}

/** The fields that decided or those of the fact, short, for the last lines of a story. */
export function sawOf({ objects, fact, opening }: Finding): string | undefined {
  const fields = printDeciders(objects)
  if (fields !== undefined) return fields
  if (fact === undefined) return undefined
  const changed = Object.entries(fact).flatMap(([name, value]) => {
    const was = opening === undefined || opening.type !== fact.type ? undefined : Reflect.get(opening, name)
    if (name === 'type' || /(^uid|Uid|Id)$/.test(name) || typeof value === 'object') return []
    return [
      was === undefined || was === value
        ? `${name} = ${printValue(value)}`
        : `${name}: ${printValue(was)} -> ${printValue(value)}`,
    ]
  })
  return changed.length === 0 ? undefined : `${fact.type}: ${changed.join(', ')}`
}

/** A moment of a trial, as stories print it: 0:44.262. */
function at(micros: Micros): string {
  const seconds = Math.floor(micros / 1_000_000)
  const millis = Math.floor((micros % 1_000_000) / 1_000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}.${String(millis).padStart(3, '0')}`
}
