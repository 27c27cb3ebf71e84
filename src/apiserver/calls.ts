/**
 * The calls under way on one server: at most so many reads and writes at once, each for a minute at most. Models apiserver
 * pkg/server/filters (maxinflight.go, timeout.go), v1.33.
 */
import { invariant } from '../kernel/invariant.ts'
import type { Message, Out, ProcessId, Timer, TimerTarget } from '../kernel/machine.ts'
import { MINUTE, type Micros } from '../kernel/time.ts'
import type { OutsideReview } from '../objects/admission/reviews.ts'
import type { ApiCall, ApiRequest, ApiResponse, ApiReviewCall, ApiReviewReply, KubeObject } from '../objects/index.ts'
import { unauthorized } from './authorization.ts'
import { RunningCall } from './call.ts'
import type { ClientWatches, WatchRequest } from './client-watches.ts'
import type { Connections } from './connections.ts'
import type { Context } from './context.ts'
import { parseRevision } from './decode.ts'
import { note } from './facts.ts'
import { FlowControl, type Ticket } from './flow-control/index.ts'
import { type CallRequest, route } from './route.ts'
import { failure, tooManyRequests } from './status.ts'
import { fresh, type Steps } from './storage.ts'
import { startOfWatch } from './watch-start.ts'

/** After this time the server ends a call with 504. */
const REQUEST_TIMEOUT_MICROS: Micros = MINUTE
/** Calls under way at once before 429. Watches do not count. */
const READS_IN_FLIGHT_MAX = 400
const WRITES_IN_FLIGHT_MAX = 200
const TOO_MANY = tooManyRequests('too many requests, please try again later', 1)
const TOO_LATE = failure(500, 'InternalError', 'etcdserver: request timed out')
const EXPIRE = 1
/** The client number of calls that the server makes for itself. */
const NOBODY: ProcessId = -1

/** Picks requests for a fault. */
export type RequestRule = (client: ProcessId, request: ApiRequest) => boolean

export class Calls implements TimerTarget {
  readonly context: Context
  readonly connections: Connections
  readonly #watches: ClientWatches
  readonly #running = new Set<RunningCall>()
  readonly #onFailed = new WeakMap<RunningCall, (out: Out) => void>()
  #readsInFlight = 0
  #writesInFlight = 0
  #expiry: Timer = 0
  /** Calls that wait for a webhook outside of the simulation. */
  readonly #reviews = new Map<number, RunningCall>()
  #lastReview = 0
  readonly #flow: FlowControl | undefined
  readonly #failingAnswers: ReadonlySet<RequestRule>

  constructor(
    context: Context,
    connections: Connections,
    watches: ClientWatches,
    failingAnswers: ReadonlySet<RequestRule>,
  ) {
    this.#failingAnswers = failingAnswers
    this.context = context
    this.connections = connections
    this.#watches = watches
    const { seats } = context.options
    this.#flow = seats === undefined ? undefined : new FlowControl(context, seats)
  }

  /** Begins a client's call, or refuses it when too many are under way. */
  receive(from: ProcessId, call: ApiCall, out: Out): void {
    const { id, user, request } = call
    if (request.verb === 'watch') {
      const steps = this.#watch(from, id, user, request)
      this.#run(new RunningCall(this, from, id, user, request, steps, out.now), out)
      return
    }
    if (this.#flow !== undefined) {
      const { now } = out
      const start = (ticket: Ticket, later: Out) => this.#start(from, call, now, ticket, later)
      this.#flow.enter(
        { client: from, id, user, request, start, refuse: (later) => this.#refuse(from, call, later) },
        out,
      )
    } else if (this.#isFull(request)) this.#refuse(from, call, out)
    else this.#start(from, call, out.now, undefined, out)
  }

  #start(from: ProcessId, sent: ApiCall, since: Micros, ticket: Ticket | undefined, out: Out): void {
    const { id, user, request } = sent
    if (isWrite(request)) this.#writesInFlight++
    else this.#readsInFlight++
    const steps = route(this.context, request as CallRequest)
    const call = new RunningCall(this, from, id, user, request, steps, since)
    call.ticket = ticket
    call.controller = sent.controller
    this.#run(call, out)
  }

