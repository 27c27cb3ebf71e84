/** Follows the ready endpoints of Services, and for how long they have stayed the same. */
import { type Cluster, namesOf } from '../../src/cluster/index.ts'
import type { Micros, ProcessId } from '../../src/kernel/index.ts'
import { type Service, sameValue } from '../../src/objects/index.ts'
import { afterwards, onFact } from '../define.ts'

/** The time for EndpointSlices, proxies and the clients' DNS caches (5 s) to follow a change. */
export const SPREAD_MICROS: Micros = 12_000_000
/** The time that a kubelet or proxy needs to recover from a disturbance. */
const AFTERMATH_MICROS: Micros = 30_000_000

interface Steady {
  since: Micros
  /** True if the last change had time to reach all nodes without a disturbance. */
  isSpread: boolean
  /** Addresses of the ready endpoints, in order. */
  ready: string
  addresses: readonly string[]
}

/** An address, with the time since when it has been a ready endpoint. */
interface Ready {
  readonly since: Micros
  /** True if no disturbance delayed its spreading. */
  isSpread: boolean
}

/** Follows the ready endpoints of each Service, and since when nothing about them has changed. */
class SteadyServices {
  readonly #cluster: Cluster
  readonly #services = new Map<string, Steady>()
  /** By service and address. */
  readonly #ready = new Map<string, Map<string, Ready>>()
  readonly #slices = new Map<string, Map<string, readonly string[]>>()
  /** The last time that a program exited or got TERM, by address of its pod. */
  readonly #troubledAt = new Map<string, Micros>()
  /** Addresses of pods that have left, though slices may still list them while their controller cannot work. */
  readonly #left = new Set<string>()
  /** By Service: the ports that it had at first, and that its clients use. */
  readonly #firstPorts = new Map<string, string>()
  /** The processes of nodes and the DNS servers. */
  #passed: readonly ProcessId[] | undefined

