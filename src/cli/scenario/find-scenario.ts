/**
 * Finds the scenario that an argument names: a file, a trial id (suite:seed:path), the name of an entry of the corpus, or the
 * start of a scenario's hash.
 */
import { existsSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { scenarioOfRun } from '../../check/engine/runs.ts'
import { assumedCluster } from '../../check/subject/cluster.ts'
import { assumedListeners } from '../../check/subject/served-ports.ts'
import { inventoryOf } from '../../check/subject/subject.ts'
import { corpusFolder, readText } from '../../runner/disk/files.ts'
import { type Checked, recallChecked } from '../../runner/disk/remembered.ts'
import { readManifests } from '../../runner/input/manifests.ts'
import { propertiesFlags } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import {
  type About,
  APPLIED_OBJECTS_ARE_TAKEN,
  type CorpusFolder,
  mistakesOf,
  nearest,
  openCorpus,
  parseKept,
  printTrialId,
  readCorpus,
  readEntry,
  type Scenario,
  type ScenarioMistake,
  scenarioIdOf,
  scenarioOfTrial,
  suggest,
  type TrialId,
  UserError,
} from '../../trial/index.ts'
import type { Io } from '../terminal/io.ts'

export interface Kept {
  readonly scenario: Scenario
  readonly about: About | undefined
}

/** Campaigns print entries of the corpus with this before their names. */
const IN_CORPUS = /^corpus\/(?=[^\\/]+$)/

/** The scenario in a file, or undefined if `what` does not name a file. */
export function readScenarioFile(io: Io, what: string): Kept | undefined {
  const path = resolve(io.folder, what)
  if (existsSync(path)) return parseKept(readText(path), what)
  if (IN_CORPUS.test(what) && !what.endsWith('.json')) return undefined
  if (/[\\/]|\.json$/.test(what))
    throw new UserError({
      what: 'there is no such file',
      where: what,
      mend: 'check the spelling and the folder that you are in',
    })
  return undefined
}

/**
 * Draws the scenario of a trial id again. `manifests`: files that a trial of `check` was drawn from; default: those that were
 * checked last. @throws UserError
 */
export function scenarioOfId(session: Session, id: TrialId, manifests?: readonly string[]): Scenario {
  if (isOfCheck(session, id)) {
    const what = printTrialId(id)
    const scenario = runOfCheck(session, id, checkedOf(session, what, manifests))
    if (typeof scenario === 'string') throw new UserError({ what: `there is no such trial: ${scenario}`, where: what })
    if (scenario !== undefined) return scenario
  }
  return scenarioOfTrial(session.registry, id)
}

/**
 * Finds a scenario by its file, its name in the corpus or the start of its hash. Loads nothing heavy. `others`: names of other
 * things that the argument may have meant. @throws UserError
 */
export function findKept(place: Pick<Session, 'io' | 'dir'>, what: string, others: readonly string[] = []): Kept {
  const inFile = readScenarioFile(place.io, what)
  if (inFile !== undefined) return inFile
  const folders = corporaOf(place)
  const names = openCorpus(folders)
  const name = names.find((candidate) => candidate.id === what.replace(IN_CORPUS, ''))
  if (name !== undefined) return readEntry(name)
  const kept = HASH_START.test(what) ? keptByHash(folders, what) : undefined
  if (kept !== undefined) return kept
  throw new UserError({
    what: `"${what}" is neither a file, nor a trial id (suite:seed:path), nor an entry of the corpus${HASH_START.test(what) ? ', nor the start of the hash of one' : ''}`,
    mend: /^-?\d+$/.test(what)
      ? `for a seed, name its suite or manifests too: seatrial replay small --seed ${what}`
      : names.length === 0 && nearest(what, others).length === 0
        ? 'name a .scenario.json file'
        : suggest(what, [...names.map((candidate) => candidate.id), ...others]),
  })
}

/** The corpora of a session: its own findings, and the project's corpus. */
export function corporaOf({ dir, io }: Pick<Session, 'io' | 'dir'>): readonly CorpusFolder[] {
  return [join(dir, 'corpus'), resolve(io.folder, 'fixtures/corpus')].map((path) =>
    corpusFolder(path, relative(io.folder, path)),
  )
}

/** At least 4 digits: fewer would match by chance. */
const HASH_START = /^[0-9a-f]{4,16}$/
const LISTED_MAXIMUM = 8

/** The only scenario whose hash begins with `start`. Unreadable files are ignored. @throws UserError if there are several */
function keptByHash(folders: readonly CorpusFolder[], start: string): Kept | undefined {
  const found = new Map<string, Kept & { readonly id: string }>()
  for (const entry of readCorpus(folders).entries) {
    const hash = scenarioIdOf(entry.scenario)
    if (hash.startsWith(start) && !found.has(hash)) found.set(hash, entry)
  }
  if (found.size < 2) return found.values().next().value
  const names = Array.from(found, ([hash, { id }]) => `${hash} (${id})`)
  const more = names.length > LISTED_MAXIMUM ? `, … (${names.length} in all)` : ''
  throw new UserError({
    what: `the hashes of ${names.length} scenarios begin with "${start}"`,
    mend: `give more of it, or a name: ${names.slice(0, LISTED_MAXIMUM).join(', ')}${more}`,
  })
}

const CHECK_SUITE = /^check-/

function isOfCheck({ registry }: Session, { suite }: TrialId): boolean {
  return CHECK_SUITE.test(suite) && !registry.suites.has(suite)
}

/** The run of that number of an occasion, or why there is none. Undefined if there is no such occasion. */
function runOfCheck(
  { registry }: Session,
  { suite, seed, path }: TrialId,
  checked: Checked,
): Scenario | string | undefined {
  const { objects } = checked
  const { topology } = assumedCluster(objects, 'to roll out')
  const assumed = { isClusterGiven: false, programs: assumedListeners(objects), topology }
  const subject = { ...assumed, ...checked, ...inventoryOf(objects), seed }
  return scenarioOfRun(subject, registry, suite.replace(CHECK_SUITE, ''), Number(path.split(':', 1)[0]))
}

function checkedOf(session: Session, what: string, manifests: readonly string[] | undefined): Checked {
  if (manifests !== undefined) return { objects: readManifests(manifests, session.io.folder).objects }
  const checked = recallChecked(session.dir)
  if (checked !== undefined) return checked
  throw new UserError({
    what: 'this is a trial of manifests, and none have been checked here',
    where: what,
    mend: `name them: --manifests <files>; or go to the folder in which "seatrial check" ran (they are remembered in ${relative(session.io.folder, session.dir) || '.'})`,
  })
}

/** Paths in a scenario whose value may be a name that a user's module registers. */
const NAME_OF_ONES_OWN = /^\/(?:(?:properties|defects)\/\d+|faults\/\d+\/kind)$/

/** First parts of signatures that Seatrial gives by itself, without a property or fault of the registry. */
const UNREGISTERED = new Set(['determinism', 'harness', 'invariant', APPLIED_OBJECTS_ARE_TAKEN])

/** All reasons why a scenario cannot run here. For an unknown name, also the flag that may be missing. */
export function mistakesHere({ registry, propertiesFiles }: Session, { scenario, about }: Kept): ScenarioMistake[] {
  const mistakes = mistakesOf(scenario, registry)
  const flag = propertiesFlags(about).trim() || '--properties <file>'
  const named = mistakes.map((mistake) => {
    if (propertiesFiles.length > 0 || !NAME_OF_ONES_OWN.test(mistake.path)) return mistake
    const mend = `if it is one of your own, name its module: ${flag}`
    return { ...mistake, mend: mistake.mend.startsWith('did you mean') ? `${mistake.mend} Or, ${mend}` : mend }
  })
  // A scenario that names no properties runs with all that there are, and would pass without the one that failed.
  const [failed = ''] = about?.signature?.split('/', 1) ?? []
  const isKnown =
    registry.propertyNamed(failed) !== undefined || registry.faults.has(failed) || UNREGISTERED.has(failed)
  if (about?.propertiesFile === undefined || isKnown || named.length > 0) return named
  return [
    {
      path: '/about/signature',
      what: `it failed as ${about.signature}, and there is no property "${failed}" here`,
      mend: `name the module that registers it: ${flag}`,
    },
  ]
}

/** True if the mistake is a name of the user's own, whose module is not loaded. */
export function needsModule({ scenario, about }: Kept, { path }: ScenarioMistake): boolean {
  const isUsers = about?.propertiesFile !== undefined || scenario.manifests !== undefined
  return isUsers && (path === '/about/signature' || NAME_OF_ONES_OWN.test(path))
}

/** @throws UserError for the first mistake, if there is one */
export function assertRunnableHere(session: Session, kept: Kept, where: string): void {
  const [first, ...others] = mistakesHere(session, kept)
  if (first === undefined) return
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`
  throw new UserError({ what: `${first.what}${more}`, where: `${where} ${first.path}`, mend: first.mend })
}
