/** Components keep what users applied: they write into objects, and must give back everything else as they found it. */
import type { Cluster, WorkloadStep } from '../../src/cluster/index.ts'
import type { KubeObject } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { AskedObjects } from './asked.ts'
import { Mixtures, placeOf } from './mixtures.ts'
import { effectOf } from './step-effects.ts'

export const appliedSettingsStay: PropertyDefinition = {
  id: 'applied-settings-stay',
  mode: 'always',
  claim: 'at the end every object has the settings with which it was applied last',
  except:
    'for objects that a user changed since, Endpoints of a Service that has had a selector, and the size of workloads that have an autoscaler',
  source: 'kubernetes API conventions, "Spec and Status"',
  trigger: 'an applied object was there at the end, and no user had changed it since',
  catches: ['planted-careless-updates'],
  monitor(cluster, report) {
    const asked = new AskedObjects(cluster)
    const mixtures = new Mixtures(cluster)
    /** Objects that a user changed after they were applied last, and the number of such changes under way. */
    const changed = new Map<string, number>()
    /** Objects whose last steps were under way at once. */
    const crossed = new Set<string>()
    onFact(cluster, 'step-started', ({ step }) => {
      const place = placeOf(step)
      if (place === undefined) return
      const open = changed.get(place) ?? 0
      changed.set(place, open + 1)
      if (open > 0) crossed.add(place)
      else crossed.delete(place)
    })
    onFact(cluster, 'step-finished', ({ step, code }) => {
      const place = placeOf(step)
      if (place === undefined) return
      const open = (changed.get(place) ?? 1) - 1
      // An apply that nothing crosses makes the object whole again.
      if (step.kind === 'apply' && !crossed.has(place) && code >= 200 && code < 300) changed.delete(place)
      else changed.set(place, open)
    })
    return {
      onEnd() {
        if (!etcdCanServe(cluster)) return
        for (const { resource, key, object } of asked.wanted()) {
          const stored = cluster.truth.get(resource, key)
          if (
            stored === undefined ||
            resource === 'nodes' ||
            isTakenOver(stored) ||
            changed.has(`${resource}/${key}`) ||
            changed.has(resource)
          )
            continue
          report.reached()
          const step: WorkloadStep = { id: '', atMicros: 0, kind: 'apply', object: withoutScaledSize(object, cluster) }
          if (effectOf(step, cluster, mixtures.isMixed(step))?.isThere(stored) !== false) continue
          report.fail({
            subject: `${resource} ${key}`,
            shape: 'changed',
            message: `${resource} ${key} no longer has all settings with which it was applied, though no user changed it`,
          })
          return
        }
      },
    }
  },
}

/** The controller of Endpoints takes over those of a Service that has had a selector. */
function isTakenOver({ metadata }: KubeObject): boolean {
  return metadata.labels?.['endpoints.kubernetes.io/managed-by'] !== undefined
}

function withoutScaledSize(object: KubeObject, { truth }: Cluster): KubeObject {
  const isScaled = [...truth.list('horizontalpodautoscalers')].some(
    ({ spec: { scaleTargetRef: target } }) => target.kind === object.kind && target.name === object.metadata.name,
  )
  const { spec } = object as { readonly spec?: Readonly<Record<string, unknown>> }
  if (!isScaled || spec === undefined) return object
  const { replicas: _size, ...others } = spec
  return { ...object, spec: others } as KubeObject
}
