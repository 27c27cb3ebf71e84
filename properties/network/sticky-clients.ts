/** With session affinity, a client keeps its endpoint. */
import type { Micros } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { addressIn, isChoosy, steadyServicesOf } from './steady.ts'

const DEFAULT_TIMEOUT_SECONDS = 10_800

interface Last {
  readonly address: string
  readonly at: Micros
}

export const clientsStick: PropertyDefinition = {
  id: 'clients-stay-with-their-endpoint',
  mode: 'always',
  claim: 'with session affinity, a client reaches the same endpoint again',
  except:
    'for headless Services, when its time is over, when the ready endpoints change, and while nodes are disturbed',
  source: 'documentation "Virtual IPs and Service Proxies", "Session affinity"',
  trigger: 'a client sent another request to a Service with session affinity',
  catches: ['planted-forgetful-proxy'],
  monitor(cluster, report) {
    const services = steadyServicesOf(cluster)
    /** The last endpoint by Service, client and the node that handled the packet. */
    const lasts = new Map<string, Last>()
    services.onChange((service) => {
      for (const key of lasts.keys()) if (key.startsWith(`${service} `)) lasts.delete(key)
    })
    cluster.kernel.subscribe(
      'request-finished',
      ({ namespace, service, outcome, startedAt, backend, opened, client, node, from }) => {
        // Edges choose pods by themselves.
        if (outcome !== 'ok' || !opened || from === 'route') return
        const name = `${namespace}/${service}`
        const stored = cluster.truth.get('services', name)
        if (stored?.spec.sessionAffinity !== 'ClientIP' || stored.spec.clusterIP === 'None' || isChoosy(stored)) return
        const key = `${name} ${client} ${node}`
        const last = lasts.get(key)
        const address = addressIn(backend)
        if (services.endpointsOf(name, startedAt) === undefined) {
          lasts.delete(key)
          return
        }
        lasts.set(key, { address, at: startedAt })
        const timeout = stored.spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_TIMEOUT_SECONDS
        if (last === undefined || startedAt - last.at >= timeout * 1_000_000) return
        report.reached()
        if (last.address === address) return
        report.fail({
          subject: `service ${name}`,
          shape: 'other-endpoint',
          about: [client, node, address],
          message: `${client} came to ${address}, and ${seconds(startedAt - last.at)} before to ${last.address}, though ${name} has session affinity`,
        })
      },
    )
    return {}
  },
}
