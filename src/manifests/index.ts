/**
 * For a user's own tests and programs, `seatrial/manifests`: Kubernetes manifests made into the objects of a scenario, read as
 * `seatrial check` reads them.
 */
import { resolve } from 'node:path'
import { originOf } from '../check/fuzz/project.ts'
import { clientsFor } from '../check/occasions/clients.ts'
import type { Complaint } from '../check/reading/manifest.ts'
import { MINUTE, SECOND } from '../kernel/index.ts'
import type { KubeObject } from '../objects/index.ts'
import { storedPaths } from '../runner/input/stored-paths.ts'
import { assertAccepted, type ManifestSource, type ReadSubject, readSubject } from '../runner/input/subject.ts'
import { SCENARIO_FORMAT, SCENARIO_VERSION, type Scenario, UserError } from '../trial/index.ts'

export type { Complaint } from '../check/reading/manifest.ts'
export type { ManifestSource } from '../runner/input/subject.ts'

export interface LoadOptions {
  /**
   * `false`: mistakes are only listed in `complaints`, and everything else that could be read is returned. Default: `true`,
   * mistakes are thrown.
   */
  readonly throws?: boolean
  /** Where relative paths begin. Default: the folder in which the process runs. */
  readonly folder?: string
}

export interface LoadedManifests {
  /** What a scenario applies, namespaces first. Kinds that are not simulated are left out, with a warning among the complaints. */
  readonly objects: readonly KubeObject[]
  /** Everything that is wrong or unusual, with file, line and column. */
  readonly complaints: readonly Complaint[]
  /**
   * A scenario that is ready to run: the objects come up in a cluster that has room for them, and clients send requests to their
   * Services. Workload and faults can be added: `{ ...scenario, workload: [...], faults: [...] }`. Shrinking leaves its
   * objects and its cluster as they are, and a failure that is kept runs with the files as they are then.
   */
  readonly scenario: Scenario
}

/**
 * Reads Kubernetes manifests: YAML or JSON, single objects, lists or many documents, from files, folders or text. Overlays and
 * charts are not rendered: give what `kubectl kustomize` or `helm template` prints. What `seatrial.yaml` says of the cluster and
 * the programs counts as it does for `seatrial check`.
 *
 * ```ts
 * const { scenario } = loadManifests('k8s')
 * assertScenario(scenario, standardRegistry())
 * ```
 *
 * @throws UserError for a path that cannot be read; unless `throws` is `false`, also for manifests that cannot be read or that an
 * API server would refuse, with all of these mistakes and their places
 */
export function loadManifests(
  sources: ManifestSource | readonly ManifestSource[],
  options: LoadOptions = {},
): LoadedManifests {
  const { throws = true, folder = '.' } = options
  const read = readSubject(sources, resolve(folder))
  if (throws) {
    assertAccepted(read.complaints)
    if (read.manifests.length === 0)
      throw new UserError({
        what: 'there is no object in the manifests',
        mend: 'name other files, or look at the program that printed the text',
      })
  }
  // Commands and tests look for the files of a kept scenario from their own folder.
  const absolute = read.source.paths.map((path) => resolve(folder, path))
  const source = { ...read.source, paths: storedPaths(resolve(), absolute) }
  return { objects: read.subject.objects, complaints: read.complaints, scenario: scenarioOf({ ...read, source }) }
}

function scenarioOf({ subject, source }: ReadSubject): Scenario {
  const { objects, topology, programs } = subject
  return {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    name: 'manifests',
    seed: '1',
    topology,
    apps: {},
    programs,
    objects,
    manifests: originOf(subject, source),
    workload: [],
    traffic: clientsFor(subject, topology, { startMicros: 20 * SECOND }),
    faults: [],
    durationMicros: MINUTE,
    // Longer than anything in the cluster waits for; the trial ends as soon as it is at rest.
    settleMicros: 18 * MINUTE,
    properties: [],
    defects: [],
  }
}
