/**
 * Keeps one pod of a DaemonSet on each eligible node. Models kubernetes pkg/controller/daemon, v1.37. The arithmetic is in this
 * folder's other files; here is the reconcile, which waits. The scheduler binds the pods, each to the node that it is made for.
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
import type { Out } from '../../kernel/index.ts'
import { isEmptySelector } from '../../objects/base/validate-metadata.ts'
import {
  type ApiRequest,
  type CoreEvent,
  type DaemonSet,
  keyOf,
  type Node,
  type Pod,
  type Status,
} from '../../objects/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { claim } from '../owned/claim.ts'
import { Expectations, type Expected } from '../owned/expectations.ts'
import { OwnedHandler, OwnerHandler } from '../owned/handlers.ts'
import { OwnerQueue } from '../owned/owner-queue.ts'
import { WrittenVersions } from '../written.ts'
import { FailedPodsBackoff } from './backoff.ts'
import { Census } from './census.ts'
import { changesPod, NodeHandler, RevisionHandler } from './handlers.ts'
import { cleanUpHistory, constructHistory, type History, hashOf } from './history.ts'
import { type Changes, computeChanges, podsByNode } from './pods.ts'
import { computeRollingUpdate } from './rolling.ts'
import { computeDaemonSetStatus, isSameStatus, nextAvailableMicros } from './status.ts'
import { podFor } from './template.ts'

const NAME = 'daemonset'
const WORKERS = 2
/** Pods created, and pods deleted, at once at most. */
const BURST_REPLICAS = 250

const NO_CHANGES: Changes = { create: [], remove: [] }

/** One pass over a DaemonSet. */
interface Pass {
  readonly key: string
  readonly set: DaemonSet
  readonly nodes: readonly Node[]
  readonly history: History
  readonly hash: string
  /** The set's pods, until the pass waits for an answer: the cache may have changed then. */
  pods: readonly Pod[] | undefined
}

export class DaemonSetController implements Controller {
  readonly name = NAME
  readonly #expectations = new Expectations()
  readonly #context: ControllerContext
  readonly #loop: ControllerLoop
  readonly #backoff = new FailedPodsBackoff()
  /** By the set's key. */
  readonly #censuses = new Map<string, Census>()
  /** Undefined for a release that does not wait until its caches show its own writes. */
  readonly #written: WrittenVersions<DaemonSet> | undefined

