/** The pods and claims of a StatefulSet are as its settings say. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import {
  claimKeysOf,
  isPodActive,
  isPodReady,
  keyOf,
  ordinalOf,
  type Pod,
  rangeOf,
  type StatefulSet,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { controllerOf, isLive } from '../statuses/counts.ts'
import { versionsOf } from './versions.ts'

export const statefulSetsFollowTheirSettings: PropertyDefinition = {
  id: 'statefulsets-follow-their-settings',
  mode: 'always',
  claim:
    'a StatefulSet gives each pod its host name, its subdomain and its claims, owns the claims that are to go with it, and with OnDelete replaces no pod',
  except: 'for the owners of claims, after the policy has changed or the cluster was disturbed',
  source: 'documentation "StatefulSets": "Pod Identity", "Update strategies", "PersistentVolumeClaim retention"',
  trigger: 'a StatefulSet made a pod',
  catches: ['planted-diskless-statefulsets'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    if (cluster.topology.kinds?.includes('statefulsets') !== true) return {}
    const specsOf = versionsOf(truth, 'statefulsets', ({ spec }) => spec)
    /** By uid: the pods that their StatefulSets made, and when. */
    const madeAt = new Map<string | undefined, Micros>()
    /** By key: the last version of each of these pods before its deletion, and whether another object had that name. */
    const pods = new Map<string, { pod: Pod; readonly isFirst: boolean }>()
    const fail = (set: StatefulSet, shape: string, text: string) =>
      report.fail({ subject: `statefulset ${keyOf(set)}`, shape, message: `statefulset ${keyOf(set)} ${text}` })

    truth.onChange('pods', ({ key, previous, current: pod }) => {
      const known = pods.get(key)
      if (pod === undefined || !isLive(pod)) return
      if (previous !== undefined && known !== undefined) known.pod = pod
      const set = previous === undefined ? setOf(cluster, pod) : undefined
      if (set === undefined) return
      report.reached()
      madeAt.set(pod.metadata.uid, kernel.now)
      pods.set(key, { pod, isFirst: known === undefined })
      const { name } = pod.metadata
      if (pod.spec.hostname !== name || (pod.spec.subdomain ?? '') !== (set.spec.serviceName ?? ''))
        fail(
          set,
          'host-name',
          `gives ${name} the host name ${pod.spec.hostname} in the subdomain ${pod.spec.subdomain}`,
        )
      const missing = claimsOf(set, pod).find((claim) => !claimKeysOf(pod).includes(claim))
      if (missing !== undefined) fail(set, 'no-claim', `makes ${name} without the claim ${missing}`)
    })

    onFact(cluster, 'controller-deleted-pod', ({ controller, pod: key }) => {
      const { pod, isFirst } = (controller === 'StatefulSet' ? pods.get(key) : undefined) ?? {}
      // A controller that is behind may mean an earlier pod of the name, which had failed.
      if (
        pod === undefined ||
        !isPodActive(pod) ||
        (!isFirst && calm.disturbedSince(madeAt.get(pod.metadata.uid) ?? 0))
      )
        return
      const set = setOf(cluster, pod)
      const keeps = (spec: StatefulSet['spec']) => {
        const { start, end } = rangeOf({ spec })
        return spec.updateStrategy?.type === 'OnDelete' && ordinalOf(pod) >= start && ordinalOf(pod) <= end
      }
      if (set !== undefined && specsOf(set.metadata.uid).every(keeps))
        fail(set, 'on-delete', `deletes ${pod.metadata.name}, although its strategy is OnDelete`)
    })

    return {
      onEnd() {
        for (const pod of truth.list('pods')) {
          const [set, since] = [setOf(cluster, pod), madeAt.get(pod.metadata.uid)]
          if (set === undefined || since === undefined || calm.disturbedSince(since)) continue
          const policies = new Set(specsOf(set.metadata.uid).map(goesWithItsSet))
          if (policies.size > 1 || !isLive(set) || !isLive(pod) || !isPodReady(pod)) continue
          for (const key of claimsOf(set, pod)) {
            const claim = truth.get('persistentvolumeclaims', key)
            const [owner = set.metadata.uid] = claim?.metadata.ownerReferences?.map(({ uid }) => uid) ?? []
            // A claim that names a former set or a pod is left alone.
            if (claim === undefined || !isLive(claim) || owner !== set.metadata.uid) continue
            const isOwned = (claim.metadata.ownerReferences ?? []).length > 0
            if (!policies.has(isOwned))
              fail(set, 'retention', `${isOwned ? 'owns' : 'does not own'} the claim ${key}, against its whenDeleted`)
          }
        }
      },
    }
  },
}

function setOf({ truth }: Cluster, pod: Pod): StatefulSet | undefined {
  const { namespace, ownerReferences = [] } = pod.metadata
  const set = truth.get('statefulsets', `${namespace}/${ownerReferences[0]?.name}`)
  return set?.metadata.uid === controllerOf(pod) ? set : undefined
}

function claimsOf({ spec }: StatefulSet, { metadata: { namespace, name } }: Pod): readonly string[] {
  return (spec.volumeClaimTemplates ?? []).map(({ metadata }) => `${namespace}/${metadata.name}-${name}`)
}

function goesWithItsSet({ persistentVolumeClaimRetentionPolicy }: StatefulSet['spec']): boolean {
  return persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete'
}
