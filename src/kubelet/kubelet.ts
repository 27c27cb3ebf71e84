/**
 * The kubelet of one node as a machine, between the API server and the container runtime, with one worker for each pod. Models
 * kubernetes pkg/kubelet (syncLoop, HandlePod..., PLEG, housekeeping), v1.33. PLEG is an event stream; the kubelet acts on events
 * at the next tick of a 1 s grid, as if it relisted. Housekeeping and collection run only while there is something to do. Left
 * out: device and topology managers.
 */
import {
  ApiClient,
  CLIENT_RATES,
  type Handler,
  type Informer,
  InformerFactory,
  type Tombstone,
  unwrapped,
} from '../client/index.ts'
import {
  addressOf,
  invariant,
  type Machine,
  type Message,
  type Micros,
  type Out,
  type ProcessId,
  type Rand,
  type Timer,
} from '../kernel/index.ts'
import { type Container, isMirrorPod, type Node, type Pod } from '../objects/index.ts'
import { oldestFirst, rejectionOf } from './admission.ts'
import { BackOffs } from './backoff.ts'
import { ContainerCollection } from './container-collection.ts'
import { type Evictions, evictionsOf } from './eviction/evictions.ts'
import type { KubeletFact } from './facts.ts'
import { NodeAgent } from './node-agent.ts'
import { NodeLease } from './node-lease.ts'
import { type CompleteKubeletOptions, completeKubeletOptions, type KubeletOptions } from './options.ts'
import { orphanPod } from './orphans.ts'
import { HOUSEKEEPING_MICROS, REGISTER_AFTER_MICROS } from './periods.ts'
import { PodRecords } from './pod-records.ts'
import { PodWorker } from './pod-worker.ts'
import { makeProbeWorkers, type ProbeWorker } from './probes.ts'
import { Relists } from './relists.ts'
import { NodeResizes } from './resizes.ts'
import { sendUsage } from './runtime/cpu.ts'
import type { ContainerRecord, CriNews, SandboxRecord } from './runtime/cri.ts'
import { RuntimeClient, type RuntimeListener } from './runtime-client.ts'
import { ShutdownManager } from './shutdown/manager.ts'
import { StaticPods } from './static/static-pods.ts'
import { StatusManager } from './status/status-manager.ts'
import { NodeVolumes } from './volumes/node-volumes.ts'

const HOUSEKEEPING = 2
const REGISTER = 4

