/**
 * A controller that has asked for pods to be made or deleted does nothing more for their owner until it has seen that happen. If it
 * overlooks the event, it stands still for five minutes. That shows from outside only if more work comes in that time.
 */

import { AFTERMATH_MICROS } from '../../src/cluster/calm.ts'
import { type Cluster, namesOf } from '../../src/cluster/index.ts'
import type { ControllerManager, Expected } from '../../src/controllers/index.ts'
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, CONTROLLER_LEASE, seconds } from '../define.ts'
import { etcdCanServe } from '../etcd/serving.ts'

const PATIENCE_MICROS: Micros = 10 * SECOND
const LOOK_MICROS: Micros = 2 * SECOND
/** At 20 requests a second, a controller needs half of that time for so many pods. */
const MOST_PODS = 100

export const expectationsAreMet: PropertyDefinition = {
  id: 'expectations-are-met',
  mode: 'always',
  claim: 'a controller sees within 10 s that the pods for which it asked were made or are being deleted',
  except: 'with more than 100 pods, in a namespace that is being deleted, and while the control plane is disturbed',
  source: 'kubernetes pkg/controller/controller_utils.go (ControllerExpectations), v1.33',
  trigger: 'the controllers had a steady leader',
  catches: ['planted-deaf-kubelets'],
  monitor(cluster, report) {
    const { truth, kernel } = cluster
    /** By name: the last time at which the namespace was seen being deleted. Pods are refused there without any event. */
    const closedAt = new Map<string | undefined, Micros>()
    truth.onChange('namespaces', ({ key, previous, current }) => {
      if ((current ?? previous)?.metadata.deletionTimestamp === undefined) return
      closedAt.set(key, current === undefined ? kernel.now : Number.POSITIVE_INFINITY)
    })
    let mostPods = 0
    const look = () => {
      afterwards(cluster, LOOK_MICROS, look)
      mostPods = Math.max(mostPods, truth.count('pods'))
      if (mostPods > MOST_PODS || !controlPlaneWorksSince(cluster, kernel.now)) return
      report.reached()
      for (const { controller, owner, since } of expectedIn(cluster)) {
        if (kernel.now - since < PATIENCE_MICROS || !controlPlaneWorksSince(cluster, since)) continue
        if ((closedAt.get(owner.split('/')[0]) ?? -1) >= since - PATIENCE_MICROS || !etcdCanServe(cluster)) continue
        report.fail({
          subject: `${controller} ${owner}`,
          shape: controller,
          message: `the ${controller} controller has waited for pods of ${owner} to come or go since ${seconds(since)}`,
        })
      }
    }
    afterwards(cluster, LOOK_MICROS, look)
    return {
      isWaiting: (limit) =>
        expectedIn(cluster).some(({ since }) => {
          const judged = since + PATIENCE_MICROS + LOOK_MICROS
          return judged > kernel.now && judged <= limit && controlPlaneWorksSince(cluster, since)
        }),
    }
  },
}

/** Faults of nodes do not matter here: a controller sees its own writes whatever the kubelets do. */
function controlPlaneWorksSince(cluster: Cluster, since: Micros): boolean {
  const { calm, kernel, topology } = cluster
  const { controllerManagers, apiServers, etcdMembers } = namesOf(topology)
  return (
    calm.leaderSteady(CONTROLLER_LEASE) &&
    (calm.leaderSince(CONTROLLER_LEASE) ?? since) <= since &&
    [...controllerManagers, ...apiServers, ...etcdMembers].every((name) =>
      calm.undisturbedFor(cluster.process(name), kernel.now - since + AFTERMATH_MICROS),
    )
  )
}

function expectedIn(cluster: Cluster): readonly Expected[] {
  const { kernel } = cluster
  return namesOf(cluster.topology).controllerManagers.flatMap((name) => {
    const process = cluster.process(name)
    return kernel.isRunning(process) ? (kernel.machineOf(process) as ControllerManager).expected() : []
  })
}
