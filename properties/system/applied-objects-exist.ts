/** Applied objects exist at the end. The list of objects comes from the scenario, not from the store. */
import type { Job, KubeObject, Resource } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { touchedByPeople } from '../people.ts'
import { type Asked, AskedObjects } from './asked.ts'

/**
 * The cluster deletes objects of these resources by itself: pods are evicted, preempted and collected, the others belong to
 * components.
 */
const ENDED_BY_THE_CLUSTER: readonly Resource[] = ['pods', 'nodes', 'leases', 'events']

export const appliedObjectsExist: PropertyDefinition = {
  id: 'applied-objects-exist',
  mode: 'always',
  claim: 'every applied object is stored at the end',
  except: 'for objects that a user deleted, that faults kept from the API, or that the cluster deletes by itself',
  source:
    'documentation "Objects In Kubernetes": once you create the object, the system works to ensure that it exists',
  trigger: 'an applied object was stored at the end, or the API had time to take one',
  catches: ['planted-no-commits', 'planted-no-reads'],
  monitor(cluster, report) {
    const asked = new AskedObjects(cluster)
    const touched = touchedByPeople(cluster)
    const stored = new Set<string>()
    return {
      onQuiet() {
        asked.onQuiet()
        for (const { resource, key } of asked.wanted())
          if (cluster.truth.get(resource, key) !== undefined) stored.add(`${resource}/${key}`)
      },
      onEnd() {
        const missing: Asked[] = []
        for (const one of asked.wanted()) {
          const { resource, key, object } = one
          const isOwned = (object.metadata.ownerReferences?.length ?? 0) > 0
          if (ENDED_BY_THE_CLUSTER.includes(resource) || isOwned || mayExpire(object)) continue
          // A later step may have set ttlSecondsAfterFinished.
          if (resource === 'jobs' && touched.has(resource)) continue
          // Endpoints are deleted with the Service of their name.
          if (resource === 'endpoints' && touched.has('services')) continue
          if (cluster.truth.get(resource, key) !== undefined) report.reached()
          else if (asked.hadTime || stored.has(`${resource}/${key}`)) missing.push(one)
        }
        const [first, ...others] = missing
        if (first === undefined) return
        report.reached()
        if (!etcdCanServe(cluster)) return
        const wasThere = stored.has(`${first.resource}/${first.key}`)
        const more = others.length === 0 ? '' : `, and ${others.length} more`
        report.fail({
          subject: `${first.object.kind} ${first.key}`,
          shape: wasThere ? 'gone' : 'never-stored',
          message: `${first.object.kind} ${first.key} was applied and ${wasThere ? 'is gone, though no user deleted it' : 'was never stored'}${more}`,
        })
      },
    }
  },
}

function mayExpire(object: KubeObject): boolean {
  return object.kind === 'Job' && (object as Job).spec.ttlSecondsAfterFinished !== undefined
}
