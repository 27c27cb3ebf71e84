/** The scheduler's cache: once the cluster is quiet, it counts exactly the pods that are bound to each node. */
import { type Cluster, namesOf } from '../../src/cluster/index.ts'
import { isPodTerminal, keyOf } from '../../src/objects/index.ts'
import type { Scheduler } from '../../src/scheduler/index.ts'
import type { PropertyDefinition, Reporter } from '../../src/trial/scenario/registry.ts'

export const chargesWhatIsBound: PropertyDefinition = {
  id: 'scheduler-charges-what-is-bound',
  mode: 'always',
  claim:
    'after all faults have healed, every scheduler counts exactly the pods that are bound to each node, and keeps no room for pods that have gone',
  source: 'kubernetes pkg/scheduler/backend/cache (debugger, comparer.go), v1.33',
  trigger: 'the trial ended with bound pods and a running scheduler',
  catches: ['scheduler-counts-deleted-pods'],
  monitor(cluster, report) {
    return {
      onEnd() {
        for (const name of namesOf(cluster.topology).schedulers) {
          const process = cluster.process(name)
          if (cluster.isUnhealed(cluster.kernel.hostOf(process))) continue
          if (cluster.kernel.isRunning(process)) check(cluster, name, process, report)
        }
      },
    }
  },
}

function check(cluster: Cluster, name: string, process: number, report: Reporter): void {
  const { cache, nominations } = cluster.kernel.machineOf(process) as Scheduler
  let bound = 0
  for (const pod of cluster.truth.list('pods')) {
    const { nodeName } = pod.spec
    if (nodeName === undefined || isPodTerminal(pod)) continue
    report.reached()
    bound++
    const charged = cache.nodeOf(pod.metadata.uid ?? '')
    if (charged === nodeName) continue
    report.fail({
      subject: name,
      shape: 'not-charged',
      about: [keyOf(pod), nodeName],
      message: `${name} charges ${charged ?? 'no node'} with ${keyOf(pod)}, which is bound to ${nodeName}`,
    })
    return
  }
  const waiting = [...cluster.truth.list('pods')].filter(({ spec }) => spec.nodeName === undefined).length
  if (nominations.size > waiting) {
    const message = `${name} keeps room for ${nominations.size} nominated pods, and ${waiting} wait for a node`
    report.fail({ subject: name, about: ['pods', 'nodes'], shape: 'nominated-ghost', message })
    return
  }
  if (cache.podCount === bound) return
  report.fail({
    subject: name,
    about: ['pods', 'nodes'],
    shape: 'ghost',
    message: `${name} charges nodes with ${cache.podCount} pods, ${bound} are bound and have not ended`,
  })
}