export class Kubelet implements Machine, RuntimeListener, Handler<Pod> {
  readonly options: CompleteKubeletOptions
  readonly runtime: RuntimeClient
  readonly relists: Relists
  readonly statuses: StatusManager
  readonly volumes: NodeVolumes
  readonly resizes = new NodeResizes((pod) => [this.agent.node, this.#activePods(pod)])
  /** Back-offs of containers that crash. */
  readonly backOffs: BackOffs
  /** Back-offs of failed image pulls. Kept apart, because a container may have the same name as an image. */
  readonly imageBackOffs = new BackOffs()
  /** Images known to be on the node. */
  readonly images = new Set<string>()
  readonly agent: NodeAgent
  /** Undefined where nothing ever runs short. */
  readonly evictions: Evictions | undefined
  /** Undefined without a folder of manifests. */
  readonly staticPods: StaticPods | undefined
  readonly shutdown = new ShutdownManager(this)
  readonly #lease: NodeLease
  /** By the host's clock. */
  startedAt: Micros = 0
  readonly #client: ApiClient
  readonly #informers: InformerFactory
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #workers = new Map<string, PodWorker>()
  /** The runtime's records of pods without a worker. */
  readonly #orphans = new Map<string, PodRecords>()
  readonly #collection = new ContainerCollection(this)
  readonly #probeStream: Rand
  readonly #retryStream: Rand
  #housekeepingTimer: Timer = 0
  #agentStarted = false
  #listed = false
  /** Both the API and the runtime have been read: pods may be handled. */
  #ready = false

  constructor(options: KubeletOptions) {
    this.options = completeKubeletOptions(options)
    const { node, servers, streams, runtimeProcess, name, observe, processing, clientDecisions } = this.options
    this.backOffs = new BackOffs(this.options.decisions.crashBackOffMicros())
    this.#client = new ApiClient({ servers, user: `system:node:${node}`, streams, name, ...CLIENT_RATES.kubelet })
    this.#informers = new InformerFactory(this.#client, { name, observe, processing, decisions: clientDecisions })
    this.#pods = this.#informers.informer('pods', { fieldSelector: `spec.nodeName=${node}`, firstListVersion: '' })
    this.#nodes = this.#informers.informer('nodes', { fieldSelector: `metadata.name=${node}` })
    this.#pods.addHandler(this)
    this.runtime = new RuntimeClient(runtimeProcess, this)
    this.relists = new Relists(this.options, (worker, out) => this.#collection.consider(worker, out))
    this.staticPods = options.manifests && new StaticPods(this, options.manifests, this.#client)
    // Mirrors can be made once the Node is there.
    if (this.staticPods) this.#nodes.addHandler({ onAdd: (_node, _first, out) => this.staticPods?.readSoon(out) })
    this.statuses = new StatusManager(this.options, this.#client, this.staticPods?.mirrors)
    this.volumes = new NodeVolumes(this.options, this.#client, this.statuses.events)
    this.agent = new NodeAgent(this.options, this.#client, this)
    this.evictions = evictionsOf(this)
    this.#lease = new NodeLease(this.options, this.#client, this.agent)
    this.#probeStream = streams.get('kubelet/probe')
    this.#retryStream = streams.get('kubelet/retry')
  }

  /** Lets faults slow down the informers' consumers. */
  get factory(): InformerFactory {
    return this.#informers
  }

  // --- Callbacks

  onStart(out: Out): void {
    this.startedAt = out.now
    this.#client.start(out)
    this.#informers.whenSynced((later) => this.#begin(later), out)
    this.#informers.start(out)
    this.runtime.start(out)
    out.after(REGISTER_AFTER_MICROS, this, REGISTER)
    this.evictions?.start(out)
  }

  onMessage(from: ProcessId, message: Message, out: Out): void {
    if (sendUsage(from, message, this.options.runtime, out) || this.runtime.onMessage(from, message, out)) return
    this.#client.onMessage(from, message, out)
  }

  onDisconnect(peer: ProcessId, out: Out): void {
    if (!this.runtime.onDisconnect(peer, out)) this.#client.onDisconnect(peer, out)
  }

  onTimer(kind: number, _a: number, out: Out): void {
    if (kind === REGISTER) this.#startAgent(out)
    else this.#housekeeping(out)
  }

  // --- Pods of the API

  onAdd(pod: Pod, _isInitial: boolean, out: Out): void {
    if (this.#ready) this.#add(pod, out)
  }

  onUpdate(previous: Pod, current: Pod, out: Out): void {
    if (!this.#ready) return
    if (previous.metadata.uid !== current.metadata.uid) {
      // Deleted and made again between two events.
      this.onDelete(previous, out)
      this.#add(current, out)
      return
    }
    const worker = this.#workers.get(current.metadata.uid ?? '')
    if (worker === undefined) this.#add(current, out)
    else {
      this.statuses.observe(current, out)
      this.resizes.update(worker, current, out)
    }
  }

  onDelete(object: Pod | Tombstone<Pod>, out: Out): void {
    if (!this.#ready) return
    const pod = unwrapped(object)
    const { uid = '' } = pod.metadata
    const worker = this.#workers.get(uid)
    this.statuses.forget(uid, out)
    if (worker !== undefined) this.remove(worker, out)
    else if (isMirrorPod(pod)) this.staticPods?.mirrors.onRemoved(pod, out)
  }

  /** The pod is no longer in the API, or its file is gone. */
  remove(worker: PodWorker, out: Out): void {
    worker.report.isGone = true
    if (worker.phase === 'terminated') this.#drop(worker, out)
    else if (worker.phase === 'syncing') worker.terminate('removed', out)
  }

  #begin(out: Out): void {
    if (this.#ready || !this.#listed || !this.#informers.allSynced()) return
    this.#pods.flush(out)
    this.#ready = true
    this.staticPods?.begin(out)
    const admitted = oldestFirst(this.#pods.list()).flatMap((pod) => this.#admit(pod, out) ?? [])
    for (const worker of admitted) worker.wake(out)
    for (const { podUid, podKey } of this.volumes.storage.mountsOn(this.options.node)) this.#recordsOf(podUid, podKey)
    this.#armHousekeeping(out)
  }

  #add(pod: Pod, out: Out): void {
    this.#admit(pod, out)?.wake(out)
  }

  /** Makes the pod's worker, if it has none. Returns it if the pod is to be synced. */
  #admit(pod: Pod, out: Out): PodWorker | undefined {
    const uid = pod.metadata.uid ?? ''
    if (this.#workers.has(uid)) return undefined
    if (this.staticPods !== undefined && isMirrorPod(pod)) {
      this.staticPods.mirrors.observe(pod, out)
      return undefined
    }
    const records = this.#orphans.get(uid)
    const worker = this.adopt(pod)
    if (this.options.decisions.isFinished(pod.status?.phase)) {
      worker.finished(out)
      return undefined
    }
    if (pod.metadata.deletionTimestamp !== undefined) {
      worker.terminate('deleted', out)
      return undefined
    }
    const refused = () => this.evictions?.rejectionOf(pod) ?? rejectionOf(pod, this.agent.node, this.#activePods(pod))
    const rejection = records === undefined ? (this.shutdown.rejection ?? refused()) : undefined
    const names = { node: this.options.node, podKey: worker.key, podUid: uid }
    if (rejection !== undefined) {
      out.note({ type: 'pod-rejected', ...names, ...rejection } satisfies KubeletFact)
      worker.reject(rejection.reason, rejection.message, out)
      return undefined
    }
    out.note({ type: 'pod-admitted', ...names } satisfies KubeletFact)
    if (worker.pod !== pod) this.resizes.update(worker, pod, out)
    return worker
  }

  /** Makes a worker for the pod, with the containers that the runtime has of it. */
  adopt(pod: Pod): PodWorker {
    const { uid = '' } = pod.metadata
    const records = this.#orphans.get(uid)
    this.#orphans.delete(uid)
    const worker = new PodWorker(this.resizes.admitted(pod, records), this, records)
    this.#workers.set(uid, worker)
    return worker
  }

  /** The pods that take up room: those that have not stopped for good. One deleted by force counts no longer (kubernetes#104824). */
  #activePods({ metadata }: Pod): Pod[] {
    return [...this.#workers.values()]
      .filter(({ uid, report }) => uid !== metadata.uid && !report.hasStopped && !report.isGone)
      .map(({ pod }) => pod)
  }

  onTerminated(worker: PodWorker, out: Out): void {
    if (worker.report.isGone) this.#drop(worker, out)
    this.resizes.retry(out)
    this.shutdown.onTerminated(out)
  }

  #drop(worker: PodWorker, out: Out): void {
    invariant(worker.phase === 'terminated', 'kubelet: a worker goes once its pod has stopped', { pod: worker.key })
    worker.close(out)
    this.#workers.delete(worker.uid)
    this.relists.forget(worker)
    this.#removeRecords(worker.records, out)
    this.staticPods?.readSoon(out)
  }

  #removeRecords(records: PodRecords, out: Out): void {
    if (records.isEmpty || !this.runtime.isConnected) return
    this.runtime.call({ type: 'cri-remove', ...records.ids }, undefined, out)
  }

  // --- The runtime

  onRuntimeList(
    sandboxes: readonly SandboxRecord[],
    containers: readonly ContainerRecord[],
    images: readonly string[],
    out: Out,
  ): void {
    this.images.clear()
    for (const image of images) this.images.add(image)
    this.#orphans.clear()
    for (const worker of this.#workers.values()) {
      worker.records.sandboxes = []
      worker.records.containers = []
    }
    for (const sandbox of sandboxes) this.#recordsOf(sandbox.podUid, sandbox.podKey).putSandbox(sandbox)
    for (const container of containers) this.#recordsOf(container.podUid, container.podKey).putContainer(container)
    this.#startAgent(out)
    this.agent.poke(out)
    if (this.#listed) {
      for (const worker of [...this.#workers.values()]) worker.resume(out)
      if (this.#ready) this.#armHousekeeping(out)
    }
    this.#listed = true
    if (!this.options.decisions.staticPodsWaitForApi()) this.staticPods?.begin(out)
    this.#begin(out)
  }

  onRuntimeEvent(event: CriNews, out: Out): void {
    const { sandbox, container, removed } = event
    const uid = (sandbox ?? container ?? removed)?.podUid ?? ''
    const worker = this.#workers.get(uid)
    if (worker === undefined && removed !== undefined) return
    const records = worker?.records ?? this.#recordsOf(uid, (sandbox ?? container)?.podKey ?? '')
    if (sandbox !== undefined) records.putSandbox(sandbox)
    if (removed !== undefined) records.remove(removed.containerIds)
    const news = container === undefined || records.putContainer(container)
    if (worker === undefined) {
      this.#armHousekeeping(out)
      return
    }
    if (container !== undefined && container.state === 'exited') worker.containerExited(container, out)
    if (!news || worker.phase === 'terminated') return
    this.relists.wake(worker, out)
  }

  onRuntimeLost(out: Out): void {
    for (const worker of this.#workers.values()) worker.runtimeLost(out)
    this.agent.poke(out)
  }

  observedNode(): Node | undefined {
    return this.#nodes.get(this.options.node)
  }

  #recordsOf(uid: string, key: string): PodRecords {
    const known = this.#workers.get(uid)?.records ?? this.#orphans.get(uid)
    if (known !== undefined) return known
    const records = new PodRecords(uid, key)
    this.#orphans.set(uid, records)
    return records
  }

  #startAgent(out: Out): void {
    if (this.#agentStarted) return
    this.#agentStarted = true
    this.agent.start(out)
    this.#lease.start(out)
  }

  // --- Periodic work, while there is any

  #armHousekeeping(out: Out): void {
    if (this.#orphans.size === 0 || this.#housekeepingTimer !== 0 || !this.#ready) return
    this.#housekeepingTimer = out.after(HOUSEKEEPING_MICROS, this, HOUSEKEEPING)
  }

  /** Stops containers whose pod is not in the API, with the grace period and preStop hook from their records. */
  #housekeeping(out: Out): void {
    this.#housekeepingTimer = 0
    if (!this.runtime.isConnected) return
    for (const [uid, records] of [...this.#orphans]) {
      this.#orphans.delete(uid)
      if (!this.options.decisions.stopsOrphan(records.isRunning || this.volumes.hasMounts(uid))) {
        this.#removeRecords(records, out)
        continue
      }
      const worker = new PodWorker(orphanPod(records, this.options.node), this, records)
      worker.report.isGone = true
      this.#workers.set(uid, worker)
      worker.terminate('orphaned', out)
    }
  }

  // --- For workers

  makeProbes(containers: readonly Container[], podKey: string, pod: PodWorker, out: Out): readonly ProbeWorker[] {
    const age = out.now - this.startedAt
    return makeProbeWorkers(containers, podKey, out.now, age, this.#probeStream, pod, this.options.runtime)
  }

  /** A keyed draw from 0 to `most`. */
  jitter(podKey: string, most: number, out: Out): number {
    return this.#retryStream.intAt(0, most, out.now, addressOf(podKey))
  }

  /** The workers by pod uid, for oracles. */
  workers(): ReadonlyMap<string, PodWorker> {
    return this.#workers
  }
}
