/** Requests leave a pod alone once its Service no longer lists it as serving. */
import type { Micros } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { addressIn, SPREAD_MICROS } from './steady.ts'

export const noPacketToUnreadyPod: PropertyDefinition = {
  id: 'no-packet-to-unready-pod',
  mode: 'always',
  claim: 'no new connection and no datagram goes to a pod that its Service has not listed as serving for 12 s',
  except: 'for headless Services and requests through an edge, and while the cluster is disturbed',
  source: 'documentation "Virtual IPs and Service Proxies"; kubernetes pkg/proxy/conntrack/cleanup.go, v1.33',
  trigger: 'a client sent a request 12 s after an endpoint of its Service had stopped serving',
  catches: ['planted-unconditional-endpoints'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    /** By Service and address: the number of slices in which it serves, and since when that is none. */
    const endpoints = new Map<string, Map<string, { slices: number; since: Micros }>>()
    truth.onChange('endpointslices', ({ previous, current }) => {
      for (const [slice, change] of [[current, 1] as const, [previous, -1] as const]) {
        if (slice === undefined) continue
        const service = `${slice.metadata.namespace}/${slice.metadata.labels?.['kubernetes.io/service-name']}`
        const known = endpoints.get(service) ?? new Map<string, { slices: number; since: Micros }>()
        endpoints.set(service, known)
        for (const {
          addresses: [address = ''],
          conditions,
        } of slice.endpoints)
          if (conditions?.ready !== false || conditions.serving === true)
            known.set(address, { slices: (known.get(address)?.slices ?? 0) + change, since: kernel.now })
      }
    })
    kernel.subscribe(
      'request-finished',
      ({ namespace, service, backend, startedAt, opened, repeatsSyn, client, from }) => {
        if (!opened || repeatsSyn || from === 'route' || backend === '') return
        const name = `${namespace}/${service}`
        for (const [address, { slices, since }] of endpoints.get(name) ?? []) {
          if (slices > 0 || startedAt - since < SPREAD_MICROS || calm.disturbedSince(since)) continue
          if (truth.get('services', name)?.spec.clusterIP === 'None') return
          report.reached()
          if (address !== addressIn(backend)) continue
          report.fail({
            subject: client,
            shape: 'unready-backend',
            about: [backend, name],
            message: `${client} was sent to ${backend} ${seconds(startedAt - since)} after ${name} last listed it as serving`,
          })
        }
      },
    )
    return {}
  },
}
