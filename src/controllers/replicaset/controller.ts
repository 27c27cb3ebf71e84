/**
 * Keeps the number of pods that a ReplicaSet or ReplicationController specifies. Models kubernetes pkg/controller/replicaset,
 * v1.33. The cores are in this folder's other files; here is the reconcile, which waits.
 */
import {
  all,
  type ControllerLoop,
  call,
  createRequest,
  get,
  isSuccess,
  must,
  resultOf,
  type Script,
  ScriptError,
  updateRequest,
} from '../../client/index.ts'
import { invariant, type Out } from '../../kernel/index.ts'
import {
  type ApiRequest,
  type CoreEvent,
  isNamespaceTerminating,
  isPodActive,
  type KubeObject,
  keyOf,
  type Pod,
  type ReplicaSet,
  type Status,
} from '../../objects/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { BY_OWNER } from '../indexes.ts'
import { claim } from '../owned/claim.ts'
import { type Expected, TrackingExpectations } from '../owned/expectations.ts'
import { changesReadiness, OwnedHandler, OwnerHandler } from '../owned/handlers.ts'
import { OwnerQueue } from '../owned/owner-queue.ts'
import { controllerOf, controllerReference, orphanIndexValue } from '../owners.ts'
import { WrittenVersions } from '../written.ts'
import { REPLICA_SET_KIND, type SetCache, type SetKind } from './sets.ts'
import {
  computeReplicaSetStatus,
  type ReplicaFailure,
  type ReplicaSetStatus,
  replicaSetStatusOf,
  sameReplicaSetStatus,
} from './status.ts'
import { PodTally, talliesOf } from './tally.ts'

const WORKERS = 5
/** Pods created or deleted in one sync at most. */
const BURST_REPLICAS = 500
const NO_PODS = new PodTally()
const NONE: readonly Pod[] = Object.freeze([])

export class ReplicaSetController implements Controller {
  readonly name: string
  readonly #kind: SetKind
  readonly #sets: SetCache
  readonly #expectations = new TrackingExpectations()
  readonly #context: ControllerContext
  readonly #loop: ControllerLoop
  readonly #tallyOf: (owner: string) => PodTally | undefined
  readonly #countsTerminating: boolean
  /** Undefined for a release that does not wait until its caches show its own writes. */
  readonly #written: WrittenVersions<ReplicaSet> | undefined

