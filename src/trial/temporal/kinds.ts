/**
 * The kinds of objects that formulas can read: the built-in ones, routes, and custom resources by the name of their
 * definition.
 */
import type { Cluster } from '../../cluster/index.ts'
import {
  type KubeObject,
  RESOURCES,
  type Resource,
  type ResourceTypes,
  ROUTE_KINDS,
  resourceNamed,
  STORED_ONLY,
} from '../../objects/index.ts'
import { nearest, UserError } from '../scenario/user-error.ts'

/** An object whose fields Seatrial has no types for. */
export interface CustomObject extends KubeObject {
  readonly spec?: Readonly<Record<string, unknown>>
  readonly status?: Readonly<Record<string, unknown>>
}

/** The type of the objects of each kind. */
export interface KindTypes extends ResourceTypes {
  readonly ingresses: CustomObject
  readonly [custom: `${string}.${string}`]: CustomObject
}

/** A plural such as `pods`, or the name of a CustomResourceDefinition such as `widgets.example.com`. */
export type Kind = keyof KindTypes

/** The kinds that need no CustomResourceDefinition. */
export const READABLE_KINDS: readonly {
  readonly resource: string
  readonly kind: string
  readonly apiVersion: string
}[] = [...Object.values(RESOURCES), ...STORED_ONLY.filter(({ resource }) => resource === 'ingresses'), ...ROUTE_KINDS]

const NAMES = new Map(READABLE_KINDS.map(({ resource, kind }) => [resource, kind]))
/** The name of a CustomResourceDefinition: a plural, then a group with at least one dot. */
const CUSTOM = /^[a-z][a-z0-9-]*(\.[a-z0-9][a-z0-9-]*){2,}$/

/** The kind as texts name it: `Pod`, or `widgets.example.com` for a custom one. */
export function nameOfKind(kind: Kind): string {
  return NAMES.get(kind) ?? kind
}

export function isCustomKind(kind: Kind): boolean {
  return !NAMES.has(kind)
}

/** True if the cluster has the definition of a custom kind, or objects of it. */
export function isDefined(kind: Kind, { truth }: Cluster): boolean {
  return truth.get('customresourcedefinitions', kind) !== undefined || truth.count(kind as Resource) > 0
}

/** @throws UserError unless formulas can read the kind */
export function assertKind(kind: string, where: string): void {
  if (NAMES.has(kind)) return
  const word = String(kind)
  const builtIn = resourceNamed(word)?.resource
  const stored = STORED_ONLY.find(({ resource, group }) => word === resource || word === `${resource}.${group}`)
  if (builtIn === undefined && stored === undefined && CUSTOM.test(word)) return
  const see = 'see "seatrial list kinds"'
  if (stored !== undefined && !NAMES.has(stored.resource))
    throw new UserError({ what: `${where}: formulas cannot read ${word}, which the cluster only stores`, mend: see })
  const meant = builtIn ?? stored?.resource
  const near = meant === undefined ? nearest(word.toLowerCase(), NAMES.keys()) : [meant]
  throw new UserError({
    what: `${where}: there is no kind of object ${JSON.stringify(kind) ?? 'undefined'}`,
    mend:
      near.length > 0
        ? `did you mean ${near.map((name) => `"${name}"`).join(' or ')}? For all kinds ${see}`
        : `a custom resource has the name of its CustomResourceDefinition, such as "widgets.example.com"; ${see}`,
  })
}
