/** Opens the session of `replay` or `explain`, with the scenario that the arguments name and today's manifests in it. */
import { existsSync, statSync } from 'node:fs'
import { isAbsolute, relative, resolve } from 'node:path'
import { originOfKept, TodaysManifests } from '../../runner/input/todays-manifests.ts'
import { modulesIn } from '../../runner/own-modules.ts'
import { openSession, type Session } from '../../runner/session.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { parseTrialId, type TrialId, UserError } from '../../trial/index.ts'
import { MANIFEST_FLAGS, MANIFESTS_SUITE } from '../campaign/manifests.ts'
import { openTarget, type TargetFlags } from '../campaign/target.ts'
import type { Io } from '../terminal/io.ts'
import { assertRunnableHere, findKept, type Kept, scenarioOfId } from './find-scenario.ts'
import { firstFailureOf } from './first-failure.ts'

export interface ScenarioFlags extends TargetFlags {
  /** The manifests of a trial id, or those that a kept scenario is to get in place of its own. */
  readonly manifests?: readonly string[]
  /** Run a kept scenario with the manifests as they were. */
  readonly asKept?: boolean
  readonly seed?: string
  /** The trials of the seed among which a failure is looked for. */
  readonly trials?: string
}

export interface OpenScenario {
  readonly session: Session
  readonly kept: Kept
  /** Names the scenario in commands. */
  readonly name: string
}

/** Flags that say how trials are drawn. */
const OF_DRAWING = { ...MANIFEST_FLAGS, only: '--only', except: '--except' }
const OF_SEED = { trials: '--trials', defects: '--defects' }

/** @param others - names of other things that `what` may have meant @throws UserError */
export async function openScenario(
  io: Io,
  what: string,
  flags: ScenarioFlags,
  others: readonly string[] = [],
): Promise<OpenScenario> {
  const isFile = existsSync(resolve(io.folder, what))
  const [, suite, seed] = (!isFile && /^([\w.-]+):(-?\d+)$/.exec(what)) || [what, what, flags.seed]
  if (seed !== undefined && suite !== undefined) return openSeed(io, suite, seed, flags)
  refuse(flags, OF_SEED, 'it goes with --seed')
  if (Number(flags.workers) > 1) io.err('note: one scenario runs in one worker, whatever --workers says\n')
  const id = isFile ? undefined : parseTrialId(what)
  if (id !== undefined) return openTrial(io, what, id, flags)
  if (standardRegistry().suites.has(what) || (isFile && statSync(resolve(io.folder, what)).isDirectory()))
    throw new UserError({
      what: 'this is no scenario: a suite, or a folder of manifests, has trials for every seed',
      where: what,
      mend: `name the seed: seatrial replay ${what} --seed 7`,
    })
  refuse(flags, OF_DRAWING, 'a kept scenario has its own; it goes with --seed or a trial id')
  const found = findKept({ io, dir: resolve(io.folder, flags.dir ?? '.seatrial') }, what, others)
  return openKept(io, what, found, flags)
}

function refuse(
  flags: ScenarioFlags,
  names: Readonly<Partial<Record<keyof ScenarioFlags, string>>>,
  what: string,
): void {
  const [, where] = Object.entries(names).find(([name]) => flags[name as keyof ScenarioFlags] !== undefined) ?? []
  if (where !== undefined) throw new UserError({ what, where, mend: 'leave it out' })
}

async function openSeed(io: Io, word: string, seed: string, flags: ScenarioFlags): Promise<OpenScenario> {
  refuse(
    flags,
    { asKept: '--as-kept', manifests: '--manifests' },
    'the trials of a seed are drawn from the first argument',
  )
  if (parseTrialId(word) !== undefined || word.endsWith('.scenario.json'))
    throw new UserError({ what: `${word} has its own seed`, where: '--seed', mend: 'leave it out' })
  const target = await openTarget(io, [word], flags)
  return opened(target.session, async () => {
    const name = await firstFailureOf(target, seed, flags)
    return { name, kept: { scenario: scenarioOfId(target.session, parseTrialId(name) as TrialId), about: undefined } }
  })
}

