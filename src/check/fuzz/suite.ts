/** The suite of a project: its manifests under drawn sequences of operations, and in a part of the trials under faults too. */
import fc, { type Arbitrary } from 'fast-check'
import { MINUTE, type Micros, SECOND } from '../../kernel/index.ts'
import {
  even,
  faultsArbitrary,
  type Registry,
  SCENARIO_FORMAT,
  SCENARIO_VERSION,
  type Scenario,
  type Suite,
} from '../../trial/index.ts'
import { beginOf, fitted } from './fitted.ts'
import { stepsArbitrary } from './operations.ts'
import type { Project } from './project.ts'

/** The faults that every cluster has now and then. Those of etcd's insides would test Seatrial, not the manifests. */
export const USUAL_FAULTS: readonly string[] = [
  'crash-node',
  'lost-contact',
  'node-shutdown',
  'container-crash',
  'probe-flap',
  'image-pull-failure',
  'crash-process',
  'partition',
  'slow-link',
]

export interface SuiteOptions {
  readonly id: string
  readonly operations: readonly string[]
  readonly faults: readonly string[]
  /** The ids of the properties that can fail a trial. */
  readonly properties: readonly string[]
  /** Some trials check the other built-in properties too, for notes. */
  readonly notes: boolean
}

/** One in this many trials has faults. */
const FAULTS_ONE_IN = 3
/** One in this many trials checks the built-in properties too, for notes. */
const NOTES_ONE_IN = 16
/** Faults begin within this time after the first step. */
const FAULT_WINDOW_MICROS: Micros = 40 * SECOND
/** Longer than anything in the cluster waits for; the trial ends as soon as it is at rest. */
const SETTLE_MICROS: Micros = 18 * MINUTE

export function projectSuite(registry: Registry, project: Project, options: SuiteOptions): Suite {
  return {
    id: options.id,
    title: `${project.origin.set ?? project.origin.paths.join(' ')} under operations and faults`,
    keepsCluster: true,
    keepsSteps: true,
    arbitrary() {
      const planned = scenarios(registry, project, { ...options, faults: [] })
      if (options.faults.length === 0) return fc.noBias(planned)
      const faulty = scenarios(registry, project, options)
      if (options.operations.length === 0) return fc.noBias(faulty)
      return fc.noBias(fc.oneof({ weight: FAULTS_ONE_IN - 1, arbitrary: planned }, { weight: 1, arbitrary: faulty }))
    },
  }
}

function scenarios(registry: Registry, project: Project, options: SuiteOptions): Arbitrary<Scenario> {
  const { topology, objects, programs } = project
  const fromMicros = beginOf(project, programs[0])
  const window = { fromMicros, toMicros: fromMicros + FAULT_WINDOW_MICROS }
  const drawn = fc.record({
    seed: even(0, 0x7fff_ffff),
    programs: fc.constantFrom(...programs),
    steps: stepsArbitrary(project, options.operations, options.faults.length > 0),
    faults: faultsArbitrary(registry, topology, { ...window, objects, kinds: options.faults, least: 1, most: 2 }),
    turn: even(1, NOTES_ONE_IN),
  })
  return drawn.map(({ seed, programs, steps, faults, turn }) => ({
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    name: options.id,
    seed: String(seed),
    apps: {},
    ...fitted(project, { programs, steps, isHighlyAvailable: faults.length > 0 }),
    faults,
    settleMicros: SETTLE_MICROS,
    properties: options.properties,
    ...(options.notes && turn === 1 ? { notes: true } : {}),
    defects: [],
  }))
}
