/** A ReplicaSet never has more active pods than its size, while the control plane is undisturbed. */
import { isPodTerminal, type Pod } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { CONTROLLER_LEASE } from '../define.ts'
import { ActedSizes } from './acted-sizes.ts'
import { onUnansweredCreation } from './unanswered.ts'
import { UnlistedPods } from './unlisted-pods.ts'

export const neverTooManyPods: PropertyDefinition = {
  id: 'replicaset-never-too-many-pods',
  mode: 'always',
  claim: 'a ReplicaSet never has more active pods than its size',
  except:
    'for pods that its controller could not know of: creations without a response, and pods missing in its first list; and while controller managers change or are disturbed',
  source: 'kubernetes pkg/controller/controller_utils.go (expectations), v1.33',
  trigger: 'a pod with an owning ReplicaSet was created',
  catches: ['rs-no-expectations'],
  monitor(cluster, report) {
    /** Revisions at which pods were created, by uid of the ReplicaSet and key of the pod. */
    const active = new Map<string, Map<string, number>>()
    const sizes = new ActedSizes(cluster)
    const unlisted = new UnlistedPods(cluster, active)
    let unanswered = 0
    onUnansweredCreation(cluster, 'pods', () => unanswered++)
    cluster.truth.onChange('pods', ({ key, revision, previous, current }) => {
      const owner = controllerOf(current ?? previous)
      const former = controllerOf(previous)
      // A pod whose labels no longer match is released.
      if (former !== undefined && former !== owner) active.get(former)?.delete(key)
      if (owner === undefined) return
      const pods = active.get(owner) ?? new Map<string, number>()
      active.set(owner, pods)
      if (current === undefined || current.metadata.deletionTimestamp !== undefined || isPodTerminal(current)) {
        pods.delete(key)
        return
      }
      if (previous !== undefined) return
      pods.set(key, revision)
      report.reached()
      const limit = sizes.largest(owner) + unanswered + unlisted.of(owner)
      if (pods.size <= limit || !cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({
        subject: key,
        shape: 'too-many-pods',
        message: `${pods.size} active pods are owned by one ReplicaSet for which at most ${limit} may have been made`,
      })
    })
    return {}
  },
}

function controllerOf(pod: Pod | undefined): string | undefined {
  return pod?.metadata.ownerReferences?.find((owner) => owner.controller === true && owner.kind === 'ReplicaSet')?.uid
}
