/**
 * Changes and deletions of single objects, by name or by their place in a list, as `kubectl patch`, `edit`, `label`, `taint` and
 * `delete` make them. People also take changes back; then the object gets the values that it had before.
 */
import { type Script, sleep } from '../client/index.ts'
import { type Micros, SECOND } from '../kernel/index.ts'
import {
  type ApiRequest,
  type ApiResponse,
  type DeleteOptions,
  type KubeObject,
  type ObjectList,
  type Resource,
  sameValue,
} from '../objects/index.ts'
import { RETRY_MICROS } from './apply.ts'
import { namespaceServed } from './mapping.ts'
import type { WorkloadStep } from './workload.ts'

type PatchStep = Extract<WorkloadStep, { readonly kind: 'patch' | 'patch-nth' }>
type DeleteStep = Extract<WorkloadStep, { readonly kind: 'delete' | 'delete-nth' }>

interface Place {
  readonly resource: Resource
  readonly namespace: string | undefined
  readonly name: string
}

/** The functions that an edit needs from the user who makes it. */
export interface Editor {
  /** Repeats a request until a server has decided it, or the person has stopped. */
  insist(request: ApiRequest): Script<ApiResponse>
  /** True in the quiet phase: changes that are to be taken back are taken back at once. */
  isStopped(): boolean
}

const NOT_FOUND = 404
const INVALID = 422
const TURN_MICROS: Micros = 20_000

/** A merge patch that takes a change back. */
type Undo = { readonly metadata?: { readonly finalizers?: readonly string[] | null } }

export class Edits {
  readonly #editor: Editor
  /** By place of the object: for each change that is still to be taken back, the patch that does it, oldest first. */
  readonly #pending = new Map<string, object[]>()
  /** The places of the objects upon which such a change is being made or taken back. */
  readonly #busy = new Set<string>()

  constructor(editor: Editor) {
    this.#editor = editor
  }

  *patch(step: PatchStep): Script<number> {
    const { insist } = this.#editor
    const place = yield* this.#placeOf(step)
    if (typeof place === 'number') return place
    const { undoAfterMicros, patch, subresource } = step
    const on = subresource === undefined ? place : { ...place, subresource }
    if (undoAfterMicros === undefined) return (yield* insist({ verb: 'patch', ...on, patch })).code
    const key = `${place.resource}/${place.namespace ?? ''}/${place.name}`
    yield* this.#takeTurn(key)
    const before = yield* insist({ verb: 'get', ...place })
    const { code, body } = before.code === 200 ? yield* insist({ verb: 'patch', ...on, patch }) : before
    this.#busy.delete(key)
    if (code < 200 || code >= 300) return code
    const pending = this.#pending.get(key) ?? []
    this.#pending.set(key, pending)
    // A pod gets no new defaults, and may have been bound since it was read.
    const own = place.resource === 'pods' ? inverse(before.body, patch) : undoOf(before.body, body, patch)
    // A change on top of another that is not there to stay goes back to what was before both.
    const undo = pending.reduceRight<object>((later, earlier) => preferring(earlier, later), own)
    pending.push(undo)
    yield* this.#wait(undoAfterMicros)
    yield* this.#takeTurn(key)
    yield* this.#takeBack(on, undo)
    pending.splice(pending.indexOf(undo), 1)
    this.#busy.delete(key)
    return code
  }

  /** A change that read the object while another came or went would take that one for the state to go back to. */
  *#takeTurn(key: string): Script {
    while (this.#busy.has(key)) yield* sleep(TURN_MICROS)
    this.#busy.add(key)
  }

  *#takeBack(on: Place, undo: Undo): Script {
    const { code } = yield* persist({ verb: 'patch', ...on, patch: undo })
    const own = undo.metadata?.finalizers
    if (code !== INVALID || own === undefined) return
    // An object that is being deleted gets no finalizer back. It can only lose those that the change brought.
    const { body } = yield* persist({ verb: 'get', ...on })
    const { finalizers = [] } = (body as KubeObject).metadata
    const patch = { metadata: { finalizers: finalizers.filter((name) => own?.includes(name)) } }
    yield* persist({ verb: 'patch', ...on, patch })
  }

  *delete(step: DeleteStep): Script<number> {
    const place = yield* this.#placeOf(step)
    if (typeof place === 'number') return place
    const { propagationPolicy = 'Background', gracePeriodSeconds } = step
    const options: DeleteOptions = {
      propagationPolicy,
      ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
    }
    return (yield* this.#editor.insist({ verb: 'delete', ...place, options })).code
  }

  /** The object that a step names, or the code of the answer if there is none. */
  *#placeOf(step: PatchStep | DeleteStep): Script<Place | number> {
    const { resource } = step
    const namespace = yield* namespaceServed(resource, step.namespace, this.#editor.insist)
    if (step.kind === 'patch' || step.kind === 'delete') return { resource, namespace, name: step.name }
    const list = yield* this.#editor.insist({ verb: 'list', resource, namespace })
    if (list.code !== 200) return list.code
    const names = (list.body as ObjectList<KubeObject>).items.map(({ metadata }) => metadata.name).sort()
    const name = names[step.index % Math.max(1, names.length)]
    return name === undefined ? NOT_FOUND : { resource, namespace, name }
  }

  *#wait(micros: Micros): Script {
    for (let left = micros; left > 0 && !this.#editor.isStopped(); left -= SECOND) yield* sleep(Math.min(left, SECOND))
  }
}

/** Repeats a request until a server has decided it, also in the quiet phase. */
function* persist(request: ApiRequest): Script<ApiResponse> {
  for (;;) {
    const response = (yield { op: 'call', request }) as ApiResponse
    const { code } = response
    if (code !== 0 && code !== 409 && code !== 429 && code < 500) return response
    yield* sleep(RETRY_MICROS)
  }
}

type Members = Readonly<Record<string, unknown>>

/**
 * Takes back a change together with the defaults that it brought: pods in the network of their node get host ports, which would stay
 * when that is taken back.
 */
function undoOf(before: unknown, after: unknown, patch: unknown): object {
  return { ...inverse(before, patch), ...difference(contentsOf(before), contentsOf(after)) }
}

/** All but what identifies an object, and its status. */
function contentsOf(object: unknown): Members {
  const { apiVersion: _version, kind: _kind, metadata: _metadata, status: _status, ...contents } = object as Members
  return contents
}

/** The merge patch that makes `before` out of `after`. */
function difference(before: Members, after: Members): object {
  const back: Record<string, unknown> = {}
  for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [old, now] = [before[name], after[name]]
    if (sameValue(old, now)) continue
    back[name] = isObject(old) && isObject(now) ? difference(old, now) : (old ?? null)
  }
  return back
}

/** The merge patch that gives a document back what another patch changes. */
export function inverse(document: unknown, patch: unknown): object {
  const undo: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(patch as Members)) {
    const before = isObject(document) ? document[name] : undefined
    undo[name] = isObject(value) && isObject(before) ? inverse(before, value) : (before ?? null)
  }
  return undo
}

/** Both patches together; where they are about the same member, `first` decides. */
function preferring(first: object, second: object): object {
  const both: Record<string, unknown> = { ...second }
  for (const [name, value] of Object.entries(first)) {
    if (!(name in both)) continue
    const other = both[name]
    both[name] = isObject(value) && isObject(other) ? preferring(value, other) : value
  }
  return both
}

function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