  constructor(context: ControllerContext, kind: SetKind = REPLICA_SET_KIND) {
    this.#context = context
    this.name = kind.name
    this.#kind = kind
    this.#sets = kind.cacheIn(context)
    this.#loop = context.loop(kind.name, WORKERS, (key, out) => this.#sync(key, out))
    const { pods, replicasets: replicaSets } = context.informers
    this.#tallyOf = talliesOf(pods)
    this.#countsTerminating = kind.reportsTerminating && context.has('terminating-pods-counted')
    this.#written =
      kind.waitsForWrites && context.has('replicaset-waits-for-its-writes')
        ? new WrittenVersions(pods, replicaSets)
        : undefined
    const owners = new OwnerQueue(this.#loop, kind.kind, this.#sets)
    this.#sets.addHandler(new OwnerHandler(this.#loop, (key) => this.#forget(key)))
    pods.addHandler(new OwnedHandler(owners, context, changesReadiness, this.#expectations))
  }

  start(out: Out): void {
    this.#loop.start(out)
  }

  stop(out: Out): void {
    this.#loop.stop(out)
  }

  expected(): readonly Expected[] {
    return this.#expectations.outstanding(this.name)
  }

  #forget(key: string): void {
    this.#expectations.forget(key)
    this.#written?.forget(key)
  }

  *#sync(key: string, out: Out): Script {
    const { informers, decisions } = this.#context
    if (this.#written?.areVisible(key) === false)
      throw new ScriptError(`the caches do not show yet what was written for ${key}`)
    const set = this.#sets.get(key)
    if (set === undefined) {
      this.#expectations.forget(key)
      return
    }
    const mayAct = decisions.replicaSetMayAct(this.#expectations.satisfied(key, out.now))
    const expiresAt = this.#expectations.expiresAt(key)
    if (!mayAct && expiresAt !== undefined) this.#loop.enqueueAfter(key, expiresAt - out.now + 1, out)
    const manages = mayAct && set.metadata.deletionTimestamp === undefined
    const orphans = informers.pods.byIndex(BY_OWNER, orphanIndexValue(set.metadata.namespace)).filter(isPodActive)
    const tally = this.#tallyOf(set.metadata.uid as string) ?? NO_PODS
    const terminating = this.#countsTerminating ? tally.terminatingOf(set) : undefined
    const counts = orphans.length > 0 ? undefined : tally.countsFor(set)
    if (counts !== undefined && !(manages && counts.replicas > (set.spec.replicas ?? 1))) {
      const failure = manages ? yield* this.#manage(key, set, counts.replicas, NONE) : undefined
      yield* this.#writeStatus(
        set,
        replicaSetStatusOf(set, counts, failure, this.#context.out.wall, terminating),
        failure,
      )
      return
    }
    const pods = yield* claim(set, this.#kind.resource, informers.pods, {
      counts: isPodActive,
      onAdopted: (pod) => this.#written?.note(key, pod),
    })
    const failure = manages ? yield* this.#manage(key, set, pods.length, pods) : undefined
    const { wall } = this.#context.out
    const { status, nextAvailableMicros } = computeReplicaSetStatus(set, pods, failure, wall, terminating)
    if (nextAvailableMicros !== undefined) this.#loop.enqueueAfter(key, nextAvailableMicros, this.#context.out)
    yield* this.#writeStatus(set, status, failure)
  }

  /**
   * Creates missing pods or deletes surplus ones, after noting the expectations for them. `pods` are the `present` ones; they are
   * only read when there are too many.
   */
  *#manage(key: string, set: ReplicaSet, present: number, pods: readonly Pod[]): Script<ReplicaFailure | undefined> {
    const { decisions, informers } = this.#context
    const surplus = present - (set.spec.replicas ?? 1)
    if (surplus === 0) return undefined
    const count = Math.min(Math.abs(surplus), BURST_REPLICAS)
    const out = this.#context.out
    if (surplus < 0) {
      this.#expectations.expect(key, count, 0, out.now)
      return yield* this.#create(key, set, count)
    }
    const owner = controllerOf(set)
    const related: Pod[] = []
    if (owner === undefined) related.push(...(this.#kind.ranksByNode ? pods : NONE))
    else {
      for (const sibling of this.#sets.byIndex(BY_OWNER, owner.uid)) {
        related.push(...informers.pods.byIndex(BY_OWNER, sibling.metadata.uid as string))
      }
    }
    const going = decisions.replicaSetPodsToDelete(pods, related, count, out.wall)
    invariant(going.length === count, 'controllers: as many pods go as are too many', {
      key,
      count,
      going: going.length,
    })
    this.#expectations.expectDeletions(key, going.map(keyOf), out.now)
    return yield* this.#delete(key, set, going)
  }

  /** In batches of 1, 2, 4 ...: when the first fails, the rest would too. */
  *#create(key: string, set: ReplicaSet, count: number): Script<ReplicaFailure | undefined> {
    const request = createRequest('pods', podOf(set))
    let left = count
    let batch = 1
    while (left > 0) {
      const answers = yield* all(new Array<ApiRequest>(Math.min(batch, left)).fill(request))
      let failure: string | undefined
      for (const answer of answers) {
        if (isSuccess(answer)) {
          this.#written?.note(key, answer.body as Pod)
          this.#noteChange('controller-created-pod', key, keyOf(answer.body as Pod))
          this.#tell(set, 'Normal', 'SuccessfulCreate', `Created pod: ${(answer.body as Pod).metadata.name}`)
        } else {
          this.#expectations.creationObserved(key)
          if (!isNamespaceTerminating(answer.body as Status)) failure ??= (answer.body as Status).message ?? 'no answer'
        }
      }
      left -= answers.length
      batch *= 2
      if (failure !== undefined) {
        for (let i = 0; i < left; i++) this.#expectations.creationObserved(key)
        this.#tell(set, 'Warning', 'FailedCreate', `Error creating: ${failure}`)
        return { reason: 'FailedCreate', message: failure }
      }
    }
    return undefined
  }

  *#delete(key: string, set: ReplicaSet, pods: readonly Pod[]): Script<ReplicaFailure | undefined> {
    const answers = yield* all(
      pods.map((pod): ApiRequest => {
        const { namespace, name, uid } = pod.metadata
        return { verb: 'delete', resource: 'pods', namespace, name, options: { preconditions: { uid } } }
      }),
    )
    let failure: string | undefined
    answers.forEach((answer, index) => {
      const podKey = keyOf(pods[index] as Pod)
      if (isSuccess(answer)) {
        this.#noteChange('controller-deleted-pod', key, podKey)
        this.#tell(set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${(pods[index] as Pod).metadata.name}`)
        return
      }
      this.#expectations.deletionObserved(key, podKey)
      if (answer.code !== 404) failure ??= (answer.body as Status).message ?? 'no answer'
    })
    return failure === undefined ? undefined : { reason: 'FailedDelete', message: failure }
  }

  /** Writes the status if it changed, then fails if the pods could not be made or deleted. */
  *#writeStatus(set: ReplicaSet, status: ReplicaSetStatus, failure: ReplicaFailure | undefined): Script {
    if (!sameReplicaSetStatus(set.status, status)) yield* this.#putStatus(set, status)
    if (failure !== undefined) throw new ScriptError(failure.message)
  }

  *#putStatus(set: ReplicaSet, status: ReplicaSetStatus): Script {
    const { resource } = this.#kind
    const put = (onto: KubeObject) => call(updateRequest(resource, { ...onto, status } as KubeObject, 'status'))
    let result = resultOf<KubeObject>(yield* put(this.#kind.written(set)))
    if (!result.ok && result.code === 409) {
      // Tries once more on top of the live object, as upstream; no other client writes this status.
      const live = yield* get(resource, set.metadata.namespace, set.metadata.name)
      if (!live.ok || live.value.metadata.uid !== set.metadata.uid) return
      result = resultOf<KubeObject>(yield* put(live.value))
    }
    if (result.ok) this.#written?.note(keyOf(set), result.value as ReplicaSet)
    else if (result.code !== 404) must(result)
  }

  #tell(set: ReplicaSet, type: CoreEvent['type'], reason: string, message: string): void {
    this.#context.tell(this.#kind.component, set, type, reason, message)
  }

  #noteChange(type: 'controller-created-pod' | 'controller-deleted-pod', owner: string, pod: string): void {
    this.#context.note({ type, controller: this.#kind.kind, owner, pod })
  }
}

/** The pod to create: the template, named after the set, owned by it. Its spec is the template's own, shared. */
function podOf(set: ReplicaSet): Pod {
  const { metadata, spec } = set.spec.template
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: '',
      generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace,
      labels: metadata?.labels,
      annotations: metadata?.annotations,
      finalizers: metadata?.finalizers,
      ownerReferences: [controllerReference(set)],
    },
    spec,
  }
}
