/**
 * kube-scheduler as a process: informers feed the cache and the queue, one pod at a time gets a node, bindings go out beside
 * the next cycle. Models kubernetes pkg/scheduler (scheduler.go, schedule_one.go, eventhandlers.go) and cmd/kube-scheduler,
 * v1.33. A replica that loses its lease starts over, as the real one exits. Not modelled: profiles, extenders, permit
 * and reserve plugins.
 */
import { ApiClient, EventRecorder, type Informer, InformerFactory, LeaderElector } from '../client/index.ts'
import type { Machine, Message, Out, ProcessId } from '../kernel/machine.ts'
import { addressOf, type Rand } from '../kernel/random.ts'
import { type ApiRequest, type Node, type Pod, timestamp, withCondition } from '../objects/index.ts'
import { Algorithm, type Choice } from './algorithm.ts'
import { Binder, type BinderListener } from './binder.ts'
import { SchedulerCache } from './cache.ts'
import { cycleMicros } from './cycle-time.ts'
import { DefaultSpread } from './default-spread.ts'
import type {
  BindFailedFact,
  CycleStartedFact,
  PodAssumedFact,
  PodScheduledFact,
  PodUnschedulableFact,
} from './facts.ts'
import { ClusterHandlers, SCHEDULER_NAME } from './handlers.ts'
import { LegacyPolicy } from './legacy-policy.ts'
import { NamespaceLabels } from './namespace-labels.ts'
import { Nominations } from './nominations.ts'
import { type CompleteSchedulerOptions, completeSchedulerOptions, type SchedulerOptions } from './options.ts'
import { podInfoOf } from './pod-info.ts'
import { type Preemption, Preemptor } from './preemptor.ts'
import { type QueuedPod, type QueueListener, SchedulingQueue } from './queue.ts'
import { Snapshot } from './snapshot.ts'
import { VolumePlugins } from './volumes/plugins.ts'

interface Cycle {
  readonly number: number
  readonly pod: QueuedPod
  readonly choice: Choice
  /** Only for a pod that found no node, and only if this scheduler preempts. */
  readonly preemption: Preemption | undefined
}

/** The code of a binding that failed before it was sent. */
const VOLUMES_NOT_BOUND = 0
/** Share of nodes to find feasible before scoring. 0: adaptive, 50 % less 1 % per 125 nodes, at least 5 %. */
const NODES_TO_SCORE_PERCENT = 0
const CYCLE = 1
const EXPIRE = 2
const IGNORED = { onReply: () => {} }

export class Scheduler implements Machine, QueueListener, BinderListener {
  readonly client: ApiClient
  readonly elector: LeaderElector | undefined
  readonly #options: CompleteSchedulerOptions
  readonly #factory: InformerFactory
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #queue: SchedulingQueue
  readonly #binder: Binder
  /** The pods for which this replica keeps room on a node. Oracles read it. */
  readonly nominations = new Nominations()
  readonly #namespaces = new NamespaceLabels()
  /** Only where PriorityClasses are served. */
  readonly #preemptor: Preemptor | undefined
  readonly #handlers: ClusterHandlers
  /** Only where events are on. */
  readonly #recorder: EventRecorder | undefined
  /** Only where a release is named. */
  readonly #defaultSpread: DefaultSpread | undefined
  readonly #legacy: LegacyPolicy | undefined
  /** Only where claims are served. */
  readonly #volumes: VolumePlugins | undefined
  readonly #costRand: Rand
  readonly #address: number
  #cache: SchedulerCache
  #snapshot = new Snapshot(this.#namespaces)
  #algorithm: Algorithm
  #running = false
  #cycle: Cycle | undefined
  #cycles = 0
  /** Assumed pods that will expire, by the number of their timer. Empty unless `assumedPodTtlMicros` sets a limit. */
  readonly #expiring = new Map<number, string>()
  #expiries = 0

