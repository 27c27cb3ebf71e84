/** An autoscaler asks for the size at which the use that it reports would meet its target. */
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  type HorizontalPodAutoscaler,
  isConditionTrue,
  isPodReady,
  milliValue,
  sameValue,
  selectorMatches,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { controllersWorkSince } from '../define.ts'
import { isLive } from '../statuses/counts.ts'

/** A pod that has been ready for so long has a sample that counts. */
const SAMPLED_MICROS: Micros = 35 * SECOND
const TOLERANCE = 0.1

export const autoscalerFollowsItsMetric: PropertyDefinition = {
  id: 'autoscaler-follows-its-metric',
  mode: 'always',
  claim: 'a HorizontalPodAutoscaler asks for the present size times use by target, as far as its behavior allows',
  except:
    'without behavior, with several metrics, while pods or the autoscaler change, and when metrics, clocks or the cluster are disturbed',
  source: 'documentation "Horizontal Pod Autoscaling", "Algorithm details"',
  trigger: 'an autoscaler reported the use of pods that were all ready',
  catches: ['planted-generous-autoscaler'],
  monitor(cluster, report, scenario) {
    const { truth, kernel, calm } = cluster
    if (cluster.topology.kinds?.includes('horizontalpodautoscalers') !== true) return {}
    if (scenario?.faults.some(({ kind }) => kind.endsWith('-metrics')) === true) return {}
    let changedAt: Micros = 0
    truth.onChange('pods', () => {
      changedAt = kernel.now
    })
    truth.onChange('horizontalpodautoscalers', ({ key, previous, current }) => {
      if (!sameValue(current?.spec, previous?.spec)) changedAt = kernel.now
      const since = kernel.now - SAMPLED_MICROS
      if (current === undefined || changedAt > since || calm.wereClocksSet || !controllersWorkSince(cluster, since))
        return
      const { spec, status, metadata } = current
      const { currentReplicas: present = 0, desiredReplicas: asked, conditions } = status ?? {}
      const ratio = ratioOf(current)
      const { kind, name } = spec.scaleTargetRef
      const target = kind === 'Deployment' ? truth.get('deployments', `${metadata.namespace}/${name}`) : undefined
      if (ratio === undefined || asked === undefined || target === undefined || spec.behavior === undefined) return
      const pods = [...truth.list('pods')].filter(
        (pod) =>
          pod.metadata.namespace === metadata.namespace && selectorMatches(target.spec.selector, pod.metadata.labels),
      )
      if (pods.length !== present || !pods.every((pod) => isLive(pod) && isPodReady(pod))) return
      if (present < (spec.minReplicas ?? 1) || present > spec.maxReplicas) return
      report.reached()
      const rules = ratio > 1 ? spec.behavior.scaleUp : spec.behavior.scaleDown
      const tolerance = rules?.tolerance === undefined ? TOLERANCE : milliValue(rules.tolerance) / 1_000
      const right = 1 - tolerance <= ratio && ratio <= 1 + tolerance ? present : Math.ceil(ratio * present)
      const isHeldBack = rules?.stabilizationWindowSeconds !== 0 || isConditionTrue(conditions, 'ScalingLimited')
      const nearest = isHeldBack ? present : right
      if (asked >= Math.min(nearest, right) && asked <= Math.max(nearest, right)) return
      const subject = `horizontalpodautoscaler ${key}`
      const message = `${subject} asks for ${asked} pods; ${present} use ${Math.round(100 * ratio)} % of the target, which makes ${right}`
      report.fail({ subject, shape: asked > right ? 'too-many' : 'too-few', message })
    })
    return {}
  },
}

/** Use by target, for an autoscaler with one metric that each pod has. */
function ratioOf({ spec: { metrics = [] }, status }: HorizontalPodAutoscaler): number | undefined {
  const [[metric, other], [seen] = []] = [metrics, status?.currentMetrics]
  const { target } = metric?.resource ?? metric?.containerResource ?? metric?.pods ?? {}
  const { current } = seen?.resource ?? seen?.containerResource ?? seen?.pods ?? {}
  if (other !== undefined || !isConditionTrue(status?.conditions, 'ScalingActive')) return undefined
  if (target?.averageValue !== undefined && current?.averageValue !== undefined)
    return milliValue(current.averageValue) / milliValue(target.averageValue)
  if (target?.averageUtilization === undefined || current?.averageUtilization === undefined) return undefined
  return current.averageUtilization / target.averageUtilization
}
