/**
 * One API server: connections in, responses and watch events out, a watch cache for each resource, etcd behind it. All its state
 * comes from etcd; a crash loses nothing but open watches and calls under way. Puts the parts together, passes messages to them, and
 * strikes them with faults. Models kubernetes cmd/kube-apiserver, v1.33.
 */
import { Backlog } from '../kernel/backlog.ts'
import type { Machine, Message, Out, ProcessId } from '../kernel/machine.ts'
import type { Micros } from '../kernel/time.ts'
import type { ApiCall, ApiMessage, Resource } from '../objects/index.ts'
import { QuotaState } from './admission/quota-state.ts'
import type { WatchCache } from './cache.ts'
import { Caches } from './caches.ts'
import { Calls, type RequestRule } from './calls.ts'
import { ClientWatches } from './client-watches.ts'
import { Connections } from './connections.ts'
import { DefinitionKeeper } from './custom/keeper.ts'
import { CustomKinds } from './custom/kinds.ts'
import { Identities } from './identity.ts'
import { type ApiServerOptions, type CompleteApiServerOptions, completeApiServerOptions } from './options.ts'
import type { StorageConnection } from './storage.ts'
import { keepSystemObjects } from './system-objects.ts'

export class ApiServer implements Machine {
  readonly options: CompleteApiServerOptions
  /** Fault: a request fails with 500 if one of these is true of it. */
  readonly failingRequests = new Set<RequestRule>()
  /** Fault: a write that has taken effect is answered with 500 if one of these is true of it. */
  readonly failingAnswers = new Set<RequestRule>()
  /** Fault: a request of which one of these is true waits so long before it begins. */
  readonly slowRequests = new Map<RequestRule, Micros>()
  readonly #connections: Connections
  readonly #caches: Caches
  readonly #watches: ClientWatches
  #calls!: Calls
  /** Calls that wait for the processor. Only where that is limited. */
  readonly #backlog: Backlog<{ readonly from: ProcessId; readonly call: ApiCall }> | undefined

  /** `storage` stands in for etcd in table tests. */
  constructor(options: ApiServerOptions, storage?: StorageConnection) {
    this.options = completeApiServerOptions(options)
    this.#connections = new Connections(this.options, storage)
    this.#caches = new Caches(this.options, this.#connections)
    this.#watches = new ClientWatches(this.options, this.caches)
    this.#caches.onClosed = (watcher, reason, out) => this.#watches.end(watcher, reason, out)
    const { requestsPerSecond } = this.options
    if (requestsPerSecond !== undefined)
      this.#backlog = new Backlog(requestsPerSecond, ({ from, call }, out) => this.#calls.receive(from, call, out))
  }

  get caches(): Record<Resource, WatchCache> {
    return this.#caches.byResource
  }

  onStart(out: Out): void {
    const { streams, served } = this.options
    const kinds = new CustomKinds(served, this.#caches)
    const context = {
      options: this.options,
      kinds,
      caches: this.caches,
      identities: new Identities(streams),
      addresses: streams.get('apiserver/addresses'),
      quotas: new QuotaState(),
      out,
      user: '',
      request: undefined,
      caller: undefined,
      warnings: [],
    }
    this.#calls = new Calls(context, this.#connections, this.#watches, this.failingAnswers)
    keepSystemObjects(this.#calls)
    if (served.find('customresourcedefinitions') !== undefined) new DefinitionKeeper(this.#calls, kinds)
    this.#connections.start(out)
    this.#caches.start(out)
    this.#connections.startCompactors(out)
    this.#watches.start(out)
  }

  onMessage(from: ProcessId, message: Message, out: Out): void {
    const api = message as ApiMessage
    switch (api.type) {
      case 'api-call':
        if (this.failingRequests.size > 0 && [...this.failingRequests].some((fails) => fails(from, api.request)))
          this.#calls.fail(from, api, out)
        else if (this.slowRequests.size === 0 || !this.#delays(from, api, out)) this.#take(from, api, out)
        return
      case 'api-cancel':
        this.#backlog?.drop((one) => one.from === from && one.call.id === api.id)
        if (!this.#watches.cancel(from, api.id, out)) this.#calls.cancel(from, api.id)
        return
      case 'api-reviewed':
        this.#calls.onReviewed(api, out)
        return
      default:
        this.#connections.onMessage(from, message, out)
    }
  }

  onDisconnect(peer: ProcessId, out: Out): void {
    this.#backlog?.drop(({ from }) => from === peer)
    this.#calls.disconnect(peer)
    this.#watches.disconnect(peer, out)
    this.#connections.onDisconnect(peer, out)
  }

  /** All timers belong to parts of the server. */
  onTimer(): void {}

  #take(from: ProcessId, call: ApiCall, out: Out): void {
    if (this.#backlog === undefined) this.#calls.receive(from, call, out)
    else this.#backlog.add({ from, call }, out)
  }

  /** True if a fault lets the call begin later. It is then carried out even if its client has died or given up. */
  #delays(from: ProcessId, call: ApiCall, out: Out): boolean {
    const [, micros] = [...this.slowRequests].find(([picks]) => picks(from, call.request)) ?? []
    if (micros !== undefined) out.after(micros, { onTimer: (_kind, _a, later) => this.#take(from, call, later) }, 0)
    return micros !== undefined
  }

  /** The revision of this server's cache of a resource. */
  cacheRevision(resource: Resource): number {
    return this.caches[resource].revision
  }

  /** Watches open on this server, of one resource or all. */
  watchCount(resource: Resource | 'all' = 'all'): number {
    return this.#caches.named(resource).reduce((sum, { watchers }) => sum + watchers.count, 0)
  }

  /** Fault: the watch cache applies no updates until it is released. */
  holdCache(resource: Resource | 'all', out: Out): void {
    for (const cache of this.#caches.named(resource)) cache.hold(out)
  }

  releaseCache(resource: Resource | 'all', out: Out): void {
    for (const cache of this.#caches.named(resource)) cache.release(out)
  }

  /** Fault: the cache loses its watch on etcd and must list again. */
  breakCache(resource: Resource | 'all', out: Out): void {
    for (const cache of this.#caches.named(resource)) cache.breakWatch(out)
  }

  /** Fault: all client watches end now. Returns how many ended. */
  closeWatches(resource: Resource | 'all', out: Out): number {
    const open = this.#caches.named(resource).flatMap(({ watchers }) => watchers.all())
    for (const watcher of open) this.#watches.end(watcher, 'fault', out)
    return open.length
  }

  /** Fault: etcd's history is compacted up to the present. */
  compactNow(out: Out): void {
    this.#connections.compactNow(out)
  }
}
