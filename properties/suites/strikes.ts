/** Faults that strike the component which is just carrying out a step, and outages of nodes that last while people work. */
import { namesOf, type Topology, type WorkloadStep } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import type { Dice, Scenario } from '../../src/trial/index.ts'
import type { DrawnFault } from '../../src/trial/scenario/registry.ts'
import { SECOND } from './recipes.ts'

/** Controllers act within milliseconds of a step, and kubelets for some seconds. */
const LAGS: readonly (readonly [least: Micros, most: Micros])[] = [
  [-SECOND / 2, 0],
  [0, SECOND / 25],
  [0, SECOND],
  [SECOND, 5 * SECOND],
]

export const UNSYNCED = { unsynced: 'lose-unsynced' } as const

type Strike = Omit<DrawnFault, 'atMicros'>

/** A moment right before the step, or while it is carried out. */
export function nearStep({ atMicros }: WorkloadStep, dice: Dice): Micros {
  return atMicros + dice.integer(...dice.pick(LAGS))
}

/** All replicas of a component that has a part in the step. The draw does not know which of them leads, or has the pod. */
function actorsOf(step: WorkloadStep, topology: Topology, dice: Dice): readonly string[] {
  const { controllerManagers, schedulers, kubelets, proxies } = namesOf(topology)
  const resource = 'resource' in step ? step.resource : 'object' in step ? `${step.object.kind.toLowerCase()}s` : ''
  if (resource === 'services') return dice.pick([controllerManagers, proxies])
  if (resource === 'pods' || step.kind === 'delete-pod') return dice.pick([kubelets, kubelets, controllerManagers])
  return dice.pick([controllerManagers, controllerManagers, controllerManagers, kubelets, kubelets, schedulers])
}

/** A strike upon one process. Each is too short for a node to be called NotReady. */
function strikeOf(actor: string, dice: Dice): (process: string) => Strike {
  const lasting = (most: number) => dice.integer(1, 2 * most) * (SECOND / 2)
  const isProxy = actor.startsWith('kube-proxy')
  const watched = actor.startsWith('controller') ? ['pods', 'pods', 'replicasets', 'nodes', 'services'] : ['pods']
  const crash = ['crash-process', lasting(3), UNSYNCED] as const
  const failing = ['failing-requests', lasting(4), { everyNth: dice.pick([1, 1, 2, 3]) }] as const
  const [kind, durationMicros, parameters] = dice.pick<readonly [string, Micros, object]>([
    crash,
    crash,
    ...(isProxy ? [] : [failing, failing]),
    ['stalled-watch', lasting(8), { resource: dice.pick(isProxy ? ['services', 'endpointslices'] : watched) }],
    ['starved-process', lasting(8), { lagMicros: lasting(2) }],
  ])
  return (process) => ({ kind, durationMicros, parameters: { ...parameters, process } })
}

/** Strikes right beside so many of the steps. */
export function strikes({ workload, topology }: Scenario, count: number, dice: Dice): readonly DrawnFault[] {
  const steps = workload.filter((step) => !('untilThere' in step))
  return Array.from({ length: count }, () => dice.pick(steps.length > 0 ? steps : workload)).flatMap((step) => {
    const atMicros = nearStep(step, dice)
    const actors = actorsOf(step, topology, dice)
    return actors.map(strikeOf(actors[0] ?? '', dice)).map((strike) => ({ ...strike, atMicros }))
  })
}

/** The clocks of some nodes are a few seconds wrong all the time, as on real machines. */
export function wrongClocks({ topology, durationMicros }: Scenario, dice: Dice): readonly DrawnFault[] {
  return dice.half(namesOf(topology).nodes).map((host) => {
    const parameters = { host, skewMicros: dice.pick([-5, -2, 2, 5]) * SECOND, driftPpm: 0 }
    return { kind: 'clock-skew', atMicros: 0, durationMicros, parameters }
  })
}

/** Nodes that are away for about as long as the node controller waits, or longer, one soon after the other. */
export function outages({ topology, workload }: Scenario, dice: Dice): readonly DrawnFault[] {
  const { nodes } = namesOf(topology)
  let atMicros = Math.max(0, Math.min(40 * SECOND, dice.pick(workload).atMicros) + dice.integer(...dice.pick(LAGS)))
  return Array.from({ length: dice.integer(1, 3) }, () => {
    const host = dice.pick(nodes)
    const [kind, parameters] = dice.pick<readonly [string, DrawnFault['parameters']]>([
      ['lost-contact', { nodes: [host] }],
      ['lost-contact', { nodes: [host] }],
      ['crash-node', { host }],
      ['crash-process', { process: host.replace('node', 'kubelet'), ...UNSYNCED }],
    ])
    const fault = { kind, parameters, atMicros, durationMicros: dice.integer(35, 75) * SECOND }
    atMicros += dice.pick([0, 1, 5, 20, 45]) * SECOND
    return fault
  })
}

/** The scenario with further faults. Those that would begin after its active phase are left out. */
export function withFaults(scenario: Scenario, more: readonly DrawnFault[]): Scenario {
  const faults = [...scenario.faults, ...more.filter(({ atMicros }) => atMicros < scenario.durationMicros)]
  const inOrder = faults.toSorted((left, right) => left.atMicros - right.atMicros)
  return { ...scenario, faults: inOrder.map((fault, index) => ({ ...fault, id: `f${index + 1}` })) }
}
