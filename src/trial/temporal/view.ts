/** What a predicate may look at beside its object: the stored objects of the kinds that it has declared, and the clock. */
import type { Cluster } from '../../cluster/index.ts'
import type { Micros } from '../../kernel/index.ts'
import type { Resource } from '../../objects/index.ts'
import type { Kind, KindTypes } from './kinds.ts'

export interface View<R extends Kind> {
  /** Virtual time since the trial began. Time alone is no change: a predicate is not evaluated again only because it passes. */
  readonly now: Micros
  get<K extends R>(kind: K, key: string): KindTypes[K] | undefined
  list<K extends R>(kind: K): Iterable<KindTypes[K]>
}

/** A view of declared kinds only: changes of other kinds would go unnoticed. Its functions can be destructured. */
export function declaredView(cluster: Cluster, declared: readonly Kind[]): View<Kind> {
  const checked = (kind: Kind): Resource => {
    if (declared.includes(kind)) return kind as Resource
    throw new Error(`it reads ${kind} without saying so; add '${kind}' to the kinds that it reads`)
  }
  return {
    get now() {
      return cluster.kernel.now
    },
    get: (kind, key) => cluster.truth.get(checked(kind), key) as never,
    list: (kind) => cluster.truth.list(checked(kind)) as never,
  }
}
