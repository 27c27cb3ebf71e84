/**
 * Eventually stable reconciliation: after all faults have healed, the cluster reaches its desired state within the quiet phase,
 * and keeps it.
 */
import type { Cluster, Truth } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS } from '../../src/kernel/index.ts'
import { parseTime } from '../../src/objects/base/time.ts'
import { isPodReady, keyOf, WORKLOADS } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { excusedByScarcity, subjectOfGap } from './blocked.ts'
import { DroppedKeys } from './dropped.ts'
import { awaitsEvictions } from './late-evictions.ts'

export const reconciliation: PropertyDefinition = {
  id: 'eventually-stable-reconciliation',
  mode: 'always',
  claim: 'after all faults have healed, the cluster reaches its desired state and keeps it',
  except:
    'for objects that their controller gave up after 15 failures, pods without room in a scenario that is scarce, Jobs that a fast clock made start in the future, and pods on lost nodes that no controller manager has led long enough to evict; and if etcd can no longer serve the API servers',
  source:
    'Anvil (OSDI 2024), eventually stable reconciliation; kubernetes level-triggered controllers; kubernetes#99345 (what is stale for long is dropped like any other failure)',
  trigger: 'the quiet phase began with a workload in the cluster',
  catches: [
    'controller-ignores-tombstone',
    'watchcache-empty-history-off-by-one',
    'scheduler-counts-deleted-pods',
    'ds-misscheduled-stays',
  ],
  monitor(cluster, report, scenario) {
    const dropped = new DroppedKeys(cluster)
    return {
      onQuiet() {
        if (WORKLOADS.some(({ resource }) => cluster.truth.count(resource) > 0)) report.reached()
      },
      onEnd() {
        const excused = excusedByScarcity(cluster, scenario)
        const missing = cluster
          .unconverged()
          .map((gap) => ({ gap, subject: subjectOfGap(gap) }))
          .filter(({ subject }) => !dropped.has(subject) && !excused.has(subject) && !startsLater(cluster, subject))
          .map(({ gap }) => gap)
        const [first] = missing
        if (first === undefined || !etcdCanServe(cluster) || awaitsEvictions(cluster)) return
        report.fail({
          subject: subjectOfGap(first),
          about: ['pods', ...podsNotReady(cluster.truth, subjectOfGap(first))],
          shape: shapeOf(first),
          message: `at the end of the quiet phase ${first}${missing.length > 1 ? `, and ${missing.length - 1} more ${missing.length > 2 ? 'things are' : 'thing is'} not as asked` : ''}`,
          details: missing,
        })
      },
    }
  },
}

/** The pods of a ReplicaSet that are not ready. Empty for other subjects. */
function podsNotReady(truth: Truth, subject: string): readonly string[] {
  return [...truth.list('pods')]
    .filter((pod) => !isPodReady(pod) && pod.metadata.deletionTimestamp === undefined)
    .filter(({ metadata: { namespace, ownerReferences = [] } }) =>
      ownerReferences.some(({ kind, name }) => `${kind.toLowerCase()} ${namespace}/${name}` === subject),
    )
    .map(keyOf)
}

function startsLater({ truth, kernel }: Cluster, subject: string): boolean {
  const [kind, key = ''] = subject.split(' ')
  const startTime = kind === 'job' ? truth.get('jobs', key)?.status?.startTime : undefined
  return startTime !== undefined && parseTime(startTime) > EPOCH_UNIX_MICROS + kernel.now
}

/** The kind of gap, without names and numbers, so that failures of one kind share a signature. */
function shapeOf(gap: string): string {
  return gap.split(' ')[0] ?? 'unconverged'
}
