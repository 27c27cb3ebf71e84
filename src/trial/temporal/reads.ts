/**
 * Finds the objects and fields that a predicate looked at: calls it once more, with proxies that record what it reads.
 * Only after a failure, for the report, so it costs nothing while a trial runs.
 */
import { type KubeObject, keyOf } from '../../objects/index.ts'
import { itemName, pathTo, withoutOuter } from './fields.ts'
import type { Kind } from './kinds.ts'
import type { View } from './view.ts'

export interface ObjectRead {
  readonly kind: Kind
  readonly key: string
  /** True if the predicate met the object only in a list, and did not ask for it by name. */
  isListed: boolean
  /** In the order of their last reading. */
  readonly paths: Set<string>
}

/** A value that the predicate gets in place of the stored one, in every object of the kind. */
export interface Substitute {
  readonly kind: Kind
  readonly path: string
  readonly value: unknown
}

export class Reads {
  /** The number of readings, repeats included. */
  count = 0
  readonly #objects = new Map<string, ObjectRead>()
  readonly #substitute: Substitute | undefined

  constructor(substitute?: Substitute) {
    this.#substitute = substitute
  }

  /** The objects that were read, in order, each with the innermost of the paths that `choose` keeps. */
  objects(choose: (kind: Kind, paths: readonly string[]) => readonly string[]): readonly ObjectRead[] {
    return [...this.#objects.values()].map((read) => ({
      ...read,
      paths: new Set(withoutOuter(choose(read.kind, [...read.paths]))),
    }))
  }

  /** A stand-in for the object that records what is read of it. */
  of(kind: Kind, object: KubeObject, isListed = false): never {
    const key = keyOf(object)
    const read = this.#objects.get(`${kind} ${key}`) ?? { kind, key, isListed, paths: new Set<string>() }
    read.isListed &&= isListed
    this.#objects.set(`${kind} ${key}`, read)
    return recorded(object, '', (path, value) => {
      this.count++
      read.paths.delete(path)
      read.paths.add(path)
      return this.#substitute?.kind === kind && this.#substitute.path === path ? this.#substitute.value : value
    }) as never
  }

  /** A view whose objects record what is read of them. */
  through(view: View<Kind>): View<Kind> {
    return {
      now: view.now,
      get: (kind, key) => {
        const object = view.get(kind, key)
        return object === undefined ? undefined : this.of(kind, object)
      },
      list: (kind) => [...view.list(kind)].map((object) => this.of(kind, object, true)).values(),
    }
  }
}

/** Records a reading, and returns the value for the predicate. */
type OnRead = (path: string, value: unknown) => unknown

/** `naming`: for an item of a list, the field that identifies it, and the path of that field in all items. */
function recorded(value: unknown, path: string, onRead: OnRead, naming?: readonly [string, string]): unknown {
  if (typeof value !== 'object' || value === null) return value
  // The proxy gets a fresh target: with a frozen one it would have to return the target's own values.
  return new Proxy(Array.isArray(value) ? [] : {}, {
    get(_target, name) {
      const field: unknown = Reflect.get(value, name)
      if (typeof name === 'symbol' || typeof field === 'function' || (Array.isArray(value) && name === 'length'))
        return field
      const item = Array.isArray(value) ? itemName(value, field) : undefined
      // A search through a list reads the name of every item. That is one reading of the list, not one of each item.
      if (item !== undefined)
        return recorded(field, `${path}[${item.name}]`, onRead, [item.field, `${path}[*].${item.field}`])
      const inner = name === naming?.[0] ? naming[1] : pathTo(path, name)
      return recorded(onRead(inner, field), inner, onRead)
    },
    has: (_target, name) => Reflect.has(value, name),
    ownKeys: () => Reflect.ownKeys(value),
    getOwnPropertyDescriptor(target, name) {
      const own = Reflect.getOwnPropertyDescriptor(value, name)
      if (own === undefined || (Array.isArray(target) && name === 'length'))
        return Reflect.getOwnPropertyDescriptor(target, name)
      return { ...own, configurable: true }
    },
    set: () => false,
  })
}
