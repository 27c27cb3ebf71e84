/**
 * State that the controllers of one term of leadership share: informers with their indexes, and a way to make control loops.
 * Models kube-controller-manager's ControllerContext, v1.33: made when leading starts, thrown away when it ends.
 */
import {
  type ApiClient,
  CLIENT_RATES,
  ControllerLoop,
  EventRecorder,
  type Informer,
  type InformerFactory,
  type InformerOptions,
  type Script,
  type ScriptRunner,
  WorkQueue,
} from '../client/index.ts'
import type { Out } from '../kernel/index.ts'
import { hasChange, type ReleaseChangeId } from '../objects/base/releases.ts'
import type { CoreEvent, KubeObject, Resource, ResourceTypes, ServedKinds } from '../objects/index.ts'
import type { ControllerDecisions } from './decisions.ts'
import { Discovery } from './discovery.ts'
import type { ControllerFact } from './facts.ts'
import { INDEXERS } from './indexes.ts'
import type { CompleteOptions } from './options.ts'
import type { Expected } from './owned/expectations.ts'
import { type Moment, ThrottledRunner } from './throttle.ts'

/** One controller of the manager. */
export interface Controller {
  readonly name: string
  /** All caches are filled and this process leads. */
  start(out: Out): void
  /** This process no longer leads: nothing may be sent from now on. */
  stop(out: Out): void
  /** For oracles. Only controllers that keep expectations have it. */
  expected?(): readonly Expected[]
}

/** A controller in the manager's list. */
export interface ControllerEntry {
  /** The kind that it is for: it runs only where `ServedKinds.runs` says so. Default: everywhere. */
  readonly for?: Resource
  make(context: ControllerContext): Controller
}

/** The informers by resource. A controller for a kind exists only where the kind is served, so its informer is there. */
export type ControllerInformers = { readonly [R in Resource]: Informer<ResourceTypes[R]> }

/** Makes the informers of all served kinds, which the garbage collector follows. */
export function makeInformers(factory: InformerFactory, served: ServedKinds): ControllerInformers {
  return Object.fromEntries(
    served.all
      .filter(({ resource }) => resource !== 'events')
      .map(({ resource }) => [
        resource,
        factory.informer(resource, INDEXERS[resource] as InformerOptions<KubeObject> as object),
      ]),
  ) as unknown as ControllerInformers
}

export class ControllerContext {
  readonly options: CompleteOptions
  readonly decisions: ControllerDecisions
  readonly informers: ControllerInformers
  readonly discovery: Discovery
  /** For informers of kinds that are served later. */
  readonly factory: InformerFactory
  readonly #client: ApiClient
  readonly #moment: Moment
  readonly #runners = new Map<string, ScriptRunner>()
  readonly #recorders = new Map<string, EventRecorder>()

  constructor(
    options: CompleteOptions,
    client: ApiClient,
    factory: InformerFactory,
    informers: ControllerInformers,
    moment: Moment,
  ) {
    this.options = options
    this.decisions = options.decisions
    this.factory = factory
    this.informers = informers
    this.discovery = new Discovery(options.served, informers.customresourcedefinitions)
    this.#client = client
    this.#moment = moment
  }

  /** The `Out` of the callback that is running. */
  get out(): Out {
    return this.#moment.out
  }

  /** True if the cluster's release has this behaviour. */
  has(change: ReleaseChangeId): boolean {
    return hasChange(this.options.release, change)
  }

  note(fact: ControllerFact): void {
    this.#moment.out.note(fact)
  }

  /** Records an Event about an object, if events are on. */
  tell(controller: string, about: KubeObject, type: CoreEvent['type'], reason: string, message: string): void {
    if (!this.options.events) return
    let recorder = this.#recorders.get(controller)
    if (recorder === undefined) {
      recorder = new EventRecorder(this.#client, { component: controller, ...CLIENT_RATES.controllerManager })
      this.#recorders.set(controller, recorder)
    }
    recorder.record(about, type, reason, message, this.#moment.out)
  }

  /** This process no longer leads: Events that are not sent yet are dropped. */
  stopTelling(): void {
    for (const recorder of this.#recorders.values()) recorder.stop()
  }

  /** The runner of a controller: all loops of one controller share its rate limit. */
  runner(controller: string): ScriptRunner {
    let runner = this.#runners.get(controller)
    if (runner === undefined) {
      const { qps, burst, processing } = this.options
      runner = new ThrottledRunner(this.#client, qps, burst, this.#moment, processing, controller)
      this.#runners.set(controller, runner)
    }
    return runner
  }

  /** Makes a loop without starting it: keys may be put in, no script runs. */
  loop(
    controller: string,
    workers: number,
    sync: (key: string, out: Out) => Script<void>,
    extra: { readonly name?: string; readonly queue?: WorkQueue; readonly retriesMax?: number } = {},
  ): ControllerLoop {
    return new ControllerLoop({
      name: extra.name ?? controller,
      workers,
      sync,
      runner: this.runner(controller),
      queue: extra.queue ?? new WorkQueue(),
      ...(extra.retriesMax === undefined ? undefined : { retriesMax: extra.retriesMax }),
    })
  }
}

/** The informers of all resources: the garbage collector follows every object. */
export function allInformers(informers: ControllerInformers): readonly Informer<KubeObject>[] {
  return Object.values(informers as unknown as Readonly<Record<string, Informer<KubeObject>>>)
}
