/**
 * Mirrors hand-made Endpoints to EndpointSlices, which alone are read by kube-proxy, DNS and edges. Models kubernetes
 * pkg/controller/endpointslicemirroring, v1.34.
 */
import {
  type ControllerLoop,
  create,
  type Handler,
  must,
  remove,
  type Script,
  ScriptError,
  update,
} from '../../client/index.ts'
import type { Out } from '../../kernel/index.ts'
import { type EndpointSlice, type KubeObject, keyOf, sameValue } from '../../objects/index.ts'
import type { Controller, ControllerContext } from '../context.ts'
import { portsKey } from '../endpointslice/endpoints.ts'
import { MANAGED_BY_LABEL } from '../endpointslice/slices.ts'
import { SliceTracker } from '../endpointslice/tracker.ts'
import { BY_SERVICE, serviceKeyOf } from '../indexes.ts'
import { isMirrored, MIRRORED_BY, mirrorsOf } from './slices.ts'

const NAME = 'endpointslice-mirroring'
/** `--mirroring-concurrent-service-endpoint-syncs` */
const WORKERS = 5

export class EndpointSliceMirroringController implements Controller {
  readonly name = NAME
  readonly #context: ControllerContext
  readonly #loop: ControllerLoop
  readonly #tracker = new SliceTracker()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#loop = context.loop(NAME, WORKERS, (key) => this.#sync(key))
    const { services, endpointslices, endpoints } = context.informers
    services.addHandler(this.#waking(keyOf))
    endpoints.addHandler(this.#waking(keyOf))
    const waking = this.#waking<EndpointSlice>(serviceKeyOf)
    endpointslices.addHandler({
      ...waking,
      onDelete: (deleted, out) => {
        this.#tracker.deletionSeen('tombstone' in deleted ? deleted.object : deleted)
        waking.onDelete?.(deleted, out)
      },
    })
  }

  start(out: Out): void {
    this.#loop.start(out)
  }

  stop(out: Out): void {
    this.#loop.stop(out)
  }

  /** Only Services that have mirrors, or need some, are synced. */
  #waking<T extends KubeObject>(serviceOf: (object: T) => string): Handler<T> {
    const wake = (object: T, out: Out) => {
      const key = serviceOf(object)
      if (this.#wanted(key).length > 0 || this.#mirrors(key).length > 0) this.#loop.enqueue(key, out)
    }
    return {
      onAdd: (object, _isInitial, out) => wake(object, out),
      onUpdate: (_before, object, out) => wake(object, out),
      onDelete: (deleted, out) => wake('tombstone' in deleted ? deleted.object : deleted, out),
    }
  }

  #wanted(key: string): readonly EndpointSlice[] {
    const { informers } = this.#context
    const endpoints = informers.endpoints.get(key)
    return isMirrored(endpoints, informers.services.get(key)) ? mirrorsOf(endpoints) : []
  }

  #mirrors(key: string): readonly EndpointSlice[] {
    return this.#context.informers.endpointslices
      .byIndex(BY_SERVICE, key)
      .filter(({ metadata }) => metadata.labels?.[MANAGED_BY_LABEL] === MIRRORED_BY)
  }

  *#sync(key: string): Script {
    const mirrors = this.#mirrors(key)
    const service = this.#context.informers.services.get(key)
    if (service === undefined) this.#tracker.forgetService(key)
    else if (this.#tracker.isStale(key, service.metadata.uid, mirrors))
      throw new ScriptError('EndpointSlice informer cache is out of date')
    const left = new Set(mirrors)
    for (const slice of this.#wanted(key)) {
      const { labels, annotations, ownerReferences } = slice.metadata
      const before = [...left].find(
        (one) =>
          portsKey(one.ports) === portsKey(slice.ports) && sameValue(one.metadata.ownerReferences, ownerReferences),
      )
      if (before === undefined) {
        this.#tracker.wrote(must(yield* create('endpointslices', slice)))
        continue
      }
      left.delete(before)
      const after = { ...before, metadata: { ...before.metadata, labels, annotations }, endpoints: slice.endpoints }
      if (!sameValue(before, after)) must(yield* update('endpointslices', after))
    }
    for (const { metadata } of left) must(yield* remove('endpointslices', metadata.namespace, metadata.name))
  }
}
