/** A pod that fits on a node is scheduled. */
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import { keyOf, type Pod } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, seconds } from '../define.ts'
import { placeFor } from './room.ts'
import { isModelled, placedPods } from './rules.ts'

const LEASE = 'kube-system/kube-scheduler'
const LOOK_MICROS: Micros = 5 * SECOND
/** Victims stop within their grace period of at most half a minute, and back-offs end after ten seconds. */
const PATIENCE_MICROS: Micros = 75 * SECOND
/** More pods take longer: a scheduler binds up to 50 a second. */
const EACH_MICROS: Micros = SECOND / 10

export const fittingPodIsPlaced: PropertyDefinition = {
  id: 'fitting-pod-is-placed',
  mode: 'always',
  claim: 'a pod that fits on a node gets one within 75 s',
  except: 'while the cluster is disturbed',
  source: 'kubernetes pkg/scheduler (schedule_one.go, framework/preemption), v1.33; kubernetes PR 55933',
  trigger: 'a pod waited for a node that had room and that its rules allowed',
  catches: ['scheduler-nominated-not-reserved'],
  monitor(cluster, report) {
    /** The time since when each pod has fitted at every check, by uid. */
    const fittingSince = new Map<string, Micros>()
    let isLooking = false
    const look = () => {
      isLooking = false
      const waiting = [...cluster.truth.list('pods')].filter(isWaiting)
      if (waiting.length === 0) {
        fittingSince.clear()
        return
      }
      lookLater()
      const { now } = cluster.kernel
      if (cluster.calm.disturbedSince(now) || !cluster.calm.leaderSteady(LEASE)) {
        fittingSince.clear()
        return
      }
      const placed = placedPods(cluster.truth)
      for (const pod of waiting) {
        const uid = pod.metadata.uid ?? ''
        const node = isModelled(cluster.truth, pod) ? placeFor(cluster, pod, placed, 'rules') : undefined
        if (node === undefined) {
          fittingSince.delete(uid)
          continue
        }
        report.reached()
        const since = fittingSince.get(uid) ?? now
        fittingSince.set(uid, since)
        if (now - since < PATIENCE_MICROS + waiting.length * EACH_MICROS) continue
        report.fail({
          subject: `Pod ${keyOf(pod)}`,
          shape: 'not-placed',
          about: [node],
          message: `pod ${keyOf(pod)} has had room on ${node} for ${seconds(now - since)} and has no node`,
        })
        return
      }
    }
    const lookLater = () => {
      if (isLooking) return
      isLooking = true
      afterwards(cluster, LOOK_MICROS, look)
    }
    cluster.truth.onChange('pods', ({ current }) => {
      if (current !== undefined && isWaiting(current)) lookLater()
    })
    return {}
  },
}

function isWaiting({ metadata, spec }: Pod): boolean {
  return spec.nodeName === undefined && metadata.deletionTimestamp === undefined
}
