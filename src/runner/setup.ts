/** Makes the registry of a command. The main thread and every worker make the same one from the same plain data. */
import { OPERATION_IDS } from '../check/fuzz/operations.ts'
import { projectSuite, USUAL_FAULTS } from '../check/fuzz/suite.ts'
import { standardRegistry } from '../standard-registry.ts'
import { type Registry, suggest, UserError } from '../trial/index.ts'
import type { ManifestsSetup, WorkerSetup } from './jobs.ts'
import { loadRegistry } from './registry.ts'
import { Selection } from './selection.ts'

export interface Prepared {
  readonly registry: Registry
  /** Undefined for commands that run scenarios as they are. */
  readonly selection: Selection | undefined
}

/** @throws UserError */
export async function prepare({ propertiesFiles, selection: flags, manifests }: WorkerSetup): Promise<Prepared> {
  const registry = await loadRegistry(propertiesFiles)
  if (flags === undefined) return { registry, selection: undefined }
  const selection = new Selection(registry, flags, manifests !== undefined)
  const isChosen = flags.only !== undefined || flags.except !== undefined
  if (manifests !== undefined) addProjects(registry, manifests, selection.appliedTo([]), !isChosen)
  else if (isChosen || propertiesFiles !== undefined) narrowSuites(registry, selection)
  return { registry, selection }
}

function narrowSuites(registry: Registry, selection: Selection): void {
  const builtIn = standardRegistry().suites
  for (const [id, suite] of registry.suites) {
    const applied = (named: readonly string[]) =>
      builtIn.has(id) ? selection.appliedTo(named) : selection.appliedToOwn(named)
    registry.suites.set(id, {
      ...suite,
      arbitrary: (options) =>
        suite.arbitrary(options).map((scenario) => ({ ...scenario, properties: applied(scenario.properties) })),
    })
  }
}

function addProjects(registry: Registry, setup: ManifestsSetup, properties: readonly string[], notes: boolean): void {
  const builtIn = standardRegistry().faults
  const own = [...registry.faults.values()].filter(({ id, onlyByName }) => !builtIn.has(id) && onlyByName !== true)
  const usualFaults = [...USUAL_FAULTS, ...own.map(({ id }) => id)]
  const faults = kindsIn(setup.faults, [...registry.faults.keys()], 'fault') ?? usualFaults
  const operations = kindsIn(setup.operations, OPERATION_IDS, 'operation') ?? OPERATION_IDS
  for (const [id, project] of Object.entries(setup.projects))
    registry.suites.set(id, projectSuite(registry, project, { id, operations, faults, properties, notes }))
}

/** The kinds that a flag names, with commas or without; `none` names none. @throws UserError */
function kindsIn(words: readonly string[] | undefined, known: readonly string[], what: string) {
  const kinds = words?.flatMap((word) => word.split(',')).filter((word) => word !== '' && word !== 'none')
  const wrong = kinds?.find((kind) => !known.includes(kind))
  if (wrong === undefined) return kinds
  throw new UserError({ what: `there is no ${what} "${wrong}"`, where: `--${what}s`, mend: suggest(wrong, known) })
}
