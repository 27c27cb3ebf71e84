/** Every workload reaches its desired state in the end. */
import { workloadOf } from '../../../kubelet/runtime/workload.ts'
import { findCondition, isPodReady, isPodTerminal, keyOf, type Pod } from '../../../objects/index.ts'
import { nameOf, workloadClaim } from './claim.ts'

export const workloadsRecover = workloadClaim({
  id: 'workloads-recover',
  claim: 'once steps and faults are over, every workload finishes its rollout and has all its pods available',
  except: 'for Jobs, and for pods without a controller',
  source: 'kubernetes.io, "Deployments: Deployment status"',
  trigger: 'a trial with such a workload comes to its end',
  findings: [
    'never-comes-to-rest',
    'no-room-for-rollout',
    'rollout-needs-another-node',
    'quota-blocks-rollout',
    'volume-blocks-rollout',
    'spread-blocks-or-skews',
    'pods-find-no-node',
    'pods-never-ready',
    'start-killed',
    'config-missing',
  ],
  advice: '"seatrial check" looks for the cause in the manifest, and tries a fix.',
  watch: ({ cluster, report, workloads }) => ({
    onEnd() {
      const gaps = cluster.unconverged()
      for (const workload of workloads) {
        if (workload.ends || workload.kind === 'Pod') continue
        report.reached()
        const prefix = `${workload.kind.toLowerCase()} ${workload.key}: `
        const gap = gaps.findLast((one) => one.startsWith(prefix))
        if (gap === undefined) continue
        const stuck = [...cluster.truth.list('pods')].find(
          (pod) => workloadOf(pod) === workload.key && !isPodReady(pod) && !isPodTerminal(pod),
        )
        report.fail({
          subject: nameOf(workload),
          shape: 'stuck',
          message: `${nameOf(workload)} does not recover: ${gap.slice(prefix.length)}${stuck === undefined ? '' : `; ${stateOf(stuck)}`}`,
          about: stuck === undefined ? [] : [keyOf(stuck)],
        })
      }
    },
  }),
})

function stateOf(pod: Pod): string {
  const scheduled = findCondition(pod.status?.conditions, 'PodScheduled')
  if (scheduled?.status === 'False') return `pod ${keyOf(pod)} is Pending: ${scheduled.message ?? scheduled.reason}`
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])]
  const reason = statuses.find(({ state }) => state.waiting !== undefined)?.state.waiting?.reason
  return `pod ${keyOf(pod)} is ${reason === undefined ? 'not Ready' : `in ${reason}`}`
}
