/** An update of a StatefulSet does not affect the pods below its partition, even when they are recreated. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type PodTemplateSpec, sameValue } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { CONTROLLER_LEASE, onFact } from '../define.ts'
import { touchedByPeople } from '../people.ts'
import { mayBeSurplus, type SetVersion, SetVersions, type StatefulPod, StatefulPods } from './stateful-sets.ts'

/** Revisions that became current: at some moment the StatefulSet was complete and all its pods had that revision. */
class FullRevisions {
  readonly #full = new Set<string>()

  note(owner: string, pods: readonly StatefulPod[], versions: readonly SetVersion[]): void {
    if (!versions.some(({ wanted }) => wanted === pods.length)) return
    const revisions = new Set(pods.map(({ revision }) => revision))
    if (revisions.size === 0) this.#full.add(owner)
    if (revisions.size === 1) this.#full.add(`${owner}/${[...revisions][0]}`)
  }

  /** Without any pods, the rollout of the present template counts as complete. */
  has(owner: string, revision: string): boolean {
    return this.#full.has(owner) || this.#full.has(`${owner}/${revision}`)
  }
}

export const partitionIsKept: PropertyDefinition = {
  id: 'statefulset-partition-is-kept',
  mode: 'always',
  claim: 'an update of a StatefulSet leaves the pods below its partition alone',
  except:
    'when all pods have had the new version before, or people have touched its revisions; and while controller managers change or are disturbed',
  source: 'documentation "StatefulSet", partitioned rolling updates; kubernetes#119685',
  trigger: 'a pod below the partition was created during an update',
  catches: ['sts-forgets-partition'],
  monitor(cluster, report) {
    const versions = new SetVersions(cluster)
    const full = new FullRevisions()
    const leaving = new Map<string, StatefulPod>()
    const touched = touchedByPeople(cluster)
    const isSteady = () => cluster.calm.leaderSteady(CONTROLLER_LEASE) && !touched.has('controllerrevisions')
    const pods = new StatefulPods(cluster, versions, (before, after) => {
      const pod = after ?? before
      if (pod === undefined) return
      if (before === undefined) judgeStart(pod)
      else if (!before.isLeaving && (after === undefined || after.isLeaving)) leaving.set(before.key, before)
      full.note(pod.owner, pods.of(pod.owner), versions.of(pod.owner))
    })

    function judgeStart({ key, owner, ordinal, revision }: StatefulPod): void {
      const known = versions.of(owner)
      const last = known.at(-1)
      const template = templateOf(cluster, key, revision)
      if (last === undefined || template === undefined || ordinal >= last.keptBelow) return
      if (last.currentRevision !== '' && !sameValue(template, last.template)) report.reached()
      const asked = known.filter((version) => sameValue(version.template, template))
      const isKept = asked.every(({ keptBelow, currentRevision }) => ordinal < keptBelow && currentRevision !== '')
      if (!isKept || full.has(owner, revision) || !isSteady()) return
      report.fail({
        subject: key,
        shape: 'new-below',
        message: `${key} was made anew from the new revision ${revision}, although the partition keeps the pods below number ${last.keptBelow} as they were`,
      })
    }

    onFact(cluster, 'controller-deleted-pod', ({ pod: key }) => {
      const left = leaving.get(key)
      leaving.delete(key)
      const known = versions.of(left?.owner ?? '')
      if (left === undefined || left.hasEnded || mayBeSurplus(known, left)) return
      const template = templateOf(cluster, key, left.revision)
      if (template === undefined) return
      const newer = known.filter((version) => !sameValue(version.template, template))
      if (newer.some(({ keptBelow }) => left.ordinal >= keptBelow) || !isSteady()) return
      report.fail({
        subject: key,
        shape: 'taken-below',
        message: `the controller took ${key} away for an update, although the partition keeps it`,
      })
    })
    return {}
  },
}

/** The template from which a pod was created. */
function templateOf(cluster: Cluster, pod: string, revision: string): PodTemplateSpec | undefined {
  const namespace = pod.slice(0, pod.indexOf('/'))
  const data = cluster.truth.get('controllerrevisions', `${namespace}/${revision}`)?.data
  if (data === undefined) return undefined
  const { $patch: _patch, ...template } = data.spec.template as PodTemplateSpec & { readonly $patch?: string }
  return template
}
