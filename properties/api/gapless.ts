/** Lists and watches have no gaps: between two lists an informer receives every version in order. */
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { CONTROLLER_LEASE, onFact } from '../define.ts'
import { historyOf } from './history.ts'

export const informerSeesEveryChange: PropertyDefinition = {
  id: 'informer-sees-every-change',
  mode: 'always',
  claim: 'a watch delivers every version of an object to an informer, without gaps',
  source: 'kubernetes API concepts, "Efficient detection of changes"; etcd "KV API guarantees" (watches are reliable)',
  trigger: 'a watch delivered a further version of an object to an informer',
  catches: ['watchcache-reinit-orphans-watch', 'watchcache-empty-history-off-by-one'],
  monitor(cluster, report) {
    const history = historyOf(cluster)
    /**
     * The last versions that an informer received, by process and resource: versions by key, and the revision of the newest list.
     */
    const views = new Map<string, Map<string, View>>()
    const viewOf = (process: string, resource: string): View => {
      let ofProcess = views.get(process)
      if (ofProcess === undefined) {
        ofProcess = new Map()
        views.set(process, ofProcess)
      }
      let view = ofProcess.get(resource)
      if (view === undefined) {
        // With a selector, an object appears when it begins to match. Only an informer without one sees each creation.
        view = { isSelective: process.startsWith('kubelet'), versions: new Map(), listed: 0 }
        ofProcess.set(resource, view)
      }
      return view
    }
    cluster.kernel.subscribe('process-started', (fact) => views.delete(fact.name))
    // A controller manager or a storage driver that leads again starts new informers.
    onFact(cluster, 'leader-started', ({ lease, identity }) => {
      if (lease === CONTROLLER_LEASE || identity.startsWith('csi-driver-')) views.delete(identity)
    })
    onFact(cluster, 'reflector-list', ({ process, resource, requestedVersion, resourceVersion }) => {
      // Resource version 0 means any version: a new informer with an empty cache.
      if (requestedVersion === '0') views.get(process)?.delete(resource)
      const view = viewOf(process, resource)
      view.listed = Math.max(Number(resourceVersion), view.listed)
    })
    onFact(cluster, 'informer-event', (fact) => {
      const { process, resource, key, change, tombstone } = fact
      const { versions, listed, isSelective } = viewOf(process, resource)
      const version = Number(fact.resourceVersion)
      const known = versions.get(key) ?? (isSelective ? undefined : 0)
      if (change === 'delete') versions.delete(key)
      else versions.set(key, version)
      if (known === undefined || tombstone || version <= listed) return
      const previous = history.before(resource, key, version)
      if (previous === undefined) return
      report.reached()
      if (previous === known) return
      report.fail({
        subject: `${resource} ${key}`,
        shape: 'gap',
        about: [process],
        message: `${process} received version ${version} from a watch and missed version ${previous}; before, it had ${known === 0 ? 'none' : `version ${known}`}`,
      })
    })
    return {}
  },
}

interface View {
  readonly isSelective: boolean
  readonly versions: Map<string, number>
  listed: number
}
