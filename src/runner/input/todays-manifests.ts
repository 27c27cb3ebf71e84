/** Gives kept scenarios the manifests as they are today. Every command and test that runs a kept failure goes through it. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Project, projectOf } from '../../check/fuzz/project.ts'
import { hasChanged, renewed } from '../../check/fuzz/renewed.ts'
import { occasionIn } from '../../check/occasions/index.ts'
import { upgrade } from '../../check/occasions/upgrade.ts'
import { objectId } from '../../check/subject/subject.ts'
import type { About, ManifestOrigin, Scenario } from '../../trial/index.ts'
import type { Io } from '../io.ts'
import { readProjects, todaysDate } from './projects.ts'
import { storedPaths } from './stored-paths.ts'
import { assertAccepted, readSubject } from './subject.ts'

export interface KeptScenario {
  readonly scenario: Scenario
  readonly about?: About | undefined
}

export interface Renewal {
  readonly scenario: Scenario
  /** `unavailable`: the scenario has manifests, and runs with them as they were. */
  readonly manifests: 'none' | 'unchanged' | 'changed' | 'unavailable'
  /** A sentence for `changed` and `unavailable`. */
  readonly remark?: string
}

/** The files that a kept scenario was made of; undefined if it has none. */
export function originOfKept({ scenario, about }: KeptScenario): ManifestOrigin | undefined {
  const { check } = about ?? {}
  // Entries of earlier releases have only the paths, so they count as changed.
  const earlier = check?.manifests && {
    paths: storedPaths('.', check.manifests),
    objects: scenario.objects.map(objectId),
    objectsHash: 'unknown',
    clusterHash: 'unknown',
  }
  return scenario.manifests ?? check?.origin ?? earlier
}

export class TodaysManifests {
  readonly #io: Io
  readonly #projects = new Map<string, Promise<readonly Project[]>>()

  constructor(io: Io) {
    this.#io = io
  }

  /** @param paths - read in place of those that the scenario names @throws UserError for mistakes in today's files */
  async renew(kept: KeptScenario, paths?: readonly string[]): Promise<Renewal> {
    const { scenario } = kept
    const known = originOfKept(kept)
    if (known === undefined) return { scenario, manifests: 'none' }
    const origin = paths === undefined ? known : { ...known, paths }
    if (origin.paths.length === 0) return { scenario, manifests: 'none' }
    const unavailable = (reason: string): Renewal => {
      return { scenario, manifests: 'unavailable', remark: `${reason}, so the scenario has the manifests as they were` }
    }
    if (occasionIn(scenario) === upgrade.id) return unavailable('only "seatrial check --from" can try an upgrade again')
    const missing =
      paths === undefined ? origin.paths.find((path) => !existsSync(resolve(this.#io.folder, path))) : undefined
    if (missing !== undefined) return unavailable(`there is no ${missing} here`)
    const projects = await this.#read(origin)
    const project = projects.find((one) => one.origin.set === origin.set) ?? projects[projects.length === 1 ? 0 : -1]
    const shown = origin.set ?? origin.paths.join(' ')
    if (project === undefined) return unavailable(`${origin.paths.join(' ')} has no single set for ${shown}`)
    const today = renewed(scenario, known, project)
    if (!hasChanged(known, project)) return { scenario: today, manifests: 'unchanged' }
    return { scenario: today, manifests: 'changed', remark: `the scenario has today's manifests of ${shown}` }
  }

  #read({ paths, asIs, flags = {} }: ManifestOrigin): Promise<readonly Project[]> {
    const key = JSON.stringify([paths, asIs, flags])
    const read = async () => {
      if (asIs !== true) return (await readProjects(this.#io, paths, flags)).projects.map(({ project }) => project)
      const { subject, source, settings, complaints } = readSubject(paths, this.#io.folder)
      assertAccepted(complaints)
      return [projectOf(subject, source, settings, todaysDate())]
    }
    const projects = this.#projects.get(key) ?? read()
    this.#projects.set(key, projects)
    return projects
  }
}
