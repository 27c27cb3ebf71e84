/** Atoms about the cluster as a whole: what is stored, what happened, which phase the trial is in. */
import type { Cluster } from '../../cluster/index.ts'
import type { FactOf, FactType } from '../../kernel/index.ts'
import { type Atom, callersPlace } from './atom.ts'
import { assertFact } from './facts/index.ts'
import type { Formula } from './formula.ts'
import { assertKind, type Kind, type KindTypes, nameOfKind } from './kinds.ts'
import type { View } from './view.ts'
import { assertPredicate } from './well-formed.ts'

/** A state of the cluster. `reads` names the kinds that it looks at; it is evaluated again when one of their objects changes. */
export function state<const K extends Kind>(
  name: string,
  reads: readonly K[],
  test: (view: View<K>) => boolean,
): Formula {
  assertPredicate('state', name, test)
  for (const kind of reads) assertKind(kind, 'state')
  return atom({
    name,
    place: callersPlace(),
    source: { on: 'state', reads, test: test as (view: View<Kind>) => unknown },
  })
}

/** True if `test` holds for at least one object of the kind. */
export function some<K extends Kind>(kind: K, name: string, test: (object: KindTypes[K]) => boolean): Formula {
  return quantified('some', kind, name, test, false)
}

/** True if `test` holds for every object of the kind, also when there is none. */
export function every<K extends Kind>(kind: K, name: string, test: (object: KindTypes[K]) => boolean): Formula {
  return quantified('every', kind, name, test, true)
}

/** Tests the objects in turn until one result differs from `usual`. If none does, the result is `usual`. */
function quantified<K extends Kind>(
  word: 'some' | 'every',
  kind: K,
  name: string,
  test: (object: KindTypes[K]) => boolean,
  usual: boolean,
): Formula {
  assertKind(kind, word)
  assertPredicate(word, name, test)
  const source: Atom['source'] = {
    on: 'state',
    reads: [kind],
    test: (view) => {
      for (const object of view.list(kind) as Iterable<KindTypes[K]>) {
        const answer: unknown = test(object)
        if (answer !== usual) return answer
      }
      return usual
    },
    decider: (view) => {
      for (const object of view.list(kind) as Iterable<KindTypes[K]>)
        if (test(object) !== usual) return { kind, object, test }
      return undefined
    },
  }
  return atom({ name: `${word} ${nameOfKind(kind)} ${name}`, place: callersPlace(), source })
}

/** A fact of this type is noted just now (and `test` holds of it): true at that one observation. `name` is for reports. */
export function happens<T extends FactType>(
  type: T,
  test?: (fact: FactOf<T>) => boolean,
  name: string = type,
): Formula {
  assertFact(type, 'happens')
  const source = {
    on: 'fact',
    type,
    ...(test === undefined ? {} : { test: test as (fact: never) => unknown }),
  } as const
  return atom({ name, place: callersPlace(), source: source as Atom['source'] })
}

/**
 * Anything read straight from the cluster. It is evaluated at each observation that other atoms of the formula make, and makes
 * none itself: put a state, action or fact beside it.
 */
export function asked(name: string, test: (cluster: Cluster) => boolean): Formula {
  assertPredicate('asked', name, test)
  return atom({ name, place: callersPlace(), source: { on: 'asked', test } })
}

/** The quiet phase: all faults are healed and the workload is over. */
export const quiet: Formula = atom({ name: 'quiet', place: '', source: { on: 'quiet' } })

/** A fault is at work, or its consequences have not died away (see `Calm`). For claims about a cluster that is left alone. */
export const disturbed: Formula = atom({ name: 'disturbed', place: '', source: { on: 'disturbed' } })

function atom(atomOf: Atom): Formula {
  return { op: 'atom', atom: atomOf }
}
