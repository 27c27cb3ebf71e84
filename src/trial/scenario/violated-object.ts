/** Maps a violation to an object of the scenario: a pod counts as its workload, an EndpointSlice as its Service. */
import { type KubeObject, keyOf } from '../../objects/index.ts'
import type { Violation } from './registry.ts'

/** The subject of a formula about the whole cluster. It also stands for anything that the scenario did not apply. */
export const CLUSTER = 'cluster'

/** `Pod shop/web-1` */
const NAMED_OBJECT = /\b([A-Z][A-Za-z]+) ([a-z0-9.-]+\/[a-z0-9.-]+)/

/** Returns a text such as `Deployment shop/web`, or `cluster`. */
export function violatedObject(
  { subject, saw = '' }: Pick<Violation, 'subject' | 'saw'>,
  objects: readonly KubeObject[],
): string {
  const textOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`
  // A formula about the whole cluster names the object that decided it among the fields that it saw.
  const [named = subject, kind = 'Pod', key = subject] = NAMED_OBJECT.exec(subject === CLUSTER ? saw : subject) ?? []
  if (objects.some((object) => textOf(object) === named)) return named
  // Controllers begin the names of their objects with their own. `web-api-1` belongs to `web-api`, not to `web`.
  const [owner] = objects
    .filter(kind.startsWith('Endpoint') ? (object) => object.kind === 'Service' : runsPods)
    .filter((object) => `${key}-`.startsWith(`${keyOf(object)}-`))
    .toSorted((a, b) => b.metadata.name.length - a.metadata.name.length)
  return owner === undefined ? CLUSTER : textOf(owner)
}

function runsPods(object: KubeObject): boolean {
  const { spec = {} } = object as { readonly spec?: object }
  return 'template' in spec || 'jobTemplate' in spec || 'containers' in spec
}