async function openTrial(io: Io, name: string, id: TrialId, flags: ScenarioFlags): Promise<OpenScenario> {
  refuse(flags, { asKept: '--as-kept' }, 'a trial id is drawn again, and nothing of it is kept')
  const { manifests } = flags
  const isOfManifests = id.suite.startsWith(MANIFESTS_SUITE)
  const isOfCheck = id.suite.startsWith('check-')
  if (isOfManifests && manifests === undefined)
    throw new UserError({
      what: 'this is a trial of manifests',
      where: name,
      mend: 'name them with --manifests <files>, and give the flags of its campaign; or replay the file that was kept of it',
    })
  if (isOfCheck) refuse(flags, OF_DRAWING, 'a trial of "check" has the cluster of that check')
  else if (!isOfManifests) refuse(flags, { manifests: '--manifests' }, 'a suite draws its own objects')
  const drawing = { ...flags, defects: id.defects }
  const session = isOfCheck
    ? await openSession(io, flags)
    : (await openTarget(io, isOfManifests ? (manifests ?? []) : [id.suite], drawing)).session
  return opened(session, async () => ({
    name,
    kept: withOwn(session, { scenario: scenarioOfId(session, id, manifests), about: undefined }),
  }))
}

async function openKept(io: Io, name: string, found: Kept, flags: ScenarioFlags): Promise<OpenScenario> {
  const origin = originOfKept(found)
  if (origin === undefined && flags.manifests !== undefined)
    throw new UserError({
      what: 'this scenario has its own objects and runs as it is',
      where: '--manifests',
      mend: `leave it out; to try manifests as they are now: seatrial check ${flags.manifests.join(' ')}`,
    })
  if (origin === undefined) refuse(flags, { asKept: '--as-kept' }, 'this scenario was not made of manifests')
  if (flags.asKept === true) refuse(flags, { manifests: '--manifests' }, '--as-kept reads no manifests')
  const renewal = flags.asKept === true ? undefined : await new TodaysManifests(io).renew(found, flags.manifests)
  if (renewal?.remark !== undefined)
    io.err(
      `${renewal.remark}${renewal.manifests === 'changed' ? '; --as-kept runs it with those that it was kept with' : ''}\n`,
    )
  const properties = flags.properties ?? (origin && modulesOfProject(io, found))
  const manifests =
    origin === undefined || renewal?.manifests === 'unavailable' ? undefined : (flags.manifests ?? origin.paths)
  const session = await openSession(io, { ...flags, properties }, { manifests })
  const kept = { scenario: renewal?.scenario ?? found.scenario, about: found.about }
  return opened(session, async () => ({ name, kept: flags.properties === undefined ? kept : withOwn(session, kept) }))
}

/** The modules that a scenario was kept with. A file may come from elsewhere, so only modules of this project are loaded. */
function modulesOfProject({ folder }: Io, { about }: Kept): readonly string[] {
  return modulesIn(about).filter((file) => {
    const path = resolve(folder, file)
    const inside = relative(folder, path)
    return !inside.startsWith('..') && !isAbsolute(inside) && !inside.includes('node_modules') && existsSync(path)
  })
}

/** Adds the user's invariants to a scenario that names other properties and none of these. */
function withOwn({ own, registry }: Session, { scenario, about }: Kept): Kept {
  const { properties } = scenario
  const general = own.filter((id) => registry.properties.get(id)?.onlyByName !== true)
  if (properties.length === 0 || general.length === 0 || properties.some((id) => own.includes(id)))
    return { scenario, about }
  return { scenario: { ...scenario, properties: [...properties, ...general] }, about }
}

/** Closes the session if the scenario cannot be had or cannot run. */
async function opened(session: Session, find: () => Promise<Omit<OpenScenario, 'session'>>): Promise<OpenScenario> {
  try {
    const { kept, name } = await find()
    assertRunnableHere(session, kept, name)
    return { session, kept, name }
  } catch (error) {
    await session.close()
    throw error
  }
}
