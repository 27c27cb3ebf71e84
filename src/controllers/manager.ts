/**
 * The controller manager: one process that runs every controller while it holds the lease. Models cmd/kube-controller-manager, v1.33.
 * A standby has no informers: as upstream, they are made and started when leading starts. When leading ends everything is dropped at
 * once, scripts where they wait (upstream exits the process and is restarted: the same, without the seconds of a restart).
 */
import { ApiClient, InformerFactory, type LeaderCallbacks, LeaderElector } from '../client/index.ts'
import { invariant, type Machine, type Message, type Out, type ProcessId } from '../kernel/index.ts'
import type { Resource } from '../objects/index.ts'
import { AttachDetachController } from './attachdetach/controller.ts'
import { ClusterRoleAggregation } from './clusterroleaggregation/controller.ts'
import {
  type Controller,
  ControllerContext,
  type ControllerEntry,
  type ControllerInformers,
  makeInformers,
} from './context.ts'
import { CronJobController } from './cronjob/controller.ts'
import { DaemonSetController } from './daemonset/controller.ts'
import { DeploymentController } from './deployment/controller.ts'
import { DisruptionController } from './disruption/controller.ts'
import { EndpointsController } from './endpoints/controller.ts'
import { EndpointSliceController } from './endpointslice/controller.ts'
import { EndpointSliceMirroringController } from './endpointslicemirroring/controller.ts'
import { EphemeralVolumeController } from './ephemeralvolume/controller.ts'
import { GarbageCollector } from './garbagecollector/controller.ts'
import { HorizontalController } from './horizontalpodautoscaler/controller.ts'
import { JobController } from './job/controller.ts'
import { NamespaceController } from './namespace/controller.ts'
import { NodeLifecycleController } from './nodelifecycle/controller.ts'
import { TaintEvictionController } from './nodelifecycle/taint-eviction.ts'
import { type CompleteOptions, type ControllerManagerOptions, completeControllerManagerOptions } from './options.ts'
import type { Expected } from './owned/expectations.ts'
import { PersistentVolumeController } from './persistentvolume/controller.ts'
import { PodGarbageCollector } from './podgc/controller.ts'
import { ReplicaSetController } from './replicaset/controller.ts'
import { REPLICATION_CONTROLLER_KIND } from './replicaset/sets.ts'
import { ResourceQuotaController } from './resourcequota/controller.ts'
import { ServiceAccountController } from './serviceaccount/controller.ts'
import { StatefulSetController } from './statefulset/controller.ts'
import type { Moment } from './throttle.ts'
import { TtlAfterFinishedController } from './ttlafterfinished/controller.ts'
import { VolumeProtectionController } from './volumeprotection/controller.ts'

const USER = 'system:kube-controller-manager'

/** One term of leadership. */
interface Term {
  readonly factory: InformerFactory
  readonly informers: ControllerInformers
  readonly context: ControllerContext
  readonly controllers: readonly Controller[]
  started: boolean
}

export class ControllerManager implements Machine, LeaderCallbacks {
  readonly name: string
  readonly #options: CompleteOptions
  readonly #client: ApiClient
  readonly #elector: LeaderElector | undefined
  #term: Term | undefined
  #moment: Moment | undefined

  constructor(options: ControllerManagerOptions) {
    const complete = completeControllerManagerOptions(options)
    const { name, servers, streams } = complete
    this.name = name
    this.#options = complete
    // The controllers limit their own requests; the lease must never wait behind them.
    this.#client = new ApiClient({ servers, streams, name, user: USER, qps: 0 })
    const { leaderElection } = complete
    this.#elector = leaderElection === false ? undefined : new LeaderElector(this.#client, leaderElection, this)
  }

  /** True while this process leads. */
  get leading(): boolean {
    return this.#term !== undefined
  }

  /** True while it leads and its controllers act: every cache has been filled. */
  get running(): boolean {
    return this.#term?.started === true
  }

  /** The informers of the present term, for oracles that compare caches with the truth. */
  get informers(): ControllerInformers | undefined {
    return this.#term?.informers
  }

  /** The factory of the present term, for faults that slow its consumers down. */
  get factory(): InformerFactory | undefined {
    return this.#term?.factory
  }

  /** The owners for which its controllers wait to see pods come or go, for oracles. */
  expected(): readonly Expected[] {
    return this.#term?.controllers.flatMap((controller) => controller.expected?.() ?? []) ?? []
  }

