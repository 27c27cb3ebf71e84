/** An autoscaler changes a size no faster than the policies of its `behavior` allow. */
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import type { HorizontalPodAutoscaler } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { controllersWorkSince } from '../define.ts'
import { type Autoscaled, onAutoscaled } from './autoscaled-sizes.ts'
import { versionsOf } from './versions.ts'

/** The controller notes a change a moment after the API has stored it. */
const SLACK_MICROS: Micros = 2 * SECOND

export const autoscalerKeepsItsPace: PropertyDefinition = {
  id: 'autoscaler-keeps-its-pace',
  mode: 'always',
  claim: 'a HorizontalPodAutoscaler changes a size no faster than its policies allow',
  except: 'to reach minReplicas or maxReplicas, after it has changed, and while the cluster is disturbed',
  source: 'documentation "Horizontal Pod Autoscaling", "Configurable scaling behavior"',
  trigger: 'an autoscaler changed the size of its workload',
  catches: ['planted-unbridled-autoscaler'],
  monitor(cluster, report) {
    if (cluster.topology.kinds?.includes('horizontalpodautoscalers') !== true) return {}
    const specsOf = versionsOf(cluster.truth, 'horizontalpodautoscalers', ({ spec }) => spec)
    const changes: Autoscaled[] = []
    onAutoscaled(cluster, (change) => {
      const { autoscaler, workload, from, to, at } = change
      const { spec, metadata } = autoscaler
      const earlier = changes.filter((one) => one.workload === workload)
      changes.push(change)
      report.reached()
      if (from < (spec.minReplicas ?? 1) || from > spec.maxReplicas || specsOf(metadata.uid).length > 1) return
      if (earlier.some((one) => one.autoscaler.metadata.uid !== metadata.uid)) return
      // A controller that starts has forgotten its changes.
      if (!controllersWorkSince(cluster, earlier[0]?.at ?? at)) return
      const most = mostFor(spec, change, earlier)
      if (Math.abs(to - from) <= most) return
      const message = `its autoscaler took it from ${from} to ${to} replicas, and its policies allow a step of ${most}`
      report.fail({ subject: workload, shape: to > from ? 'up' : 'down', message })
    })
    return {}
  },
}

/** The most pods that may come or go. Each policy counts from the size at the beginning of its period. */
function mostFor(
  { behavior }: HorizontalPodAutoscaler['spec'],
  { from, to, at }: Autoscaled,
  earlier: readonly Autoscaled[],
): number {
  const sign = Math.sign(to - from)
  if (behavior === undefined) return sign > 0 ? Math.max(2 * from, 4) - from : from
  const { policies = [], selectPolicy } = (sign > 0 ? behavior.scaleUp : behavior.scaleDown) ?? {}
  if (selectPolicy === 'Disabled') return 0
  const steps = policies.map(({ type, value, periodSeconds }) => {
    // A change at the edge of the period counts as suits the controller.
    const isWithin = (one: Autoscaled) =>
      at - one.at < periodSeconds * SECOND - sign * Math.sign(one.to - one.from) * SLACK_MICROS
    const start = earlier.filter(isWithin).reduce((size, one) => size - (one.to - one.from), from)
    const allowed = type === 'Pods' ? value : Math.ceil((start * value) / 100)
    return Math.max(0, sign * (start - from) + allowed)
  })
  return selectPolicy === 'Min' ? Math.min(...steps) : Math.max(...steps)
}
