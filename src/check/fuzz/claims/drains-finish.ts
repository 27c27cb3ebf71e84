/** A node can be drained, whatever came before. */
import { workloadOf } from '../../../kubelet/runtime/workload.ts'
import { isPodTerminal, keyOf } from '../../../objects/index.ts'
import { budgetsOf } from '../../findings/shared/objects.ts'
import { workloadId } from '../../subject/subject.ts'
import { nameOf, UNTIL_A_FAULT, workloadClaim } from './claim.ts'

export const drainsFinish = workloadClaim({
  id: 'drains-finish',
  claim: 'no PodDisruptionBudget blocks a drain until it times out',
  except: UNTIL_A_FAULT,
  source: 'kubernetes.io, "Safely Drain a Node"',
  trigger: 'a drain returns',
  findings: ['drain-never-ends'],
  advice: 'The budget must allow one disruption, and the evicted pod needs another node on which it can get Ready.',
  watch(context) {
    const { cluster, report, workloads, isPlanned } = context
    cluster.kernel.subscribe('step-finished', ({ step, code, node: upgraded }) => {
      if ((step.kind !== 'drain' && step.kind !== 'upgrade-nodes') || !isPlanned()) return
      report.reached()
      if (code === 200) return
      const node = step.kind === 'drain' ? step.node : upgraded
      for (const pod of cluster.truth.list('pods')) {
        if (pod.spec.nodeName !== node || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) continue
        const owner = workloads.find(({ key, isPerNode }) => key === workloadOf(pod) && !isPerNode)
        if (owner === undefined || budgetsOf(workloadId(owner), context).length === 0) continue
        report.fail({
          subject: nameOf(owner),
          shape: 'blocked',
          message: `${node} cannot be drained: the eviction of pod ${keyOf(pod)} is refused until the drain gives up`,
          about: [keyOf(pod), node ?? ''],
        })
      }
    })
    return {}
  },
})
