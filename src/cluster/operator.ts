/**
 * Simulates the users of kubectl: one process that runs each workload step as a script over the API, with retries on conflict and
 * while no server responds. Models kubectl v1.33's apply, scale, set image, rollout, delete, cordon and drain as far as their
 * requests matter to the cluster.
 */
import { match, P } from 'ts-pattern'
import { ApiClient, type Script, ScriptError, ScriptRunner, sleep } from '../client/index.ts'
import {
  type Machine,
  type Message,
  type Micros,
  type Out,
  type ProcessId,
  SECOND,
  type Streams,
} from '../kernel/index.ts'
import type {
  ApiRequest,
  ApiResponse,
  KubeObject,
  ObjectList,
  Pod,
  Resource,
  ResourceQuota,
  ServedKinds,
  WorkloadResource,
} from '../objects/index.ts'
import { type Applicant, type Applied, applyObject, RETRY_MICROS } from './apply.ts'
import { runCanary } from './canary/canary.ts'
import { awaitLeavers, evictPods } from './drain.ts'
import { Edits } from './edits.ts'
import type { ObjectRefusedFact, StepFact } from './facts.ts'
import type { Fleet } from './fleet/fleet.ts'
import { insist, setCordon } from './fleet/node-requests.ts'
import { type UpgradeEnd, upgradeNodes } from './fleet/upgrade.ts'
import { rollingUpdate } from './rolling-update.ts'
import { previousTemplate, selectorOf, templateWithImage, type Workload } from './template.ts'
import { applyUntilThere } from './until-there.ts'
import type { EtcdStep, WorkloadStep } from './workload.ts'

/** The number of checks whether a quota is counted, before the next objects are applied all the same. */
const LOOKS_MAX = 60
/** The time for which a user retries. */
const GIVE_UP_MICROS: Micros = 120 * SECOND

const TICK_STEP = 1

/** The workload that a step names. */
interface Target {
  readonly resource?: WorkloadResource
  readonly namespace: string
  readonly deployment: string
}

/** A step for kubectl. Steps for etcdctl have separate processes (`etcdctl.ts`). */
export type KubectlStep = Exclude<WorkloadStep, EtcdStep>

export class Operator implements Machine {
  readonly #client: ApiClient
  readonly #runner: ScriptRunner
  readonly #steps: KubectlStep[] = []
  readonly #cordoned = new Set<string>()
  #stopped = false
  /** Known once there are steps. */
  #fleet: Fleet | undefined
  /** Steps begun and not yet finished. */
  running = 0
  /** All objects that the cluster begins with have been taken or refused. */
  booted = false
  /** Objects that the API has taken so far. */
  taken = 0
  /** All objects applied so far, in order, without those that the API rejected. */
  readonly asked: KubeObject[] = []
  readonly #applicant: Applicant
  readonly #edits: Edits

