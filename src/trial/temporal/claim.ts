/** What a property may claim: a formula about the cluster, about each object of a kind, or about each thing that facts name. */

import type { Fact, FactOf, FactType } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { assertFact } from './facts/index.ts'
import { eventually, type Formula } from './formula.ts'
import { assertKind, type Kind, type KindTypes, nameOfKind } from './kinds.ts'
import { type FactSubject, factSubject, objectSubject, type Subject } from './subject.ts'

export type Claim = Formula | Quantified | Hope | Reach

/** A formula that is checked for each subject on its own, along the observations that concern it, from its first one on. */
export type Quantified =
  | {
      readonly op: 'for-each-object'
      readonly kind: Kind
      readonly formula: Formula
      readonly where: ((object: KubeObject) => unknown) | undefined
      /** What happens to pending obligations when the object is removed: they are dropped, or judged as at the end of a trial. */
      readonly removal: 'releases' | 'judges'
    }
  | {
      readonly op: 'for-each-fact'
      readonly type: string
      readonly keyOf: (fact: Fact) => unknown
      readonly formula: Formula
    }

export interface Hope {
  readonly op: 'sometimes'
  readonly of: Formula | Quantified
}

export interface Reach {
  readonly op: 'reached'
  readonly of: Formula | Quantified
}

export interface ForEachOptions<R extends Kind> {
  /** Restricts the claim to these objects. Called once, with the object as it was created. */
  readonly where?: (object: KindTypes[R]) => boolean
  /** Default `releases`: obligations of an object are dropped when it is removed. */
  readonly removal?: 'releases' | 'judges'
}

/** The formula holds of each object of the kind, whenever it is created. */
export function forEach<R extends Kind>(
  kind: R,
  formula: (object: Subject<R>) => Formula,
  { where, removal = 'releases' }: ForEachOptions<R> = {},
): Quantified {
  assertKind(kind, 'forEach')
  const asked = where as ((object: KubeObject) => unknown) | undefined
  return { op: 'for-each-object', kind, formula: formula(objectSubject<R>()), where: asked, removal }
}

/**
 * The formula holds of each thing that facts of the type name; `keyOf` gives its name, or undefined for a fact that is about
 * none: `forEachFact('raft-role', (fact) => `${fact.term}`, (term) => …)`.
 */
export function forEachFact<T extends FactType>(
  type: T,
  keyOf: (fact: FactOf<T>) => string | undefined,
  formula: (subject: FactSubject<T>) => Formula,
): Quantified {
  assertFact(type, 'forEachFact')
  return {
    op: 'for-each-fact',
    type,
    keyOf: keyOf as unknown as (fact: Fact) => unknown,
    formula: formula(factSubject<T>()),
  }
}

/** A hope, not a claim: it must be seen to hold in at least one trial of a campaign. */
export function sometimes(of: Formula | Quantified): Hope {
  return { op: 'sometimes', of: isFormula(of) ? eventually(of) : { ...of, formula: eventually(of.formula) } }
}

/** Never fails; the property counts as reached only in trials in which this held at some time. */
export function reached(of: Formula | Quantified): Reach {
  return { op: 'reached', of: isFormula(of) ? eventually(of) : { ...of, formula: eventually(of.formula) } }
}

export function isFormula(claim: Claim): claim is Formula {
  return (
    claim.op !== 'for-each-object' && claim.op !== 'for-each-fact' && claim.op !== 'sometimes' && claim.op !== 'reached'
  )
}

/** What a quantifier ranges over, in words. */
export function rangeOf(claim: Quantified): string {
  return claim.op === 'for-each-object' ? nameOfKind(claim.kind) : claim.type
}
