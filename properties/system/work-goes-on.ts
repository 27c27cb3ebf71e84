/**
 * A healthy cluster neither stands still while there is work, nor works without end. A lost wake-up is often covered up by a resync some
 * minutes later, so the state at the end of a trial does not show it.
 */
import type { Cluster } from '../../src/cluster/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import type { FaultStep, Scenario } from '../../src/trial/scenario/scenario.ts'
import { afterwards, CONTROLLER_LEASE, onFact, seconds } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'
import { untrueStatuses } from '../statuses/statuses-are-true.ts'
import { subjectOfGap } from './blocked.ts'
import { Delays } from './delays.ts'
import { DroppedKeys } from './dropped.ts'

/** Longer than the periods of controllers that poll, and shorter than a kubelet's resync of 60 s. */
const IDLE_MICROS: Micros = 40 * SECOND
const LOOK_MICROS: Micros = 5 * SECOND
/** The core has noticed the loss of other hosts by then, and has left their connections behind. */
const LOSS_MICROS: Micros = 120 * SECOND
/** A back-off that doubles ends within the time that its failures lasted. That of mounts is at most 2 minutes and 2 s. */
const RETRY_MICROS: Micros = 122 * SECOND
const LEASES = [CONTROLLER_LEASE, 'kube-system/kube-scheduler']

export const workGoesOn: PropertyDefinition = {
  id: 'work-goes-on',
  mode: 'always',
  claim: 'a healthy cluster, or the healthy part of a damaged one, never stands still for 40 s while there is work',
  except:
    'for objects that wait for room, a grace period, a back-off, a program or a foreign finalizer; after clocks were wrong; and beside hosts that are half alive',
  source: 'kubernetes "Writing Controllers": controllers are driven by watches, and a resync is only a safety net',
  trigger: 'the cluster was healthy',
  catches: ['planted-deaf-kubelets'],
  monitor(cluster, report, scenario) {
    const { truth, kernel, calm } = cluster
    const delays = new Delays(cluster)
    const dropped = new DroppedKeys(cluster)
    let wasDisturbed = false
    calm.onDisturbed(() => {
      wasDisturbed = true
    })
    const look = () => {
      if (calm.wereClocksSet) return
      afterwards(cluster, LOOK_MICROS, look)
      const since = kernel.now - IDLE_MICROS
      if (!isHealthySince(cluster, since, scenario)) return
      report.reached()
      if (truth.lastChangeAt > since || !cluster.booted) return
      const gaps = [...cluster.unconverged(), ...untrueStatuses(cluster)]
      if (gaps.length === 0) return
      const excused = delays.excusedSince(since, wasDisturbed)
      const gap = gaps.find((one) => !excused.has(subjectOfGap(one)) && !dropped.has(subjectOfGap(one)))
      if (gap === undefined || !etcdCanServe(cluster)) return
      const subject = subjectOfGap(gap)
      report.fail({
        subject,
        shape: subject.split(' ')[0] as string,
        message: `nothing has changed since ${seconds(truth.lastChangeAt)}, although ${gap}`,
        details: gaps,
      })
    }
    afterwards(cluster, LOOK_MICROS, look)
    return {}
  },
}

function isHealthySince({ calm }: Cluster, since: Micros, scenario: Scenario | undefined): boolean {
  if (!LEASES.every((lease) => calm.leaderSteady(lease))) return false
  const { faults = [], durationMicros = 0, core, unhealed = {} } = scenario ?? {}
  // Faults of disks, registries and programs disturb no process.
  const isFelt = (fault: FaultStep) =>
    fault.atMicros <= since + IDLE_MICROS &&
    Math.min(durationMicros, fault.atMicros + fault.durationMicros) + Math.min(fault.durationMicros, RETRY_MICROS) >=
      since
  if (faults.some(isFelt)) return false
  if (!calm.disturbedSince(since)) return true
  if (core === undefined || since < durationMicros + LOSS_MICROS) return false
  return Object.values(unhealed).every(({ kind }) => kind === 'isolated')
}

const WINDOW_MICROS: Micros = 20 * SECOND
/** Far more than a rollout or a Job of small pods writes to one object, and fewer than a client's rate limit allows. */
const MOST_WRITES = 200

export const noBusyLoop: PropertyDefinition = {
  id: 'no-component-spins',
  mode: 'always',
  claim: 'no object gets more than 200 writes within 20 s, and four more for each pod that comes or goes',
  except: 'with more than 50 pods, and while the cluster is disturbed',
  source: 'kubernetes "Writing Controllers": a sync that finds nothing to do writes nothing',
  trigger: 'an object was written in a healthy cluster',
  catches: ['planted-restless-statuses'],
  monitor(cluster, report) {
    const { kernel, calm } = cluster
    const writes = new Map<string, number>()
    let since: Micros = 0
    let podChanges = 0
    cluster.truth.onChange('pods', ({ previous, current }) => {
      if (previous === undefined || current === undefined) podChanges++
    })
    onFact(cluster, 'api-request', ({ verb, resource, namespace, name, user }) => {
      if (name === undefined || resource === 'leases' || verb === 'get') return
      if (kernel.now - since > WINDOW_MICROS) {
        if (!calm.disturbedSince(since)) report.reached()
        writes.clear()
        since = kernel.now
        podChanges = 0
      }
      const subject = `${resource} ${namespace === undefined ? '' : `${namespace}/`}${name}`
      const count = (writes.get(subject) ?? 0) + 1
      writes.set(subject, count)
      // A workload's status follows each pod that comes, gets ready or goes.
      if (
        count <= MOST_WRITES + 4 * podChanges ||
        calm.disturbedSince(since) ||
        cluster.truth.count('pods') > MOST_WRITES / 4
      )
        return
      report.fail({
        subject,
        shape: resource,
        message: `${subject} has got ${count} writes since ${seconds(since)}, the last one of ${user}`,
      })
    })
    return {}
  },
}
