/** Autoscalers keep to their bounds, come to rest, and do not act on metrics that they cannot read. */
import type { Cluster } from '../../src/cluster/index.ts'
import { MINUTE, type Micros, SECOND } from '../../src/kernel/index.ts'
import type { HorizontalPodAutoscaler, MetricSpec } from '../../src/objects/index.ts'
import { keyOf, sameValue } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { seconds } from '../define.ts'
import { onAutoscaled } from './autoscaled-sizes.ts'

const SOURCE = 'kubernetes pkg/controller/podautoscaler/horizontal.go, v1.33'
/** The autoscaler controller may act on a HorizontalPodAutoscaler that is this old, since its cache lags. */
const MEMORY_MICROS: Micros = 2 * MINUTE
/**
 * After this time, a sync that began while the metrics were available has ended: in an undisturbed cluster, and in any cluster.
 */
const CALM_LOOK_MICROS: Micros = 3 * SECOND
const LOOK_MICROS: Micros = MINUTE

export const autoscalerWithinBounds: PropertyDefinition = {
  id: 'autoscaler-within-bounds',
  mode: 'always',
  claim: 'a HorizontalPodAutoscaler scales only between minReplicas and maxReplicas',
  source: SOURCE,
  trigger: 'an autoscaler changed the size of its workload',
  catches: ['planted-boundless-autoscaler'],
  monitor(cluster, report) {
    const specs = new Map<string, { readonly at: Micros; readonly spec: HorizontalPodAutoscaler['spec'] }[]>()
    cluster.truth.onChange('horizontalpodautoscalers', ({ key, previous }) => {
      if (previous !== undefined)
        specs.set(key, [...(specs.get(key) ?? []).slice(-20), { at: cluster.kernel.now, spec: previous.spec }])
    })
    onAutoscaled(cluster, ({ autoscaler, workload, from, to, at }) => {
      report.reached()
      const { namespace, name } = autoscaler.metadata
      // Past specs, each with the time at which it was replaced.
      const old = (specs.get(`${namespace}/${name}`) ?? []).filter((entry) => at - entry.at <= MEMORY_MICROS)
      const held = [autoscaler.spec, ...old.map(({ spec }) => spec)]
      if (held.some(({ minReplicas = 1, maxReplicas }) => to >= minReplicas && to <= maxReplicas)) return
      const { minReplicas = 1, maxReplicas } = autoscaler.spec
      report.fail({
        subject: workload,
        shape: 'outside',
        message: `its autoscaler took it from ${from} to ${to} replicas, and may have ${minReplicas} to ${maxReplicas}`,
      })
    })
    return {}
  },
}

export const autoscalerRests: PropertyDefinition = {
  id: 'autoscaler-does-not-flap',
  mode: 'always',
  claim: 'a HorizontalPodAutoscaler does not scale down within the stabilization window after scaling up',
  except: 'after its minReplicas or its behavior has changed',
  source: SOURCE,
  trigger: 'an autoscaler raised the size of its workload',
  catches: ['planted-hasty-autoscaler'],
  monitor(cluster, report) {
    /** The keys of autoscalers whose rules have changed. The window does not hold a size that only an old minReplicas asked for. */
    const changed = new Set<string>()
    const first = new Map<string, unknown>()
    cluster.truth.onChange('horizontalpodautoscalers', ({ key, current }) => {
      if (current === undefined) return
      const rules = [current.spec.minReplicas, current.spec.behavior]
      if (!first.has(key)) first.set(key, rules)
      else if (!sameValue(first.get(key), rules)) changed.add(key)
    })
    onAutoscaled(cluster, ({ autoscaler, workload, from, to, at, before }) => {
      if (to > from) report.reached()
      if (to > from || before === undefined || !before.isAutoscaled || before.to < before.from) return
      const { behavior, maxReplicas } = autoscaler.spec
      const windowMicros = (behavior?.scaleDown?.stabilizationWindowSeconds ?? 300) * SECOND
      if (at - before.at >= windowMicros || from > maxReplicas || changed.has(keyOf(autoscaler))) return
      report.fail({
        subject: workload,
        shape: 'flaps',
        message: `its autoscaler took it from ${before.from} to ${before.to} replicas, and ${seconds(at - before.at)} later to ${to}`,
      })
    })
    return {}
  },
}

export const autoscalerWaitsForMetrics: PropertyDefinition = {
  id: 'autoscaler-waits-for-metrics',
  mode: 'always',
  claim: 'a HorizontalPodAutoscaler does not scale down while one of its metrics is missing, nor up while all are',
  except: 'to reach minReplicas',
  source: `${SOURCE}; kubernetes#99394`,
  trigger: 'an autoscaler with a metric that cannot be read said so in its status',
  catches: ['hpa-scales-down-on-missing-metric'],
  monitor(cluster, report) {
    cluster.truth.onChange('horizontalpodautoscalers', ({ current }) => {
      if (current !== undefined && missingOf(cluster, current).length > 0) report.reached()
    })
    onAutoscaled(cluster, ({ autoscaler, workload, from, to }) => {
      const { metrics = [], minReplicas = 1, maxReplicas } = autoscaler.spec
      const missing = missingOf(cluster, autoscaler)
      if (missing.length === 0 || from > maxReplicas || from < minReplicas) return
      if (to > from && missing.length < metrics.length) return
      report.fail({
        subject: workload,
        shape: to > from ? 'raised' : 'lowered',
        message: `its autoscaler took it from ${from} to ${to} replicas while ${missing.length} of ${metrics.length} metrics could not be read`,
      })
    })
    return {}
  },
}

/** The metrics whose API has been failing for longer than a sync takes. */
function missingOf({ metricsHealth, kernel, calm }: Cluster, { spec }: HorizontalPodAutoscaler): readonly MetricSpec[] {
  return (spec.metrics ?? []).filter(({ pods }) => {
    const since = metricsHealth.failing.get(pods === undefined ? 'metrics.k8s.io' : 'custom.metrics.k8s.io')
    if (since === undefined) return false
    return kernel.now - since > (calm.disturbedSince(since) ? LOOK_MICROS : CALM_LOOK_MICROS)
  })
}