  constructor(context: ControllerContext) {
    this.#context = context
    this.#loop = context.loop(NAME, WORKERS, (key, out) => this.#sync(key, out))
    const { pods, daemonsets: daemonSets, controllerrevisions: revisions, nodes } = context.informers
    this.#written = context.has('daemonset-waits-for-its-writes') ? new WrittenVersions(pods, daemonSets) : undefined
    const owners = new OwnerQueue(this.#loop, 'DaemonSet', daemonSets)
    daemonSets.addHandler(new OwnerHandler(this.#loop, (key) => this.#forget(key)))
    revisions.addHandler(new RevisionHandler(owners, context))
    pods.addHandler(new OwnedHandler(owners, context, changesPod, this.#expectations))
    nodes.addHandler(new NodeHandler(this.#loop, context))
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
    const { informers } = this.#context
    if (this.#written?.areVisible(key) === false)
      throw new ScriptError(`the caches do not show yet what was written for ${key}`)
    const set = informers.daemonsets.get(key)
    if (set === undefined) {
      this.#expectations.forget(key)
      this.#censuses.delete(key)
      return
    }
    if (set.metadata.deletionTimestamp !== undefined) return
    if (isEmptySelector(set.spec.selector)) {
      const message = 'This daemon set is selecting all pods. A non-empty selector is required.'
      this.#tell(set, 'Warning', 'SelectingAll', message)
      return
    }
    const nodes = [...informers.nodes.list()]
    const revisions = yield* claim(set, 'daemonsets', informers.controllerrevisions)
    const history = yield* constructHistory(set, revisions, () => this.#podsOf(key, set))
    const pass: Pass = { key, set, nodes, history, hash: hashOf(history.current), pods: undefined }
    if (!this.#isSatisfied(key, out)) {
      yield* this.#writeStatus(pass, false)
      return
    }
    let failure: ScriptError | undefined
    try {
      yield* this.#update(pass)
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error
      failure = error
    }
    yield* this.#writeStatus(pass, true)
    if (failure !== undefined) throw failure
  }

  /** True when all that was asked for has been seen, or the wait for it is given up. */
  #isSatisfied(key: string, out: Out): boolean {
    const isSatisfied = this.#expectations.satisfied(key, out.now)
    const expiresAt = this.#expectations.expiresAt(key)
    if (!isSatisfied && expiresAt !== undefined) this.#loop.enqueueAfter(key, expiresAt - out.now + 1, out)
    return this.#context.decisions.daemonSetMayAct(isSatisfied)
  }

  *#podsOf(key: string, set: DaemonSet): Script<readonly Pod[]> {
    return yield* claim(set, 'daemonsets', this.#context.informers.pods, {
      onAdopted: (pod) => this.#written?.note(key, pod),
    })
  }

  /** The set's pods, and what they make of its nodes. */
  *#see(pass: Pass): Script<{ readonly pods: readonly Pod[]; readonly census: Census }> {
    const { key, set, nodes, hash } = pass
    const census = this.#censuses.get(key) ?? new Census()
    this.#censuses.set(key, census)
    if (pass.pods !== undefined) return { pods: pass.pods, census }
    const owned = census.ownedBy(set, this.#context.informers.pods)
    const pods = owned ?? (yield* this.#podsOf(key, set))
    census.update(set, hash, nodes, pods)
    // Pods that were just adopted may not be in the cache yet.
    if (owned !== undefined) pass.pods = pods
    return { pods, census }
  }

  *#update(pass: Pass): Script {
    const { key, set, nodes, history, hash } = pass
    const { census } = yield* this.#see(pass)
    yield* this.#change(pass, this.#changesFor(pass, census))
    if (set.spec.updateStrategy?.type === 'RollingUpdate' && this.#expectations.satisfied(key, this.#context.out.now)) {
      const { pods } = yield* this.#see(pass)
      const { out, decisions } = this.#context
      const changes = census.hasOldPods()
        ? computeRollingUpdate(set, nodes, podsByNode(pods), hash, out.wall, decisions.daemonSetBounds)
        : NO_CHANGES
      if (changes === undefined) throw new ScriptError(`a pod of ${key} is on a node that is gone`)
      yield* this.#change(pass, changes)
    }
    const { pods } = yield* this.#see(pass)
    if (history.old.length > (set.spec.revisionHistoryLimit ?? 10)) pass.pods = undefined
    yield* cleanUpHistory(set, history.old, pods)
  }

  #changesFor({ key, set, hash }: Pass, census: Census): Changes {
    const { decisions, out } = this.#context
    const isReplaced = (pod: Pod, node: string): boolean => {
      const name = `${keyOf(pod)} on node ${node}`
      if (pod.status?.phase === 'Succeeded') {
        if (!decisions.daemonSetReplacesSucceeded()) return false
        this.#tell(set, 'Normal', 'SucceededDaemonPod', `Found succeeded daemon pod ${name}, will try to delete it`)
        return true
      }
      const place = `${set.metadata.uid}/${set.status?.observedGeneration ?? 0}/${node}`
      const waitMicros = this.#backoff.waiting(place, out.now)
      if (!decisions.daemonSetReplacesFailed(waitMicros !== undefined)) {
        this.#loop.enqueueAfter(key, waitMicros ?? 0, out)
        return false
      }
      this.#backoff.next(place, out.now)
      this.#tell(set, 'Warning', 'FailedDaemonPod', `Found failed daemon pod ${name}, will try to kill it`)
      return true
    }
    const { nodes, present } = census.unsettled()
    return computeChanges(set, nodes, present, hash, { isReplaced }, out.wall)
  }

  /** Creates and deletes pods, after noting the expectations for them. */
  *#change(pass: Pass, { create, remove }: Changes): Script {
    const places = create.slice(0, BURST_REPLICAS)
    const going = remove.slice(0, BURST_REPLICAS)
    if (places.length + going.length > 0) pass.pods = undefined
    this.#expectations.expect(pass.key, places.length, going.length, this.#context.out.now)
    const failures = [...(yield* this.#create(pass, places)), ...(yield* this.#delete(pass, going))]
    if (failures.length > 0) throw new ScriptError(failures.join('; '))
  }

  /** In batches of 1, 2, 4 ...: when one fails, the rest would too. */
  *#create({ key, set, hash }: Pass, places: readonly string[]): Script<readonly string[]> {
    const failures: string[] = []
    let next = 0
    for (let batch = 1; next < places.length && failures.length === 0; batch *= 2) {
      const some = places.slice(next, next + batch)
      next += some.length
      const answers = yield* all(some.map((node) => createRequest('pods', podFor(set, node, hash))))
      for (const answer of answers) {
        if (isSuccess(answer)) {
          const pod = answer.body as Pod
          this.#written?.note(key, pod)
          this.#context.note({ type: 'controller-created-pod', controller: 'DaemonSet', owner: key, pod: keyOf(pod) })
          this.#tell(set, 'Normal', 'SuccessfulCreate', `Created pod: ${pod.metadata.name}`)
          continue
        }
        const status = answer.body as Status
        // The DaemonSet goes with its namespace.
        if (status.details?.causes?.some(({ reason }) => reason === 'NamespaceTerminating')) continue
        const message = status.message ?? 'no answer'
        failures.push(message)
        this.#expectations.creationObserved(key)
        this.#tell(set, 'Warning', 'FailedCreate', `Error creating: ${message}`)
      }
    }
    this.#expectations.creationObserved(key, places.length - next)
    return failures
  }

  *#delete({ key, set }: Pass, pods: readonly Pod[]): Script<readonly string[]> {
    const failures: string[] = []
    const answers = yield* all(
      pods.map(
        ({ metadata: { namespace, name } }): ApiRequest => ({ verb: 'delete', resource: 'pods', namespace, name }),
      ),
    )
    for (const [index, answer] of answers.entries()) {
      const pod = pods[index] as Pod
      if (isSuccess(answer)) {
        this.#context.note({ type: 'controller-deleted-pod', controller: 'DaemonSet', owner: key, pod: keyOf(pod) })
        this.#tell(set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`)
        continue
      }
      this.#expectations.deletionObserved(key, keyOf(pod))
      if (answer.code === 404) continue
      const message = (answer.body as Status).message ?? 'no answer'
      failures.push(message)
      this.#tell(set, 'Warning', 'FailedDelete', `Error deleting: ${message}`)
    }
    return failures
  }

  /** `hasActed`: the pass has dealt with the set's present generation. */
  *#writeStatus(pass: Pass, hasActed: boolean): Script {
    const { key, set } = pass
    const { pods, census } = yield* this.#see(pass)
    const { out } = this.#context
    const status = computeDaemonSetStatus(set, census.counts, hasActed, out.wall)
    const next = nextAvailableMicros(set, pods, out.wall)
    if (next !== undefined) this.#loop.enqueueAfter(key, next, out)
    if (isSameStatus(set, status)) return
    const { namespace, name } = set.metadata
    let answer = yield* call(updateRequest('daemonsets', { ...set, status }, 'status'))
    if (!isSuccess(answer)) {
      // Tries once more on top of the live object; what else is in its status stays.
      const live = must(yield* get('daemonsets', namespace, name))
      answer = yield* call(updateRequest('daemonsets', { ...live, status: { ...live.status, ...status } }, 'status'))
    }
    const written = must(resultOf<DaemonSet>(answer))
    this.#written?.note(key, written)
  }

  #tell(set: DaemonSet, type: CoreEvent['type'], reason: string, message: string): void {
    this.#context.tell('daemonset-controller', set, type, reason, message)
  }
}
