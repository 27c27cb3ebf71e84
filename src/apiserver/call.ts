/**
 * Runs one call: carries out the operations that its script yields (reads, transactions, waiting for a cache, a pause), until the
 * script returns the response. An error of etcd, or too long a wait, ends it with 504 or 500: whether a write took effect is then
 * unknown, as it is for a real client.
 */
import { invariant, never } from '../kernel/invariant.ts'
import type { Out, ProcessId, Timer, TimerTarget } from '../kernel/machine.ts'
import { type Micros, SECOND } from '../kernel/time.ts'
import type { OutsideVerdict } from '../objects/admission/reviews.ts'
import type { ApiRequest, ApiResponse, Status } from '../objects/index.ts'
import type { FreshnessWaiter, WatchCache } from './cache.ts'
import type { Calls } from './calls.ts'
import type { Ticket } from './flow-control/index.ts'
import { failure, internalError, timedOut } from './status.ts'
import type { RangeReply, Steps, StorageError, StorageOp, StorageReceiver, TxnReply } from './storage.ts'

/** A read waits at most this long for its cache to reach a version. */
const FRESHNESS_TIMEOUT_MICROS: Micros = 3 * SECOND
const WAKE = 1

export class RunningCall implements StorageReceiver, FreshnessWaiter, TimerTarget {
  readonly #calls: Calls
  readonly client: ProcessId
  readonly id: number
  readonly user: string
  readonly request: ApiRequest
  readonly startedAt: Micros
  /** False once the caller has gone or cancelled: the call goes on, but its response is dropped. */
  isWanted = true
  isOver = false
  /** It waits for a webhook outside of the simulation, whose time is not that of the cluster. */
  isOutside = false
  /** The controller within kube-controller-manager that made the call. */
  controller: string | undefined
  /** Its seats, on a server with priority and fairness. */
  ticket: Ticket | undefined
  readonly #steps: Steps<ApiResponse>
  #waitsFor: WatchCache | undefined
  #timer: Timer = 0
  #tag = 0
  readonly #warnings: string[] = []

  constructor(
    calls: Calls,
    client: ProcessId,
    id: number,
    user: string,
    request: ApiRequest,
    steps: Steps<ApiResponse>,
    startedAt: Micros,
  ) {
    this.#calls = calls
    this.client = client
    this.id = id
    this.user = user
    this.request = request
    this.startedAt = startedAt
    this.#steps = steps
  }

  /** Runs the script until it waits or ends. */
  resume(result: unknown, out: Out): void {
    if (this.isOver) invariant(false, 'apiserver: a call that is over does not go on', { id: this.id })
    this.#calls.context.out = out
    this.#calls.context.user = this.user
    this.#calls.context.caller = this.request.as
    this.#calls.context.request = this.request
    this.#calls.context.warnings = this.#warnings
    const step = this.#steps.next(result)
    if (step.done === true) this.#end(step.value, out)
    else this.#perform(step.value, out)
  }

  /** Ends the call with a refusal, whatever it waits for. */
  abort(status: Status, out: Out): void {
    this.#calls.context.out = out
    this.#steps.return({ code: status.code, body: status })
    this.#waitsFor?.withdraw(this)
    out.cancel(this.#timer)
    this.#end({ code: status.code, body: status }, out)
  }

  expire(out: Out): void {
    this.abort(timedOut(), out)
  }

  onStorageReply(
    tag: number,
    reply: RangeReply | TxnReply | undefined,
    error: StorageError | undefined,
    out: Out,
  ): void {
    if (this.isOver || tag !== this.#tag) return
    switch (error) {
      case undefined:
        this.resume(reply, out)
        return
      case 'compacted':
      case 'future-revision':
        this.resume({ error }, out)
        return
      case 'unavailable':
        this.abort(timedOut(), out)
        return
      case 'no-space':
        this.abort(internalError('etcdserver: mvcc: database space exceeded'), out)
        return
      default:
        never(error)
    }
  }

  onReviewed(verdict: OutsideVerdict, out: Out): void {
    this.isOutside = false
    if (!this.isOver) this.resume(verdict, out)
  }

  onFresh(out: Out): void {
    this.#waitsFor = undefined
    out.cancel(this.#timer)
    this.resume(true, out)
  }

  onTimer(_kind: number, _a: number, out: Out): void {
    const cache = this.#waitsFor
    this.#waitsFor = undefined
    cache?.withdraw(this)
    if (cache === undefined) this.resume(undefined, out)
    else if (cache.phase === 'ready') this.resume(false, out)
    else this.abort(failure(429, 'TooManyRequests', 'storage is (re)initializing', { retryAfterSeconds: 1 }), out)
  }

  #perform(op: StorageOp, out: Out): void {
    const { context, connections } = this.#calls
    const storage = connections.of(this.request.resource)
    this.#tag++
    switch (op.op) {
      case 'range':
        storage.range(op.request, this, this.#tag, out)
        return
      case 'txn':
        storage.txn(op.request, this, this.#tag, out)
        return
      case 'compact':
        storage.compact(op.revision, this, this.#tag, out)
        return
      case 'fresh':
        this.#timer = out.after(FRESHNESS_TIMEOUT_MICROS, this, WAKE)
        this.#waitsFor = context.caches[op.resource]
        // This comes last, because the cache may call back at once.
        this.#waitsFor.waitFor(op.revision, this, out)
        return
      case 'sleep':
        this.#timer = out.after(op.micros, this, WAKE)
        return
      case 'wake':
        op.sleeper.wake = (later) => this.resume(undefined, later)
        return
      case 'outside':
        this.isOutside = true
        this.#calls.review(this, op.review, out)
        return
      default:
        never(op)
    }
  }

  #end(response: ApiResponse, out: Out): void {
    this.isOver = true
    const isWarned = this.#warnings.length > 0
    this.#calls.end(this, isWarned ? { ...response, warnings: [...new Set(this.#warnings)] } : response, out)
  }
}
