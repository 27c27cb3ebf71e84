/** A suite's scenarios from a recipe: what is fixed, what is drawn, within which times. */
import fc, { type Arbitrary } from 'fast-check'
import { SMALL_TOPOLOGY, type Topology } from '../../cluster/topology.ts'
import type { TrafficClient, WorkloadStep } from '../../cluster/workload.ts'
import { MINUTE, type Micros, SECOND } from '../../kernel/time.ts'
import type { KubeObject } from '../../objects/index.ts'
import type { Registry } from '../scenario/registry.ts'
import { type FaultStep, SCENARIO_FORMAT, SCENARIO_VERSION, type Scenario } from '../scenario/scenario.ts'
import { type DrawnStepKind, even, trafficArbitrary, type Window, workloadArbitrary } from './arbitraries.ts'
import { coreArbitrary } from './core.ts'
import { Dice } from './dice.ts'
import { type EtcdClientOptions, etcdClientsArbitrary } from './etcd-clients.ts'
import { crowded } from './everyday/crowd.ts'
import { everydayArbitrary } from './everyday/everyday.ts'
import { type MidwayOptions, midwayArbitrary } from './everyday/midway.ts'
import { faultsArbitrary } from './faults.ts'

/**
 * Longer than anything upstream waits for: a ReplicaSet gives up after five minutes on a pod whose creation it was never
 * shown (because it was deleted again while the watch was broken); a work queue's back-off grows to 1,000 s when a cache that
 * lags lets several passes fail within seconds. The phase ends as soon as the cluster has come to rest.
 */
const LONGEST_SETTLE_MICROS: Micros = 18 * MINUTE

export interface Recipe {
  /** The suite's id. */
  readonly name: string
  readonly topology?: Topology | Arbitrary<Topology>
  readonly apps?: Scenario['apps'] | Arbitrary<Scenario['apps']>
  readonly objects: readonly KubeObject[] | Arbitrary<readonly KubeObject[]>
  readonly faults?: {
    readonly kinds?: readonly string[]
    readonly least?: number
    readonly most?: number
    /** Most faults begin right after a step or another fault. Default: false. */
    readonly crowded?: boolean
  }
  /**
   * `kinds: 'any'`: everything that people do with kubectl, upon any object. `midway`: the same in pairs that meet, and in the end
   * everything is applied again. `declared`: of these, only steps whose result does not depend on how fast the components are.
   */
  readonly workload?: {
    readonly kinds?: readonly DrawnStepKind[] | 'any' | 'midway' | 'declared'
    /** For `midway` and `declared`: draws another form of an object, which people apply and which stays. */
    readonly vary?: MidwayOptions['vary']
    readonly least?: number
    readonly most?: number
  }
  /** False: no clients. */
  readonly traffic?:
    | boolean
    | {
        readonly everyMicros?: Micros
        readonly startMicros?: Micros
        readonly sourcePorts?: number
        /** Two clients for each TCP port: one keeps its connection, one opens a new one for each request. Default: false. */
        readonly bothWays?: boolean
      }
  /** Clients of etcd. Default: none. */
  readonly etcdClients?: EtcdClientOptions
  /** When faults and steps may begin. Default: 20 s, when a small cluster is up. */
  readonly quietStartMicros?: Micros
  /** Default: 60 s. */
  readonly durationMicros?: Micros
  /** How long the quiet phase may last; it ends as soon as the cluster is quiet. Default: 6 min. */
  readonly settleMicros?: Micros
  readonly properties?: readonly string[]
  /** The quiet phase heals only a part of the cluster, drawn for each scenario. Default: false. */
  readonly losesHosts?: boolean
  /** As in a scenario. */
  readonly scarce?: true
}

const DEFAULT_QUIET_START: Micros = 20 * SECOND

