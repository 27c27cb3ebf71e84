/**
 * Wraps the listeners that a property subscribes: each call is labelled with the property, and its arguments are frozen, so that
 * a property that changes them throws right there. Users' properties are always wrapped. For the built-in ones that costs
 * too much: they are wrapped to find out which one hangs or throws, and in the trials that are run a second time.
 */
import type { Cluster } from '../../cluster/index.ts'

type Listener = (given: object, ...more: unknown[]) => void

/** What a property subscribes to: facts by their type, objects by their resource. */
interface Source {
  readonly name: 'subscribe' | 'onChange'
  readonly object: Readonly<Record<string, (what: string, listener: Listener) => unknown>>
}

/** Runs `subscribe`; all that it subscribes to meanwhile goes through `call`. */
export function withListenersWrapped<T>(cluster: Cluster, call: (listener: () => void) => void, subscribe: () => T): T {
  const sources = [
    { name: 'subscribe', object: cluster.kernel },
    { name: 'onChange', object: cluster.truth },
  ] as unknown as readonly Source[]
  // A double for tests may have no objects.
  const present = sources.filter(({ object }) => object !== undefined)
  for (const { name, object } of present) {
    const original = object[name]
    // Objects of the cluster are deeply frozen already. Facts are frozen only at the top, because they may point into the state
    // of the machine that noted them, which goes on changing.
    const value = (what: string, listener: Listener) =>
      original?.call(object, what, (given, ...more) => call(() => listener(Object.freeze(given), ...more)))
    Object.defineProperty(object, name, { value, configurable: true, writable: true })
  }
  try {
    return subscribe()
  } finally {
    for (const { name, object } of present) Reflect.deleteProperty(object, name)
  }
}
