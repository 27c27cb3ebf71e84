/**
 * Attaches volumes to the nodes whose pods need them, and detaches them again, by VolumeAttachments that the storage driver carries out.
 * Models kubernetes pkg/controller/volume/attachdetach with the CSI attacher (pkg/volume/csi/csi_attacher.go), v1.33. Upstream looks at
 * everything every 100 ms; here a pass follows a change, at the next multiple of that. A Node counts as managed by this controller.
 */
import {
  all,
  type ControllerLoop,
  createRequest,
  get,
  type Handler,
  isSuccess,
  must,
  patch,
  remove,
  resultOf,
  type Script,
  unwrapped,
} from '../../client/index.ts'
import { MILLISECOND, type Micros, type Out, type Timer, type TimerTarget } from '../../kernel/index.ts'
import {
  claimKeysOf,
  hasDoneWithVolumes,
  isConditionTrue,
  isShared,
  keyOf,
  type Node,
  type PersistentVolume,
  type Pod,
  sameValue,
  usesClaims,
  type VolumeAttachment,
} from '../../objects/index.ts'
import { sourceOf, uniqueName } from '../../storage/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { type Attached, type NodeState, planAttachments, type Wanted } from './plan.ts'

const NAME = 'attachdetach-controller'
const PASS = 'pass'
const PERIOD_MICROS: Micros = 100 * MILLISECOND
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'
const NEXT = 1
const FORCED = 2

export class AttachDetachController implements Controller, TimerTarget {
  readonly name = NAME
  readonly #context: ControllerContext
  readonly #loop: ControllerLoop
  /** Pods with claims that are on a node. */
  readonly #pods = new Set<string>()
  readonly #since = new Map<string, Micros>()
  /** Attachments that this controller has asked for and the cache does not show yet. */
  readonly #made = new Map<string, VolumeAttachment>()
  readonly #removed = new Set<string>()
  /** The volumes in use that deleted nodes reported last. */
  readonly #lastUsed = new Map<string, readonly string[]>()
  /** Volumes and nodes for which the Multi-Attach error was reported, and attachments whose result was. */
  readonly #reported = new Set<string>()
  #running = false
  #armed = false
  #forcedTimer: Timer = 0

