/** Requests by Service: how many were lost and why, and the longest time without an answer. */
import type { Cluster, EdgeClass, RequestFinished } from '../../cluster/index.ts'
import { type Micros, SECOND } from '../../kernel/index.ts'
import { isOfJob, workloadOf } from '../../kubelet/runtime/workload.ts'
import { isPodReady, type Pod } from '../../objects/index.ts'
import type { Scenario } from '../../trial/index.ts'
import type { LossCause, LossGroup, ServiceSeen } from './observation.ts'
import type { PodSeen, PodsWatch } from './pods.ts'

interface Counted {
  readonly service: string
  readonly edge: EdgeClass | undefined
  requests: number
  lost: number
  /** The time of the last answer, or the start of the first request if there was none. */
  heardAt: Micros
  silenceMicros: Micros
  silentFrom: Micros
  readonly answeredPorts: Set<number>
  readonly answeredBy: Set<string>
  readonly groups: Map<string, { -readonly [K in keyof LossGroup]: LossGroup[K] }>
}

/** After a dependency is back, a probe has to succeed before the pod gets requests again. */
const PROBED_AGAIN_MICROS: Micros = 15 * SECOND

export class RequestsWatch {
  readonly #cluster: Cluster
  readonly #pods: PodsWatch
  readonly #services = new Map<string, Counted>()
  readonly #ports = new Map<string, number>()
  readonly #udpClients = new Set<string>()
  readonly #edges = new Map<string, EdgeClass>()
  readonly #askedPorts = new Map<string, Set<number>>()
  readonly #fromMicros: Micros
  readonly #programs: NonNullable<Scenario['programs']>
  /** When a Service that programs depend on last had no ready pod. */
  readonly #awayAt = new Map<string, Micros>()

  /** Called for each lost request, with the pod that it went to. */
  onLoss: ((request: RequestFinished, cause: LossCause, pod: PodSeen | undefined) => void) | undefined

