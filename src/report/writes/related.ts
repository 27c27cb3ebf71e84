/** The objects that belong in the story of a failed formula, and how closely each is related to the failure. */
import type { EndpointSlice, KubeObject, Pod } from '../../objects/index.ts'
import type { Finding } from '../../trial/temporal/index.ts'
import { objectsOfFact } from '../life/facts.ts'
import { idOf, type Write } from './writes.ts'

/**
 * `deciding`: the formula read it. `owned`: a deciding object owns it or lists it as an endpoint. `node`: one of those
 * runs there. `owner`: it owns a deciding object. `sibling`: such an owner owns it too.
 */
export type Relation = 'deciding' | 'owned' | 'node' | 'owner' | 'sibling'

/** The relation of each object by its id, the closest first. */
export function relationsOf(finding: Finding, writes: readonly Write[]): ReadonlyMap<string, Relation> {
  const last = new Map(writes.map((write) => [idOf(write), (write.current ?? write.previous) as KubeObject]))
  const byUid = new Map([...last].map(([id, { metadata }]) => [metadata.uid, id]))
  const ownersOf = (id: string): string[] =>
    (last.get(id)?.metadata.ownerReferences ?? []).flatMap(({ uid }) => byUid.get(uid) ?? [])
  const owned = new Map<string, string[]>()
  for (const id of last.keys()) for (const owner of ownersOf(id)) owned.set(owner, [...(owned.get(owner) ?? []), id])
  const ownedBy = (id: string) => [...(owned.get(id) ?? []), ...endpointsOf(last.get(id))]

  const relations = new Map<string, Relation>()
  const relate = (relation: Relation, ids: Iterable<string>) => {
    for (const id of ids) if (!relations.has(id)) relations.set(id, relation)
  }
  const deciding = decidingIds(finding)
  relate('deciding', deciding)
  // A node owns its mirror pods, which say nothing about it.
  const workloads = deciding.filter((id) => !id.startsWith('nodes/'))
  relate('owned', reach(workloads, ownedBy))
  const nodes = [...relations.keys()].flatMap((id) =>
    id.startsWith('pods/') ? ((last.get(id) as Pod | undefined)?.spec.nodeName ?? []) : [],
  )
  relate(
    'node',
    nodes.map((key) => idOf({ resource: 'nodes', key })),
  )
  const owners = reach(workloads, ownersOf)
  relate('owner', owners)
  relate('sibling', reach([...owners], ownedBy))
  return relations
}

function decidingIds({ kind, key, write, objects, fact, opening }: Finding): string[] {
  const named = [...(kind === undefined ? [] : [{ kind, key }]), ...(write === undefined ? [] : [write]), ...objects]
  return [
    ...named.map((object) => idOf({ resource: object.kind, key: object.key })),
    ...[fact, opening].flatMap((one) => (one === undefined ? [] : objectsOfFact(one))),
  ]
}

function endpointsOf(object: KubeObject | undefined): string[] {
  if (object?.kind !== 'EndpointSlice') return []
  return ((object as EndpointSlice).endpoints ?? []).flatMap(({ targetRef }) =>
    targetRef === undefined ? [] : idOf({ resource: 'pods', key: `${targetRef.namespace}/${targetRef.name}` }),
  )
}

function reach(from: readonly string[], next: (id: string) => readonly string[]): Set<string> {
  const reached = new Set(from)
  // A set that grows is iterated to its end.
  for (const id of reached) for (const other of next(id)) reached.add(other)
  return reached
}
