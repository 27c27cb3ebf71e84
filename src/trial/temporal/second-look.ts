/**
 * Evaluates the predicates of a failed formula again, before and after the write that was being observed. That shows
 * the predicates that the write flipped, and everything that they read.
 */
import type { Change } from '../../cluster/index.ts'
import { keyOf } from '../../objects/index.ts'
import type { Atom } from './atom.ts'
import type { Claimant, Instance } from './instance.ts'
import type { Kind } from './kinds.ts'
import { type ObjectRead, Reads, type Substitute } from './reads.ts'
import { declaredView, type View } from './view.ts'

export interface SecondLook {
  /** The readings of the predicates now, and before the write. */
  readonly now: readonly ObjectRead[]
  readonly earlier: readonly ObjectRead[]
  /** The predicates whose value the write changed, with the new value. */
  readonly flipped: readonly { readonly name: string; readonly value: boolean }[]
}

const CONDITION_STATUS = /\bconditions\[[^*\]]+\]\.status$/

export function secondLook(
  atoms: readonly Atom[],
  claimant: Claimant,
  instance: Instance,
  change: Change | undefined,
): SecondLook {
  const look = (substitute?: Substitute) => evaluate(atoms, claimant, instance, change, substitute)
  const { now, earlier, values, outcome } = look()
  // `({ type, status }) => type === 'Ready' && …` reads the status of every condition. A condition is idle if the
  // predicates return and read the same, whatever its status is.
  const idle = new Map<string, boolean>()
  const isIdle = (kind: Kind, path: string): boolean => {
    const known =
      idle.get(`${kind} ${path}`) ?? ['True', 'False'].every((value) => look({ kind, path, value }).outcome === outcome)
    idle.set(`${kind} ${path}`, known)
    return known
  }
  const choose = (kind: Kind, paths: readonly string[]) => {
    const statuses = paths.filter((path) => CONDITION_STATUS.test(path))
    return statuses.length < 2 ? paths : paths.filter((path) => !statuses.includes(path) || !isIdle(kind, path))
  }
  const flipped = values.flatMap(({ name, values: [was, value] }) =>
    typeof was === 'boolean' && typeof value === 'boolean' && was !== value ? [{ name, value }] : [],
  )
  return { now: now.objects(choose), earlier: earlier.objects(choose), flipped }
}

function evaluate(
  atoms: readonly Atom[],
  { cluster, compiled: { over } }: Claimant,
  instance: Instance,
  change: Change | undefined,
  substitute: Substitute | undefined,
) {
  const [now, earlier] = [new Reads(substitute), new Reads(substitute)]
  const { object, before, isChange, isFirst, isGone } = instance
  const kind = over?.op === 'for-each-object' ? over.kind : undefined

  /** The values of an atom before the write and now. Undefined: not known. */
  const valuesOf = ({ source }: Atom): readonly unknown[] => {
    if (source.on === 'created') return [false, isFirst]
    if (source.on === 'gone') return [false, isGone]
    if (source.on === 'action' && kind !== undefined && before !== undefined && object !== undefined)
      return [false, tried(() => source.test(now.of(kind, before), now.of(kind, object))) === true && isChange]
    if (source.on !== 'object' && source.on !== 'state') return []
    const view = declaredView(cluster, source.reads)
    const ask = (reads: Reads, seen: View<Kind>, version: typeof object) =>
      tried(() => {
        if (source.on === 'object') return source.test(reads.of(kind as Kind, version as never), reads.through(seen))
        // One object decides a `some` or `every`. The objects that were tested before it do not matter.
        const decider = source.decider?.(seen)
        if (decider === undefined) return source.test(reads.through(seen))
        return decider.test(reads.of(decider.kind, decider.object))
      })
    const value = ask(now, view, object)
    return change === undefined
      ? [undefined, value]
      : [ask(earlier, viewBefore(change, view), isChange ? before : object), value]
  }

  const values = [...new Set(atoms)].map((atom) => ({ name: atom.name, values: valuesOf(atom) }))
  const outcome = `${values.flatMap((atom) => atom.values.map((value) => value === true))} ${now.count + earlier.count}`
  return { now, earlier, values, outcome }
}

/** The fields that a predicate read until it threw are worth reporting all the same. */
function tried(ask: () => unknown): unknown {
  try {
    return ask()
  } catch {
    return undefined
  }
}

/** The view as it was before the change. */
function viewBefore({ resource, key, previous, current }: Change, view: View<Kind>): View<Kind> {
  return {
    now: view.now,
    get: (kind, wanted) => (kind === resource && wanted === key ? (previous as never) : view.get(kind, wanted)),
    list: (kind) => {
      if (kind !== resource) return view.list(kind)
      const old = previous === undefined ? [] : [previous]
      const objects = [...view.list(kind)].flatMap((object) => (keyOf(object) === key ? old : [object]))
      return (current === undefined ? [...objects, ...old] : objects).values() as never
    },
  }
}
