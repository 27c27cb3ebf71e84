/** Planned work must not send requests to a pod that cannot serve them while another pod could. */
import type { RequestFinished } from '../../../cluster/index.ts'
import { type Micros, SECOND } from '../../../kernel/index.ts'
import { workloadOf } from '../../../kubelet/runtime/workload.ts'
import { isPodReady } from '../../../objects/index.ts'
import type { LossCause } from '../../observe/observation.ts'
import { PodsWatch } from '../../observe/pods.ts'
import { RequestsWatch } from '../../observe/requests.ts'
import { nameOf, UNTIL_A_FAULT, workloadClaim } from './claim.ts'

/** The losses that a manifest can prevent. Others come from a node that reboots, or from downtime. */
const REASONS: Partial<Record<LossCause, string>> = {
  leaving: 'which was terminating and had closed its port',
  cut: 'whose program ended before it had responded',
  starting: 'which counted as Ready before its program listened',
}

/** After downtime, kube-proxy and cached DNS records need up to this long to learn of the new pod. */
const PROPAGATION_MICROS: Micros = 10 * SECOND

export const noRequestIsLost = workloadClaim({
  id: 'no-request-is-lost',
  claim: 'no request over TCP goes to a pod that is stopping or starting while another pod could serve it',
  except: UNTIL_A_FAULT,
  source: 'kubernetes.io, "Pod Lifecycle: Termination of Pods"',
  trigger: 'a request is served after the first step has begun',
  findings: [
    'rollout-loses-requests',
    'traffic-before-ready',
    'hook-never-runs',
    'stop-signal-lost',
    'work-cut-at-stop',
    'outside-clients-dropped',
  ],
  advice:
    'This assumes a program that starts in about a second and closes its port on SIGTERM; "programs" in seatrial.yaml says otherwise. "seatrial check" tries a preStop sleep and a readinessProbe.',
  watch({ cluster, report, scenario, workloads, isPlanned }) {
    const { kernel, truth } = cluster
    const pods = new PodsWatch(cluster)
    const overUdp = new Set(scenario.traffic.flatMap(({ id, protocol }) => (protocol === 'UDP' ? [id] : [])))
    const downAt = new Map<string, Micros>()
    const isServed = ({ namespace, service }: RequestFinished): boolean => {
      const selector = truth.get('services', `${namespace}/${service}`)?.spec.selector ?? {}
      for (const { pod, listening } of pods.of(namespace, selector))
        if (listening.size > 0 && isPodReady(pod)) return true
      return false
    }
    kernel.subscribe('request-finished', (request) => {
      if (!isServed(request)) downAt.set(`${request.namespace}/${request.service}`, kernel.now)
      else if (isPlanned(request.startedAt) && !overUdp.has(request.client)) report.reached()
    })
    new RequestsWatch(cluster, pods, scenario, 0).onLoss = (request, cause, seen) => {
      const service = `${request.namespace}/${request.service}`
      const owner = seen && workloads.find(({ key }) => key === workloadOf(seen.pod))
      const reason = REASONS[cause]
      if (seen === undefined || owner === undefined || reason === undefined) return
      if (overUdp.has(request.client) || !isPlanned(request.startedAt)) return
      if (request.startedAt - (downAt.get(service) ?? Number.NEGATIVE_INFINITY) < PROPAGATION_MICROS) return
      // A node that reboots or leaves takes its DaemonSet pods with it, whatever their manifests say.
      if (owner.isPerNode && cluster.calm.disturbedSince(request.startedAt)) return
      report.fail({
        subject: nameOf(owner),
        shape: cause,
        message: `a request to Service ${service} was lost (${request.outcome}): it went to pod ${seen.key}, ${reason}`,
        about: [seen.key, request.client, request.backend],
      })
    }
    return {}
  },
})
