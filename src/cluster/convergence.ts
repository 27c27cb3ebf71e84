/**
 * Has the cluster reached what its objects ask for? A list of what is still missing, straight from the stored objects and
 * the nodes' own state: empty means converged. This is the goal of "eventually stable reconciliation" (Anvil's ESR), not a
 * model of any controller: it asks only for the end state.
 */
import type { Informer } from '../client/index.ts'
import {
  type AnyKind,
  type Endpoint,
  type EndpointSlice,
  isKeptForItsCount,
  isPodReady,
  isPodTerminal,
  type Job,
  type KubeObject,
  keyOf,
  outlivesItsNode,
  type Pod,
  RESOURCES,
  type Resource,
  type RestView,
} from '../objects/index.ts'
import { heldByClaims, heldByLostPods } from './held.ts'
import type { Truth } from './truth.ts'

/**
 * Describes everything that is not yet as the objects ask. Costs O(objects); meant for about once a virtual second. A node that
 * is lost for good must become NotReady, and its pods must be marked for deletion, but for those that tolerate its loss. They never
 * go away, since no kubelet can stop their containers.
 */
export function unconverged(truth: Truth, isLost: (node: string) => boolean = () => false): string[] {
  const missing: string[] = []
  for (const node of truth.list('nodes')) {
    const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready')
    const { name } = node.metadata
    if (isLost(name)) {
      if (ready?.status === 'True') missing.push(`node ${name} is lost and still called Ready`)
    } else if (ready?.status !== 'True') missing.push(`node ${name} is not Ready`)
  }
  const dying = heldByLostPods(truth, isLost)
  for (const namespace of truth.list('namespaces')) {
    if (namespace.metadata.deletionTimestamp !== undefined && !dying.has(namespace.metadata.name))
      missing.push(`namespace ${namespace.metadata.name} is still terminating`)
  }
  const pods = [...truth.list('pods')]
  for (const pod of pods) {
    const isDeleted = pod.metadata.deletionTimestamp !== undefined
    if (isLost(pod.spec.nodeName ?? '')) {
      if (!isDeleted && !isPodTerminal(pod) && !outlivesItsNode(pod))
        missing.push(`pod ${keyOf(pod)} is left on ${pod.spec.nodeName}, which is lost`)
    } else if (isDeleted && !isKeptForItsCount(jobOf(truth, pod), pod))
      missing.push(`pod ${keyOf(pod)} is still terminating`)
  }
  const view = new TruthView(truth, isLost)
  const held = heldByClaims(truth)
  for (const kind of WORKLOADS)
    for (const object of truth.list(kind.resource)) {
      const { uid = '', deletionTimestamp } = object.metadata
      if (held.has(uid) || (deletionTimestamp !== undefined && dying.has(uid))) continue
      missing.push(...(kind.gaps?.(object, view) ?? []))
    }
  endpointGaps(truth, pods, missing)
  return missing
}

function jobOf(truth: Truth, { metadata }: Pod): Job | undefined {
  const owner = metadata.ownerReferences?.find(({ kind, controller }) => kind === 'Job' && controller === true)
  return owner && truth.get('jobs', `${metadata.namespace}/${owner.name}`)
}

/** Kinds that say themselves when they are at rest: the dependents before their owners. */
const WORKLOADS = (Object.values(RESOURCES) as readonly AnyKind[]).filter(({ gaps }) => gaps !== undefined).toReversed()

/** The stored objects, grouped by their controllers when that is needed first. */
class TruthView implements RestView {
  readonly #truth: Truth
  readonly #owned = new Map<string, Map<string, KubeObject[]>>()
  readonly isLost: (node: string) => boolean

  constructor(truth: Truth, isLost: (node: string) => boolean) {
    this.#truth = truth
    this.isLost = isLost
  }

  get(resource: string, key: string): KubeObject | undefined {
    return this.#truth.get(resource as Resource, key)
  }

  list(resource: string): Iterable<KubeObject> {
    return this.#truth.list(resource as Resource)
  }

  owned(resource: string, uid = ''): readonly KubeObject[] {
    let groups = this.#owned.get(resource)
    if (groups === undefined) {
      groups = groupByController(this.list(resource))
      this.#owned.set(resource, groups)
    }
    return groups.get(uid) ?? []
  }
}