/** Draws scenarios after a recipe. Faults and steps begin between the quiet start and 5 s before the end of the active phase. */
export function scenarioArbitrary(registry: Registry, recipe: Recipe): Arbitrary<Scenario> {
  const durationMicros = recipe.durationMicros ?? 60 * SECOND
  const fromMicros = Math.min(recipe.quietStartMicros ?? DEFAULT_QUIET_START, durationMicros)
  const toMicros = Math.max(fromMicros, durationMicros - 5 * SECOND)
  const window = { fromMicros, toMicros }
  return fc
    .tuple(
      asArbitrary(recipe.topology ?? SMALL_TOPOLOGY),
      asArbitrary(recipe.objects),
      even(0, 0x7fff_ffff),
      asArbitrary(recipe.apps ?? {}),
    )
    .chain(([topology, objects, seed, apps]) =>
      fc
        .tuple(steps(recipe, topology, { ...window, objects }), clients(recipe, topology, objects))
        .chain(([workload, traffic]) =>
          fc.tuple(
            faults(registry, recipe, topology, { ...window, objects, workload }),
            fc.constant(workload),
            fc.constant(traffic),
            recipe.etcdClients === undefined ? fc.constant(undefined) : etcdClientsArbitrary(recipe.etcdClients),
            recipe.losesHosts === true ? coreArbitrary(topology) : fc.constant({}),
          ),
        )
        .map(
          ([faults, workload, traffic, etcdClients, core]): Scenario => ({
            format: SCENARIO_FORMAT,
            version: SCENARIO_VERSION,
            name: recipe.name,
            seed: String(seed),
            topology,
            apps,
            objects,
            workload,
            traffic,
            ...(etcdClients === undefined ? {} : { etcdClients }),
            faults,
            durationMicros,
            ...core,
            ...(recipe.scarce === undefined ? {} : { scarce: recipe.scarce }),
            settleMicros: recipe.settleMicros ?? LONGEST_SETTLE_MICROS,
            properties: recipe.properties ?? [],
            defects: [],
          }),
        ),
    )
}

function steps(
  { workload }: Recipe,
  topology: Topology,
  options: Window & { readonly objects: readonly KubeObject[] },
): Arbitrary<readonly WorkloadStep[]> {
  if (workload === undefined) return fc.constant([])
  const { kinds, vary, ...count } = workload
  if (kinds === 'any') return everydayArbitrary(topology, { ...options, ...count })
  if (kinds === 'midway' || kinds === 'declared')
    return midwayArbitrary(topology, { ...options, ...count, vary, isDeclared: kinds === 'declared' })
  return workloadArbitrary(topology, { ...options, ...count, ...(kinds === undefined ? {} : { kinds }) })
}

function faults(
  registry: Registry,
  recipe: Recipe,
  topology: Topology,
  around: Window & { readonly objects: readonly KubeObject[]; readonly workload: readonly WorkloadStep[] },
): Arbitrary<readonly FaultStep[]> {
  const drawn = faultsArbitrary(registry, topology, { ...around, ...recipe.faults })
  if (recipe.faults?.crowded !== true) return drawn
  return fc
    .tuple(drawn, even(0, 0x7fff_ffff))
    .map(([list, seed]) => crowded(list, around.workload, registry, new Dice(seed, 'crowd'), around))
}

function clients(
  recipe: Recipe,
  topology: Topology,
  objects: readonly KubeObject[],
): Arbitrary<readonly TrafficClient[]> {
  if (recipe.traffic === false) return fc.constant([])
  const options = typeof recipe.traffic === 'object' ? recipe.traffic : {}
  const drawn = trafficArbitrary(topology, { objects, ...options })
  return options.bothWays === true ? drawn.map((list) => list.flatMap(inBothWays)) : drawn
}

function inBothWays(client: TrafficClient): readonly TrafficClient[] {
  if (client.protocol === 'UDP') return [client]
  return [
    { ...client, keepAlive: false },
    { ...client, id: `${client.id}-kept`, keepAlive: true },
  ]
}

function asArbitrary<T>(value: T | Arbitrary<T>): Arbitrary<T> {
  // Recognised by its methods, not its class: it may come from another copy of fast-check.
  const isArbitrary =
    typeof value === 'object' && value !== null && 'generate' in value && 'canShrinkWithoutContext' in value
  return isArbitrary ? (value as Arbitrary<T>) : fc.constant(value as T)
}
