/** `trafficDistribution`: traffic stays in its zone while it can. */
import { machinesOf, namesOf } from '../../src/cluster/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { addressIn, steadyServicesOf } from './steady.ts'

const ZONE = 'topology.kubernetes.io/zone'

export const staysInItsZone: PropertyDefinition = {
  id: 'traffic-stays-in-its-zone',
  mode: 'always',
  claim: 'a Service with trafficDistribution sends clients to endpoints in their own zone, as long as there are any',
  except: 'while the endpoints change, and while nodes or DNS servers are disturbed',
  source: 'documentation "Service", traffic distribution',
  trigger: 'a client in a zone with endpoints of such a Service connected to it',
  catches: ['planted-far-endpoints'],
  monitor(cluster, report) {
    const services = steadyServicesOf(cluster)
    const { nodes } = namesOf(cluster.topology)
    const zones = machinesOf(cluster.topology).map(({ labels }) => labels[ZONE])
    const zoneOf = (node: string) => zones[nodes.indexOf(node)]
    cluster.kernel.subscribe(
      'request-finished',
      ({ from, opened, outcome, backend, startedAt, client, node, ...of }) => {
        if (from !== 'pod' || !opened || outcome !== 'ok' || of.repeatsSyn) return
        const name = `${of.namespace}/${of.service}`
        const spec = cluster.truth.get('services', name)?.spec
        if (spec?.trafficDistribution === undefined || spec.clusterIP === 'None') return
        const endpoints = services.endpointsOf(name, startedAt)
        if (endpoints === undefined) return
        const near = [...cluster.truth.list('pods')].flatMap(({ spec: { nodeName = '' }, status }) =>
          endpoints.includes(status?.podIP ?? '') && zoneOf(nodeName) === zoneOf(node) ? [status?.podIP] : [],
        )
        if (near.length === 0) return
        report.reached()
        // A pod that is ending may still serve.
        if (!endpoints.includes(addressIn(backend)) || near.includes(addressIn(backend))) return
        report.fail({
          subject: `service ${name}`,
          shape: 'left-its-zone',
          about: [client, backend],
          message: `a request of ${client} in ${zoneOf(node)} to ${name} went to ${backend} in another zone, though ${near.join(' and ')} had been ready in its own`,
        })
      },
    )
    return {}
  },
}
