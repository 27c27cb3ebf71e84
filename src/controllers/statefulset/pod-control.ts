/**
 * Creates, repairs and deletes the pods of StatefulSets, with their claims. Models kubernetes pkg/controller/statefulset
 * stateful_pod_control.go, v1.33 to v1.37.
 */
import {
  all,
  createRequest,
  isSuccess,
  type Result,
  resultOf,
  type Script,
  ScriptError,
  update,
} from '../../client/index.ts'
import {
  type ApiRequest,
  type ApiResponse,
  keyOf,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
  type Status,
} from '../../objects/index.ts'
import { GROWING_WAITS, retryOnConflict } from '../conflicts.ts'
import type { ControllerContext } from '../context.ts'
import { claimsOf, hasOtherController, isOwned, keyIn, withOwner } from './claims.ts'
import type { Action } from './plan.ts'
import { hasIdentity, withIdentityOf } from './pods.ts'

const EXISTS = 'AlreadyExists'

type Sent = Extract<Action, { readonly verb: 'create' | 'delete' }>

export class PodControl {
  readonly #context: ControllerContext
  readonly #onWritten: (set: string, written: Pod | PersistentVolumeClaim) => void

  constructor(context: ControllerContext, onWritten: (set: string, written: Pod | PersistentVolumeClaim) => void) {
    this.#context = context
    this.#onWritten = onWritten
  }

