/**
 * A running cluster: every component of a topology as a process on its host, on one kernel. Trials, faults and properties use
 * this interface. `assemble.ts` decides which process runs on which host.
 */
import type { ApiServer } from '../apiserver/index.ts'
import type { Informer, InformerFactory, Script, WatchFate } from '../client/index.ts'
import { type EtcdMember, type EtcdView, memberOf } from '../etcd/index.ts'
import { Kernel, type Machine, type Micros, type Out, type ProcessId, type RunResult, SECOND } from '../kernel/index.ts'
import type { ClosingListener, ContainerRuntime } from '../kubelet/index.ts'
import { type KubeObject, keyOf, type Resource } from '../objects/index.ts'
import type { KubeProxy, NodeNetwork } from '../proxy/index.ts'
import { Storage } from '../storage/index.ts'
import { type Assembly, assemble } from './assemble.ts'
import { Calm } from './calm.ts'
import { withClusterDns } from './cluster-dns.ts'
import { staleInformers, unconverged } from './convergence.ts'
import type { EtcdClientSpec } from './etcd-load.ts'
import { Autoscaler } from './fleet/autoscaler.ts'
import { Fleet } from './fleet/fleet.ts'
import { deleteNode } from './fleet/node-requests.ts'
import { later } from './later.ts'
import type { HealthListener } from './load.ts'
import { type MeasuredContainer, type MetricsHealth, measuredBy } from './metrics-server.ts'
import type { NameClient } from './name-client.ts'
import type { KubectlStep, Operator } from './operator.ts'
import type { ClusterOptions } from './options.ts'
import { withStandardClass } from './standard-class.ts'
import { namesOf, servedBy, type Topology } from './topology.ts'
import { Truth } from './truth.ts'
import { Unhealed, type UnhealedHosts } from './unhealed.ts'
import { isEtcdStep, type TrafficClient, type WorkloadStep } from './workload.ts'

/** Nothing but leases has changed for so long: the cluster may be called quiet. */
const QUIET_MICROS: Micros = 5 * SECOND

export class Cluster {
  readonly options: ClusterOptions
  readonly topology: Topology
  readonly kernel: Kernel
  readonly truth: Truth
  readonly calm: Calm
  /** The disks and file servers, with what is mounted where. */
  readonly storage: Storage
  /** The machines of the nodes. */
  readonly fleet: Fleet
  readonly #assembly: Assembly
  readonly #unhealed: Unhealed
  /** Members of Events' own etcd are the processes from the first to the last of these; none when the last is below. */
  readonly #firstOfEvents: ProcessId
  readonly #lastOfEvents: ProcessId

  constructor(options: ClusterOptions) {
    this.options = options
    this.topology = options.topology
    this.kernel = new Kernel({
      seed: options.seed,
      trace: options.record === true ? 'all' : 'ring',
      ...(options.maxSteps === undefined ? {} : { maxSteps: options.maxSteps }),
      ...(options.schedule === undefined ? {} : { schedule: options.schedule }),
    })
    if (options.jitter === 'mean') this.kernel.network.useMeanLatency()
    const { etcdMembers, eventsEtcdMembers } = namesOf(options.topology)
    this.#firstOfEvents = etcdMembers.length + 1
    this.#lastOfEvents = etcdMembers.length + eventsEtcdMembers.length
    this.truth = new Truth(this.kernel, (process) => this.keepsEvents(process), servedBy(options.topology))
    this.calm = new Calm(this.kernel)
    this.#unhealed = new Unhealed(this.kernel, this.calm)
    this.storage = new Storage(options.topology.hostPaths)
    this.#assembly = assemble(this.kernel, this.truth, this.storage, this.calm, options)
    this.fleet = new Fleet(this.kernel, this.calm, options.topology, (host) => this.#unhealed.has(host))
    if (options.topology.nodePools?.some(({ more }) => more !== undefined && more.forUpgrades !== true) === true)
      new Autoscaler(this.kernel, this.truth, this.fleet, options.topology, (script, done) =>
        this.provide(script, done),
      )
  }

  /** Runs up to and including the moment; stops early when `Kernel.stop` is called. */
  run(until: Micros): RunResult {
    return this.kernel.run({ until })
  }

  /** Applies the objects in order as soon as the API answers. */
  boot(objects: readonly KubeObject[]): void {
    const all = withClusterDns(withStandardClass(objects, servedBy(this.topology)), this.topology)
    this.#onOperator((operator, out) => operator.boot(all, out))
  }

  scheduleWorkload(steps: readonly WorkloadStep[]): void {
    const etcdSteps = steps.filter(isEtcdStep)
    this.#assembly.load.startEtcdctl(etcdSteps)
    this.#onOperator((operator, out) =>
      operator.schedule(
        steps.filter((step): step is KubectlStep => !isEtcdStep(step)),
        this.fleet,
        out,
      ),
    )
  }