  constructor(context: ControllerContext) {
    this.#context = context
    this.#loop = context.loop(NAME, 1, (_key, out) => this.#pass(out))
    const { pods, nodes, persistentvolumeclaims: claims, volumeattachments: attachments } = context.informers
    pods.addHandler(new PodHandler(this.#pods, (out) => this.#wake(out)))
    nodes.addHandler({
      onAdd: (_node, _isInitial, out) => this.#wake(out),
      onUpdate: (before, node, out) => {
        if (changesAttachment(before, node)) this.#wake(out)
      },
      onDelete: (deleted, out) => {
        const node = unwrapped(deleted)
        this.#lastUsed.set(node.metadata.name, node.status?.volumesInUse ?? [])
        this.#wake(out)
      },
    })
    claims.addHandler({
      onUpdate: (before, claim, out) => before.status?.phase !== claim.status?.phase && this.#wake(out),
    })
    attachments.addHandler({
      onAdd: (_attachment, _isInitial, out) => this.#wake(out),
      onUpdate: (_before, attachment, out) => {
        this.#report(attachment)
        this.#wake(out)
      },
      onDelete: (deleted, out) => {
        const { name } = unwrapped(deleted).metadata
        this.#since.delete(name)
        this.#removed.delete(name)
        this.#reported.delete(name)
        this.#wake(out)
      },
    })
  }

  start(out: Out): void {
    this.#running = true
    this.#loop.start(out)
    this.#wake(out)
  }

  stop(out: Out): void {
    this.#running = false
    this.#loop.stop(out)
  }

  onTimer(kind: number, _a: number, out: Out): void {
    if (kind === NEXT) this.#armed = false
    else this.#forcedTimer = 0
    if (this.#running) this.#loop.enqueue(PASS, out)
  }

  #wake(out: Out): void {
    if (this.#armed || !this.#running) return
    if (this.#pods.size === 0 && this.#context.informers.volumeattachments.size === 0) return
    this.#armed = true
    out.after(PERIOD_MICROS - (out.now % PERIOD_MICROS), this, NEXT)
  }

  *#pass(out: Out): Script {
    const wanted = this.#wanted()
    const attachments = this.#attachments()
    const plan = planAttachments(
      attachments,
      wanted,
      (node) => this.#stateOf(node),
      this.#since,
      out.now,
      this.#context.decisions,
    )
    for (const want of plan.blocked) this.#reportBlocked(want, attachments)
    for (const { attached, forced } of plan.detach) yield* this.#detach(attached, forced)
    yield* this.#attach(plan.attach)
    yield* this.#listAttached(wanted)
    if (!this.#context.decisions.skipsIdleSyncs()) this.#wake(this.#context.out)
    if (plan.nextAt === undefined || !this.#running) return
    this.#context.out.cancel(this.#forcedTimer)
    this.#forcedTimer = this.#context.out.after(Math.max(1, plan.nextAt - this.#context.out.now), this, FORCED)
  }

  /** The disks that pods need on their nodes. */
  #wanted(): readonly Wanted[] {
    const { pods, persistentvolumeclaims: claims, persistentvolumes: volumes } = this.#context.informers
    const found = new Map<string, Wanted & { readonly pods: string[] }>()
    for (const key of this.#pods) {
      const pod = pods.get(key)
      if (pod === undefined || hasDoneWithVolumes(pod)) continue
      const node = pod.spec.nodeName ?? ''
      for (const claimKey of claimKeysOf(pod)) {
        const claim = claims.get(claimKey)
        const volume = claim?.status?.phase === 'Bound' ? volumes.get(claim.spec.volumeName ?? '') : undefined
        if (volume === undefined || sourceOf(volume).medium !== 'disk') continue
        const { name } = volume.metadata
        const known = found.get(`${name} ${node}`)
        if (known !== undefined) known.pods.push(key)
        else found.set(`${name} ${node}`, { volume: name, node, isShared: isShared(volume), pods: [key] })
      }
    }
    return [...found.values()]
  }

  #attachments(): readonly Attached[] {
    const { volumeattachments: shown } = this.#context.informers
    const result: Attached[] = []
    const add = ({ metadata, spec }: VolumeAttachment) =>
      result.push({
        name: metadata.name,
        volume: spec.source.persistentVolumeName ?? '',
        node: spec.nodeName,
        isLeaving: metadata.deletionTimestamp !== undefined || this.#removed.has(metadata.name),
      })
    for (const attachment of shown.list()) {
      this.#made.delete(attachment.metadata.name)
      add(attachment)
    }
    for (const attachment of this.#made.values()) add(attachment)
    return result
  }

  #stateOf(name: string): NodeState {
    const { nodes, persistentvolumes: volumes } = this.#context.informers
    const node = nodes.get(name)
    const inUse = node === undefined ? (this.#lastUsed.get(name) ?? []) : (node.status?.volumesInUse ?? [])
    return {
      isReady: isConditionTrue(node?.status?.conditions, 'Ready'),
      isOutOfService: node?.spec.taints?.some(({ key }) => key === OUT_OF_SERVICE) ?? false,
      uses(volumeName) {
        const volume = volumes.get(volumeName)
        return volume !== undefined && inUse.includes(uniqueName(volume))
      },
    }
  }

  *#attach(wanted: readonly Wanted[]): Script {
    const { persistentvolumes: volumes } = this.#context.informers
    const objects = wanted.map(({ volume, node }) => attachmentOf(volumes.get(volume) as PersistentVolume, node))
    const answers = yield* all(objects.map((object) => createRequest('volumeattachments', object)))
    answers.forEach((answer, index) => {
      const made = objects[index] as VolumeAttachment
      if (isSuccess(answer)) this.#made.set(made.metadata.name, answer.body as VolumeAttachment)
    })
    // An attachment that exists already wakes the controller when the cache shows it. Any other failure needs another pass.
    for (const answer of answers) if (answer.code !== 409) must(resultOf(answer))
  }

  /** Takes the volume off the node's list first, so that its kubelet mounts it no more, then makes sure that it is not in use. */
  *#detach({ name, volume: volumeName, node }: Attached, forced: 'timeout' | 'out-of-service' | undefined): Script {
    const { persistentvolumes: volumes, nodes } = this.#context.informers
    const volume = volumes.get(volumeName)
    const listed = nodes.get(node)?.status?.volumesAttached ?? []
    const id = volume === undefined ? '' : uniqueName(volume)
    if (listed.some((attached) => attached.name === id)) {
      // The cache may still list a volume that was taken off a moment ago.
      const others = this.#attachedByNode().get(node) ?? []
      const status = { volumesAttached: listed.filter(({ name: one }) => one !== id && others.includes(one)) }
      const written = yield* patch('nodes', undefined, node, { status }, 'status')
      if (!written.ok && written.code !== 404) must(written)
    }
    if (forced === undefined && !this.#context.decisions.mayDetach(IN_USE)) {
      const live = yield* get('nodes', undefined, node)
      if (live.ok && live.value.status?.volumesInUse?.includes(id) === true) return
    }
    this.#removed.add(name)
    const deleted = yield* remove('volumeattachments', undefined, name)
    if (!deleted.ok && deleted.code !== 404) {
      this.#removed.delete(name)
      must(deleted)
    }
    if (forced !== undefined)
      this.#context.note({ type: 'volume-force-detached', volume: volumeName, node, reason: forced })
  }

  /** The unique names of the volumes that are attached to each node and are to stay. Nodes of `wanted` come first, also without any. */
  #attachedByNode(wanted: readonly Wanted[] = []): ReadonlyMap<string, string[]> {
    const { persistentvolumes: volumes, volumeattachments: attachments } = this.#context.informers
    const byNode = new Map<string, string[]>()
    for (const { node } of wanted) byNode.set(node, [])
    for (const { metadata, spec, status } of attachments.list()) {
      const volume = volumes.get(spec.source.persistentVolumeName ?? '')
      if (volume === undefined || status?.attached !== true || metadata.deletionTimestamp !== undefined) continue
      if (this.#removed.has(metadata.name)) continue
      const names = byNode.get(spec.nodeName)
      if (names === undefined) byNode.set(spec.nodeName, [uniqueName(volume)])
      else names.push(uniqueName(volume))
    }
    return byNode
  }

  /** Writes to each node which volumes are attached there. */
  *#listAttached(wanted: readonly Wanted[]): Script {
    const { nodes } = this.#context.informers
    for (const [name, volumeNames] of this.#attachedByNode(wanted)) {
      const node = nodes.get(name)
      if (node === undefined) continue
      const volumesAttached = volumeNames.sort().map((volume) => ({ name: volume, devicePath: '' }))
      if (sameValue(node.status?.volumesAttached ?? [], volumesAttached)) continue
      must(yield* patch('nodes', undefined, name, { status: { volumesAttached } }, 'status'))
    }
  }

  #reportBlocked({ volume, node, pods }: Wanted, attachments: readonly Attached[]): void {
    const key = `${volume} ${node}`
    if (this.#reported.has(key)) return
    this.#reported.add(key)
    this.#context.note({ type: 'volume-multi-attach', volume, node, pods })
    const others = new Set(attachments.filter((other) => other.volume === volume).map((other) => other.node))
    const users = this.#wanted()
      .filter((other) => other.volume === volume && others.has(other.node))
      .flatMap((other) => other.pods)
    const why =
      users.length === 0
        ? "Volume is already exclusively attached to one node and can't be attached to another"
        : `Volume is already used by pod(s) ${users.map((user) => user.slice(user.indexOf('/') + 1)).join(', ')}`
    this.#tell(pods, 'Warning', 'FailedAttachVolume', `Multi-Attach error for volume "${volume}" ${why}`)
  }

  /** Tells the pods that wait for an attachment how it went. */
  #report({ metadata, spec, status }: VolumeAttachment): void {
    const volume = spec.source.persistentVolumeName ?? ''
    const failure = status?.attached === true ? undefined : status?.attachError?.message
    if ((status?.attached !== true && failure === undefined) || this.#reported.has(metadata.name)) return
    if (failure === undefined) this.#reported.add(metadata.name)
    this.#reported.delete(`${volume} ${spec.nodeName}`)
    const waiting = this.#wanted().find((want) => want.volume === volume && want.node === spec.nodeName)?.pods ?? []
    if (failure === undefined)
      this.#tell(waiting, 'Normal', 'SuccessfulAttachVolume', `AttachVolume.Attach succeeded for volume "${volume}" `)
    else
      this.#tell(
        waiting,
        'Warning',
        'FailedAttachVolume',
        `AttachVolume.Attach failed for volume "${volume}" : ${failure}`,
      )
  }

