/** Maps a violation to an object of the user's manifests: a pod counts as its workload, an EndpointSlice as its Service. */
import { KINDS_WITH_PODS, type KubeObject } from '../../objects/index.ts'
import type { Violation } from './registry.ts'

/** Stands for the object of a violation that concerns nothing in the manifests. Acceptances name it too. */
export const CLUSTER = 'cluster'

/** `Pod shop/web-1` */
const NAMED_OBJECT = /\b([A-Z][A-Za-z]+) ([a-z0-9.-]+\/[a-z0-9.-]+)/g

/** Returns an id such as `Deployment/shop/web`, or `cluster`. */
export function violatedObject(
  { subject, saw = '' }: Pick<Violation, 'subject' | 'saw'>,
  objects: readonly KubeObject[],
): string {
  const ids = objects.map(({ kind, metadata: { namespace, name } }) => [kind, namespace ?? [], name].flat().join('/'))
  const own = subject.replace(' ', '/')
  if (ids.includes(own)) return own
  // A formula about the whole cluster names the object that decided it among the fields that it saw.
  const [first] = `${subject}\n${subject === CLUSTER ? saw : ''}`.matchAll(NAMED_OBJECT)
  const [, kind = 'Pod', key = subject] = first ?? []
  if (ids.includes(`${kind}/${key}`)) return `${kind}/${key}`
  const owners = kind.startsWith('Endpoint')
    ? ids.filter((id) => id.startsWith('Service/'))
    : ids.filter((id) => KINDS_WITH_PODS.some((known) => id.startsWith(`${known.kind}/`)))
  // Controllers begin the names of their objects with their own. `web-api-1` belongs to `web-api`, not to `web`.
  const keyOf = (id: string) => id.slice(id.indexOf('/') + 1)
  const matching = owners.filter((id) => `${key}-`.startsWith(`${keyOf(id)}-`))
  return matching.toSorted((a, b) => keyOf(b).length - keyOf(a).length)[0] ?? CLUSTER
}