  constructor(options: SchedulerOptions) {
    const complete = completeSchedulerOptions(options)
    const { servers, streams, name, qps, burst, observe, processing, clientDecisions, decisions } = complete
    this.#options = complete
    this.client = new ApiClient({ servers, user: 'system:kube-scheduler', name, streams, qps, burst })
    const source = { component: SCHEDULER_NAME, qps, burst }
    this.#recorder = complete.events ? new EventRecorder(this.client, source) : undefined
    const informing = { name, observe, processing, syncs: 'handlers', decisions: clientDecisions } as const
    this.#factory = new InformerFactory(this.client, informing)
    this.#cache = new SchedulerCache(decisions)
    this.#queue = new SchedulingQueue(complete, this)
    this.#binder = new Binder(this.client, complete, this)
    this.#costRand = streams.get('scheduler/cycle')
    this.#address = addressOf(name)
    this.#defaultSpread = complete.release === undefined ? undefined : new DefaultSpread()
    this.#legacy = this.#newLegacyPolicy()
    this.#algorithm = this.#newAlgorithm()
    this.#handlers = new ClusterHandlers(complete, this.#cache, this.#queue, this.#binder, this.nominations)
    this.#nodes = this.#factory.informer('nodes')
    this.#nodes.addHandler(this.#handlers.nodes)
    this.#pods = this.#factory.informer('pods')
    this.#pods.addHandler({ onAdd: (pod, _isInitial, out) => this.#followNamespaces(pod, out) })
    this.#pods.addHandler(this.#handlers.pods)
    if (this.#defaultSpread !== undefined) {
      this.#factory.informer('services').addFollower(this.#defaultSpread.services)
      this.#factory.informer('replicasets').addFollower(this.#defaultSpread.replicaSets)
      if (complete.served.find('replicationcontrollers') !== undefined)
        this.#factory.informer('replicationcontrollers').addFollower(this.#defaultSpread.replicationControllers)
      if (complete.served.find('statefulsets') !== undefined)
        this.#factory.informer('statefulsets').addFollower(this.#defaultSpread.statefulSets)
    }
    if (complete.volumes) {
      const onNews = (out: Out) => this.#queue.onEvent({ kind: 'storage-changed' }, out)
      this.#volumes = new VolumePlugins(this.client, this.#factory, onNews)
    }
    if (complete.preempts) this.#preemptor = this.#newPreemptor()
    if (!complete.leaderElect) return
    const election = { lease: 'kube-scheduler', identity: name, streams, decisions: clientDecisions }
    this.elector = new LeaderElector(this.client, election, {
      onStartedLeading: (out) => this.#start(out),
      onStoppedLeading: (out) => this.#startOver(out),
    })
  }

  /** This replica's cache of the cluster, for oracles. */
  get cache(): SchedulerCache {
    return this.#cache
  }

  /** The nodes as the latest cycle sees them. */
  get snapshot(): Snapshot {
    return this.#snapshot
  }

  get queue(): SchedulingQueue {
    return this.#queue
  }

  /** The informers: for oracles and the slow-consumer fault. */
  get factory(): InformerFactory {
    return this.#factory
  }

  /** The number of bindings under way. */
  get bindingCount(): number {
    return this.#binder.count
  }