  constructor(options: {
    readonly servers: readonly ProcessId[]
    readonly streams: Streams
    readonly served?: ServedKinds
  }) {
    this.#applicant = {
      insist: (request) => this.#insist(request),
      isStopped: () => this.#stopped,
      served: options.served,
    }
    this.#edits = new Edits(this.#applicant)
    this.#client = new ApiClient({
      servers: options.servers,
      user: 'operator',
      streams: options.streams,
      qps: 1000,
      burst: 1000,
    })
    this.#runner = new ScriptRunner(this.#client)
  }

  /** The quiet phase: no further steps are begun, retries end, and then nodes that were cordoned take pods again. */
  stop(out: Out): void {
    this.#stopped = true
    if (this.running === 0) this.#uncordonAll(out)
  }

  #uncordonAll(out: Out): void {
    for (const node of this.#cordoned) {
      this.running++
      this.#runner.spawn(setCordon(node, false), () => this.running--, out)
    }
  }

  onStart(out: Out): void {
    this.#client.start(out)
  }

  /** Applies the objects in order, each until a server has taken or refused it. */
  boot(objects: readonly KubeObject[], out: Out): void {
    this.asked.push(...objects)
    this.#applyFrom(0, objects, out)
  }

  #applyFrom(place: number, objects: readonly KubeObject[], out: Out): void {
    const object = objects[place]
    if (object === undefined) {
      this.booted = true
      return
    }
    const next = (result: Applied | ScriptError, done: Out) => {
      const refusal = result instanceof ScriptError ? undefined : result.refusal
      if (refusal !== undefined)
        done.note({ type: 'object-refused', object, refusal } satisfies ObjectRefusedFact as ObjectRefusedFact)
      this.#applyFrom(place + 1, objects, done)
    }
    this.#runner.spawn(this.#applyFirst(object), next, out)
  }

  /** Waits until a quota is enforced: the cluster has had it for long when the next objects come. */
  *#applyFirst(object: KubeObject): Script<Applied> {
    const applied = yield* this.#apply(object)
    if (object.kind !== 'ResourceQuota' || applied.refusal !== undefined) return applied
    const { namespace = 'default', name } = object.metadata
    for (let look = 0; look < LOOKS_MAX && !this.#stopped; look++) {
      const answer = yield* this.#insist({ verb: 'get', resource: 'resourcequotas', namespace, name })
      const isCounted = (answer.body as ResourceQuota).status?.used !== undefined
      // API servers learn of it a moment later.
      yield* sleep(RETRY_MICROS)
      if (isCounted) break
    }
    return applied
  }

  /** Runs a script that is no step. It must not throw. */
  run<T>(script: Script<T>, done: (result: T) => void, out: Out): void {
    this.running++
    this.#runner.spawn(
      script,
      (result) => {
        this.running--
        done(result as T)
      },
      out,
    )
  }

  /** Carries out the steps, each at its moment. */
  schedule(steps: readonly KubectlStep[], fleet: Fleet, out: Out): void {
    this.#fleet = fleet
    for (const step of steps) {
      out.after(Math.max(0, step.atMicros - out.now), this, TICK_STEP, this.#steps.length)
      this.#steps.push(step)
    }
  }

  onMessage(from: ProcessId, message: Message, out: Out): void {
    this.#client.onMessage(from, message, out)
  }

  onDisconnect(peer: ProcessId, out: Out): void {
    this.#client.onDisconnect(peer, out)
  }

  onTimer(_kind: number, index: number, out: Out): void {
    const step = this.#steps[index]
    if (step === undefined || this.#stopped) return
    this.running++
    if (step.kind === 'apply') this.asked.push(step.object)
    out.note({ type: 'step-started', id: step.id, step, code: 0 } satisfies StepFact as StepFact)
    this.#runner.spawn(
      this.#perform(step),
      (result, done) => {
        this.running--
        const ended =
          result instanceof ScriptError ? { code: 0 } : typeof result === 'number' ? { code: result } : result
        done.note({ type: 'step-finished', id: step.id, step, ...ended } satisfies StepFact as StepFact)
        // The last step has ended, so no more cordons can follow.
        if (this.#stopped && this.running === 0) this.#uncordonAll(done)
      },
      out,
    )
  }

  #insist(request: ApiRequest): Script<ApiResponse> {
    return insist(request, this.#applicant.isStopped)
  }

  #apply(object: KubeObject): Script<Applied> {
    return this.#counted(object, applyObject(object, this.#applicant))
  }

  #applyUntilThere(object: KubeObject): Script<Applied> {
    const onWait = (isWaiting: boolean) => {
      this.running += isWaiting ? -1 : 1
    }
    return this.#counted(object, applyUntilThere(object, onWait))
  }

  *#counted(object: KubeObject, applying: Script<Applied>): Script<Applied> {
    const applied = yield* applying
    if (applied.code >= 200 && applied.code < 300) this.taken++
    if (applied.refusal !== undefined) this.asked.splice(this.asked.lastIndexOf(object), 1)
    return applied
  }

  #perform(step: KubectlStep): Script<number | Applied | UpgradeEnd> {
    const change = (target: Target, spec: unknown) => this.#change(target, { spec })
    return match<KubectlStep, Script<number | Applied | UpgradeEnd>>(step)
      .with({ kind: 'apply', untilThere: true }, ({ object }) => this.#applyUntilThere(object))
      .with({ kind: 'apply' }, ({ object }) => this.#apply(object))
      .with({ kind: 'scale' }, (scale) => this.#scale(scale))
      .with({ kind: 'pause-rollout' }, (pause) => change(pause, { paused: true }))
      .with({ kind: 'resume-rollout' }, (resume) => change(resume, { paused: null }))
      .with({ kind: 'restart-rollout' }, (restart) =>
        change(restart, {
          template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': restart.token } } },
        }),
      )
      .with({ kind: 'set-image' }, (setting) => this.#setTemplate(setting, setting.image))
      .with({ kind: 'rolling-update' }, (update) => rollingUpdate(update, this.#applicant))
      .with({ kind: 'canary' }, (canary) => runCanary(canary, this.#applicant))
      .with({ kind: 'rollback' }, (undo) => this.#setTemplate(undo))
      .with({ kind: 'delete-pod' }, (deletion) => this.#deletePod(deletion))
      .with({ kind: P.union('delete', 'delete-nth') }, (deletion) => this.#edits.delete(deletion))
      .with({ kind: P.union('patch', 'patch-nth') }, (edit) => this.#edits.patch(edit))
      .with({ kind: 'uncordon' }, ({ node }) => this.#cordon(node, false))
      .with({ kind: P.union('cordon', 'drain') }, (maintenance) => this.#takeOut(maintenance))
      .with({ kind: 'upgrade-nodes' }, (upgrade) => upgradeNodes(upgrade, this.#fleet as Fleet, this.#applicant))
      .exhaustive()
  }

  *#change({ resource = 'deployments', namespace, deployment: name }: Target, patch: unknown): Script<number> {
    return (yield* this.#insist({ verb: 'patch', resource: resource as Resource, namespace, name, patch })).code
  }

  /** Sets the image of the first container. Without an image, the workload gets back the template before this one. */
  *#setTemplate(
    { resource: given = 'deployments', namespace, deployment: name }: Target,
    image?: string,
  ): Script<number> {
    const resource = given as Resource
    for (;;) {
      const answer = yield* this.#insist({ verb: 'get', resource, namespace, name })
      if (answer.code !== 200) return answer.code
      const current = answer.body as Workload
      const template =
        image === undefined ? yield* previousTemplate(current, this.#applicant) : templateWithImage(current, image)
      if (typeof template === 'number') return template
      const object = { ...current, spec: { ...current.spec, template } }
      const updated = yield* this.#insist({ verb: 'update', resource, namespace, name, object })
      if (updated.code !== 409 || this.#stopped) return updated.code
    }
  }

  *#deletePod(step: Extract<WorkloadStep, { kind: 'delete-pod' }>): Script<number> {
    const owner = yield* this.#insist({
      verb: 'get',
      resource: (step.resource ?? 'deployments') as Resource,
      namespace: step.namespace,
      name: step.deployment,
    })
    if (owner.code !== 200) return owner.code
    const labelSelector = selectorOf(owner.body as Workload)
    const list = yield* this.#insist({ verb: 'list', resource: 'pods', namespace: step.namespace, labelSelector })
    if (list.code !== 200) return list.code
    const pods = [...(list.body as ObjectList<Pod>).items].sort((left, right) =>
      left.metadata.name < right.metadata.name ? -1 : 1,
    )
    const pod = pods[step.index % Math.max(1, pods.length)]
    if (pod === undefined) return 404
    return (yield* this.#insist({
      verb: 'delete',
      resource: 'pods',
      namespace: step.namespace,
      name: pod.metadata.name,
      options: { gracePeriodSeconds: step.gracePeriodSeconds },
    })).code
  }

  *#cordon(node: string, unschedulable: boolean): Script<number> {
    if (unschedulable) this.#cordoned.add(node)
    else this.#cordoned.delete(node)
    return (yield* this.#insist({
      verb: 'patch',
      resource: 'nodes',
      name: node,
      patch: { spec: { unschedulable: unschedulable || null } },
    })).code
  }

  *#takeOut(step: Extract<WorkloadStep, { kind: 'cordon' | 'drain' }>): Script<number> {
    const { node, undoAfterMicros } = step
    let code = yield* this.#cordon(node, true)
    if (code >= 300) return code
    if (step.kind === 'drain') {
      const { timeoutMicros = GIVE_UP_MICROS } = step
      code = yield* evictPods(node, this.#applicant, timeoutMicros)
      // Work on the node begins when kubectl drain has returned, which waits for the evicted pods.
      if (code === 200 && undoAfterMicros !== undefined) yield* awaitLeavers(node, this.#applicant, timeoutMicros)
    }
    if (undoAfterMicros === undefined) return code
    if (code === 200) yield* sleep(undoAfterMicros)
    yield* this.#cordon(node, false)
    return code
  }

  *#scale(step: Extract<WorkloadStep, { kind: 'scale' }>): Script<number> {
    const { resource = 'deployments', namespace, deployment: name, replicas, undoAfterMicros } = step
    if (undoAfterMicros === undefined) return yield* this.#change(step, { spec: { replicas } })
    const before = yield* this.#insist({ verb: 'get', resource: resource as Resource, namespace, name })
    const code = before.code === 200 ? yield* this.#change(step, { spec: { replicas } }) : before.code
    if (code !== 200) return code
    yield* sleep(undoAfterMicros)
    const { spec } = before.body as Workload & { readonly spec: { readonly replicas?: number } }
    return yield* this.#change(step, { spec: { replicas: spec.replicas ?? 1 } })
  }
}