function groupByController(objects: Iterable<KubeObject>): Map<string, KubeObject[]> {
  const groups = new Map<string, KubeObject[]>()
  for (const object of objects) {
    const owner = object.metadata.ownerReferences?.find((reference) => reference.controller === true)
    if (owner === undefined) continue
    const group = groups.get(owner.uid)
    if (group === undefined) groups.set(owner.uid, [object])
    else group.push(object)
  }
  return groups
}

/** A pod that finishes while it is not ready does not wake the controller, and stays in the slices until something else does. */
export function isLeftOver(
  truth: Truth,
  { targetRef, conditions }: Pick<Endpoint, 'targetRef' | 'conditions'>,
): boolean {
  const pod = truth.get('pods', `${targetRef?.namespace}/${targetRef?.name}`)
  return pod !== undefined && isPodTerminal(pod) && conditions?.serving !== true
}

/** Each service's ready endpoints are exactly the addresses of its ready pods. */
function endpointGaps(truth: Truth, pods: readonly Pod[], missing: string[]): void {
  const slicesByService = new Map<string, EndpointSlice[]>()
  for (const slice of truth.list('endpointslices')) {
    const key = `${slice.metadata.namespace}/${slice.metadata.labels?.['kubernetes.io/service-name'] ?? ''}`
    const slices = slicesByService.get(key)
    if (slices === undefined) slicesByService.set(key, [slice])
    else slices.push(slice)
  }
  for (const service of truth.list('services')) {
    const selector = service.spec.selector
    if (selector === undefined || service.metadata.deletionTimestamp !== undefined) continue
    const labels = Object.entries(selector)
    const wanted = new Set<string>()
    for (const pod of pods) {
      if (pod.metadata.namespace !== service.metadata.namespace || pod.status?.podIP === undefined) continue
      if (isPodTerminal(pod)) continue
      const isOnOffer = isPodReady(pod) && pod.metadata.deletionTimestamp === undefined
      // Such a Service lists pods that stop as ready, too.
      if (!isOnOffer && service.spec.publishNotReadyAddresses !== true) continue
      if (labels.every(([key, value]) => pod.metadata.labels?.[key] === value)) wanted.add(pod.status.podIP)
    }
    const listed = new Set<string>()
    const slices = slicesByService.get(keyOf(service)) ?? []
    // One without endpoints says that there are none.
    if (slices.length === 0) missing.push(`service ${keyOf(service)} has no endpoint slice`)
    for (const slice of slices) {
      for (const endpoint of slice.endpoints) {
        if (endpoint.conditions?.ready !== false && !isLeftOver(truth, endpoint))
          for (const address of endpoint.addresses) listed.add(address)
      }
    }
    for (const address of wanted)
      if (!listed.has(address)) missing.push(`service ${keyOf(service)} lacks the ready endpoint ${address}`)
    for (const address of listed)
      if (!wanted.has(address)) missing.push(`service ${keyOf(service)} still lists ${address}`)
  }
}

export interface StaleInformer {
  readonly process: string
  readonly resource: Resource
  /** Says what it holds instead of the stored objects. */
  readonly text: string
}

/**
 * Finds every informer of a whole resource that does not hold exactly the stored objects, in their stored versions (but for
 * leases, which change all the time). An informer comes up once for each object that differs.
 */
export function staleInformers(
  truth: Truth,
  informers: Iterable<{ readonly process: string; readonly informer: Informer<KubeObject> }>,
): StaleInformer[] {
  const stale: StaleInformer[] = []
  for (const { process, informer } of informers) {
    if (informer.isSelective) continue
    const { resource } = informer
    const add = (text: string) => stale.push({ process, resource, text: `${process} ${text}` })
    if (!informer.hasSynced()) {
      add(`has not listed ${resource} yet`)
      continue
    }
    if (informer.size !== truth.count(resource))
      add(`holds ${informer.size} ${resource}, ${truth.count(resource)} are stored`)
    for (const object of informer.list()) {
      const key = keyOf(object)
      const { uid, resourceVersion } = object.metadata
      const revision = truth.revisionOf(resource, key)
      if (truth.get(resource, key)?.metadata.uid !== uid) add(`holds ${resource} ${key}, which is not stored`)
      else if (resource !== 'leases' && Number(resourceVersion) !== revision)
        add(`holds version ${resourceVersion} of ${resource} ${key}, version ${revision} is stored`)
    }
  }
  return stale
}
