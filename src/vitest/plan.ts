/** Checks and completes what a test asks for: a registry, the sources of scenarios, and the properties to check. */
import { resolve } from 'node:path'
import type { Arbitrary } from 'fast-check'
import { BoundedArbitrary, boundAdded, knownOf } from '../runner/bounded.ts'
import { readText } from '../runner/disk/files.ts'
import { type OwnModule, registerModule } from '../runner/register-module.ts'
import { standardRegistry } from '../standard-registry.ts'
import {
  assertRunnable,
  type PropertyDefinition,
  parseScenario,
  printScenario,
  type Registry,
  type Scenario,
  ScenarioArbitrary,
  suggest,
  suiteArbitrary,
  UserError,
} from '../trial/index.ts'
import { type Judged, type ManifestOptions, manifestTrials } from './manifest-trials.ts'
import type { OccasionRun } from './occasion-runs.ts'

/** Which properties are checked in trials, and how trials are run. */
export interface JudgingOptions {
  /** Checks only these properties: ids, or properties of your own. Default: those that the scenarios name. */
  readonly properties?: readonly (string | PropertyDefinition)[]
  /** Adds faults, properties and suites of your own to the built-in ones. */
  readonly register?: (registry: Registry) => void
  /** Modules as `--properties` takes them: `import * as own from './two-zones.ts'`, then `modules: [own]`. */
  readonly modules?: readonly OwnModule[]
  /** Historical bugs to switch on, by id. */
  readonly defects?: readonly string[]
  /** A 32-bit integer. Default: 1. */
  readonly seed?: number
  /** Trials of each source of scenarios. Default: 25; of occasions as many as `seatrial check` makes. */
  readonly trials?: number
  /** Trials that shrinking may take. Default: 300; 0 leaves a failure as it was drawn. */
  readonly maximumShrinkExecutions?: number
  /** A trial that takes longer than this of real time is given up. Default: 30,000. */
  readonly watchdogMillis?: number
  /** Folder of findings. Default: `.seatrial` in the folder where Vitest runs. */
  readonly dir?: string
}

/** A test made of trials. It names one of `manifests`, `suite`, `scenario` and `scenarios`. */
export interface TrialOptions extends JudgingOptions, ManifestOptions {
  /** A registered suite, by id. */
  readonly suite?: string
  /** One scenario, the content of a scenario file, or the path of one. It is run once, as it is. */
  readonly scenario?: Scenario | Readonly<Record<string, unknown>> | string
  /** Scenarios of your own. */
  readonly scenarios?: Arbitrary<Scenario> | ((registry: Registry) => Arbitrary<Scenario>)
  /** Milliseconds after which Vitest gives the test up. Default: 10 minutes. */
  readonly timeout?: number
}

export interface Source {
  readonly scenarios: Arbitrary<Scenario>
  /** For people: "a drain of one node". */
  readonly title: string
}

export interface Plan {
  readonly registry: Registry
  /** Scenarios to run as they are. */
  readonly fixed: readonly Scenario[]
  readonly sources: readonly Source[]
  /** Runs of occasions, which `seatrial check` makes as well. */
  readonly runs?: () => Iterable<OccasionRun>
  /** The name in scenarios that belong to this test, in the corpus as well. Undefined: none do. */
  readonly name: string | undefined
  /** Ids of the properties that the test names. Each must be reached. */
  readonly properties: readonly string[] | undefined
  /** Clients must be served, because otherwise nothing can be said of their requests. Default: false. */
  readonly servesClients?: boolean
  readonly defects: readonly string[]
  readonly seed: number
  readonly trials: number
  readonly maximumShrinkExecutions: number
  readonly watchdogMillis: number
  /** Absolute. */
  readonly dir: string
  /** Remarks for people, beside the result. */
  readonly remarks?: readonly string[]
  /** The scenarios run without anything that the test registers, so `seatrial replay` can run them. */
  readonly isStandard: boolean
  /** A kept scenario as this test runs it: with the manifests as they are now. */
  renewed(scenario: Scenario): Scenario
}

const KNOWN: readonly string[] = [
  ...['manifests', 'when', 'steps', 'load', 'faults', 'suite', 'scenario', 'scenarios', 'timeout'],
  ...[
    'properties',
    'register',
    'modules',
    'defects',
    'seed',
    'trials',
    'maximumShrinkExecutions',
    'watchdogMillis',
    'dir',
  ],
]
const OF_MANIFESTS = ['when', 'steps', 'load', 'faults'] as const
const SOURCES = ['manifests', 'suite', 'scenario', 'scenarios'] as const

