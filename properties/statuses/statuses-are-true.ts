/** The statuses and lists that controllers write agree with the objects that they are about. */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { subjectOfGap } from '../system/blocked.ts'
import { DroppedKeys } from '../system/dropped.ts'
import { OTHER_AUDITS } from './others.ts'
import { services } from './services.ts'
import { WORKLOAD_AUDITS } from './workloads.ts'

const AT_REST_MICROS: Micros = 3 * SECOND
const INVALID = 422
/** As upstream, these controllers count a pod out that they have just deleted, and may get below zero or below the ready pods. */
const SOMETIMES_INVALID: readonly string[] = ['statefulsets', 'jobs']
const AUDITS = [...WORKLOAD_AUDITS, services, ...OTHER_AUDITS]

/** A sentence for everything that the stored objects report wrongly. */
export function untrueStatuses(cluster: Cluster): readonly string[] {
  return AUDITS.flatMap((audit) => [...audit(cluster)])
}

export const statusesAreTrue: PropertyDefinition = {
  id: 'statuses-are-true',
  mode: 'always',
  claim:
    'controllers write only valid statuses, and after all faults have healed each agrees with the objects that it is about',
  except:
    'for invalid statuses of StatefulSets and Jobs, for objects that their controller gave up after 15 failures, and if etcd can no longer serve the API servers',
  source: 'kubernetes API conventions, "Spec and Status"; the API reference of each kind',
  trigger: 'the quiet phase ended',
  catches: ['planted-blind-budgets'],
  monitor(cluster, report) {
    const dropped = new DroppedKeys(cluster)
    onFact(cluster, 'api-request', ({ verb, subresource, code, user, resource, namespace, name }) => {
      if (code !== INVALID || verb !== 'update' || subresource !== 'status' || !user.startsWith('system:kube-')) return
      if (SOMETIMES_INVALID.includes(resource)) return
      const subject = `${resource} ${namespace === undefined ? '' : `${namespace}/`}${name}`
      const message = `the API refuses the status that ${user} writes to ${subject} as invalid`
      report.fail({ subject, shape: 'invalid', message })
    })
    let known = { changes: -1, lies: [] as readonly string[] }
    const lies = () => {
      const { changes } = cluster.truth
      if (known.changes !== changes || known.lies.length > 0)
        known = { changes, lies: untrueStatuses(cluster).filter((lie) => !dropped.has(subjectOfGap(lie))) }
      return known.lies
    }
    return {
      isWaiting: () => lies().length > 0,
      onEnd() {
        report.reached()
        // A cluster that has not come to rest may be in the middle of a change.
        if (cluster.kernel.now - cluster.truth.lastChangeAt < AT_REST_MICROS) return
        const [first] = lies()
        if (first === undefined || !etcdCanServe(cluster)) return
        const subject = subjectOfGap(first)
        report.fail({
          subject,
          shape: subject.split(' ')[0] as string,
          message: `at the end of the quiet phase ${first}`,
          details: lies(),
        })
      },
    }
  },
}
