/** Loads the invariants that `seatrial.yaml` names, for tests of manifests and of operators. */

import { resolve } from 'node:path'
import { unlessAccepted } from '../check/invariants/excusing.ts'
import { invariantFiles } from '../runner/input/invariants.ts'
import { readSettingsFile } from '../runner/input/settings.ts'
import { isPath } from '../runner/input/subject.ts'
import { loadRegistry, ownPropertiesOf } from '../runner/registry.ts'
import type { PropertyDefinition, Registry } from '../trial/index.ts'
import type { TrialOptions } from './plan.ts'

/** @param paths - `seatrial.yaml` is looked for beside them. @throws UserError */
export async function namedInvariants(paths: readonly string[]): Promise<PropertyDefinition[]> {
  const files = invariantFiles(resolve(), paths, {})
  if (files.length === 0) return []
  const registry = await loadRegistry(files)
  const { settings } = readSettingsFile(resolve(), paths)
  const today = new Date().toISOString().slice(0, 10)
  return ownPropertiesOf(registry).map((id) => unlessAccepted(registry.properties.get(id)!, settings, today))
}

export interface WithInvariants {
  readonly options: TrialOptions
  /** Called after the trials: a warning for each invariant that none of them reached. */
  unreached(): string[]
}

/** Registers the invariants of a test's manifests. They are judged unless the test chooses its `properties`. */
export async function withNamedInvariants(options: TrialOptions): Promise<WithInvariants> {
  const paths = manifestPathsOf(options)
  const named = paths === undefined ? [] : await namedInvariants(paths)
  if (named.length === 0) return { options, unreached: () => [] }
  const waiting = new Set<string>()
  const register = (registry: Registry) => {
    options.register?.(registry)
    // The test may have imported the same module by itself.
    const given = options.properties?.flatMap((one) => (typeof one === 'string' ? [] : one.id)) ?? []
    for (const definition of named.filter(({ id }) => !registry.properties.has(id) && !given.includes(id))) {
      if (options.properties === undefined) waiting.add(definition.id)
      registry.property(general(definition, () => waiting.delete(definition.id)))
    }
  }
  return {
    options: { ...options, register },
    unreached: () => [...waiting].map((id) => `the invariant ${id} was never reached, so this test says nothing of it`),
  }
}

function manifestPathsOf({ manifests }: TrialOptions): readonly string[] | undefined {
  return manifests === undefined ? undefined : [manifests].flat().filter(isPath)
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