  /** Returns the first error, after all actions have ended. */
  *perform(set: StatefulSet, actions: readonly Action[]): Script<ScriptError | undefined> {
    const errors: ScriptError[] = []
    const claiming = actions.filter(({ verb }) => verb === 'create' || verb === 'claim')
    const without = yield* this.#makeClaims(
      set,
      claiming.map(({ pod }) => pod),
    )
    for (const { verb, pod } of claiming) {
      const failure = without.get(pod)
      if (failure === undefined) continue
      if (verb === 'create') this.#tell(set, 'create', pod, failure)
      errors.push(new ScriptError(failure))
    }
    const sent = actions.filter(
      (action): action is Sent => (action.verb === 'create' || action.verb === 'delete') && !without.has(action.pod),
    )
    const answers = yield* all(sent.map(requestFor))
    const made = new Set<Pod>()
    for (const [index, action] of sent.entries()) {
      const answer = answers[index] as ApiResponse
      const error = this.#conclude(set, action, answer)
      if (error !== undefined) errors.push(error)
      if (action.verb === 'create' && !isTaken(answer)) made.add(action.pod)
    }
    for (const { verb, pod } of actions) {
      const isOwning = verb === 'own' || (verb === 'claim' && !without.has(pod)) || made.has(pod)
      const error =
        verb === 'repair' ? yield* this.#repair(set, pod) : isOwning ? yield* this.#own(set, pod) : undefined
      if (error !== undefined) errors.push(error)
    }
    return errors[0]
  }

  /** The reasons why pods cannot have all their claims. */
  *#makeClaims(set: StatefulSet, pods: readonly Pod[]): Script<ReadonlyMap<Pod, string>> {
    const failures = new Map<Pod, string[]>()
    const fail = (pod: Pod, why: string) => failures.set(pod, [...(failures.get(pod) ?? []), why])
    const missing: { readonly pod: Pod; readonly claim: PersistentVolumeClaim }[] = []
    for (const pod of pods) {
      for (const claim of claimsOf(set, pod)) {
        const present = this.#read(set, claim)
        if (present === undefined) missing.push({ pod, claim })
        else if (present.metadata.deletionTimestamp !== undefined)
          fail(pod, `pvc ${claim.metadata.name} is being deleted`)
      }
    }
    const answers = yield* all(missing.map(({ claim }) => createRequest('persistentvolumeclaims', claim)))
    for (const [index, { pod, claim }] of missing.entries()) {
      const result = resultOf<PersistentVolumeClaim>(answers[index] as ApiResponse)
      const { name } = claim.metadata
      if (result.ok) this.#onWritten(keyOf(set), result.value)
      else fail(pod, `failed to create PVC ${name}: ${result.message}`)
      if (result.ok || result.reason !== EXISTS)
        this.#tellOfClaim(set, pod, name, result.ok ? undefined : result.message)
    }
    return new Map([...failures].map(([pod, whys]) => [pod, whys.length === 1 ? whys[0]! : `[${whys.join(', ')}]`]))
  }

  #read(set: StatefulSet, { metadata }: PersistentVolumeClaim): PersistentVolumeClaim | undefined {
    return this.#context.informers.persistentvolumeclaims?.get(keyIn(set, metadata.name))
  }

  /** Has each claim deleted with whom the set's policy says. Claims that the cache does not show yet have their turn later. */
  *#own(set: StatefulSet, pod: Pod): Script<ScriptError | undefined> {
    for (const wanted of claimsOf(set, pod)) {
      const claim = this.#read(set, wanted)
      if (claim === undefined) continue
      const { name } = claim.metadata
      if (hasOtherController(claim, set, pod)) {
        const message = `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`
        this.#context.tell('statefulset-controller', set, 'Warning', 'ConflictingController', message)
      }
      if (isOwned(claim, set, pod)) continue
      const result = yield* update('persistentvolumeclaims', withOwner(claim, set, pod))
      if (!result.ok) {
        const message = `could not update claim ${name} for delete policy ownerRefs: ${result.message}`
        this.#tell(set, 'update', pod, message)
        return new ScriptError(message, result)
      }
      this.#onWritten(keyOf(set), result.value)
    }
    return undefined
  }

  #conclude(set: StatefulSet, { verb, pod }: Sent, answer: ApiResponse): ScriptError | undefined {
    const isDone = isSuccess(answer) || (verb === 'delete' && answer.code === 404)
    const { message = 'no answer' } = isDone ? {} : (answer.body as Status)
    if (isDone) {
      const [key, podKey] = [keyOf(set), keyOf(pod)]
      if (verb === 'create') this.#onWritten(key, answer.body as Pod)
      const type = verb === 'create' ? 'controller-created-pod' : 'controller-deleted-pod'
      this.#context.note({ type, controller: 'StatefulSet', owner: key, pod: podKey })
    }
    // The cache does not show the pod yet, or the one before has not gone.
    if (!isTaken(answer)) this.#tell(set, verb, pod, isDone ? undefined : message)
    return isDone ? undefined : new ScriptError(message)
  }

  /** Gives a pod the labels and volumes of its ordinal, and its claims their owners. */
  *#repair(set: StatefulSet, pod: Pod): Script<ScriptError | undefined> {
    const { pods } = this.#context.informers
    const failure = hasIdentity(set, pod) ? undefined : (yield* this.#makeClaims(set, [pod])).get(pod)
    if (failure !== undefined) {
      this.#tell(set, 'update', pod, failure)
      return new ScriptError(failure)
    }
    const error = yield* this.#own(set, pod)
    if (error !== undefined) return error
    let isFirst = true
    const result = yield* retryOnConflict(GROWING_WAITS, function* (): Script<Result<Pod>> {
      const present = pods.get(keyOf(pod)) ?? pod
      if (!isFirst && hasIdentity(set, present)) return { ok: true, value: present }
      isFirst = false
      return yield* update('pods', withIdentityOf(set, present))
    })
    if (result.ok) this.#onWritten(keyOf(set), result.value)
    this.#tell(set, 'update', pod, result.ok ? undefined : result.message)
    return result.ok ? undefined : new ScriptError(result.message, result)
  }

  #tell(set: StatefulSet, verb: 'create' | 'delete' | 'update', { metadata }: Pod, failure: string | undefined): void {
    const title = `${verb.charAt(0).toUpperCase()}${verb.slice(1)}`
    const what = `${verb} Pod ${metadata.name} in StatefulSet ${set.metadata.name}`
    const by = 'statefulset-controller'
    if (failure === undefined) this.#context.tell(by, set, 'Normal', `Successful${title}`, `${what} successful`)
    else this.#context.tell(by, set, 'Warning', `Failed${title}`, `${what} failed error: ${failure}`)
  }

  #tellOfClaim(set: StatefulSet, { metadata: pod }: Pod, claim: string, failure: string | undefined): void {
    const [by, of] = ['statefulset-controller', `Pod ${pod.name} in StatefulSet ${set.metadata.name}`]
    if (failure === undefined)
      this.#context.tell(by, set, 'Normal', 'SuccessfulCreate', `create Claim ${claim} ${of} success`)
    else
      this.#context.tell(by, set, 'Warning', 'FailedCreate', `create Claim ${claim} for ${of} failed error: ${failure}`)
  }
}

function isTaken(answer: ApiResponse): boolean {
  return !isSuccess(answer) && (answer.body as Status).reason === EXISTS
}

/** Like upstream without the uid: a cache that lags behind can have the pod deleted that took the name meanwhile. */
function requestFor({ verb, pod }: Sent): ApiRequest {
  const { namespace, name } = pod.metadata
  return verb === 'create' ? createRequest('pods', pod) : { verb: 'delete', resource: 'pods', namespace, name }
}
