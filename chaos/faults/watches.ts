/**
 * Watches that fail for one process only, while all its requests still work: a watch that stalls, or a process so short of CPU
 * time that its handlers fall behind and its watches are lost (Sun et al., "Automatic Reliability Testing for Cluster Management
 * Controllers", OSDI 2022: stale states, unobserved states).
 */
import fc, { type Arbitrary } from 'fast-check'
import type { Cluster, Topology, WorkloadStep } from '../../src/cluster/index.ts'
import { stallableIn, watchedBy } from '../../src/cluster/watched.ts'
import type { Micros } from '../../src/kernel/index.ts'
import type { KubeObject, Resource } from '../../src/objects/index.ts'
import type { FaultKind, FaultStep, Surroundings } from '../../src/trial/scenario/registry.ts'
import { PODS_COME_AND_GO, probablyChanges } from '../changes.ts'
import { amount, processNames, rounded, text, wrongAmount, wrongName } from '../targets.ts'
import { disturbing, lasting, onceAwake, seconds } from './define.ts'
import { hold } from './hold.ts'
import { holdLag } from './slow-consumer.ts'

function watching(topology: Topology): readonly string[] {
  return processNames(topology).filter((name) => watchedBy(name, topology).length > 0)
}

function watchArbitrary(
  topology: Topology,
  objects: readonly KubeObject[],
  { workload }: Surroundings,
): Arbitrary<{ process: string; resource: Resource }> {
  const all = watching(topology).flatMap((process) =>
    watchedBy(process, topology).map((resource) => ({ process, resource })),
  )
  const shown = all.filter(({ resource }) => probablyChanges(resource, objects, workload))
  return fc.constantFrom(...(shown.length > 0 ? shown : all))
}

function wrongProcess(step: FaultStep, topology: Topology): string | undefined {
  return wrongName(step, 'process', watching(topology))
}

/**
 * The steps that create objects of each resource. A process that does not see them may create them twice, or miss their deletion.
 */
const MADE_DURING: Partial<Record<Resource, readonly WorkloadStep['kind'][]>> = {
  pods: PODS_COME_AND_GO,
  deployments: PODS_COME_AND_GO,
  replicasets: ['set-image', 'restart-rollout', 'rollback'],
  daemonsets: PODS_COME_AND_GO,
  replicationcontrollers: PODS_COME_AND_GO,
  controllerrevisions: ['set-image', 'restart-rollout', 'rollback'],
  endpointslices: ['apply'],
  services: ['apply'],
  nodes: ['cordon', 'uncordon', 'drain'],
  persistentvolumeclaims: PODS_COME_AND_GO,
  persistentvolumes: PODS_COME_AND_GO,
}

/** The times just before objects of the resource are created. If none are, the times of all steps. */
function beforeTheyAreMade({ workload }: Surroundings, own?: Pick<FaultStep, 'parameters'>): readonly Micros[] {
  const during = MADE_DURING[own?.parameters.resource as Resource] ?? []
  const steps = workload.filter(({ kind }) => during.includes(kind))
  return (steps.length > 0 ? steps : workload).map(({ atMicros }) => atMicros)
}

export const stalledWatch: FaultKind = {
  id: 'stalled-watch',
  title: 'holds back the events of one watch of a process; its requests are still answered',
  parameters: { process: 'a process with informers', resource: 'the resource of the watch' },
  occasions: beforeTheyAreMade,
  arbitrary: (topology, objects, around) =>
    fc.record({
      durationMicros: rounded(3_000_000, 45_000_000, 500_000),
      parameters: watchArbitrary(topology, objects, around),
    }),
  validate: (step, topology) =>
    wrongProcess(step, topology) ?? wrongName(step, 'resource', stallableIn(text(step, 'process'), topology)),
  inject(cluster, step) {
    const name = text(step, 'process')
    const process = cluster.process(name)
    const set = (fate: 'held' | 'well') => cluster.setWatchFate(name, text(step, 'resource') as Resource, fate)
    let before: number | undefined
    let late = 0
    const letGo = hold(
      cluster,
      `watch of ${name} on ${text(step, 'resource')}`,
      () => {
        const soFar = set('held')
        before ??= soFar
      },
      () => set('well'),
    )
    return disturbing(cluster, [process], {
      heal() {
        onceAwake(cluster, process, () => {
          late = Math.max(0, set('held') - (before ?? 0))
          letGo()
        })
      },
      evidence: () => [{ what: 'events that came late', count: late }],
    })
  },
  describe: (step) => `${text(step, 'process')} receives no change of ${text(step, 'resource')} ${lasting(step)}`,
}

/** After this share of the fault's time the server closes the watches of the slow reader. */
const PATIENCE_PERCENT = 40

export const starvedProcess: FaultKind = {
  id: 'starved-process',
  title: 'gives a process too little time: its handlers fall behind, its watches are lost, and it has to list anew',
  parameters: { process: 'a process with informers', lagMicros: 'how long a delta waits, microseconds' },
  bitesDuring: PODS_COME_AND_GO,
  arbitrary: (topology) =>
    fc.record({
      durationMicros: rounded(4_000_000, 30_000_000, 500_000),
      parameters: fc.record({
        process: fc.constantFrom(...watching(topology)),
        lagMicros: rounded(500_000, 15_000_000, 500_000),
      }),
    }),
  validate: (step, topology) => wrongProcess(step, topology) ?? wrongAmount(step, 'lagMicros', 1, 600_000_000),
  inject(cluster, step) {
    const name = text(step, 'process')
    const process = cluster.process(name)
    let healed = false
    let cut = 0
    const keepUp = holdLag(cluster, name, amount(step, 'lagMicros'))
    cluster.later(Math.floor((step.durationMicros * PATIENCE_PERCENT) / 100), () => {
      if (!healed) cut = cutWatches(cluster, name)
    })
    return disturbing(cluster, [process], {
      heal() {
        healed = true
        keepUp()
        onceAwake(cluster, process, () => cluster.setWatchFate(name, 'all', 'well'))
      },
      evidence: () => [{ what: 'watches lost', count: cut }],
    })
  },
  describe: (step) =>
    `${text(step, 'process')} sees every change ${seconds(amount(step, 'lagMicros'))} late, loses its watches, and lists anew, ${lasting(step)}`,
}

/** Cuts every watch of the process. Returns how many there were. */
export function cutWatches(cluster: Cluster, process: string): number {
  const before = cluster.setWatchFate(process, 'all', 'well')
  return cluster.setWatchFate(process, 'all', 'cut') - before
}
