/**
 * Binds claims to volumes, has volumes provisioned, and reclaims them. Models kubernetes pkg/controller/volume/persistentvolume, v1.33:
 * one worker for claims, one for volumes. A sync that fails is tried again with the next look at everything, which here happens only while
 * something is not settled.
 */
import {
  type ControllerLoop,
  get,
  type Handler,
  must,
  Newest,
  remove,
  type Script,
  ScriptError,
  unwrapped,
  update,
  updateStatus,
} from '../../client/index.ts'
import { type Micros, type Out, SECOND, type TimerTarget } from '../../kernel/index.ts'
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  claimKeysOf,
  defaultStorageClass,
  hasAnnotation,
  type KubeObject,
  keyOf,
  MIGRATED_TO,
  OLD_STORAGE_PROVISIONER,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  STORAGE_PROVISIONER,
  timestamp,
  withAnnotations,
  withClaim,
} from '../../objects/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { BY_CLAIM } from '../indexes.ts'
import { type ClaimStep, type Notice, nextClaimStep, type StorageView } from './claims.ts'
import { nextVolumeStep, reclaimOf, unbound } from './volumes.ts'

const NAME = 'persistentvolume-binder'
const COMPONENT = 'persistentvolume-controller'
const RESYNC_MICROS: Micros = 15 * SECOND

type ClaimPhase = NonNullable<NonNullable<PersistentVolumeClaim['status']>['phase']>
type VolumePhase = NonNullable<NonNullable<PersistentVolume['status']>['phase']>

export class PersistentVolumeController implements Controller, TimerTarget {
  readonly name = NAME
  readonly #context: ControllerContext
  readonly #claimLoop: ControllerLoop
  readonly #volumeLoop: ControllerLoop
  readonly #claims: Newest<PersistentVolumeClaim>
  readonly #volumes: Newest<PersistentVolume>
  readonly #view: StorageView
  #running = false
  #armed = false
  /** A sync has failed since the last look at everything. Its object may look settled. */
  #hasFailed = false

