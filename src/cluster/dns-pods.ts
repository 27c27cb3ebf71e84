/**
 * The DNS pods of one node: they answer for the cluster's names from their informers, and forward all others. Models CoreDNS with kubeadm's
 * Corefile, which caches outside names for 30 s and those of the cluster not at all. Simplified: the pods of a node share their informers.
 */
import { NameCache, type NameRecords, type NodePolicies, parseAddress } from '../dataplane/index.ts'
import {
  Backlog,
  MILLISECOND,
  type Micros,
  type Out,
  type ProcessId,
  type Rand,
  SECOND,
  type TimerTarget,
} from '../kernel/index.ts'
import type { ContainerRuntime } from '../kubelet/index.ts'
import { DNS_PORT } from './cluster-dns.ts'
import type { NameQuery, NameReply } from './name-messages.ts'

const CACHE_MICROS: Micros = 30 * SECOND
/** The time that resolvers outside need. */
const OUTSIDE_MICROS = { least: 5 * MILLISECOND, most: 50 * MILLISECOND } as const
/** Every name outside with a dot leads there; a block kept for documentation. */
const OUTSIDE_ADDRESS = '198.51.100.1'
const NO_SUCH_NAME: NameRecords = { code: 'NXDOMAIN', addresses: [] }
/** Small datagrams that fit into Linux's default receive buffer of 208 KiB, roughly. */
const SOCKET_QUERIES = 256
const CLUSTER = /(^|\.)cluster\.local$/

export interface DnsPodsPlace {
  readonly draws: Rand
  runtime(): ContainerRuntime
  policies(): NodePolicies | undefined
}

export class DnsPods implements TimerTarget {
  readonly #place: DnsPodsPlace
  readonly #inCluster: (name: string) => NameRecords
  /** By the pod's uid: a new pod begins with an empty cache. */
  readonly #caches = new Map<string, NameCache>()
  readonly #forwarded = new Map<number, { readonly from: ProcessId; readonly query: NameQuery; readonly pod: string }>()
  /** Queries that wait for the processor, by the pod's address. Only where that is limited. */
  readonly #backlogs = new Map<string, Backlog<readonly [from: ProcessId, query: NameQuery]>>()
  readonly #perSecond: number | undefined
  #next = 1

  constructor(place: DnsPodsPlace, inCluster: (name: string) => NameRecords, queriesPerSecond?: number) {
    this.#perSecond = queriesPerSecond
    this.#place = place
    this.#inCluster = inCluster
  }

  onQuery(from: ProcessId, query: NameQuery, out: Out): void {
    if (this.#perSecond === undefined) {
      this.#answer(from, query, out)
      return
    }
    const backlog =
      this.#backlogs.get(query.podIp) ?? new Backlog(this.#perSecond, (asked, later) => this.#answer(...asked, later))
    this.#backlogs.set(query.podIp, backlog)
    // A socket drops the datagrams that it has no room for.
    if (query.protocol === 'TCP' || backlog.length < SOCKET_QUERIES) backlog.add([from, query], out)
  }

  #answer(from: ProcessId, query: NameQuery, out: Out): void {
    const { id, podIp, protocol, name, source } = query
    const runtime = this.#place.runtime()
    const target = { address: parseAddress(podIp), port: DNS_PORT }
    const policies = source === undefined ? undefined : this.#place.policies()
    const packet = { protocol, source: source?.address ?? 0, sender: source?.sender, target }
    if (policies?.passes(packet, 'target') === false) return
    const verdict = runtime.accept(podIp, DNS_PORT, protocol)
    if (verdict === 'no-host') return
    if (verdict === 'refused') {
      reply(from, id, 'refused', out)
      return
    }
    if (CLUSTER.test(name)) {
      reply(from, id, recordsFor(query, this.#inCluster(name)), out)
      return
    }
    const pod = runtime.podAt(podIp)?.podUid ?? ''
    const known = this.#cacheOf(pod).get(questionOf(query), out.now)
    if (known !== undefined) {
      reply(from, id, known, out)
      return
    }
    const forwarded = this.#next++
    this.#forwarded.set(forwarded, { from, query, pod })
    const { least, most } = OUTSIDE_MICROS
    out.after(this.#place.draws.intAt(least, most, out.now, forwarded), this, 0, forwarded)
  }

  onTimer(_kind: number, forwarded: number, out: Out): void {
    const asked = this.#forwarded.get(forwarded)
    if (asked === undefined) return
    this.#forwarded.delete(forwarded)
    const { from, query, pod } = asked
    // A name without a dot would be a top-level domain, which has no address.
    const exists = query.name.includes('.')
    const records = recordsFor(query, exists ? { code: 'NOERROR', addresses: [OUTSIDE_ADDRESS] } : NO_SUCH_NAME)
    this.#cacheOf(pod).set(questionOf(query), records, out.now)
    if (this.#place.runtime().accept(query.podIp, DNS_PORT, query.protocol) === 'accepted')
      reply(from, query.id, records, out)
  }

  #cacheOf(pod: string): NameCache {
    const cache = this.#caches.get(pod) ?? new NameCache(CACHE_MICROS, CACHE_MICROS)
    this.#caches.set(pod, cache)
    return cache
  }
}

export function reply(to: ProcessId, id: number, result: NameReply['result'], out: Out): void {
  out.send(to, { type: 'name-reply', id, result } satisfies NameReply as NameReply)
}

export function questionOf({ name, record }: NameQuery): string {
  return `${record} ${name}`
}

/** Clusters have IPv4 alone: a name that exists has no AAAA records. */
function recordsFor({ record }: NameQuery, { code, addresses }: NameRecords): NameRecords {
  return { code, addresses: record === 'A' ? addresses : [] }
}
