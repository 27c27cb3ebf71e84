/** Atoms about one object, or one thing that facts name, for the formula inside `forEach` or `forEachFact`. */
import type { Fact, FactOf, FactType } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { type Atom, type AtomSource, callersPlace, type Duration } from './atom.ts'
import { assertFact } from './facts/index.ts'
import type { Formula } from './formula.ts'
import { assertKind, type Kind, type KindTypes } from './kinds.ts'
import type { View } from './view.ts'
import { assertPredicate } from './well-formed.ts'

/**
 * An object of a kind, from its creation to its removal. A placeholder for each of them: none exists yet when the formula is
 * written.
 */
export interface Subject<R extends Kind> {
  /** A state of the object. At its removal it is that of its last version. */
  is(name: string, test: (object: KindTypes[R]) => boolean): Formula
  /** A state that also reads other kinds. When one of their objects changes, it is evaluated again for every subject. */
  is<const K extends Kind>(
    name: string,
    reads: readonly K[],
    test: (object: KindTypes[R], view: View<K>) => boolean,
  ): Formula
  /** An action: true at the observation of a change from one stored version to the next that is such a step. */
  does(name: string, test: (before: KindTypes[R], after: KindTypes[R]) => boolean): Formula
  /**
   * A fact about the object is noted just now. `about` gives the uid or the key (namespace/name) of the fact's object;
   * `name` is for reports.
   */
  has<T extends FactType>(
    type: T,
    about: (fact: FactOf<T>) => string | undefined,
    test?: (fact: FactOf<T>, object: KindTypes[R]) => boolean,
    name?: string,
  ): Formula
  /** Its first observation. */
  readonly created: Formula
  /** Its last observation: it is removed from the store. */
  readonly gone: Formula
  /** A time bound that is read from the object when it starts to count. */
  micros(name: string, test: (object: KindTypes[R]) => number): Duration
}

/** A thing that several facts name, such as a term, a container or a request. It begins with the first fact of that name. */
export interface FactSubject<O extends FactType> {
  /** True of the fact with which it began. */
  was(name: string, test: (opening: FactOf<O>) => boolean): Formula
  /** A fact about it is noted just now; `opening` is the one with which it began. */
  has<T extends FactType>(
    type: T,
    about: (fact: FactOf<T>) => string | undefined,
    test?: (fact: FactOf<T>, opening: FactOf<O>) => boolean,
    name?: string,
  ): Formula
  /** Its first observation: the fact with which it began. */
  readonly created: Formula
}

export function objectSubject<R extends Kind>(): Subject<R> {
  type Test = (...objects: never[]) => boolean
  const is = (name: string, second: readonly Kind[] | Test, third?: Test): Formula => {
    const [reads, test] = typeof second === 'function' ? [[], second] : [second, third]
    assertPredicate('is', name, test)
    for (const kind of reads) assertKind(kind, 'is')
    return atom(name, { on: 'object', reads, test: test as (object: KubeObject, view: View<Kind>) => unknown })
  }
  return {
    is,
    does(name, test) {
      assertPredicate('does', name, test)
      return atom(name, { on: 'action', test: test as unknown as (before: KubeObject, after: KubeObject) => unknown })
    },
    has: factAtom,
    created: atom('created', { on: 'created' }),
    gone: atom('gone', { on: 'gone' }),
    micros: (name, test) => ({ name, place: callersPlace(), test: test as unknown as (object: KubeObject) => unknown }),
  }
}

export function factSubject<O extends FactType>(): FactSubject<O> {
  return {
    was(name, test) {
      assertPredicate('was', name, test)
      return atom(name, { on: 'opening', test: test as unknown as (opening: Fact) => unknown })
    },
    has: factAtom,
    created: atom('created', { on: 'created' }),
  }
}

function factAtom(
  type: string,
  about: (fact: never) => string | undefined,
  test?: (fact: never, subject: never) => boolean,
  name: string = type,
): Formula {
  assertFact(type, 'has')
  return atom(name, {
    on: 'fact',
    type,
    about: about as (fact: Fact) => unknown,
    ...(test === undefined ? {} : { test: test as (fact: Fact, subject: KubeObject | Fact) => unknown }),
  })
}

function atom(name: string, source: AtomSource): Formula {
  const made: Atom = { name, place: callersPlace(), source }
  return { op: 'atom', atom: made }
}
