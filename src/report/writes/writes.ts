/**
 * The writes of a run, each with the request that made it. An API server responds after the write is stored, and a
 * trial stops at the write that breaks a property. So the scenario runs once more, a little beyond that moment.
 */
import type { Change, Cluster } from '../../cluster/index.ts'
import { type FactOf, type Micros, SECOND } from '../../kernel/index.ts'
import { RESOURCES, type Resource, storedResource } from '../../objects/index.ts'
import type { Recording, RunTrial } from '../../trial/index.ts'
import type { Finding } from '../../trial/temporal/index.ts'

export type Request = FactOf<'api-request'>

export interface Write extends Change {
  readonly step: number
  readonly time: Micros
  /** Undefined if the API server crashed before it responded, or made the write itself. */
  readonly request: Request | undefined
}

interface Handled {
  readonly step: number
  readonly request: Request
}

/** Longer than the timeout of a call. */
const RESPONSE_MICROS: Micros = 12 * SECOND

/** The writes up to the violation, oldest first. Leases and Events are left out unless the formula reads them. */
export function writesOf({ scenario, kernel: failed }: Recording, finding: Finding, run: RunTrial): Write[] {
  const usual = Object.keys(RESOURCES).filter((kind) => kind !== 'leases' && kind !== 'events')
  const changes: Omit<Write, 'request'>[] = []
  const handled = new Map<string, Handled[]>()
  const prepare = ({ kernel, truth }: Cluster) => {
    for (const kind of new Set([...usual, ...Object.keys(finding.reads)]))
      truth.onChange(kind as Resource, (change) => changes.push({ ...change, step: kernel.steps, time: kernel.now }))
    kernel.subscribe('api-request', (request) => {
      if (!isWrite(request)) return
      const ofObject = handled.get(targetOf(request)) ?? []
      ofObject.push({ step: kernel.steps, request })
      handled.set(targetOf(request), ofObject)
    })
  }
  run(scenario, { goesOn: true, stopAtMicros: finding.atMicros + RESPONSE_MICROS, prepare })
  const revisions = new Set(changes.map(({ revision }) => revision))
  const { write: last } = finding
  return changes
    .filter(({ step, revision }) => step <= failed.steps && (last === undefined || revision <= last.revision))
    .map((change) => ({ ...change, request: requestOf(change, handled.get(idOf(change)) ?? [], revisions) }))
}

/** Identifies an object among those of all kinds. */
export function idOf({ resource, key }: { readonly resource: string; readonly key: string }): string {
  return `${storedResource(resource)}/${key}`
}

/** The id of the object that a request is about. */
export function targetOf({ resource, namespace, name = '' }: Request): string {
  return idOf({ resource, key: namespace ? `${namespace}/${name}` : name })
}

export function isWrite({ verb }: Request): boolean {
  return verb !== 'get' && verb !== 'list' && verb !== 'watch'
}

/**
 * The first response with the revision of the write. The response to a binding, an eviction or a final delete has none.
 */
function requestOf(
  { step, revision, current }: Omit<Write, 'request'>,
  handled: readonly Handled[],
  revisions: ReadonlySet<number>,
): Request | undefined {
  const later = handled.filter((one) => one.step >= step).map(({ request }) => request)
  const mayHaveWritten = later.filter(({ code }) => code < 300 || code >= 500)
  const isUnclaimed = (request: Request) =>
    request.revision === undefined ||
    !revisions.has(request.revision) ||
    (current === undefined && request.revision < revision)
  return mayHaveWritten.find((request) => request.revision === revision) ?? mayHaveWritten.find(isUnclaimed)
}
