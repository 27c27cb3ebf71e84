/**
 * Preemption for pods that found no node: decides whether one may preempt, nominates it for a node, and deletes the victims there
 * with their grace period. Models kubernetes pkg/scheduler/framework/preemption (with SchedulerAsyncPreemption) and
 * plugins/defaultpreemption, v1.33. A victim is deleted by its uid, so that its successor of the same name stays.
 */
import { type ApiClient, type EventRecorder, isSuccess, type ReplyReceiver } from '../client/index.ts'
import type { Out } from '../kernel/machine.ts'
import { addressOf, type Rand } from '../kernel/random.ts'
import { hasChange } from '../objects/base/releases.ts'
import {
  type ApiRequest,
  type ApiResponse,
  findCondition,
  isPodActive,
  type Pod,
  type PodDisruptionBudget,
  timestamp,
  withCondition,
} from '../objects/index.ts'
import { type Algorithm, fitError } from './algorithm.ts'
import type { PodsPreemptedFact } from './facts.ts'
import type { Fitting } from './fitting.ts'
import { namedNodes } from './named-nodes.ts'
import type { NodeInfo } from './node-info.ts'
import type { Nominations } from './nominations.ts'
import type { CompleteSchedulerOptions } from './options.ts'
import { type PodInfo, podId } from './pod-info.ts'
import { findVictims, isOutOfQuestion, NO_HELP, type PreemptionInput, type Victims } from './preemption.ts'
import type { Snapshot } from './snapshot.ts'
import type { VolumeFilter } from './volumes/filter.ts'

/** `victims` are to go, or `message` says why there are none. Without `keepsNomination` a former nomination ends. */
export type Preemption =
  | { readonly victims: Victims; readonly message: undefined }
  | { readonly victims: undefined; readonly message: string; readonly keepsNomination: boolean }

export interface PreemptorSources {
  readonly client: ApiClient
  readonly recorder: EventRecorder | undefined
  readonly rand: Rand
  readonly nominations: Nominations
  pod(key: string): Pod | undefined
  budgets(): readonly PodDisruptionBudget[]
  /** The pod should be tried again soon. */
  retry(id: string, out: Out): void
}

interface Removal {
  readonly preemptor: PodInfo
  victim: Pod
}

const MARK = 0
const READ = 1
const DELETE = 2
const STEPS = 3
const REASON = 'PreemptionByScheduler'

export class Preemptor implements ReplyReceiver {
  readonly #options: CompleteSchedulerOptions
  readonly #sources: PreemptorSources
  readonly #removals = new Map<number, Removal>()
  /** By uid of the preemptor: the victims that it waits for. */
  readonly #victims = new Map<string, readonly PodInfo[]>()
  #last = 0

  constructor(options: CompleteSchedulerOptions, sources: PreemptorSources) {
    this.#options = options
    this.#sources = sources
  }

