/** Clients stop sending to the address of a deleted pod once the deletion has reached every proxy. */
import type { Micros } from '../../src/kernel/index.ts'
import { isPodReady, isPodTerminal } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { edgeMicros } from './edges.ts'

/** The time for writing the EndpointSlice, for the sync of every proxy, and for clients to resolve the name again (5 s). */
const BOUND_MICROS: Micros = 8_000_000

export const noPacketToDeadPod: PropertyDefinition = {
  id: 'no-packet-to-dead-pod',
  mode: 'always',
  claim: 'no request is sent to a pod that was deleted more than 8 s ago, or longer by what the slowest edge needs',
  except:
    'while the cluster is disturbed; for Services without a selector, or that publish a pod which was not ready when it finished; and, in iptables mode, from a source port whose last SYN got no response',
  source:
    'documentation "Virtual IPs and Service Proxies"; kubernetes pkg/proxy/conntrack/cleanup.go, v1.33; Linux nf_conntrack_proto_tcp.c',
  trigger: 'a client sent a request more than 8 s after a serving pod was deleted',
  catches: [
    'proxy-udp-conntrack-after-endpoint-removal',
    'proxy-ipvs-port-reuse-to-dead-backend',
    'proxy-udp-scale-to-zero-skipped',
  ],
  monitor(cluster, report) {
    /** Addresses of deleted pods, with the time of deletion. */
    const goneAt = new Map<string, Micros>()
    /** Those of them whose pod was not ready when it finished. As upstream, slices keep it until they change for another reason. */
    const leftOver = new Set<string>()
    let firstGoneAt = Number.POSITIVE_INFINITY
    cluster.truth.onChange('pods', ({ previous, current }) => {
      const address = current?.status?.podIP ?? previous?.status?.podIP
      if (address === undefined) return
      if (current !== undefined && !isPodTerminal(current)) {
        goneAt.delete(address)
        return
      }
      const isTaken = [...cluster.truth.list('pods')].some(
        (pod) => pod.status?.podIP === address && pod !== current && !isPodTerminal(pod),
      )
      if (goneAt.has(address) || isTaken) return
      const { now } = cluster.kernel
      goneAt.set(address, now)
      if (current !== undefined && previous !== undefined && !isPodReady(previous)) leftOver.add(address)
      else leftOver.delete(address)
      firstGoneAt = Math.min(firstGoneAt, now)
    })
    cluster.kernel.subscribe('request-finished', ({ backend, startedAt, opened, repeatsSyn, client, from, ...of }) => {
      const bound = BOUND_MICROS + edgeMicros(cluster, from)
      if (!opened || repeatsSyn || startedAt - firstGoneAt < bound) return
      report.reached()
      const address = backend.slice(0, backend.indexOf(':'))
      const since = goneAt.get(address)
      if (since === undefined || startedAt - since < bound || cluster.calm.disturbedSince(since)) return
      // As upstream, a Service that loses its selector keeps the slices that it had.
      const service = cluster.truth.get('services', `${of.namespace}/${of.service}`)
      if (service !== undefined && service.spec.selector === undefined) return
      if (service?.spec.publishNotReadyAddresses === true && leftOver.has(address)) return
      report.fail({
        subject: client,
        shape: 'dead-backend',
        about: [backend],
        message: `${client} was sent to ${backend} ${seconds(startedAt - since)} after the pod of that address was gone`,
      })
    })
    return {}
  },
}
