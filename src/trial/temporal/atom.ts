/**
 * Atoms: the predicates at the leaves of a formula, with what they read. An atom is evaluated again only when something that it
 * reads has changed. States (of an object, of the cluster) hold until they change; actions and facts hold at one observation.
 */
import type { Cluster } from '../../cluster/index.ts'
import type { Fact, Micros } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import type { Kind } from './kinds.ts'
import type { View } from './view.ts'

export interface Atom {
  /** In words, as in "leaving"; it stands in reports. */
  readonly name: string
  /** File and line that made the atom; empty when unknown. */
  readonly place: string
  readonly source: AtomSource
}

export type AtomSource =
  | {
      readonly on: 'object'
      readonly reads: readonly Kind[]
      readonly test: (object: KubeObject, view: View<Kind>) => unknown
    }
  | { readonly on: 'action'; readonly test: (before: KubeObject, after: KubeObject) => unknown }
  | { readonly on: 'opening'; readonly test: (opening: Fact) => unknown }
  | { readonly on: 'created' | 'gone' | 'quiet' | 'disturbed' }
  | {
      readonly on: 'fact'
      readonly type: string
      /** Returns the uid or key of the subject that a fact concerns. Left out for facts of the whole cluster. */
      readonly about?: (fact: Fact) => unknown
      readonly test?: (fact: Fact, subject: KubeObject | Fact) => unknown
    }
  | {
      readonly on: 'state'
      readonly reads: readonly Kind[]
      readonly test: (view: View<Kind>) => unknown
      /** For an atom about all objects of a kind: finds the object that decides it, and the test that decided. For reports. */
      readonly decider?: (view: View<Kind>) => Decider | undefined
    }
  | { readonly on: 'asked'; readonly test: (cluster: Cluster) => unknown }

/** The object that decides a `some` or `every`. */
export interface Decider {
  readonly kind: Kind
  readonly object: KubeObject
  readonly test: (object: never) => unknown
}

/** A length of time that is read from the object when its bound starts to count. */
export interface Duration {
  readonly name: string
  readonly place: string
  readonly test: (object: KubeObject) => unknown
}

/** One moment at which a formula is looked at: its time, and what holds. */
export interface Observation {
  readonly at: Micros
  /** `slot`: the atom's number in its formula. */
  holds(atom: Atom, slot: number): boolean
  micros(duration: Duration): Micros
}

/** File and line of the call into this folder, for messages. */
export function callersPlace(): string {
  const lines = new Error('place').stack?.split('\n').slice(1) ?? []
  const outside = lines.find((line) => !/trial[/\\]temporal[/\\](?!.*\.test\.)/.test(line)) ?? ''
  const place = /(?:file:\/\/)?([^\s()]+:\d+):\d+\)?$/.exec(outside)?.[1] ?? ''
  return place.split(/[/\\]/).slice(-2).join('/')
}
