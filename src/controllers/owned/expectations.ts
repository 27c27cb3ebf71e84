/**
 * Creations and deletions that a controller has requested and not yet seen in its cache. While any are outstanding, the difference
 * between desired and cached objects means nothing and must not be acted on. Models kubernetes pkg/controller/controller_utils.go
 * (ControllerExpectations, UIDTrackingControllerExpectations), v1.33.
 */
import { invariant, MINUTE, type Micros } from '../../kernel/index.ts'

/** Outstanding expectations expire after this time: a lost watch event must not stop a controller for ever. */
const LIFETIME_MICROS: Micros = 5 * MINUTE

interface Counts {
  creations: number
  deletions: number
  readonly since: Micros
}

/** An owner for which a controller waits to see pods come or go. */
export interface Expected {
  readonly controller: string
  readonly owner: string
  readonly since: Micros
}

/** Plain numbers, as DaemonSets have them: two notices about one pod that is being deleted count twice. */
export class Expectations {
  readonly #byOwner = new Map<string, Counts>()

  /** Replaces the owner's earlier expectations. */
  expect(owner: string, creations: number, deletions: number, now: Micros): void {
    const isCount = creations >= 0 && deletions >= 0
    invariant(isCount, 'controllers: expected numbers are not negative', { owner, creations, deletions })
    this.#byOwner.set(owner, { creations, deletions, since: now })
  }

  /** `count` objects of this owner appeared, could not be created, or were never requested. */
  creationObserved(owner: string, count = 1): void {
    const counts = this.#byOwner.get(owner)
    if (counts !== undefined) counts.creations -= count
  }

  /** An object of this owner is being deleted or gone, or its deletion failed. */
  deletionObserved(owner: string, _object: string): void {
    const counts = this.#byOwner.get(owner)
    if (counts !== undefined) counts.deletions--
  }

  /** True when no expectation is outstanding, or the outstanding ones have expired. */
  satisfied(owner: string, now: Micros): boolean {
    const until = this.expiresAt(owner)
    return until === undefined || now > until
  }

  /** The moment at which this owner's outstanding expectations expire; undefined when none are outstanding. */
  expiresAt(owner: string): Micros | undefined {
    const counts = this.#byOwner.get(owner)
    if (counts === undefined || (counts.creations <= 0 && counts.deletions <= 0)) return undefined
    return counts.since + LIFETIME_MICROS
  }

  /** The owners that have outstanding expectations, for oracles. */
  outstanding(controller: string): readonly Expected[] {
    const waiting = [...this.#byOwner].filter(([owner]) => this.expiresAt(owner) !== undefined)
    return waiting.map(([owner, { since }]) => ({ controller, owner, since }))
  }

  /** The owner is gone; a new one of the same name starts clean. */
  forget(owner: string): void {
    this.#byOwner.delete(owner)
  }
}

/**
 * Counts each deletion once, as for ReplicaSets and Jobs. Objects are identified by namespace and name, not by uid as the name of
 * upstream's class says.
 */
export class TrackingExpectations extends Expectations {
  readonly #going = new Map<string, Set<string>>()

  /** The deletion of these objects was requested. Replaces the owner's earlier expectations. */
  expectDeletions(owner: string, objects: readonly string[], now: Micros): void {
    const going = new Set(objects)
    this.#going.set(owner, going)
    this.expect(owner, 0, going.size, now)
  }

  override deletionObserved(owner: string, object: string): void {
    if (this.#going.get(owner)?.delete(object)) super.deletionObserved(owner, object)
  }

  override forget(owner: string): void {
    this.#going.delete(owner)
    super.forget(owner)
  }
}
