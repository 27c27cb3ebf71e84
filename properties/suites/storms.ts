/**
 * Trouble that lasts all the while that people work. A single strike seldom meets the one request or moment that matters, and a storm meets
 * most of them. Any component that talks to the API may get any trouble of a client.
 */

import fc from 'fast-check'
import { namesOf } from '../../src/cluster/index.ts'
import { stallableIn } from '../../src/cluster/watched.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { Dice, type Scenario } from '../../src/trial/index.ts'
import { withKinds } from '../../src/trial/scenario/kinds.ts'
import type { DrawnFault } from '../../src/trial/scenario/registry.ts'
import { SECOND, type SuiteList } from './recipes.ts'
import { nearStep, UNSYNCED, withFaults } from './strikes.ts'

const MILLISECOND = 1_000

type Storm = (scenario: Scenario, dice: Dice) => readonly DrawnFault[]
/** A storm upon all replicas of a component. The draw does not know which of them leads, or has the pod. */
type Trouble = (processes: readonly string[], scenario: Scenario, dice: Dice) => readonly DrawnFault[]
type Span = Pick<DrawnFault, 'atMicros' | 'durationMicros'>

/** From the first step to the end of the active phase. */
function throughout({ workload, durationMicros }: Scenario): readonly Span[] {
  const atMicros = workload[0]?.atMicros ?? 0
  return [{ atMicros, durationMicros: durationMicros - atMicros }]
}

/** Times beside so many of the steps, each for up to so many seconds. */
function beside({ workload }: Scenario, count: number, seconds: number, dice: Dice): readonly Span[] {
  const steps = workload.filter((step) => !('untilThere' in step))
  return dice.some(steps, count).map((step) => ({
    atMicros: nearStep(step, dice),
    durationMicros: seconds === 0 ? 0 : dice.integer(1, 2 * seconds) * (SECOND / 2),
  }))
}

function later(spans: readonly Span[], micros: Micros, durationMicros: Micros): readonly Span[] {
  return spans.map(({ atMicros }) => ({ atMicros: atMicros + micros, durationMicros }))
}

/** The fault in each of the times, once for each set of parameters. */
function during(spans: readonly Span[], kind: string, targets: readonly DrawnFault['parameters'][]): DrawnFault[] {
  return spans.flatMap((span) => targets.map((parameters) => ({ kind, ...span, parameters })))
}

/** The same parameters for each of the names, which stands under `key`. */
function each(key: string, names: readonly string[], parameters: DrawnFault['parameters'] = {}) {
  return names.map((name) => ({ [key]: name, ...parameters }))
}

// --- Troubles of a client of the API

function flaky(kind: string): Trouble {
  return (processes, scenario, dice) =>
    during(throughout(scenario), kind, each('process', processes, { everyNth: dice.integer(2, 5) }))
}

/** All that the component sees is old, and all that it does comes late: others overtake it between its reads and its writes. */
const distant: Trouble = (processes, scenario, dice) => {
  const extraMicros = dice.pick([20, 100, 300]) * MILLISECOND
  return during(throughout(scenario), 'slow-link', [{ side: processes, extraMicros }])
}

const overtaken: Trouble = (processes, scenario, dice) => {
  const slow = { everyNth: dice.integer(1, 4), delayMicros: dice.pick([200, 700, 2_000]) * MILLISECOND }
  return during(throughout(scenario), 'slow-requests', each('process', processes, slow))
}

/** One cache is behind the others again and again. */
const lopsided: Trouble = (processes, scenario, dice) => {
  const watched = stallableIn(processes[0] ?? '', scenario.topology)
  const resource = watched.includes('pods') && dice.chance(1, 3) ? 'pods' : dice.pick(watched)
  return during(beside(scenario, 5, 6, dice), 'stalled-watch', each('process', processes, { resource }))
}

/** The component learns from new lists what has come, gone and been replaced meanwhile. */
const forgetful: Trouble = (processes, scenario, dice) => {
  const lagMicros = dice.integer(1, 4) * (SECOND / 2)
  return during(beside(scenario, 3, 8, dice), 'starved-process', each('process', processes, { lagMicros }))
}

/** The component finds what was begun and is no longer wanted. If some of its first lists fail or are slow, it knows one kind before another. */
const restarting: Trouble = (processes, scenario, dice) => {
  const spans = beside(scenario, dice.integer(1, 3), 2, dice)
  const restarts = during(spans, 'crash-process', each('process', processes, UNSYNCED))
  if (dice.chance(1, 4)) return restarts
  // Controllers list only after the lease of their predecessor has run out.
  const start = later(spans, 0, (processes[0]?.startsWith('controller') ? 22 : 4) * SECOND)
  const everyNth = dice.integer(2, 4)
  return dice.chance(1, 2)
    ? [...restarts, ...during(start, 'failing-requests', each('process', processes, { everyNth }))]
    : [...restarts, ...during(start, 'slow-requests', each('process', processes, { everyNth, delayMicros: SECOND }))]
}