  onStart(out: Out): void {
    this.#moment = { out }
    this.#client.start(out)
    if (this.#elector === undefined) this.onStartedLeading(out)
    else this.#elector.start(out)
  }

  onMessage(from: ProcessId, message: Message, out: Out): void {
    if (this.#moment !== undefined) this.#moment.out = out
    this.#client.onMessage(from, message, out)
  }

  onDisconnect(peer: ProcessId, out: Out): void {
    if (this.#moment !== undefined) this.#moment.out = out
    this.#client.onDisconnect(peer, out)
  }

  /** Timers go to the parts that asked for them; the manager has none. */
  onTimer(): void {}

  onStartedLeading(out: Out): void {
    invariant(this.#term === undefined, 'controllers: a term ends before the next begins', { name: this.name })
    invariant(this.#moment !== undefined, 'controllers: nobody leads before the start', { name: this.name })
    const factory = new InformerFactory(this.#client, {
      name: this.name,
      observe: this.#options.observe,
      processing: this.#options.processing,
      decisions: this.#options.clientDecisions,
    })
    const informers = makeInformers(factory, this.#options.served)
    const context = new ControllerContext(this.#options, this.#client, factory, informers, this.#moment)
    const term: Term = { factory, informers, context, controllers: makeControllers(context), started: false }
    this.#term = term
    factory.whenSynced((later) => this.#startControllers(term, later))
    factory.start(out)
  }

  onStoppedLeading(out: Out): void {
    const term = this.#term
    this.#term = undefined
    if (term === undefined) return
    for (const controller of term.controllers) controller.stop(out)
    term.context.stopTelling()
    term.factory.stop(out)
  }

  /** Work starts when all caches are filled, and only if the term still lasts. */
  #startControllers(term: Term, out: Out): void {
    if (this.#term !== term) return
    term.started = true
    for (const controller of term.controllers) controller.start(out)
  }
}

/**
 * The controllers, in the order in which they start. A new one is a line here. The garbage collector comes first: its graph learns
 * of an object before any controller acts on it.
 */
const CONTROLLERS: readonly ControllerEntry[] = [
  { make: (context) => new GarbageCollector(context) },
  { make: (context) => new ReplicaSetController(context) },
  {
    for: 'replicationcontrollers',
    make: (context) => new ReplicaSetController(context, REPLICATION_CONTROLLER_KIND),
  },
  { make: (context) => new DeploymentController(context) },
  { for: 'daemonsets', make: (context) => new DaemonSetController(context) },
  { for: 'statefulsets', make: (context) => new StatefulSetController(context) },
  { make: (context) => new EndpointSliceController(context) },
  { for: 'endpoints', make: (context) => new EndpointsController(context) },
  { make: (context) => new NodeLifecycleController(context) },
  { make: (context) => new TaintEvictionController(context) },
  { make: (context) => new PodGarbageCollector(context) },
  { make: (context) => new NamespaceController(context) },
  { for: 'serviceaccounts', make: (context) => new ServiceAccountController(context) },
  { make: (context) => new DisruptionController(context) },
  { for: 'persistentvolumeclaims', make: (context) => new PersistentVolumeController(context) },
  { for: 'persistentvolumeclaims', make: (context) => new AttachDetachController(context) },
  { for: 'persistentvolumeclaims', make: (context) => new VolumeProtectionController(context) },
  { for: 'persistentvolumeclaims', make: (context) => new EphemeralVolumeController(context) },
  { for: 'jobs', make: (context) => new JobController(context) },
  { for: 'cronjobs', make: (context) => new CronJobController(context) },
  { for: 'jobs', make: (context) => new TtlAfterFinishedController(context) },
  { for: 'resourcequotas', make: (context) => new ResourceQuotaController(context) },
  { for: 'clusterroles' as Resource, make: (context) => new ClusterRoleAggregation(context) },
  { for: 'horizontalpodautoscalers', make: (context) => new HorizontalController(context) },
  { for: 'endpoints', make: (context) => new EndpointSliceMirroringController(context) },
]

function makeControllers(context: ControllerContext): readonly Controller[] {
  const { served } = context.options
  return CONTROLLERS.filter(({ for: resource }) => resource === undefined || served.runs(resource)).map(({ make }) =>
    make(context),
  )
}
