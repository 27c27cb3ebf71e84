/** The garbage collector never deletes an object with a living owner. */
import type { Truth } from '../../src/cluster/index.ts'
import { type KubeObject, keyOf, RESOURCE_NAMES, wordsOf } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'

const FOREGROUND = 'foregroundDeletion'

export const ownedIsNotCollected: PropertyDefinition = {
  id: 'owned-objects-are-not-collected',
  mode: 'always',
  claim: 'the garbage collector never deletes an object whose owner exists',
  except: 'when the owner is deleted in the foreground and waits for its dependents',
  source: 'kubernetes pkg/controller/garbagecollector (attemptToDeleteItem), v1.33; kubernetes PR 92743',
  trigger: 'the garbage collector deleted an object',
  catches: ['gc-virtual-owner-wrong-namespace'],
  monitor(cluster, report) {
    /** A second deletion may take the finalizer away while the collector is at work. */
    let hasForeground = false
    onFact(cluster, 'step-started', ({ step }) => {
      hasForeground ||= 'propagationPolicy' in step && step.propagationPolicy === 'Foreground'
    })
    onFact(cluster, 'gc-deleted', ({ resource, key, owners }) => {
      report.reached()
      const namespace = key.includes('/') ? key.slice(0, key.indexOf('/')) : undefined
      const owner = liveOwner(cluster.truth, new Set(owners), namespace)
      if (owner === undefined || (hasForeground && owner.metadata.deletionTimestamp !== undefined)) return
      report.fail({
        subject: `${resource} ${key}`,
        shape: 'live-owner',
        about: [keyOf(owner)],
        message: `the garbage collector deleted ${wordsOf(resource).kind} ${key} although its owner, ${owner.kind} ${owner.metadata.name}, exists`,
      })
    })
    return {}
  },
}

/**
 * Finds an owner by uid, among cluster-scoped objects and those in the namespace of the dependent. An owner in foreground
 * deletion does not count, since it waits for these deletions.
 */
function liveOwner(truth: Truth, uids: ReadonlySet<string>, namespace: string | undefined): KubeObject | undefined {
  for (const resource of RESOURCE_NAMES)
    for (const object of truth.list(resource)) {
      const { metadata } = object
      if (!uids.has(metadata.uid ?? '')) continue
      if (metadata.namespace !== undefined && metadata.namespace !== namespace) continue
      if (metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(FOREGROUND)) continue
      return object
    }
  return undefined
}