const OF_READERS: readonly Trouble[] = [distant, lopsided, forgetful, restarting]
const OF_WRITERS: readonly Trouble[] = [
  ...OF_READERS,
  restarting,
  overtaken,
  overtaken,
  flaky('failing-requests'),
  flaky('failing-requests'),
  flaky('failing-answers'),
]

function upon(component: 'controllerManagers' | 'schedulers' | 'kubelets' | 'proxies', troubles: readonly Trouble[]) {
  const storm: Storm = (scenario, dice) => dice.pick(troubles)(namesOf(scenario.topology)[component], scenario, dice)
  return storm
}

// --- Troubles of API servers, nodes, containers and disks

/** The caches of one API server are behind, and the clients of the others come to it. */
const timeTravel: Storm = (scenario, dice) => {
  const { apiServers } = namesOf(scenario.topology)
  const server = dice.pick(apiServers)
  const spans = beside(scenario, 2, 8, dice)
  const kind = dice.pick(['closed-watches', 'broken-cache', 'compaction'])
  return [
    ...during(spans, 'lagging-cache', [{ server }]),
    ...during(later(spans, dice.integer(1, 3) * SECOND, 0), kind, each('server', apiServers)),
  ]
}

function crashes(spans: readonly Span[], { topology }: Scenario, dice: Dice): readonly DrawnFault[] {
  return namesOf(topology).nodes.flatMap((node) =>
    spans.flatMap((span) => during([span], 'container-crash', [{ node, index: dice.integer(0, 9), exitCode: 1 }])),
  )
}

/** Containers end under a kubelet that has not started them. */
const orphanedContainers: Storm = (scenario, dice) => {
  const spans = beside(scenario, 2, 3, dice)
  return [
    ...during(spans, 'crash-process', each('process', namesOf(scenario.topology).kubelets, UNSYNCED)),
    ...[0, 3, 7].flatMap((seconds) => crashes(later(spans, seconds * SECOND, 0), scenario, dice)),
  ]
}

const sickPrograms: Storm = (scenario, dice) => {
  const { nodes } = namesOf(scenario.topology)
  return dice.pick<() => readonly DrawnFault[]>([
    () => crashes(beside(scenario, 4, 0, dice), scenario, dice),
    () => {
      const probe = { index: dice.integer(0, 9), probe: 'readiness' }
      return during(beside(scenario, 2, 12, dice), 'probe-flap', each('node', nodes, probe))
    },
    () => during(beside(scenario, 2, 6, dice), 'image-pull-failure', each('node', nodes)),
  ])()
}

const changingMachines: Storm = (scenario, dice) => {
  const node = dice.pick(namesOf(scenario.topology).nodes)
  const [kind, parameters] = dice.pick<readonly [string, DrawnFault['parameters']]>([
    ['replaced-node', { node, milliCpu: 4_000 }],
    ['crash-node', { host: node }],
  ])
  return during(beside(scenario, 1, 20, dice), kind, [parameters])
}

const slowDisks: Storm = (scenario, dice) => {
  if (!scenario.topology.kinds?.includes('persistentvolumeclaims')) return changingMachines(scenario, dice)
  const spans = beside(scenario, 3, 8, dice)
  return dice.chance(1, 2)
    ? during(spans, 'stuck-disks', [{ call: dice.pick(['attach', 'detach']) }])
    : during(spans, 'stuck-mounts', each('node', namesOf(scenario.topology).nodes))
}

/** Each storm with how often it comes. Controllers have most of the code, and kubelets most of the rest. */
const STORMS: readonly (readonly [weight: number, storm: Storm])[] = [
  [10, upon('controllerManagers', OF_WRITERS)],
  [5, upon('kubelets', OF_WRITERS)],
  [2, upon('schedulers', OF_WRITERS)],
  [1, upon('proxies', OF_READERS)],
  [1, timeTravel],
  [2, orphanedContainers],
  [2, sickPrograms],
  [2, changingMachines],
  [1, slowDisks],
]
const BY_WEIGHT = STORMS.flatMap(([weight, storm]) => Array.from({ length: weight }, () => storm))

/** The faults of so many storms at once. */
export function storms(scenario: Scenario, count: number, dice: Dice): readonly DrawnFault[] {
  return Array.from({ length: count }, () => dice.pick(BY_WEIGHT)(scenario, dice)).flat()
}

/** A suite of the scenarios of these others, each with a storm in place of its own faults. */
export function stormsUpon(others: SuiteList): SuiteList[number] {
  return (registry) => {
    const suites = others.map((make) => make(registry))
    const stormy = (scenario: Scenario): Scenario => {
      const calm = withKinds({ ...scenario, faults: [], scarce: true })
      return withFaults(calm, storms(calm, 1, new Dice(Number(scenario.seed), 'storms')))
    }
    return {
      id: 'storms-elsewhere',
      title: 'scenarios of the suites for single components, with a trouble that lasts in place of their faults',
      isBroad: true,
      keepsSteps: true,
      turns: 2,
      arbitrary: (options) =>
        fc
          .constantFrom(...suites)
          .chain((suite) => suite.arbitrary(options))
          .filter(({ workload, core }) => workload.length > 0 && core === undefined)
          .map(stormy),
    }
  }
}
