/** Loads the invariants that `seatrial.yaml` names, for tests of manifests and of operators. */
import { relative, resolve } from 'node:path'
import fc from 'fast-check'
import { excusing } from '../check/invariants/excusing.ts'
import { acceptedViolations } from '../check/settings/index.ts'
import { BoundedArbitrary } from '../runner/bounded.ts'
import { invariantFiles } from '../runner/input/invariants.ts'
import { todaysDate } from '../runner/input/projects.ts'
import { readSettingsFile } from '../runner/input/settings.ts'
import { isPath } from '../runner/input/subject.ts'
import { registerModule } from '../runner/register-module.ts'
import { loadRegistry, ownPropertiesOf } from '../runner/registry.ts'
import { standardRegistry } from '../standard-registry.ts'
import { isAccepted, type PropertyDefinition, type Registry, type Scenario, UserError } from '../trial/index.ts'
import { readScenario, type TrialOptions } from './plan.ts'

/** Accepted violations are excused. @param paths - `seatrial.yaml` is looked for beside them @throws UserError */
export async function namedInvariants(paths: readonly string[]): Promise<PropertyDefinition[]> {
  const files = invariantFiles(resolve(), paths, {})
  if (files.length === 0) return []
  const registry = await loadRegistry(files)
  const own = ownPropertiesOf(registry)
  const accepted = acceptedViolations(readSettingsFile(resolve(), paths).settings, own, todaysDate())
  return own.map((property) =>
    excusing(registry.properties.get(property)!, (violation, scenario) =>
      isAccepted({ ...violation, property }, { accepted, objects: scenario?.objects ?? [] }),
    ),
  )
}

export interface WithInvariants {
  readonly options: TrialOptions
  /** Called after the trials: a warning for each invariant that none of them reached. */
  unreached(): string[]
}

/** Registers the invariants of a test's manifests. They are judged unless test or scenario chooses properties. */
export async function withNamedInvariants(options: TrialOptions): Promise<WithInvariants> {
  const { paths, choosesProperties } = manifestsOf(options)
  const named = paths === undefined ? [] : await namedInvariants(paths)
  if (named.length === 0) return { options, unreached: () => [] }
  // The test may have imported the same module by itself.
  const given = options.properties?.flatMap((one) => (typeof one === 'string' ? [] : one.id)) ?? []
  const { properties } = registryOf(options)
  const missing = named.filter(({ id }) => !properties.has(id) && !given.includes(id))
  const waiting = new Set(choosesProperties ? [] : missing.map(({ id }) => id))
  const register = (registry: Registry) => {
    options.register?.(registry)
    for (const definition of missing) registry.property(general(definition, () => waiting.delete(definition.id)))
  }
  return {
    options: { ...options, register },
    unreached: () => [...waiting].map((id) => `the invariant ${id} was never reached, so this test says nothing of it`),
  }
}

/** A matcher returns at once, so it cannot load a module. @throws UserError if it would pass without the invariants */
export function assertNoNamedInvariants(options: TrialOptions): void {
  if (options.modules !== undefined || options.register !== undefined) return
  const { paths, choosesProperties } = manifestsOf(options)
  const [file] = paths === undefined || choosesProperties ? [] : invariantFiles(resolve(), paths, {})
  if (file === undefined) return
  throw new UserError({
    what: 'seatrial.yaml names invariants for these manifests, and a matcher cannot load them',
    mend: `use trial(title, { scenario }), or import * as own from ${relative(resolve(), file)} and pass { modules: [own] }`,
  })
}

function registryOf({ register, modules = [] }: TrialOptions): Registry {
  const registry = standardRegistry()
  register?.(registry)
  for (const module of modules) registerModule(registry, module)
  return registry
}

/** `paths` is undefined for a test that has nothing to do with manifests. */
function manifestsOf(options: TrialOptions) {
  const { manifests, properties } = options
  const sample = manifests === undefined ? sampleOf(options) : undefined
  return {
    paths: manifests === undefined ? sample?.manifests?.paths : [manifests].flat().filter(isPath),
    choosesProperties: properties !== undefined || (sample?.properties.length ?? 0) > 0,
  }
}

function sampleOf(options: TrialOptions): Scenario | undefined {
  const { scenario, scenarios } = options
  if (scenarios === undefined) return scenario === undefined ? undefined : readScenario(scenario)
  const source = typeof scenarios === 'function' ? scenarios(registryOf(options)) : scenarios
  return fc.sample(new BoundedArbitrary('scenarios', source), { numRuns: 1, seed: 1 })[0]
}

/** The invariant as one that every trial judges. */
function general(definition: PropertyDefinition, onReached: () => void): PropertyDefinition {
  const call = definition.mode === 'sometimes' ? 'seen' : 'reached'
  const monitor: PropertyDefinition['monitor'] = (cluster, report, scenario) => {
    const noting = () => {
      onReached()
      report[call]()
    }
    return definition.monitor(cluster, { ...report, [call]: noting }, scenario)
  }
  return { ...definition, onlyByName: false, monitor }
}