  /** Chooses victims for a pod that fits nowhere. */
  find(pod: PodInfo, attempt: number, snapshot: Snapshot, algorithm: Algorithm, volumes?: VolumeFilter): Preemption {
    const { rand } = this.#sources
    const looksAtDevices = hasChange(this.#options.release, 'device-claims-are-looked-at')
    const refused = (reason: string, keepsNomination: boolean): Preemption => ({
      victims: undefined,
      message: `${looksAtDevices ? 'no new claims to deallocate, ' : ''}preemption: ${reason}`,
      keepsNomination,
    })
    const isRefusedEverywhere = volumes?.refusal !== undefined || namedNodes(pod)?.size === 0
    // The plugin for devices misses the notes that it would have made in a later step, and fails.
    if (isRefusedEverywhere && looksAtDevices)
      return { victims: undefined, message: 'not found', keepsNomination: true }
    if (pod.pod.spec.preemptionPolicy === 'Never') return refused('not eligible due to preemptionPolicy=Never.', true)
    const { length } = snapshot.nodes
    if (isRefusedEverywhere) return refused(fitError(length, new Map([[NO_HELP, length]])), false)
    const fitting = algorithm.fittingOf(pod, snapshot, volumes)
    if (this.#waitsForVictims(fitting))
      return refused('not eligible due to a terminating pod on the nominated node.', true)
    const input: PreemptionInput = {
      budgets: this.#sources.budgets(),
      current: (info) => this.#current(info),
      draw: (nodes) => rand.intAt(0, nodes - 1, addressOf(pod.key), attempt),
      decisions: this.#options.decisions,
    }
    const found = findVictims(fitting, input)
    if ('pods' in found) return { victims: found, message: undefined }
    return refused(fitError(length, found), false)
  }

  /** Nominates the pod and begins to delete the victims. Pods of lower priority lose their nomination for that node. */
  carryOut(pod: PodInfo, { node, pods, violations }: Victims, out: Out): void {
    const { nominations, retry } = this.#sources
    const fact: PodsPreemptedFact = {
      type: 'pods-preempted',
      pod: pod.key,
      node,
      victims: pods.map(({ key }) => key),
      violations,
      scheduler: this.#options.name,
    }
    out.note(fact)
    for (const other of nominations.on(node)) {
      if (other.priority >= pod.priority) continue
      nominations.delete(other.id)
      this.#call(statusPatch(other.pod, { nominatedNodeName: null }), -1, out)
      retry(other.id, out)
    }
    nominations.set(pod, node)
    this.#victims.set(pod.id, pods)
    for (const info of pods) {
      const victim = this.#current(info)
      if (victim.metadata.deletionTimestamp !== undefined) continue
      const number = ++this.#last
      this.#removals.set(number, { preemptor: pod, victim })
      this.#mark(number, out)
    }
  }

  /** True while a victim of the pod has neither ended nor is being deleted: the pod would look for other victims. */
  isBusyFor(id: string): boolean {
    const victims = this.#victims.get(id)
    if (victims === undefined) return false
    const left = victims.some((victim) => {
      const pod = this.#sources.pod(victim.key)
      return pod !== undefined && podId(pod) === victim.id && isPodActive(pod)
    })
    if (!left) this.#victims.delete(id)
    return left
  }

  clear(): void {
    this.#removals.clear()
    this.#victims.clear()
  }

  onReply(tag: number, response: ApiResponse, out: Out): void {
    const number = Math.floor(tag / STEPS)
    const removal = this.#removals.get(number)
    if (removal === undefined) return
    const step = tag % STEPS
    const { code } = response
    if (code === 404) this.#removals.delete(number)
    else if (step === MARK && code === 409) this.#call(readRequest(removal.victim), number * STEPS + READ, out)
    else if (!isSuccess(response)) this.#fail(number, removal, out)
    else if (step === MARK) this.#call(deletion(removal.victim), number * STEPS + DELETE, out)
    else if (step === READ) {
      const { victim } = removal
      removal.victim = response.body as Pod
      if (podId(removal.victim) === podId(victim)) this.#mark(number, out)
      else this.#removals.delete(number)
    } else this.#end(number, removal, out)
  }

  /** Gives the victim the condition by which others see why it goes. */
  #mark(number: number, out: Out): void {
    const { victim, preemptor } = this.#removals.get(number) as Removal
    const message = `${preemptor.pod.spec.schedulerName}: preempting to accommodate a higher priority pod`
    const condition = { type: 'DisruptionTarget', status: 'True', reason: REASON, message } as const
    const conditions = withCondition(victim.status?.conditions, condition, timestamp(out.wall))
    this.#call(statusPatch(victim, { conditions }, victim.metadata.resourceVersion), number * STEPS + MARK, out)
  }

  #end(number: number, { victim, preemptor }: Removal, out: Out): void {
    this.#removals.delete(number)
    const message = `Preempted by pod ${preemptor.id} on node ${victim.spec.nodeName}`
    this.#sources.recorder?.record(victim, 'Normal', 'Preempted', message, out)
  }

  /** The preemptor looks for another node. */
  #fail(number: number, { preemptor }: Removal, out: Out): void {
    this.#removals.delete(number)
    this.#victims.delete(preemptor.id)
    this.#sources.retry(preemptor.id, out)
  }

  #call(request: ApiRequest, tag: number, out: Out): void {
    this.#sources.client.call(request, this, tag, out)
  }

  #current(info: PodInfo): Pod {
    const pod = this.#sources.pod(info.key)
    return pod !== undefined && podId(pod) === info.id ? pod : info.pod
  }

  /** True while pods that were preempted leave the pod's node, as long as that node can still take the pod. */
  #waitsForVictims(fitting: Fitting): boolean {
    const { pod, snapshot } = fitting
    const position = snapshot.positionOf(this.#sources.nominations.nodeOf(pod.id) ?? '')
    if (position === undefined) return false
    const node = snapshot.nodes[position] as NodeInfo
    return this.#isEmptying(node, pod) && !isOutOfQuestion(fitting, node, position)
  }

  /** True while pods that were preempted leave the node. */
  #isEmptying(node: NodeInfo, pod: PodInfo): boolean {
    return node.pods.some((other) => {
      if (other.priority >= pod.priority) return false
      const { metadata, status } = this.#current(other)
      const target = findCondition(status?.conditions, 'DisruptionTarget')
      return metadata.deletionTimestamp !== undefined && target?.status === 'True' && target.reason === REASON
    })
  }
}

function statusPatch({ metadata }: Pod, status: object, resourceVersion?: string): ApiRequest {
  const { namespace, name } = metadata
  const patch = resourceVersion === undefined ? { status } : { metadata: { resourceVersion }, status }
  return { verb: 'patch', resource: 'pods', namespace, name, subresource: 'status', patch }
}

function readRequest({ metadata: { namespace, name } }: Pod): ApiRequest {
  return { verb: 'get', resource: 'pods', namespace, name }
}

function deletion({ metadata: { namespace, name, uid } }: Pod): ApiRequest {
  return { verb: 'delete', resource: 'pods', namespace, name, options: { preconditions: { uid } } }
}
