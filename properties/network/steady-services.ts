/** Services with steady endpoints: every request succeeds, and each endpoint gets some of them. */
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { isServedAt } from '../kubelet/served.ts'
import { edgeMicros } from './edges.ts'
import { addressIn, isChoosy, refusesByHash, SPREAD_MICROS, steadyServicesOf } from './steady.ts'

/** Connections for each endpoint after which chance alone leaves one out less than once in 10^9 cases: n (1 - 1/n)^(24 n). */
const REQUESTS_EACH = 24

export const steadyServiceAnswers: PropertyDefinition = {
  id: 'steady-service-answers',
  mode: 'always',
  claim: 'a Service with steady, ready endpoints responds to every request',
  except:
    'for Services that serve some clients only, with the hashing schedulers of IPVS, for clients of a single pod, for programs that do not serve the port, for requests that NetworkPolicies forbid, and while nodes or DNS servers are disturbed',
  source: 'documentation "Service"; "Virtual IPs and Service Proxies"',
  trigger: 'a client sent a request to a Service with steady endpoints',
  catches: ['planted-no-backends'],
  monitor(cluster, report, scenario) {
    if (refusesByHash(cluster)) return {}
    const routed = new Set(scenario?.traffic.filter(({ route }) => route !== undefined).map(({ id }) => id))
    const services = steadyServicesOf(cluster)
    let isReached = false
    cluster.kernel.subscribe(
      'request-finished',
      ({
        namespace,
        service,
        pod,
        outcome,
        cause,
        startedAt,
        backend,
        client,
        from,
        node,
        opened,
        repeatsSyn,
        upstream,
      }) => {
        if ((outcome === 'ok' && isReached) || pod !== undefined || from === 'route' || cause === 'forbidden') return
        // Linux takes a SYN from a port whose last one was not answered for a repetition, and sends it to the same address.
        if (repeatsSyn) return
        const name = `${namespace}/${service}`
        const endpoints = services.endpointsOf(name, startedAt)
        if (endpoints === undefined) return
        const stored = cluster.truth.get('services', name)
        if (stored === undefined || isChoosy(stored)) return
        // A Service that people have made a ClusterIP has no way in from outside.
        if (from === 'outside' && stored.spec.type === 'ClusterIP') return
        isReached = true
        report.reached()
        // A pod of an edge has answered, though with an error, or still waits for the pod behind it.
        if (outcome === 'ok' || upstream !== undefined || (cause === 'too-slow' && routed.has(client))) return
        // Datagrams go where the first one went until the slices say that its endpoint is gone.
        const isUdp = stored.spec.ports?.some(({ protocol }) => protocol === 'UDP') === true
        const isEndpoint = endpoints.includes(addressIn(backend))
        // Requests on an open connection keep their endpoint as well.
        if (!isEndpoint && backend !== '' && (isUdp || !opened)) return
        if (isEndpoint && !isServedAt(cluster, backend, isUdp ? 'UDP' : 'TCP')) return
        report.fail({
          subject: `service ${name}`,
          shape: `${outcome}-${from}`,
          about: [client, backend, node],
          message: `a request of ${client} to ${name} was ${outcome}${backend === '' ? '' : ` at ${backend}`}, though its endpoints had stayed the same for ${seconds(SPREAD_MICROS)}`,
        })
      },
    )
    return {}
  },
}

export const everyEndpointServes: PropertyDefinition = {
  id: 'every-endpoint-serves',
  mode: 'always',
  claim: 'every endpoint of a Service gets some of the new connections',
  except:
    'with session affinity or a scheduler of IPVS that does not take turns, for clients of a single pod, while the endpoints change, and with fewer than 24 connections per endpoint',
  source: 'documentation "Virtual IPs and Service Proxies": the backend is chosen at random or in turn',
  trigger: 'a Service with two or more steady endpoints had 24 connections for each',
  catches: ['planted-favourite-endpoint'],
  monitor(cluster, report) {
    // The other schedulers of IPVS choose by hashes or by open connections.
    if (!['rr', 'wrr'].includes(cluster.topology.ipvsScheduler ?? 'rr')) return {}
    /** By service and client's place: how often each endpoint was chosen since the endpoints last changed. */
    const counts = new Map<string, Map<string, number>>()
    const services = steadyServicesOf(cluster)
    services.onChange((service) => {
      for (const key of counts.keys()) if (key.startsWith(`${service} `)) counts.delete(key)
    })
    cluster.kernel.subscribe(
      'request-finished',
      ({ namespace, service, pod, outcome, startedAt, backend, opened, repeatsSyn, client, from }) => {
        if (outcome !== 'ok' || !opened || repeatsSyn || pod !== undefined) return
        const name = `${namespace}/${service}`
        // An edge needs its own time to take a new pod in.
        const endpoints = services.endpointsOf(name, startedAt - edgeMicros(cluster, from))
        if (endpoints === undefined || endpoints.length < 2) return
        const stored = cluster.truth.get('services', name)
        const isUdp = stored?.spec.ports?.some(({ protocol }) => protocol === 'UDP') === true
        if (stored === undefined || isChoosy(stored) || stored.spec.sessionAffinity === 'ClientIP' || isUdp) return
        const chosen = counts.get(`${name} ${client}`) ?? new Map<string, number>()
        counts.set(`${name} ${client}`, chosen)
        const address = addressIn(backend)
        chosen.set(address, (chosen.get(address) ?? 0) + 1)
        const total = [...chosen.values()].reduce((sum, count) => sum + count, 0)
        if (total < REQUESTS_EACH * endpoints.length) return
        report.reached()
        const idle = endpoints.find((endpoint) => !chosen.has(endpoint))
        if (idle === undefined) return
        report.fail({
          subject: `service ${name}`,
          shape: 'idle-endpoint',
          about: [client, idle],
          message: `of ${total} new connections of ${client} to ${name} none went to ${idle}, one of its ${endpoints.length} ready endpoints`,
        })
      },
    )
    return {}
  },
}