  #tell(pods: readonly string[], type: 'Normal' | 'Warning', reason: string, message: string): void {
    for (const key of pods) {
      const pod = this.#context.informers.pods.get(key)
      if (pod !== undefined) this.#context.tell(NAME, pod, type, reason, message)
    }
  }
}

/** A volume in use that nothing forces off its node: with the historical bug it may be detached all the same. */
const IN_USE = Object.freeze({ isMounted: true, isLate: false, isNodeReady: true, isOutOfService: false })

function changesAttachment({ spec, status }: Node, after: Node): boolean {
  return (
    !sameValue(status?.volumesInUse, after.status?.volumesInUse) ||
    !sameValue(status?.volumesAttached, after.status?.volumesAttached) ||
    !sameValue(spec.taints, after.spec.taints) ||
    isConditionTrue(status?.conditions, 'Ready') !== isConditionTrue(after.status?.conditions, 'Ready')
  )
}

function attachmentOf(volume: PersistentVolume, nodeName: string): VolumeAttachment {
  const { name } = volume.metadata
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: `csi-${name}-${nodeName}` },
    spec: { attacher: sourceOf(volume).driver, nodeName, source: { persistentVolumeName: name } },
  }
}

/** Keeps the keys of the pods with claims that are on a node. */
class PodHandler implements Handler<Pod> {
  readonly #pods: Set<string>
  readonly #wake: (out: Out) => void

  constructor(pods: Set<string>, wake: (out: Out) => void) {
    this.#pods = pods
    this.#wake = wake
  }

  onAdd(pod: Pod, _isInitial: boolean, out: Out): void {
    if (!usesClaims(pod.spec) || !pod.spec.nodeName) return
    this.#pods.add(keyOf(pod))
    this.#wake(out)
  }

  onUpdate(before: Pod, pod: Pod, out: Out): void {
    if (!usesClaims(pod.spec)) return
    if (before.spec.nodeName !== pod.spec.nodeName || hasDoneWithVolumes(before) !== hasDoneWithVolumes(pod))
      this.onAdd(pod, false, out)
  }

  onDelete(deleted: Parameters<NonNullable<Handler<Pod>['onDelete']>>[0], out: Out): void {
    if (this.#pods.delete(keyOf(unwrapped(deleted)))) this.#wake(out)
  }
}
