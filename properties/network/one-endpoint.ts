/** A Service with at least one ready endpoint accepts requests. */
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { isChoosy, refusesByHash, SPREAD_MICROS, steadyServicesOf } from './steady.ts'

export const oneEndpointIsEnough: PropertyDefinition = {
  id: 'service-with-an-endpoint-is-there',
  mode: 'always',
  claim: 'no node refuses a request to a Service that has a ready endpoint',
  except:
    'for Services that serve some clients only, for endpoints younger than 12 s, with the hashing schedulers of IPVS, and while nodes or DNS servers are disturbed',
  source: 'documentation "Virtual IPs and Service Proxies"',
  trigger: 'a client sent a request to a Service with a ready endpoint',
  catches: ['planted-no-backends'],
  monitor(cluster, report) {
    if (refusesByHash(cluster)) return {}
    const services = steadyServicesOf(cluster)
    let isReached = false
    cluster.kernel.subscribe('request-finished', ({ namespace, service, cause, startedAt, client, from, node }) => {
      // An edge refuses requests until it has heard of the endpoint.
      if (from === 'route') return
      const isRefused = cause === 'no-endpoint'
      if (!isRefused && isReached) return
      const name = `${namespace}/${service}`
      if (!services.hadOneBefore(name, startedAt)) return
      const stored = cluster.truth.get('services', name)
      if (stored === undefined || isChoosy(stored)) return
      isReached = true
      report.reached()
      if (!isRefused) return
      report.fail({
        subject: `service ${name}`,
        shape: `refused-${from}`,
        about: [client, node],
        message: `${node} refused a request of ${client} to ${name} for want of endpoints, though one had been ready for ${seconds(SPREAD_MICROS)}`,
      })
    })
    return {}
  },
}
