/** An open connection survives the deletion of its pod: a node's proxy does not cut it while the pod still runs. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { isPodTerminal, type Service, sameValue } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact, seconds } from '../define.ts'

/**
 * Returns when a service last changed or disappeared in the rules of a node, read from the plans that its kube-proxy has
 * installed after every sync. A change that has not reached a node yet cannot cut connections there.
 */
function installedAt(cluster: Cluster): (node: string, service: string) => Micros {
  const specs = new Map<string, Map<string, Service['spec']>>()
  const changedAt = new Map<string, Micros>()
  onFact(cluster, 'proxy-synced', ({ node, changed, full }, at) => {
    const known = specs.get(node) ?? new Map<string, Service['spec']>()
    specs.set(node, known)
    const { plans } = cluster.networkOf(node)
    for (const key of full ? new Set([...known.keys(), ...plans.keys()]) : changed) {
      const before = known.get(key)
      const after = plans.get(key)?.service.spec
      if (before === after || sameValue(before, after)) continue
      changedAt.set(`${node} ${key}`, at)
      if (after === undefined) known.delete(key)
      else known.set(key, after)
    }
  })
  return (node, service) => changedAt.get(`${node} ${service}`) ?? Number.NEGATIVE_INFINITY
}

export const openConnectionsAreKept: PropertyDefinition = {
  id: 'open-connection-is-kept',
  mode: 'always',
  claim: 'an open connection through a Service is not cut while its pod runs',
  except:
    'when the Service changed, the node of the client lost power, or a kube-proxy in userspace mode was restarted',
  source: 'kubernetes pkg/proxy/ipvs/graceful_termination.go, v1.33; Linux nf_conntrack',
  trigger: 'a request went out on a connection that was open, after its pod had begun to leave',
  catches: ['proxy-ipvs-abrupt-removal'],
  monitor(cluster, report) {
    const toldAt = installedAt(cluster)
    /** By node: when it last lost all its connections. */
    const nodeLostAt = new Map<string, Micros>()
    /** Addresses of pods that run, with whether they are leaving. */
    const leaving = new Map<string, boolean>()
    cluster.truth.onChange('pods', ({ previous, current }) => {
      const address = (current ?? previous)?.status?.podIP
      if (address === undefined) return
      if (current === undefined || isPodTerminal(current)) leaving.delete(address)
      else leaving.set(address, current.metadata.deletionTimestamp !== undefined)
    })
    onFact(cluster, 'host-crashed', ({ host }, at) => nodeLostAt.set(host, at))
    if (cluster.topology.proxyMode === 'userspace')
      onFact(cluster, 'process-started', ({ process, name }, at) => {
        if (name.startsWith('kube-proxy')) nodeLostAt.set(cluster.kernel.hostOf(process), at)
      })
    cluster.kernel.subscribe('request-finished', ({ opened, backend }) => {
      if (!opened && leaving.get(backend.slice(0, backend.indexOf(':'))) === true) report.reached()
    })
    cluster.kernel.subscribe('connection-cut', ({ client, namespace, service, node, backend, openedAt, how }) => {
      const isLeaving = leaving.get(backend.slice(0, backend.indexOf(':')))
      if (isLeaving === undefined) return
      if (toldAt(node, `${namespace}/${service}`) >= openedAt) return
      if ((nodeLostAt.get(node) ?? 0) >= openedAt) return
      report.fail({
        subject: client,
        shape: how,
        about: [backend, node],
        message: `the connection of ${client} to ${backend}, open for ${seconds(cluster.kernel.now - openedAt)}, was ${how} on ${node} although its pod ${isLeaving ? 'is leaving but still runs' : 'runs'}`,
      })
    })
    return {}
  },
}
