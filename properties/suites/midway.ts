/**
 * Suites in which people act upon what is still under way, with objects of every kind that a component acts on. Like `everyday` they are
 * not made for one part of the cluster.
 */
import fc, { type Arbitrary } from 'fast-check'
import { SMALL_TOPOLOGY, type Topology } from '../../src/cluster/index.ts'
import type { KubeObject, Service, StatefulSet } from '../../src/objects/index.ts'
import { even } from '../../src/trial/draw/arbitraries.ts'
import { Dice, type Recipe, type Scenario } from '../../src/trial/index.ts'
import { withKinds } from '../../src/trial/scenario/kinds.ts'
import { CALM_GROUPS, GROUPS } from './every-kind.ts'
import { LEAN, SECOND, type SuiteList, suite } from './recipes.ts'
import { varied, withLabelledNodes } from './settings.ts'
import { storms } from './storms.ts'
import { outages, strikes, withFaults, wrongClocks } from './strikes.ts'

/** Programs that take their start and their end in different ways. */
const PROGRAMS = fc
  .record({
    onTerm: fc.constantFrom('drain', 'lame-duck', 'exit', 'ignore'),
    healthWhileDraining: fc.constantFrom('ok', 'fail'),
  })
  .map((program): Scenario['apps'] => ({
    'registry.example/web': program,
    'registry.example/db': program,
    'registry.example/bank': program,
    'registry.example/solo': program,
    'registry.example/agent': program,
    'registry.example/gate': program,
    'registry.example/old': program,
    'registry.example/batch': { exitAfterMicros: 4 * SECOND },
    'registry.example/failing': { exitAfterMicros: 2 * SECOND, exitCode: 3 },
  }))

/** The numbers of objects, settings and moves in a scenario. */
interface Density {
  /** One of these is the number of groups of objects. */
  readonly groups: readonly number[]
  /** The most settings that an object gets besides its own. */
  readonly settings: number
  /** The least and the most pairs of moves. */
  readonly meetings: readonly [number, number]
}

const SPARSE: Density = { groups: [1, 2, 2, 3, 3], settings: 3, meetings: [3, 8] }
/** A fault meets every setting and every move of its scenario, so twice as much of both tries four times as many pairs. */
const DENSE: Density = { groups: [3, 4, 5], settings: 12, meetings: [8, 16] }

const THREE_NODES: Topology = { ...LEAN, nodes: 3 }

function places(...bases: readonly Topology[]): Arbitrary<Topology> {
  return fc
    .record({
      base: fc.constantFrom(...bases),
      proxyMode: fc.constantFrom('iptables', 'ipvs', 'nftables'),
      processing: fc.constantFrom('instant', 'timed'),
      release: fc.constantFrom<Pick<Topology, 'kubernetes'>>({}, {}, { kubernetes: '1.35' }, { kubernetes: '1.37' }),
    })
    .map(({ base, release, ...drawn }): Topology => ({ ...base, zones: 1, ...release, ...drawn }))
}

function placeOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.namespace} ${metadata.name}`
}

/** True for workloads that may run out of time, or that keep old pods when their template changes, and for defaults that only new pods get. */
function dependsOnTiming({ kind, ...parts }: KubeObject): boolean {
  const { type, rollingUpdate } = (parts as Partial<StatefulSet>).spec?.updateStrategy ?? {}
  return (
    ['Job', 'ReplicaSet', 'ReplicationController', 'LimitRange'].includes(kind) ||
    type === 'OnDelete' ||
    !!rollingUpdate?.partition
  )
}

/** True for a Service whose Endpoints people write. If it got a selector for a while, they would race with a controller. */
function leadsOutside(object: KubeObject): boolean {
  return object.kind === 'Service' && (object as Service).spec.selector === undefined
}

/** Some of the groups with further settings, and the steps of people who also give these objects other settings. */
function people(
  groups: typeof GROUPS,
  kinds: 'midway' | 'declared',
  density = SPARSE,
): Pick<Recipe, 'objects' | 'workload' | 'apps'> {
  const [least, most] = density.meetings
  // Two groups may have an object of the same name.
  const byPlace = (objects: readonly KubeObject[]) => new Map(objects.map((object) => [placeOf(object), object]))
  const plain = byPlace(groups.flat())
  const vary = (object: KubeObject, dice: Dice) => {
    const other = varied(object, density.settings, dice)
    return kinds === 'declared' && (dependsOnTiming(other) || leadsOutside(object)) ? object : other
  }
  return {
    objects: even(0, 0x7fff_ffff).map((seed) => {
      const dice = new Dice(seed, 'settings')
      const chosen = Array.from({ length: dice.pick(density.groups) }, () => dice.pick(groups))
      return [...byPlace(chosen.flat()).values()].map((object) => vary(object, dice))
    }),
    apps: PROGRAMS,
    workload: { kinds, least, most, vary: (object, dice) => vary(plain.get(placeOf(object)) ?? object, dice) },
  }
}

/** A broad suite whose scenarios are completed by `finish`. */
function broad(
  id: string,
  title: string,
  recipe: Omit<Recipe, 'name'>,
  finish: (scenario: Scenario, dice: Dice) => Scenario,
): SuiteList[number] {
  return (registry) => {
    const made = suite(id, title, { traffic: { everyMicros: SECOND }, scarce: true, ...recipe })(registry)
    const finished = (scenario: Scenario) =>
      withLabelledNodes(finish(withKinds(scenario), new Dice(Number(scenario.seed), id)))
    return { ...made, isBroad: true, keepsSteps: true, arbitrary: (options) => made.arbitrary(options).map(finished) }
  }
}

const midway = broad(
  'midway',
  'people who act upon what is still under way, with objects of every kind',
  {
    ...people(GROUPS, 'midway'),
    topology: places(LEAN, LEAN, THREE_NODES, THREE_NODES, SMALL_TOPOLOGY),
    faults: { least: 0, most: 2, crowded: true },
  },
  (scenario, dice) => {
    // Bounds of time hold only in a cluster that nothing disturbs.
    if (dice.chance(1, 5)) return { ...scenario, faults: [] }
    if (dice.chance(2, 3)) return withFaults({ ...scenario, faults: [] }, storms(scenario, 1, dice))
    const clocks = dice.chance(1, 8) ? wrongClocks(scenario, dice) : []
    return withFaults(scenario, [...strikes(scenario, dice.integer(0, 3), dice), ...clocks])
  },
)

const stormy = broad(
  'storms',
  'many objects with many settings, upon which people act while one or two kinds of trouble last',
  {
    ...people(GROUPS, 'midway', DENSE),
    topology: places(LEAN, THREE_NODES, THREE_NODES),
    faults: { least: 0, most: 0 },
    durationMicros: 60 * SECOND,
  },
  (scenario, dice) => withFaults(scenario, storms(scenario, dice.pick([0, 1, 1, 1, 2, 2]), dice)),
)

const nodeOutages = broad(
  'outages',
  'the same people, while nodes are away for a minute and come back',
  {
    ...people(GROUPS, 'midway'),
    topology: places(THREE_NODES, { ...LEAN, nodes: 4 }),
    traffic: false,
    faults: { least: 0, most: 1, crowded: true },
    durationMicros: 120 * SECOND,
  },
  (scenario, dice) =>
    withFaults(scenario, [...outages(scenario, dice), ...strikes(scenario, dice.integer(0, 1), dice)]),
)

const twins = broad(
  'twins',
  'people who change what they ask for, once while components are struck and once without: both runs end alike',
  {
    ...people(CALM_GROUPS, 'declared'),
    topology: places(LEAN, THREE_NODES),
    traffic: false,
    faults: { least: 0, most: 0 },
  },
  (scenario, dice) => ({ ...withFaults(scenario, strikes(scenario, dice.integer(1, 3), dice)), twin: true }),
)

export const MIDWAY_SUITES: SuiteList = [(registry) => ({ ...midway(registry), turns: 2 })]
export const LATER_BROAD_SUITES: SuiteList = [nodeOutages, twins, (registry) => ({ ...stormy(registry), turns: 5 })]
