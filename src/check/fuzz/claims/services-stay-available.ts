/** Planned work must not cause downtime of a Service that has several pods. */
import { isPodReady, keyOf, labelsInclude, type Pod, type Service } from '../../../objects/index.ts'
import { askedServices } from '../../occasions/clients.ts'
import { behind } from '../../subject/subject.ts'
import { nameOf, UNTIL_A_FAULT, workloadClaim } from './claim.ts'

export const servicesStayAvailable = workloadClaim({
  id: 'services-stay-available',
  claim: 'a Service with two or more pods has a Ready one throughout drains, rollouts and node upgrades',
  except: UNTIL_A_FAULT,
  source: 'kubernetes.io, "Disruptions"',
  trigger: 'a pod of such a Service is deleted',
  findings: ['all-pods-on-one-node', 'update-stops-the-service', 'only-one-node'],
  advice:
    'A PodDisruptionBudget with maxUnavailable: 1 makes drains wait for the replacement; a RollingUpdate with maxUnavailable: 0 does the same for rollouts.',
  watch(context) {
    const { cluster, report, workloads, isPlanned } = context
    const judged = askedServices(context).flatMap((service) => {
      const owners = behind(service, workloads)
      const pods = owners.reduce((sum, { replicas }) => sum + replicas, 0)
      const [owner] = owners
      return pods < 2 || owner === undefined ? [] : [{ service, owner, ready: new Set<string>() }]
    })
    cluster.truth.onChange('pods', ({ current, previous }) => {
      const pod = current ?? previous
      if (pod === undefined) return
      const key = keyOf(pod)
      for (const { service, owner, ready } of judged) {
        // kube-proxy falls back on terminating pods that are still Ready, so these count.
        if (current !== undefined && selects(service, current) && isPodReady(current)) ready.add(key)
        else if (ready.delete(key) && isPlanned()) {
          report.reached()
          if (ready.size > 0) continue
          report.fail({
            subject: nameOf(owner),
            shape: 'downtime',
            message: `Service ${keyOf(service)} has no Ready pod: ${key} was the last one of ${nameOf(owner)}`,
            about: [key, keyOf(service)],
          })
        }
      }
    })
    return {}
  },
})

function selects({ metadata: { namespace = 'default' }, spec }: Service, pod: Pod): boolean {
  return pod.metadata.namespace === namespace && labelsInclude(spec.selector, pod.metadata.labels ?? {})
}