  constructor(context: ControllerContext) {
    this.#context = context
    const {
      persistentvolumeclaims: claims,
      persistentvolumes: volumes,
      storageclasses: classes,
      pods,
    } = context.informers
    this.#claims = new Newest(claims)
    this.#volumes = new Newest(volumes)
    const once = { retriesMax: 0 }
    this.#claimLoop = context.loop(NAME, 1, (key, out) => this.#guarded(this.#syncClaim(key), out), once)
    const named = { ...once, name: 'persistentvolume-reclaimer' }
    this.#volumeLoop = context.loop(NAME, 1, (key, out) => this.#guarded(this.#syncVolume(key), out), named)
    this.#view = {
      volume: (name) => this.#volumes.get(name),
      volumes: () => [...this.#volumes.list()].map(context.decisions.volumeOnOffer),
      storageClass: (name) => classes.get(name),
      defaultClass: () => defaultStorageClass(classes.list()),
      waitingPods: (key) => namesOfWaiting(pods.byIndex(BY_CLAIM, key)),
    }
    pods.addIndex(BY_CLAIM, claimKeysOf as (pod: Pod) => readonly string[])
    claims.addHandler(
      following(this.#claimLoop, (claim, out) => {
        if (claim.spec.volumeName) this.#volumeLoop.enqueue(claim.spec.volumeName, out)
      }),
    )
    volumes.addHandler(
      following(this.#volumeLoop, ({ spec: { claimRef } }, out) => {
        if (claimRef !== undefined) this.#claimLoop.enqueue(`${claimRef.namespace}/${claimRef.name}`, out)
      }),
    )
  }

  start(out: Out): void {
    this.#running = true
    this.#volumeLoop.start(out)
    this.#claimLoop.start(out)
    this.#arm(out)
  }

  stop(out: Out): void {
    this.#running = false
    this.#claimLoop.stop(out)
    this.#volumeLoop.stop(out)
  }

  /** Looks at everything again. */
  onTimer(_kind: number, _a: number, out: Out): void {
    this.#armed = false
    this.#hasFailed = false
    if (!this.#running) return
    for (const volume of this.#context.informers.persistentvolumes.list()) this.#volumeLoop.enqueue(keyOf(volume), out)
    for (const claim of this.#context.informers.persistentvolumeclaims.list())
      this.#claimLoop.enqueue(keyOf(claim), out)
    this.#arm(out)
  }

  /** Makes sure that something unsettled is looked at again, even if its sync fails. */
  *#guarded(sync: Script, out: Out): Script {
    this.#arm(out)
    try {
      yield* sync
    } catch (error) {
      this.#hasFailed = true
      this.#arm(this.#context.out)
      throw error
    }
  }

  #arm(out: Out): void {
    if (this.#armed || !this.#running || !this.#hasWork()) return
    this.#armed = true
    out.after(RESYNC_MICROS - (out.now % RESYNC_MICROS), this, 0)
  }

  #hasWork(): boolean {
    if (this.#hasFailed || !this.#context.decisions.skipsIdleSyncs()) return true
    for (const { status } of this.#claims.list())
      if (status?.phase === undefined || status.phase === 'Pending') return true
    for (const volume of this.#volumes.list()) {
      const phase = volume.status?.phase
      if (phase === 'Bound' || phase === 'Available') continue
      if (phase !== 'Released' || reclaimOf(volume).reclaim !== 'leave') return true
    }
    return false
  }

  // --- Claims

  *#syncClaim(key: string): Script {
    const claim = this.#claims.get(key)
    if (claim === undefined) return
    const next = nextClaimStep(claim, this.#view)
    switch (next.step) {
      case 'bind':
        yield* this.#bind(next.volume, claim)
        return
      case 'set-class': {
        const spec = { ...claim.spec, storageClassName: next.storageClass }
        yield* this.#putClaim({ ...claim, spec })
        return
      }
      case 'provision':
        yield* this.#provision(claim, next)
        return
      case 'give-up':
        throw new ScriptError(next.message)
      case 'tell':
        this.#tell(claim, next.notice)
        return
      case 'report':
        yield* this.#report(claim, next)
        return
    }
  }

  *#report(claim: PersistentVolumeClaim, { phase, notice }: Extract<ClaimStep, { step: 'report' }>): Script {
    const isNews = claim.status?.phase !== phase
    if (phase === 'Pending' && notice !== undefined) this.#tell(claim, notice)
    const written = yield* this.#setClaimPhase(claim, phase)
    if (phase !== 'Lost' || !isNews || notice === undefined) return
    this.#tell(written, notice)
    this.#context.note({ type: 'claim-lost', claim: keyOf(claim), volume: claim.spec.volumeName ?? '' })
  }

  /** Asks the driver for a volume by naming it on the claim. */
  *#provision(
    claim: PersistentVolumeClaim,
    { provisioner, isMigrated }: Extract<ClaimStep, { step: 'provision' }>,
  ): Script {
    if (claim.metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner) {
      const names = { [STORAGE_PROVISIONER]: provisioner, [OLD_STORAGE_PROVISIONER]: provisioner }
      yield* this.#putClaim(withAnnotations(claim, isMigrated ? { ...names, [MIGRATED_TO]: provisioner } : names))
    }
    const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`
    this.#tell(claim, { type: 'Normal', reason: 'ExternalProvisioning', message })
  }

  /** Writes the volume first, then the claim: whoever finds half of it can finish it. */
  *#bind(found: PersistentVolume, given: PersistentVolumeClaim): Script {
    const reserved = withClaim(found, given)
    const volume = reserved === found ? found : yield* this.#putVolume(reserved)
    yield* this.#setVolumePhase(volume, 'Bound')
    let claim = given
    const { name } = volume.metadata
    if (claim.spec.volumeName !== name) {
      claim = withAnnotations(claim, { [BOUND_BY_CONTROLLER]: 'yes' })
      claim = { ...claim, spec: { ...claim.spec, volumeName: name } }
    }
    if (!hasAnnotation(claim, BIND_COMPLETED)) claim = withAnnotations(claim, { [BIND_COMPLETED]: 'yes' })
    if (claim !== given) claim = yield* this.#putClaim(claim)
    if (claim.status?.phase === 'Bound') return
    yield* this.#setClaimPhase(claim, 'Bound', volume)
    this.#context.note({ type: 'claim-bound', claim: keyOf(claim), volume: name })
  }

  *#putClaim(claim: PersistentVolumeClaim): Script<PersistentVolumeClaim> {
    const written = must(yield* update('persistentvolumeclaims', claim))
    this.#claims.note(written)
    return written
  }

  *#setClaimPhase(
    claim: PersistentVolumeClaim,
    phase: ClaimPhase,
    volume?: PersistentVolume,
  ): Script<PersistentVolumeClaim> {
    const { phase: before, accessModes, capacity, ...rest } = claim.status ?? {}
    if (before === phase && (volume !== undefined || (accessModes === undefined && capacity === undefined)))
      return claim
    const bound = volume && { accessModes: volume.spec.accessModes, capacity: volume.spec.capacity }
    const status = { ...rest, phase, ...bound }
    const written = must(yield* updateStatus('persistentvolumeclaims', { ...claim, status }))
    this.#claims.note(written)
    return written
  }

  // --- Volumes

  *#syncVolume(name: string): Script {
    const volume = this.#volumes.get(name)
    if (volume === undefined) return
    const claim = yield* this.#ownerOf(volume)
    const next = nextVolumeStep(volume, claim)
    switch (next.step) {
      case 'phase':
        yield* this.#setVolumePhase(volume, next.phase)
        return
      case 'sync-claim':
        this.#claimLoop.enqueue(keyOf(claim as PersistentVolumeClaim), this.#context.out)
        return
      case 'mismatch':
        this.#tell(volume, { type: 'Warning', reason: 'VolumeMismatch', message: next.message })
        this.#tell(claim as KubeObject, { type: 'Warning', reason: 'VolumeMismatch', message: next.claimMessage })
        return
      case 'unbind':
        yield* this.#unbind(volume)
        return
      case 'release':
        yield* this.#release(volume)
        return
    }
  }

  /** The claim of the volume. One that the cache lacks, or has with another uid, is read from the API server. */
  *#ownerOf({ spec: { claimRef }, status }: PersistentVolume): Script<PersistentVolumeClaim | undefined> {
    if (!claimRef?.uid) return undefined
    const { namespace, name = '', uid } = claimRef
    const cached = this.#claims.get(`${namespace}/${name}`)
    if (cached?.metadata.uid === uid) return cached
    const isReleased = status?.phase === 'Released' || status?.phase === 'Failed'
    if (cached === undefined && (isReleased || this.#context.decisions.missingClaimIsGone())) return undefined
    const live = yield* get('persistentvolumeclaims', namespace, name)
    if (!live.ok && live.code !== 404) must(live)
    return live.ok && live.value.metadata.uid === uid ? live.value : undefined
  }

  *#release(given: PersistentVolume): Script {
    const isKnown = given.status?.phase === 'Released' || given.status?.phase === 'Failed'
    const volume = isKnown ? given : yield* this.#setVolumePhase(given, 'Released')
    if (!isKnown) this.#context.note({ type: 'volume-released', volume: volume.metadata.name })
    const next = reclaimOf(volume)
    switch (next.reclaim) {
      case 'recycle':
        this.#tell(volume, { type: 'Normal', reason: 'VolumeRecycled', message: 'Volume recycled' })
        yield* this.#unbind(volume)
        return
      case 'delete': {
        const deleted = yield* remove('persistentvolumes', undefined, volume.metadata.name)
        if (!deleted.ok && deleted.code !== 404) must(deleted)
        return
      }
      case 'fail':
        if (volume.status?.phase === 'Failed') return
        this.#tell(volume, next.notice)
        yield* this.#setVolumePhase(volume, 'Failed', next.notice.message)
        return
      case 'leave':
        return
    }
  }

  *#unbind(volume: PersistentVolume): Script {
    yield* this.#setVolumePhase(yield* this.#putVolume(unbound(volume)), 'Available')
  }

  *#putVolume(volume: PersistentVolume): Script<PersistentVolume> {
    const written = must(yield* update('persistentvolumes', volume))
    this.#volumes.note(written)
    return written
  }

  *#setVolumePhase(volume: PersistentVolume, phase: VolumePhase, message?: string): Script<PersistentVolume> {
    if (volume.status?.phase === phase) return volume
    const lastPhaseTransitionTime = timestamp(this.#context.out.wall)
    const status = { phase, lastPhaseTransitionTime, ...(message === undefined ? {} : { message }) }
    const written = must(yield* updateStatus('persistentvolumes', { ...volume, status }))
    this.#volumes.note(written)
    return written
  }

  #tell(about: KubeObject, { type, reason, message }: Notice): void {
    this.#context.tell(COMPONENT, about, type, reason, message)
  }
}

/** Puts changed objects into the loop. When one is gone, its partner is looked at. */
function following<T extends KubeObject>(loop: ControllerLoop, onGone: (object: T, out: Out) => void): Handler<T> {
  return {
    onAdd: (object, _isInitial, out) => loop.enqueue(keyOf(object), out),
    onUpdate: (_before, object, out) => loop.enqueue(keyOf(object), out),
    onDelete: (deleted, out) => onGone(unwrapped(deleted), out),
  }
}

function namesOfWaiting(pods: readonly Pod[]): readonly string[] {
  return pods.filter(({ spec }) => !spec.nodeName).map(({ metadata }) => metadata.name)
}