  /** Ignores requests that began before `fromMicros`. */
  constructor(
    cluster: Cluster,
    pods: PodsWatch,
    { traffic, programs = {} }: Pick<Scenario, 'traffic' | 'programs'>,
    fromMicros: Micros,
  ) {
    this.#cluster = cluster
    this.#programs = programs
    this.#pods = pods
    this.#fromMicros = fromMicros
    for (const { id, namespace, service, port, protocol, route } of traffic) {
      if (route !== undefined) {
        this.#edges.set(id, route.edge)
        continue
      }
      const key = `${namespace}/${service}`
      this.#ports.set(id, port)
      if (protocol === 'UDP') this.#udpClients.add(id)
      const asked = this.#askedPorts.get(key)
      if (asked === undefined) this.#askedPorts.set(key, new Set([port]))
      else asked.add(port)
    }
    cluster.kernel.subscribe('request-finished', (fact) => this.#onRequest(fact))
  }

  /** The counts so far. */
  seen(): ServiceSeen[] {
    const { now } = this.#cluster.kernel
    // Those who look for a Service find the counts of its own clients first.
    const inOrder = [...this.#services.values()].toSorted(
      (a, b) => Number(a.edge !== undefined) - Number(b.edge !== undefined),
    )
    return inOrder.map((counted) => {
      const { service, edge, requests, lost, heardAt, answeredPorts, groups } = counted
      const open = lost > 0 && now - heardAt > counted.silenceMicros
      return {
        service,
        ...(edge === undefined ? {} : { edge }),
        requests,
        lost,
        silenceMicros: open ? now - heardAt : counted.silenceMicros,
        silentFrom: open ? heardAt : counted.silentFrom,
        unansweredPorts:
          edge === undefined
            ? [...(this.#askedPorts.get(service) ?? [])].filter((port) => !answeredPorts.has(port))
            : [],
        losses: [...groups.values()].toSorted((a, b) => b.count - a.count),
        ...this.#idleOf(counted),
      }
    })
  }

  #idleOf({ service, answeredBy }: Counted): Pick<ServiceSeen, 'idle'> {
    const [namespace = ''] = service.split('/')
    const { selector } = this.#cluster.truth.get('services', service)?.spec ?? {}
    if (selector === undefined) return {}
    const idle = [...this.#pods.of(namespace, selector)].filter(
      ({ pod }) => isPodReady(pod) && !answeredBy.has(pod.status?.podIP ?? ''),
    )
    return idle.length === 0 ? {} : { idle: idle.map(({ key }) => key).toSorted() }
  }

  #onRequest(request: RequestFinished): void {
    if (request.startedAt < this.#fromMicros) return
    // The server had just closed the kept connection: clients repeat the request on a new one (RFC 9110, section 9.2.2).
    if (request.cause === 'connection-closed') return
    // The route is not there yet, or an upgrade leads its host elsewhere.
    if (request.cause === 'no-route') return
    const service = `${request.namespace}/${request.service}`
    const edge = this.#edges.get(request.client)
    const key = edge === undefined ? service : `${service} ${edge}`
    const { now } = this.#cluster.kernel
    let counted = this.#services.get(key)
    if (counted === undefined) {
      counted = {
        service,
        edge,
        requests: 0,
        lost: 0,
        heardAt: request.startedAt,
        silenceMicros: 0,
        silentFrom: request.startedAt,
        answeredPorts: new Set(),
        answeredBy: new Set(),
        groups: new Map(),
      }
      this.#services.set(key, counted)
    }
    counted.requests++
    if (request.outcome === 'ok') {
      counted.answeredBy.add(request.backend.slice(0, request.backend.lastIndexOf(':')))
      counted.answeredPorts.add(this.#ports.get(request.client) ?? 0)
      if (now - counted.heardAt > counted.silenceMicros) {
        counted.silenceMicros = now - counted.heardAt
        counted.silentFrom = counted.heardAt
      }
      counted.heardAt = now
      return
    }
    counted.lost++
    this.#group(counted, request, now)
  }

  #group(counted: Counted, request: RequestFinished, now: Micros): void {
    const { client, from, outcome, backend } = request
    const pod = backend === '' ? undefined : this.#pods.at(backend.slice(0, backend.lastIndexOf(':')))
    const cause = this.#causeOf(request, pod)
    this.onLoss?.(request, cause, pod)
    const protocol = this.#udpClients.has(client) ? 'UDP' : 'TCP'
    const name = `${cause} ${from} ${protocol} ${outcome}`
    const known = counted.groups.get(name)
    if (known !== undefined) {
      known.count++
      known.lastAt = now
      if (pod?.leftAt !== undefined) known.leavingMicros = Math.max(known.leavingMicros ?? 0, now - pod.leftAt)
      return
    }
    const leftAt = pod?.leftAt
    counted.groups.set(name, {
      cause,
      from,
      ...(counted.edge === undefined ? {} : { edge: counted.edge }),
      protocol,
      outcome,
      count: 1,
      firstAt: now,
      lastAt: now,
      client,
      backend,
      ...(pod === undefined ? {} : { pod: pod.key }),
      ...(leftAt === undefined ? {} : { leavingMicros: now - leftAt }),
    })
  }

  #hasReadyPod(namespace: string, service: string): boolean {
    const found = this.#cluster.truth.get('services', `${namespace}/${service}`)
    return this.#pods.readyOf(namespace, found?.spec.selector ?? {}) > 0
  }

  /** True if the Service has a program that runs, and is not ready because something that it depends on is away, or was until just now. */
  #lacksDependency({ namespace, service }: RequestFinished): boolean {
    const found = this.#cluster.truth.get('services', `${namespace}/${service}`)
    for (const { pod, listening } of this.#pods.of(namespace, found?.spec.selector ?? {}))
      if (listening.size > 0 && this.#dependenciesOf(pod).some((one) => this.#isAway(one))) return true
    return false
  }

  #dependenciesOf(pod: Pod): readonly string[] {
    const key = workloadOf(pod)
    const places = [key, ...pod.spec.containers.map(({ name }) => `${key}/${name}`)]
    return places.flatMap((place) => this.#programs[place]?.dependsOn ?? [])
  }

  #isAway(service: string): boolean {
    const { now } = this.#cluster.kernel
    const [namespace = '', name = ''] = service.split('/')
    if (!this.#hasReadyPod(namespace, name)) this.#awayAt.set(service, now)
    return now - (this.#awayAt.get(service) ?? Number.NEGATIVE_INFINITY) < PROBED_AGAIN_MICROS
  }

  #causeOf(request: RequestFinished, pod: PodSeen | undefined): LossCause {
    const { cause, backend } = request
    // A pod of a Job that shares the labels of a Service is no server: its end is not the loss of one.
    if (pod !== undefined && isOfJob(pod.pod)) return 'other'
    switch (cause) {
      case 'no-endpoint':
        return this.#lacksDependency(request) ? 'dependency' : cause
      case 'dependency':
        // Notes that it is away: the readinessProbe may fail only later.
        this.#lacksDependency(request)
        return cause
      case 'node-down':
        return cause
      case 'dropped-by-node':
        return 'no-local-endpoint'
      case 'forbidden':
        // A node soon forgets a pod that has ended.
        if (pod?.leftAt === undefined) return cause
        break
      case 'no-proxy':
        return this.#hasReadyPod(request.namespace, request.service) ? 'proxy-gone' : 'no-endpoint'
      case 'program-ended':
        return 'cut'
      case 'connection-closed':
        return 'closed'
      case 'deregistered':
        return 'other'
      case 'too-slow':
        return 'slow'
      default:
    }
    const none = () => (this.#lacksDependency(request) ? 'dependency' : 'no-endpoint')
    if (pod === undefined) return request.outcome === 'unresolved' ? none() : 'other'
    // If no other pod is ready, the request had no pod to go to.
    if (pod.leftAt !== undefined) return this.#hasReadyPod(request.namespace, request.service) ? 'leaving' : none()
    if (pod.listening.size === 0) return pod.hasListened ? 'restarting' : 'starting'
    const port = Number(backend.slice(backend.lastIndexOf(':') + 1))
    return [...pod.listening.values()].some((ports) => ports.includes(port)) ? 'other' : 'not-listening'
  }
}