  readonly #listeners: ((service: string) => void)[] = []

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    const onChange = (service: string) => {
      for (const listener of this.#listeners) listener(service)
    }
    const { truth, kernel } = cluster
    truth.onChange('endpointslices', ({ key, previous, current }) => {
      const slice = current ?? previous
      const service = `${slice?.metadata.namespace}/${slice?.metadata.labels?.['kubernetes.io/service-name']}`
      const slices = this.#slices.get(service) ?? new Map<string, readonly string[]>()
      this.#slices.set(service, slices)
      const ready = (current?.endpoints ?? []).flatMap(({ addresses, conditions }) =>
        conditions?.ready === false ? [] : addresses,
      )
      if (current === undefined) slices.delete(key)
      else slices.set(key, ready)
      const addresses = [...slices.values()].flat().sort()
      // The address of a pod that has left may be given to another one, of which the slices do not know yet.
      const before = this.#services.get(service)?.addresses ?? []
      for (const address of addresses) if (!before.includes(address)) this.#left.delete(address)
      const text = `${addresses.join()} ${JSON.stringify(current?.ports)}`
      if (this.#services.get(service)?.ready === text) return
      const known = this.#ready.get(service)
      this.#ready.set(
        service,
        new Map(addresses.map((address) => [address, known?.get(address) ?? this.#newlyReady()])),
      )
      const steady = { since: kernel.now, isSpread: false, ready: text, addresses }
      this.#services.set(service, steady)
      this.#spread(steady)
      onChange(service)
    })
    truth.onChange('services', ({ key, previous, current }) => {
      if (!this.#firstPorts.has(key)) this.#firstPorts.set(key, portsOf(current))
      const known = this.#services.get(key)
      if (known !== undefined && previous?.spec !== current?.spec) {
        this.#ready.delete(key)
        known.since = kernel.now
        known.isSpread = false
        this.#spread(known)
        onChange(key)
      }
    })
    // A terminating pod, or one with other labels, no longer belongs to the Service.
    truth.onChange('pods', ({ previous, current }) => {
      const address = (current ?? previous)?.status?.podIP
      const isLeaving = current === undefined || current.metadata.deletionTimestamp !== undefined
      if (address === undefined) return
      if (isLeaving || !sameValue(previous?.metadata.labels, current.metadata.labels)) this.#left.add(address)
    })
    for (const type of ['term-sent', 'container-exited'] as const)
      onFact(cluster, type, ({ podKey }, at) => {
        const address = truth.get('pods', podKey)?.status?.podIP
        if (address !== undefined) this.#troubledAt.set(address, at)
      })
  }

  /** Calls `listener` whenever the endpoints of a Service have changed. */
  onChange(listener: (service: string) => void): void {
    this.#listeners.push(listener)
  }

  /**
   * The endpoints of the Service if all of them are working and have been the same since long before `startedAt`. Undefined
   * otherwise.
   */
  endpointsOf(service: string, startedAt: Micros): readonly string[] | undefined {
    const steady = this.#services.get(service)
    const before = startedAt - SPREAD_MICROS
    if (steady === undefined || steady.addresses.length === 0 || !steady.isSpread || steady.since > before)
      return undefined
    if (this.#isDisturbed() || this.#hasMoved(service)) return undefined
    const isTroubled = (address: string) =>
      this.#left.has(address) || (this.#troubledAt.get(address) ?? Number.NEGATIVE_INFINITY) > before
    return steady.addresses.some(isTroubled) ? undefined : steady.addresses
  }

  /** True if at least one address had been a ready endpoint for long enough at `startedAt`. */
  hadOneBefore(service: string, startedAt: Micros): boolean {
    const before = startedAt - SPREAD_MICROS
    for (const [address, { since, isSpread }] of this.#ready.get(service) ?? [])
      if (isSpread && since <= before && !this.#left.has(address))
        return !this.#isDisturbed() && !this.#hasMoved(service)
    return false
  }

  #hasMoved(service: string): boolean {
    return this.#firstPorts.get(service) !== portsOf(this.#cluster.truth.get('services', service))
  }

  #newlyReady(): Ready {
    const { calm, kernel } = this.#cluster
    const ready: Ready = { since: kernel.now, isSpread: false }
    afterwards(this.#cluster, SPREAD_MICROS, () => {
      ready.isSpread = !calm.disturbedSince(ready.since)
    })
    return ready
  }

  #spread(steady: Steady): void {
    const { since } = steady
    afterwards(this.#cluster, SPREAD_MICROS, () => {
      if (steady.since === since) steady.isSpread = !this.#cluster.calm.disturbedSince(since)
    })
  }

  /** True if a fault affects a node or a DNS server. Faults of the control plane alone must not affect requests. */
  #isDisturbed(): boolean {
    const { calm, kernel, topology } = this.#cluster
    if (calm.isCalmFor(SPREAD_MICROS + AFTERMATH_MICROS)) return false
    if (this.#passed === undefined) {
      const { nodes, dns } = namesOf(topology)
      this.#passed = [
        ...nodes.flatMap((node) => kernel.processes(node)),
        ...dns.map((name) => kernel.processNamed(name)),
      ]
    }
    return this.#passed.some((process) => !calm.undisturbedFor(process, SPREAD_MICROS + AFTERMATH_MICROS))
  }
}

function portsOf(service: Service | undefined): string {
  return (service?.spec.ports ?? []).map(({ port, protocol }) => `${port}/${protocol}`).join()
}

const steadyByCluster = new WeakMap<Cluster, SteadyServices>()

/** Shared by the properties that call this before the cluster runs. */
export function steadyServicesOf(cluster: Cluster): SteadyServices {
  const steady = steadyByCluster.get(cluster) ?? new SteadyServices(cluster)
  steadyByCluster.set(cluster, steady)
  return steady
}

/** The address in `podIp:port`. */
export function addressIn(backend: string): string {
  return backend.slice(0, backend.lastIndexOf(':'))
}

/** The hashing schedulers of IPVS refuse the clients whose hash leads to an endpoint that is being drained. */
export function refusesByHash({ topology }: Cluster): boolean {
  return topology.ipvsScheduler === 'sh' || topology.ipvsScheduler === 'dh'
}

/** True if some clients may reach only a part of the endpoints, or none. */
export function isChoosy({ spec }: Service): boolean {
  return (
    spec.externalTrafficPolicy === 'Local' ||
    spec.internalTrafficPolicy === 'Local' ||
    spec.trafficDistribution !== undefined ||
    spec.type === 'ExternalName' ||
    spec.selector === undefined
  )
}