  /** Each client is a process of its own on its node, or on the host `outside`. */
  startTraffic(clients: readonly TrafficClient[]): void {
    this.#assembly.load.startTraffic(clients)
  }

  /** Each client is a program in a pod on its node. Needs DNS as pods. */
  startNameClients(clients: readonly NameClient[]): void {
    this.#assembly.load.startNameClients(clients)
  }

  /** Each client is a process on a host of its own. */
  startEtcdClients(clients: readonly EtcdClientSpec[]): void {
    this.#assembly.load.startEtcdClients(clients)
  }

  /** The objects given to `boot` have all been taken or refused. */
  get booted(): boolean {
    return this.#operator.booted
  }

  /** The quiet phase: no further steps and requests; nodes that the workload cordoned take pods again. */
  stopLoad(): void {
    this.#onOperator((operator, out) => operator.stop(out))
    this.#assembly.load.stop()
  }

  get #operator(): Operator {
    return this.kernel.machineOf(this.process('operator')) as Operator
  }

  #onOperator(action: (operator: Operator, out: Out) => void): void {
    this.kernel.enter(this.process('operator'), (machine, out) => action(machine as Operator, out))
  }

  /**
   * Gives up all hosts of etcd, of the control plane and of nodes that are not named in `core`. They stay without power for good,
   * or in the condition that `unhealed` has for them.
   */
  keepOnly(core: readonly string[], unhealed: UnhealedHosts = {}): void {
    const { etcdMembers, masters, nodes } = namesOf(this.topology)
    this.#unhealed.leave(
      [...etcdMembers, ...masters, ...nodes].filter((host) => !core.includes(host)),
      unhealed,
    )
  }

  /** True if this host will never respond to the core again. */
  isLost(host: string): boolean {
    return this.#unhealed.isLost(host)
  }

  /**
   * True if the host need not settle: the quiet phase has given it up, with or without power, or no autoscaler has started it
   * yet.
   */
  isUnhealed(host: string): boolean {
    return this.#unhealed.has(host) || !this.hasStarted(host)
  }

  /** False for a machine that an autoscaler may start and has not, or that was given back: it has no Node and runs nothing. */
  hasStarted(host: string): boolean {
    return this.fleet.has(host)
  }

  /**
   * Lists everything that is not yet as the objects ask, except for what the loss of a node makes impossible. Also reports a core
   * that has stopped committing.
   */
  unconverged(): string[] {
    return [
      ...this.#unhealed.standstill(this.truth.lastCommitAt),
      ...unconverged(this.truth, (node) => this.isLost(node)),
    ]
  }

  /**
   * True once the cluster has converged, every informer, etcd member and kube-proxy of the core has caught up, clients of etcd
   * have received all their events, and nothing but leases has changed for five seconds. If hosts were given up, the core must
   * also have had time to notice.
   */
  isQuiet(): boolean {
    if (this.kernel.now - this.truth.lastChangeAt < QUIET_MICROS || this.#operator.running > 0) return false
    if (this.#assembly.load.etcdctls().some(({ isRunning }) => isRunning) || !this.#unhealed.isFelt) return false
    if (this.unconverged().length > 0 || staleInformers(this.truth, this.informers()).length > 0) return false
    return this.#etcdHasCaughtUp() && this.#etcdClientsAreDone() && this.#proxiesHaveCaughtUp()
  }

  /** A member that is still down (with a full disk, say) or behind is not quiet, since its state has not been checked yet. */
  #etcdHasCaughtUp(): boolean {
    const views = this.etcdViews()
    if (!views.some(({ isRunning }) => isRunning)) return false
    const newest = views.reduce((left, right) => (right.appliedIndex > left.appliedIndex ? right : left))
    const belonging = [...newest.voters, ...newest.learners]
    const { etcdMembers } = namesOf(this.topology)
    const spoiled = this.#spoiledMembers(views)
    return belonging.every((id) => {
      if (this.isUnhealed(etcdMembers[id - 1] ?? '') || spoiled.includes(id)) return true
      const view = views.find((candidate) => candidate.id === id)
      return view?.isRunning === true && view.revision === this.truth.revision
    })
  }

  /** Members that are down and whose disks were changed meanwhile. They never start again and have to be replaced. */
  #spoiledMembers(views: readonly EtcdView[]): readonly number[] {
    const { etcdMembers, spareEtcdMembers } = namesOf(this.topology)
    const first = etcdMembers.map((name) => this.process(name))
    return [...etcdMembers, ...spareEtcdMembers]
      .filter((name) => !views.some((view) => view.name === name && view.isRunning))
      .map((name) => this.process(name))
      .filter((process) => this.kernel.deviceOf(process).counters.corrupt > 0)
      .map((process) => memberOf(process, first))
  }

  #etcdClientsAreDone(): boolean {
    return this.#assembly.load.etcdClients().every((client) => client.isDone(this.kernel.now))
  }

  /** After a failed restore the next one may come as late as the sync period, 30 s. */
  #proxiesHaveCaughtUp(): boolean {
    return namesOf(this.topology).proxies.every((name, index) => {
      if (this.isUnhealed(`node-${index}`)) return true
      const process = this.process(name)
      return this.kernel.isRunning(process) && !(this.kernel.machineOf(process) as KubeProxy).isBehind
    })
  }

  // --- Processes by name

  process(name: string): ProcessId {
    return this.kernel.processNamed(name)
  }

  /** The process of that name, or all processes of the host of that name. */
  processesNamed(target: string): readonly ProcessId[] {
    return this.kernel.hasProcess(target) ? [this.kernel.processNamed(target)] : this.kernel.processes(target)
  }

  allProcesses(): readonly ProcessId[] {
    return this.kernel.processes()
  }

  /** The node that a process runs on, or undefined for the control plane. */
  nodeOfProcess(process: ProcessId): string | undefined {
    const host = this.kernel.hostOf(process)
    return host.startsWith('node-') ? host : undefined
  }

  // --- Access for faults

  /** Lets a fault act on an API server, unless it is down or paused. */
  onServer(name: string, action: (server: ApiServer, out: Out) => void): void {
    this.kernel.enter(this.process(name), (machine, out) => action(machine as ApiServer, out))
  }

  /** Lets a fault act on a node's container runtime, unless the node is down. */
  onRuntime(node: string, action: (runtime: ContainerRuntime, out: Out) => void): void {
    this.kernel.enter(this.#assembly.nodes.runtimeProcess(node), (machine, out) =>
      action(machine as ContainerRuntime, out),
    )
  }

  /** Deletes the Node object as a user would. Calls `done` when it is gone. */
  deleteNode(node: string, done: () => void): void {
    this.provide(deleteNode(node), done)
  }

  /** Runs a script of the cloud provider as a client of the API. The cluster is not at rest before it has ended. */
  provide<T>(script: Script<T>, done: (result: T) => void): void {
    this.#onOperator((operator, out) => operator.run(script, done, out))
  }

  /** Changes the capacity of the named machine from its next start on. */
  setCapacity(node: string, capacity: Topology['nodeCapacity']): void {
    this.#assembly.nodes.setCapacity(node, capacity)
  }

  /** The kernel state of a node's network: rules, virtual servers, connection tracking. */
  networkOf(node: string): NodeNetwork {
    return this.#assembly.nodes.networkOf(node)
  }

  /** Calls `listener` whenever the program of a container closes its ports: after TERM, or as it ends. */
  onClosedPorts(listener: ClosingListener): void {
    this.#assembly.nodes.closings.push(listener)
  }

  /** Calls `listener` whenever the load balancer of a client takes a node out or brings it in. */
  onNodeHealth(listener: HealthListener): void {
    this.#assembly.load.healths.push(listener)
  }

  /** Keys of the pods that the API shows running on the node, in name order. */
  podsRunningOn(node: string): readonly string[] {
    const keys: string[] = []
    for (const pod of this.truth.list('pods')) {
      if (pod.spec.nodeName === node && pod.status?.phase === 'Running') keys.push(keyOf(pod))
    }
    return keys.sort()
  }

  /**
   * Delays all changes that the informers of a process see; 0 ends the delay. Returns false if the process has no informers now
   * (it is down, or does not lead).
   */
  setInformerLag(process: string, lagMicros: Micros): boolean {
    let struck = false
    this.kernel.enter(this.process(process), (machine) => {
      const { factory } = machine as Machine & { readonly factory?: InformerFactory }
      factory?.setLag(lagMicros)
      struck = factory !== undefined
    })
    return struck
  }

  /**
   * Disturbs the watches of a process, for one resource or all; 'well' ends it. Returns how many disturbances took effect so far.
   */
  setWatchFate(process: string, resource: Resource | 'all', fate: WatchFate): number {
    let done = 0
    this.kernel.enter(this.process(process), (machine, out) => {
      const { factory } = machine as Machine & { readonly factory?: InformerFactory }
      for (const informer of factory?.informers() ?? []) {
        if (resource !== 'all' && informer.resource !== resource) continue
        informer.setWatchFate(fate, out)
        done += informer.disturbed
      }
    })
    return done
  }

  /** The faults of the metrics that autoscalers read. */
  get metricsHealth(): MetricsHealth {
    return this.#assembly.metricsHealth
  }

  /** The use of containers as `metrics.k8s.io` has it now; undefined while it does not respond, or without a metrics server. */
  measuredContainers(): readonly MeasuredContainer[] | undefined {
    const [server] = namesOf(this.topology).metricsServers
    return server === undefined ? undefined : measuredBy(this.kernel, this.process(server), this.metricsHealth)
  }

  // --- Access for properties

  /** True if the process is a member of Events' own etcd. Its facts are not about the cluster's state. */
  keepsEvents(process: ProcessId): boolean {
    return process >= this.#firstOfEvents && process <= this.#lastOfEvents
  }

  /** The container runtime of a node; undefined if the node is down or was given up. */
  runtimeOn(node: string): ContainerRuntime | undefined {
    if (this.isUnhealed(node) || !this.kernel.isUp(node)) return undefined
    return this.kernel.machineOf(this.#assembly.nodes.runtimeProcess(node)) as ContainerRuntime
  }

  /** The contents of each running member of etcd. */
  etcdViews(): readonly EtcdView[] {
    const { etcdMembers, spareEtcdMembers } = namesOf(this.topology)
    return [...etcdMembers, ...spareEtcdMembers]
      .map((name) => this.process(name))
      .filter((process) => this.kernel.isRunning(process))
      .map((process) => (this.kernel.machineOf(process) as EtcdMember).view())
  }

  /** Every running informer, except on hosts that were given up, with the name of its process. */
  *informers(): Iterable<{ readonly process: string; readonly informer: Informer<KubeObject> }> {
    for (const id of this.allProcesses()) {
      if (!this.kernel.isRunning(id) || this.isUnhealed(this.kernel.hostOf(id))) continue
      const { factory } = this.kernel.machineOf(id) as Machine & { readonly factory?: InformerFactory }
      if (factory === undefined) continue
      for (const informer of factory.informers()) yield { process: this.kernel.nameOf(id), informer }
    }
  }

  /** Calls `action` once after `delay` of virtual time. */
  later(delay: Micros, action: () => void): void {
    later(this.kernel, delay, action)
  }
}
