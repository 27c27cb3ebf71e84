/** Deletions cascade as their propagation policy says, and a namespace goes after its contents. */
import { servedBy } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import { type KubeObject, keyOf } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { controllerOf, isLive } from '../statuses/counts.ts'
import { subjectOf } from '../system/blocked.ts'

/** An undisturbed controller has received a change after this time. */
const KNOWN_MICROS: Micros = 2 * SECOND

/** The controllers of other dependents, such as revisions and claims, do not ask whether the owner is being deleted. */
const WORK: readonly string[] = ['Pod', 'ReplicaSet', 'Job', 'EndpointSlice']

export const cascadesFollowTheirPolicy: PropertyDefinition = {
  id: 'deletions-follow-their-policy',
  mode: 'always',
  claim:
    'an owner that is deleted in the foreground goes after its dependents, one that orphans them leaves no reference, a namespace goes after its contents, and no object that is being deleted gets new pods or slices',
  except: 'for dependents that are younger than the deletion, and while the cluster is disturbed',
  source: 'documentation "Garbage Collection", "Cascading deletion"; "Namespaces"',
  trigger: 'an object was removed that had waited for its dependents',
  catches: ['planted-hasty-foreground'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    const kinds = servedBy(cluster.topology).all
    /** By uid of the objects under deletion: since when, and by which finalizer they wait for others. */
    const leaving = new Map<string | undefined, { readonly since: Micros; policy: string | undefined }>()
    /** By uid: when an object was made, or got its owners. */
    const tiedAt = new Map<string | undefined, Micros>()
    const steps: { readonly resource: string; readonly at: Micros }[] = []
    /** People may take finalizers away, and a second deletion with another policy does so too. */
    const isMeddledWith = (resource: string, since: Micros) => {
      const near = steps.filter((step) => step.resource === resource && step.at >= since - KNOWN_MICROS)
      return near.length > 1 || near.some(({ at }) => at > since)
    }
    const left = (owner: KubeObject, policy: string, since: Micros) =>
      kinds
        .flatMap(({ resource }) => (resource === 'events' ? [] : ([...truth.list(resource)] as KubeObject[])))
        .find((one) => holds(one, owner, policy) && (tiedAt.get(one.metadata.uid) ?? 0) < since - KNOWN_MICROS)
    const onChange = (resource: string, previous: KubeObject | undefined, current: KubeObject | undefined) => {
      const object = current ?? (previous as KubeObject)
      const { uid } = object.metadata
      if (current !== undefined && (previous === undefined || controllerOf(previous) !== controllerOf(current))) {
        tiedAt.set(uid, kernel.now)
        const { since = kernel.now } = leaving.get(controllerOf(current)) ?? {}
        if (kernel.now - since <= KNOWN_MICROS || calm.disturbedSince(since) || !isWork(current)) return
        const message = `${subjectOf(current)} has got an owner that is being deleted`
        report.fail({ subject: subjectOf(current), shape: 'new-dependent', message })
        return
      }
      const known = leaving.get(uid)
      if (current !== undefined && !isLive(current)) {
        const policy = policyOf(current)
        // Another deletion with another policy replaces the first.
        if (known === undefined) leaving.set(uid, { since: kernel.now, policy })
        else if (known !== undefined && policy !== undefined && policy !== known.policy) known.policy = undefined
      }
      if (current !== undefined || known?.policy === undefined) return
      report.reached()
      if (calm.disturbedSince(known.since) || isMeddledWith(resource, known.since)) return
      const dependent = left(object, known.policy, known.since)
      if (dependent === undefined) return
      report.fail({
        subject: subjectOf(object),
        shape: known.policy,
        about: [keyOf(dependent)],
        message: `${subjectOf(object)} is gone, although its finalizer ${known.policy} had to wait for ${subjectOf(dependent)}`,
      })
    }
    for (const { resource } of kinds)
      if (resource !== 'leases' && resource !== 'events')
        truth.onChange(resource, ({ previous, current }) => onChange(resource, previous, current))
    onFact(cluster, 'step-started', ({ step }, at) => {
      if ('resource' in step && !('deployment' in step)) steps.push({ resource: step.resource, at })
    })
    return {}
  },
}

/** The slices that mirror Endpoints are made whatever becomes of these. */
function isWork({ kind, metadata }: KubeObject): boolean {
  return WORK.includes(kind) && metadata.ownerReferences?.[0]?.kind !== 'Endpoints'
}

function policyOf({ kind, metadata: { finalizers = [] } }: KubeObject): string | undefined {
  return kind === 'Namespace'
    ? 'kubernetes'
    : finalizers.find((name) => name === 'orphan' || name === 'foregroundDeletion')
}

function holds({ metadata }: KubeObject, owner: KubeObject, policy: string): boolean {
  if (policy === 'kubernetes') return metadata.namespace === owner.metadata.name
  const reference = metadata.ownerReferences?.find(({ uid }) => uid === owner.metadata.uid)
  return reference !== undefined && (policy === 'orphan' || reference.blockOwnerDeletion === true)
}