  onStart(out: Out): void {
    this.client.start(out)
    this.#factory.whenSynced((later) => {
      if (this.elector === undefined) this.#start(later)
      else this.elector.start(later)
    })
    this.#factory.start(out)
  }

  onMessage(from: ProcessId, message: Message, out: Out): void {
    this.client.onMessage(from, message, out)
  }

  onDisconnect(peer: ProcessId, out: Out): void {
    this.client.onDisconnect(peer, out)
  }

  onTimer(kind: number, a: number, out: Out): void {
    if (kind === EXPIRE) this.#expire(a, out)
    else if (this.#cycle?.number === a) this.#endCycle(this.#cycle, out)
  }

  onPodReady(out: Out): void {
    this.#beginCycle(out)
  }

  isHeld(id: string): boolean {
    return this.#preemptor?.isBusyFor(id) === true
  }

  onBound(pod: QueuedPod, nodeName: string, out: Out): void {
    const { key, id } = pod.info
    const fact: PodScheduledFact = {
      type: 'pod-scheduled',
      pod: key,
      uid: id,
      node: nodeName,
      scheduler: this.#options.name,
    }
    out.note(fact)
    this.#recorder?.record(pod.info.pod, 'Normal', 'Scheduled', `Successfully assigned ${key} to ${nodeName}`, out)
    this.#mayExpire(id, true, out)
  }

  onBindFailed(pod: QueuedPod, nodeName: string, code: number, out: Out): void {
    const { key, id } = pod.info
    const fact: BindFailedFact = {
      type: 'bind-failed',
      pod: key,
      uid: id,
      node: nodeName,
      code,
      scheduler: this.#options.name,
    }
    out.note(fact)
    this.#cache.forget(id)
    this.#queue.onEvent({ kind: 'pod-gone', pod: pod.info }, out)
    this.#giveBack(pod, new Set(), out)
  }

  #start(out: Out): void {
    this.#running = true
    this.#beginCycle(out)
  }

  /** Starts over like a new process: only the informers keep their contents. */
  #startOver(out: Out): void {
    this.#running = false
    this.#cycle = undefined
    this.#nodes.flush(out)
    this.#pods.flush(out)
    this.#queue.clear(out)
    this.#binder.clear()
    this.nominations.clear()
    this.#preemptor?.clear()
    this.#volumes?.clear()
    this.#expiring.clear()
    this.#cache = new SchedulerCache(this.#options.decisions)
    this.#snapshot = new Snapshot(this.#namespaces)
    this.#algorithm = this.#newAlgorithm()
    this.#handlers.refill(this.#cache, this.#nodes.list(), this.#pods.list(), out)
  }

  #newAlgorithm(): Algorithm {
    const { streams, release, decisions } = this.#options
    return new Algorithm(streams.get('scheduler/tie'), NODES_TO_SCORE_PERCENT, {
      defaultSpread: this.#defaultSpread,
      release,
      nominations: this.nominations,
      decisions,
      legacy: this.#legacy,
    })
  }

  #newLegacyPolicy(): LegacyPolicy | undefined {
    const { policy } = this.#options
    if (policy === undefined) return undefined
    const services = this.#factory.informer('services')
    const changed = (out: Out) => this.#queue.onEvent({ kind: 'service-changed' }, out)
    services.addHandler({
      onAdd: (_service, _isInitial, out) => changed(out),
      onUpdate: (_before, _service, out) => changed(out),
      onDelete: (_service, out) => changed(out),
    })
    return new LegacyPolicy(policy, () => services.list())
  }

  #newPreemptor(): Preemptor {
    const budgets = this.#factory.informer('poddisruptionbudgets')
    return new Preemptor(this.#options, {
      client: this.client,
      recorder: this.#recorder,
      rand: this.#options.streams.get('scheduler/preemption'),
      nominations: this.nominations,
      pod: (key) => this.#pods.get(key),
      budgets: () => [...budgets.list()],
      retry: (id, out) => this.#queue.retry(id, out),
    })
  }

  /** No pod gets a node until the labels are there that its terms, or those of others, ask for. */
  #followNamespaces(pod: Pod, out: Out): void {
    const onChange = (now: Out) => this.#queue.onEvent({ kind: 'namespace-changed' }, now)
    const wasComplete = this.#factory.allSynced()
    this.#namespaces.follow(pod, this.#factory, onChange, out)
    if (wasComplete && !this.#factory.allSynced()) this.#factory.whenSynced((now) => this.#beginCycle(now))
  }

  #beginCycle(out: Out): void {
    if (!this.#running || this.#cycle !== undefined || !this.#factory.allSynced()) return
    for (let pod = this.#queue.pop(); pod !== undefined; pod = this.#queue.pop()) {
      const { id } = pod.info
      if (pod.info.pod.metadata.deletionTimestamp !== undefined || this.#cache.hasPod(id)) {
        this.#queue.done(id)
        continue
      }
      this.#snapshot.update(this.#cache)
      const { name } = this.#options
      const fact: CycleStartedFact = { type: 'scheduling-cycle-started', pod: pod.info.key, scheduler: name }
      out.note(fact)
      const volumes = this.#volumes?.filterFor(pod.info, this.#snapshot)
      const choice = this.#algorithm.choose(pod.info, pod.attempts, this.#snapshot, volumes)
      const preemption =
        choice.node === undefined
          ? this.#preemptor?.find(pod.info, pod.attempts, this.#snapshot, this.#algorithm, volumes)
          : undefined
      const number = ++this.#cycles
      this.#cycle = { number, pod, choice, preemption }
      const cost = cycleMicros(this.#options.processing, this.#costRand, out.now, this.#address)
      out.after(cost, this, CYCLE, number)
      return
    }
  }

  #endCycle({ pod, choice, preemption }: Cycle, out: Out): void {
    this.#cycle = undefined
    const { id, key } = pod.info
    if (choice.node === undefined) {
      this.#preempt(pod, preemption, out)
      const message = [choice.message, preemption?.message].filter((part) => part !== undefined).join(' ')
      this.#refuse(pod, message, out)
      this.#giveBack(pod, choice.rejectedBy, out)
    } else {
      this.#queue.done(id)
      if (!this.#cache.hasPod(id)) {
        this.#cache.assume(pod.info, choice.node)
        this.nominations.delete(id)
        const { name } = this.#options
        const fact: PodAssumedFact = { type: 'pod-assumed', pod: key, uid: id, node: choice.node, scheduler: name }
        out.note(fact)
        this.#mayExpire(id, false, out)
        this.#bind(pod, choice.node, out)
      }
    }
    this.#beginCycle(out)
  }

  #preempt({ info }: QueuedPod, preemption: Preemption | undefined, out: Out): void {
    if (preemption === undefined || this.#pods.get(info.key) === undefined) return
    if (preemption.victims !== undefined) this.#preemptor?.carryOut(info, preemption.victims, out)
    else if (!preemption.keepsNomination) this.nominations.delete(info.id)
  }

  /** Binds the pod's volumes first, if it has any to bind. */
  #bind(pod: QueuedPod, node: string, out: Out): void {
    const done = (isBound: boolean, later: Out) => {
      if (!this.#cache.isAssumed(pod.info.id)) return
      if (isBound) this.#binder.bind(pod, node, later)
      else this.onBindFailed(pod, node, VOLUMES_NOT_BOUND, later)
    }
    if (this.#volumes?.bind(pod.info, this.#snapshot.get(node), done, out) !== true) this.#binder.bind(pod, node, out)
  }

  /** Gives the pod back to the queue in its newest version, unless it is gone or has a node. */
  #giveBack(pod: QueuedPod, rejectedBy: Parameters<SchedulingQueue['giveBack']>[1], out: Out): void {
    const { id, key } = pod.info
    const current = this.#pods.get(key)
    if (current === undefined || this.#cache.hasPod(id)) {
      this.#queue.done(id)
      return
    }
    const info = current === pod.info.pod ? pod.info : podInfoOf(current)
    if (info.id !== id || (current.spec.nodeName ?? '') !== '') this.#queue.done(id)
    else this.#queue.giveBack({ ...pod, info }, rejectedBy, out)
  }

  /** Writes the condition PodScheduled=False and the nominated node if they changed. A failed write is not repeated. */
  #refuse(pod: QueuedPod, message: string, out: Out): void {
    const { key, id } = pod.info
    const fact: PodUnschedulableFact = {
      type: 'pod-unschedulable',
      pod: key,
      uid: id,
      message,
      scheduler: this.#options.name,
    }
    out.note(fact)
    const current = this.#pods.get(key)
    if (current === undefined || current.metadata.uid !== pod.info.pod.metadata.uid) return
    this.#recorder?.record(current, 'Warning', 'FailedScheduling', message, out)
    const before = current.status?.conditions
    const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message } as const
    const conditions = withCondition(before, condition, timestamp(out.wall))
    const nominated = this.nominations.nodeOf(id)
    const moves = (nominated ?? '') !== (current.status?.nominatedNodeName ?? '')
    if (conditions === before && !moves) return
    const { namespace, name } = current.metadata
    const patch = { status: moves ? { conditions, nominatedNodeName: nominated ?? null } : { conditions } }
    const request: ApiRequest = { verb: 'patch', resource: 'pods', namespace, name, subresource: 'status', patch }
    this.client.call(request, IGNORED, 0, out)
  }

  #mayExpire(id: string, bindingFinished: boolean, out: Out): void {
    const timeToLive = this.#options.decisions.assumedPodTtlMicros(bindingFinished)
    if (timeToLive === 'never' || !this.#cache.isAssumed(id)) return
    this.#expiring.set(++this.#expiries, id)
    out.after(timeToLive, this, EXPIRE, this.#expiries)
  }

  #expire(number: number, out: Out): void {
    const id = this.#expiring.get(number)
    this.#expiring.delete(number)
    if (id === undefined || !this.#cache.isAssumed(id)) return
    this.#cache.forget(id)
    this.#queue.onEvent({ kind: 'pod-gone', pod: undefined }, out)
  }
}
