/**
 * Notes that the Job controller keeps between two syncs of a Job, because its caches may not show the changes yet. A new leader starts
 * without. Models kubernetes pkg/controller/job tracking_utils.go and backoff_utils.go, v1.37.
 */
import { type BackoffRecord, NO_FAILURES } from './backoff.ts'

const NOBODY: ReadonlySet<string> = new Set()

export class JobMemory {
  readonly #released = new Map<string, Set<string>>()
  readonly #backoffs = new Map<string, BackoffRecord>()

  /** Pods of the Job, by uid, whose finalizer was removed and whose change has not come yet. A copy: it has to fit the pods that a sync has read. */
  released(key: string): ReadonlySet<string> {
    const uids = this.#released.get(key)
    return uids === undefined ? NOBODY : new Set(uids)
  }

  expectReleases(key: string, uids: readonly string[]): void {
    const known = this.#released.get(key) ?? new Set()
    for (const uid of uids) known.add(uid)
    this.#released.set(key, known)
  }

  releaseObserved(key: string, uid: string): void {
    const known = this.#released.get(key)
    known?.delete(uid)
    if (known?.size === 0) this.#released.delete(key)
  }

  backoff(key: string): BackoffRecord {
    return this.#backoffs.get(key) ?? NO_FAILURES
  }

  setBackoff(key: string, record: BackoffRecord): void {
    if (record.failures === 0) this.#backoffs.delete(key)
    else this.#backoffs.set(key, record)
  }

  /** The Job has finished or is gone. */
  forget(key: string): void {
    this.#released.delete(key)
    this.#backoffs.delete(key)
  }
}