/** @throws UserError for options that make no sense */
export function planOf(title: string, options: TrialOptions): Plan {
  for (const name of Object.keys(options))
    if (!KNOWN.includes(name)) throw new UserError({ what: `there is no option "${name}"`, mend: suggest(name, KNOWN) })
  const given = SOURCES.filter((name) => options[name] !== undefined)
  if (given.length !== 1)
    throw new UserError({
      what: `${given.length === 0 ? 'nothing says' : `${given.join(' and ')} both say`} what is to be run`,
      mend: 'give one of manifests, suite, scenario and scenarios',
    })
  const lost = options.manifests === undefined ? OF_MANIFESTS.find((name) => options[name] !== undefined) : undefined
  if (lost !== undefined)
    throw new UserError({
      what: `"${lost}" goes with "manifests"`,
      mend: 'suites and scenarios say themselves what happens in them',
    })
  const registry = standardRegistry()
  const known = knownOf(registry)
  const builtIn = new Set(registry.properties.keys())
  options.register?.(registry)
  for (const module of options.modules ?? []) registerModule(registry, module)
  boundAdded(registry, known)
  const { properties, defects = [] } = options
  const general = registry.propertiesFor([]).map(({ id }) => id)
  const ids = properties?.map((given) => idOf(given, registry))
  for (const defect of defects)
    if (!registry.defects.has(defect))
      throw new UserError({ what: `there is no defect "${defect}"`, mend: suggest(defect, registry.defects.keys()) })
  const seed = whole(options.seed ?? 1, 'seed', -0x8000_0000, 0xffff_ffff) | 0
  const trials = whole(options.trials ?? 25, 'trials', 1, 1_000_000)
  const held = (scenario: Scenario): Scenario =>
    ids === undefined && defects.length === 0
      ? scenario
      : {
          ...scenario,
          properties: ids ?? scenario.properties,
          defects: [...new Set([...scenario.defects, ...defects])],
        }
  return {
    registry,
    properties: ids,
    defects,
    seed,
    trials,
    maximumShrinkExecutions: whole(options.maximumShrinkExecutions ?? 300, 'maximumShrinkExecutions', 0, 1_000_000),
    watchdogMillis: whole(options.watchdogMillis ?? 30_000, 'watchdogMillis', 1, 86_400_000),
    dir: resolve(options.dir ?? '.seatrial'),
    isStandard:
      options.register === undefined &&
      options.modules === undefined &&
      properties?.every((one) => typeof one === 'string') !== false,
    ...sourcesOf(title, options, registry, held, {
      name: title,
      seed,
      trials: options.trials === undefined ? undefined : trials,
      defects,
      properties: ids ?? general.filter((id) => defects.length > 0 || !builtIn.has(id)),
      isOnlyFor: ids !== undefined,
    }),
  }
}

type Sources = Pick<Plan, 'fixed' | 'sources' | 'runs' | 'name' | 'remarks' | 'renewed' | 'servesClients'>

function sourcesOf(
  title: string,
  options: TrialOptions,
  registry: Registry,
  held: (scenario: Scenario) => Scenario,
  judged: Judged,
): Sources {
  const { manifests, suite, scenario, scenarios } = options
  const drawn = (source: Arbitrary<Scenario>, keepsCluster = false) =>
    new ScenarioArbitrary(
      source.map((one) => held({ ...one, name: title })),
      registry,
      { keepsCluster },
    )
  if (manifests !== undefined) {
    const { steps, runs, remarks, renewed, servesClients } = manifestTrials(registry, options, judged)
    return {
      fixed: [],
      sources: steps === undefined ? [] : [{ scenarios: drawn(steps, true), title: 'the steps' }],
      ...(runs === undefined ? {} : { runs }),
      name: title,
      remarks,
      servesClients,
      renewed: (kept) => held(renewed(kept)),
    }
  }
  if (suite !== undefined) {
    const source = suiteArbitrary(registry, suite)
    const keepsCluster = registry.suites.get(suite)?.keepsCluster ?? false
    const scenariosOfIt = new ScenarioArbitrary(source.map(held), registry, { keepsCluster })
    return { fixed: [], sources: [{ scenarios: scenariosOfIt, title: `suite ${suite}` }], name: suite, renewed: held }
  }
  if (scenarios !== undefined) {
    const source = typeof scenarios === 'function' ? scenarios(registry) : scenarios
    return {
      fixed: [],
      sources: [{ scenarios: drawn(new BoundedArbitrary(title, source)), title: 'its scenarios' }],
      name: title,
      renewed: held,
    }
  }
  const one = held(readScenario(scenario ?? ''))
  assertRunnable(one, registry)
  return { fixed: [one], sources: [], name: undefined, renewed: held }
}

export function readScenario(scenario: NonNullable<TrialOptions['scenario']>): Scenario {
  return typeof scenario === 'string'
    ? parseScenario(readText(resolve(scenario)), scenario)
    : parseScenario(printScenario(scenario as Scenario), 'scenario')
}

function idOf(given: string | PropertyDefinition, registry: Registry): string {
  if (typeof given !== 'string') {
    if (registry.properties.get(given.id) !== given) registry.property(given)
    return given.id
  }
  if (registry.propertyNamed(given) !== undefined) return given
  throw new UserError({ what: `there is no property "${given}"`, mend: suggest(given, registry.properties.keys()) })
}

function whole(value: number, name: string, least: number, most: number): number {
  if (Number.isInteger(value) && value >= least && value <= most) return value
  throw new UserError({
    what: `"${name}" is ${String(value)}`,
    mend: `it is a whole number from ${least} to ${most}`,
  })
}