  /** Fault: the call fails before it has begun. */
  fail(from: ProcessId, call: ApiCall, out: Out): void {
    this.#refuse(
      from,
      call,
      out,
      failure(500, 'InternalError', 'Internal error occurred: the request could not be served'),
    )
  }

  #refuse(from: ProcessId, call: ApiCall, out: Out, status = TOO_MANY): void {
    const response: ApiResponse = { code: status.code, body: status }
    this.#noteHandled(call, response, out)
    out.stream(from, { type: 'api-reply', id: call.id, response } as Message)
  }

  #isFull(request: ApiRequest): boolean {
    return isWrite(request) ? this.#writesInFlight >= WRITES_IN_FLIGHT_MAX : this.#readsInFlight >= READS_IN_FLIGHT_MAX
  }

  /** Runs a write of the server itself. `onFailed` is called if it ends with a 5xx. */
  perform(request: ApiRequest, steps: Steps<ApiResponse>, out: Out, onFailed?: (out: Out) => void): void {
    this.#writesInFlight++
    const call = new RunningCall(this, NOBODY, 0, 'system:apiserver', request, steps, out.now)
    call.isWanted = false
    if (onFailed !== undefined) this.#onFailed.set(call, onFailed)
    this.#run(call, out)
  }

  /** Sends a request to a webhook outside of the simulation. */
  review(call: RunningCall, review: OutsideReview, out: Out): void {
    const reviewer = this.context.options.reviewer()
    invariant(reviewer !== undefined, 'apiserver: webhooks outside are called where something can do it')
    const id = ++this.#lastReview
    this.#reviews.set(id, call)
    const own = call.client === reviewer ? call.id : undefined
    out.stream(reviewer, { type: 'api-review', id, call: own, review } satisfies ApiReviewCall as ApiReviewCall)
  }

  onReviewed({ id, verdict }: ApiReviewReply, out: Out): void {
    const call = this.#reviews.get(id)
    this.#reviews.delete(id)
    call?.onReviewed(verdict, out)
  }

  cancel(client: ProcessId, id: number): void {
    this.#flow?.cancel(client, id)
    for (const call of this.#running) if (call.client === client && call.id === id) call.isWanted = false
  }

  /** The client has gone. Its calls go on, but their responses are dropped. */
  disconnect(client: ProcessId): void {
    this.#flow?.cancel(client)
    for (const call of this.#running) if (call.client === client) call.isWanted = false
  }

  /** Called by a call that is over. Sends the response. */
  end(call: RunningCall, result: ApiResponse, out: Out): void {
    this.#running.delete(call)
    const { request } = call
    const watch = request.verb === 'watch'
    const write = isWrite(request)
    const response = write && this.#failsAfterwards(call, result) ? { code: TOO_LATE.code, body: TOO_LATE } : result
    if (write) this.#writesInFlight--
    else if (!watch) this.#readsInFlight--
    invariant(this.#writesInFlight >= 0 && this.#readsInFlight >= 0, 'apiserver: every call is counted once')
    // The fact of a write that failed afterwards has the revision that was stored.
    const noted = response === result ? result : { ...result, code: response.code }
    if (call.client !== NOBODY && (write || response.code >= 400)) this.#noteHandled(call, noted, out)
    const { ticket } = call
    if (call.isWanted && !(watch && response.code === 200)) {
      const { schema, priority } = ticket ?? {}
      const shown = schema === undefined ? response : { ...response, flow: { schema, priority } }
      out.stream(call.client, { type: 'api-reply', id: call.id, response: shown } as Message)
    }
    if (ticket !== undefined) this.#flow?.leave(ticket, out)
    if (response.code >= 500) this.#onFailed.get(call)?.(out)
  }

  #failsAfterwards({ client, request }: RunningCall, { code }: ApiResponse): boolean {
    const rules = this.#failingAnswers
    return rules.size > 0 && code < 300 && [...rules].some((fails) => fails(client, request))
  }

  /** Ends the calls that have taken too long. One timer, for the oldest call, is enough. */
  onTimer(kind: number, _a: number, out: Out): void {
    invariant(kind === EXPIRE, 'apiserver: a timer of calls has a known kind', { kind })
    this.#expiry = 0
    for (const call of [...this.#running]) {
      if (call.isOutside) continue
      const left = call.startedAt + REQUEST_TIMEOUT_MICROS - out.now
      if (left > 0) {
        this.#expiry = out.after(left, this, EXPIRE)
        return
      }
      call.expire(out)
    }
    if (this.#running.size > 0) this.#expiry = out.after(REQUEST_TIMEOUT_MICROS, this, EXPIRE)
  }

  #run(call: RunningCall, out: Out): void {
    this.#running.add(call)
    if (this.#expiry === 0) this.#expiry = out.after(REQUEST_TIMEOUT_MICROS, this, EXPIRE)
    call.resume(undefined, out)
  }

  *#watch(from: ProcessId, id: number, user: string, request: WatchRequest): Steps<ApiResponse> {
    if (this.context.caches[request.resource]?.phase === 'initialising') {
      yield* fresh(request.resource, 0)
      if (!this.#isWanted(from, id)) return { code: 499, body: failure(500, 'InternalError', 'the client has gone') }
    }
    const kind = this.context.kinds.find(request.resource)
    const refusal = kind === undefined ? undefined : unauthorized(this.context, kind, request)
    if (refusal !== undefined) return { code: refusal.code, body: refusal }
    if (request.sendInitialEvents === undefined && request.resourceVersionMatch === undefined)
      return this.#watches.open(from, id, user, request, this.context.out)
    const start = yield* startOfWatch(this.context, request)
    if (typeof start !== 'string') return { code: start.code, body: start }
    if (!this.#isWanted(from, id)) return { code: 499, body: failure(500, 'InternalError', 'the client has gone') }
    return this.#watches.open(from, id, user, { ...request, resourceVersion: start }, this.context.out)
  }

  #isWanted(from: ProcessId, id: number): boolean {
    for (const call of this.#running) if (call.client === from && call.id === id) return call.isWanted
    return false
  }

  #noteHandled({ user, controller, request }: ApiCall | RunningCall, response: ApiResponse, out: Out): void {
    const { verb, resource, namespace } = request
    note(out, {
      type: 'api-request',
      server: this.context.options.name,
      user,
      controller,
      verb,
      resource,
      subresource: 'subresource' in request ? request.subresource : undefined,
      namespace,
      name: nameOf(request, response),
      code: response.code,
      precondition: request.verb === 'update' ? versionOf(request.object) : undefined,
      revision: versionOf(response.body),
    })
  }
}

/** The version in an object's metadata, if there is a valid one: a client may send any value. */
function versionOf(object: unknown): number | undefined {
  return parseRevision((object as Partial<KubeObject> | null | undefined)?.metadata?.resourceVersion ?? '')
}

function isWrite({ verb }: ApiRequest): boolean {
  return verb !== 'get' && verb !== 'list' && verb !== 'watch'
}

/** The name of the object that a request was about; for a generated name, the name in the response. */
function nameOf(request: ApiRequest, { body }: ApiResponse): string | undefined {
  if ('name' in request && request.name !== undefined) return request.name
  return 'metadata' in body && 'name' in body.metadata ? body.metadata.name : undefined
}
