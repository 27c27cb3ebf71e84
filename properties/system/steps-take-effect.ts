/** Steps of kubectl take effect: the response arrives in time, and the stored object has the requested state. */
import { isEtcdStep, servedBy, type WorkloadStep } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, onFact, seconds } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { Mixtures } from './mixtures.ts'
import { type Effect, effectOf } from './step-effects.ts'

/** The limit for one step. Reads and writes take milliseconds, but a step may wait for its namespace or kind. */
const PATIENCE_MICROS: Micros = 30_000_000
/** Steps without a limit: they wait for objects to go, or for a change to be reverted. */
function isLong(step: WorkloadStep): boolean {
  return (
    step.kind === 'drain' ||
    step.kind === 'upgrade-nodes' ||
    step.kind === 'rolling-update' ||
    step.kind === 'canary' ||
    ('undoAfterMicros' in step && step.undoAfterMicros !== undefined) ||
    ('untilThere' in step && step.untilThere === true)
  )
}

/** A member that has not joined yet, or was removed, does not respond. */
function asksOneMember(step: WorkloadStep): boolean {
  return isEtcdStep(step) && step.kind !== 'etcd-member-add' && step.kind !== 'etcd-compact'
}

interface Open {
  readonly effect: Effect | undefined
  /** The uid of the object that the step found. */
  readonly uid: string | undefined
  isSeen: boolean
  readonly since: Micros
}

export const stepsTakeEffect: PropertyDefinition = {
  id: 'steps-take-effect',
  mode: 'always',
  claim: 'every step of a user succeeds within 30 s and changes the object as requested',
  except:
    'for drains, upgrades of nodes, rolling updates, changes that are reverted and applies that another step crosses; and while the cluster is disturbed',
  source: 'kubernetes API conventions, "Verbs on Resources"; kubectl v1.33',
  trigger: 'the API accepted a step',
  catches: ['planted-hasty-answers'],
  monitor(cluster, report) {
    const open = new Map<string, Open>()
    const { truth } = cluster
    const mixtures = new Mixtures(cluster)
    let isQuiet = false
    for (const { resource } of servedBy(cluster.topology).all)
      truth.onChange(resource, ({ key, current }) => {
        if (open.size === 0) return
        for (const one of open.values()) {
          const { effect } = one
          if (one.isSeen || effect?.resource !== resource || effect.key !== key) continue
          // A patch that takes away the last finalizer may end the object.
          one.isSeen = current === undefined || effect.isThere(current)
        }
      })
    onFact(cluster, 'step-started', ({ id, step }) => {
      const effect = effectOf(step, cluster, mixtures.isMixed(step))
      const stored = effect && truth.get(effect.resource, effect.key)
      const one: Open = {
        since: cluster.kernel.now,
        effect,
        uid: stored?.metadata.uid,
        isSeen: effect?.isThere(stored) ?? true,
      }
      open.set(id, one)
      const { since } = one
      if (isLong(step)) return
      afterwards(cluster, PATIENCE_MICROS, () => {
        if (open.get(id) !== one || cluster.calm.disturbedSince(since)) return
        report.fail({
          subject: `step ${id}`,
          shape: 'unanswered',
          message: `step ${id} (${step.kind}) has had no answer since ${seconds(since)}`,
        })
      })
    })
    onFact(cluster, 'step-finished', ({ id, step, code }) => {
      const one = open.get(id)
      open.delete(id)
      const isGivenUp = one !== undefined && code === 0 && !isQuiet && !asksOneMember(step)
      if (isGivenUp && !cluster.calm.disturbedSince(one.since) && etcdCanServe(cluster)) {
        report.fail({
          subject: `step ${id}`,
          shape: 'given-up',
          message: `step ${id} (${step.kind}) was given up after ${seconds(cluster.kernel.now - one.since)} without an answer`,
        })
        return
      }
      if (one?.effect === undefined) return
      const { resource, key, isThere } = one.effect
      const stored = truth.get(resource, key)
      if (code === 404 && stored !== undefined && stored.metadata.uid === one.uid && step.kind !== 'apply') {
        report.fail({
          subject: `${resource} ${key}`,
          shape: 'not-found',
          message: `step ${id} (${step.kind}) was answered with 404, and ${resource} ${key} is there`,
        })
        return
      }
      if (code < 200 || code >= 300) return
      report.reached()
      if (one.isSeen || isThere(stored)) return
      // An apply reads the object and then patches what differs, so a change in between may leave a mixture.
      if (step.kind === 'apply' && mixtures.wasCrossed(id)) return
      report.fail({
        subject: `${resource} ${key}`,
        shape: 'no-effect',
        message: `step ${id} (${step.kind}) was accepted, and ${resource} ${key} never was as it asks`,
      })
    })
    return {
      onQuiet() {
        isQuiet = true
      },
    }
  },
}
