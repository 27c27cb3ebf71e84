/** The target of `run` and `fuzz`: suites by their ids, or the user's manifests by their paths. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { sample } from 'fast-check'
import { counted, listed } from '../../report/index.ts'
import { STANDARD_INPUT } from '../../runner/input/gather.ts'
import type { SelectionFlags } from '../../runner/selection.ts'
import { openSession, type Session, type SessionFlags } from '../../runner/session.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { APPLIED_OBJECTS_ARE_TAKEN, suggest, suiteArbitrary, UserError } from '../../trial/index.ts'
import type { Io } from '../terminal/io.ts'
import { MANIFEST_FLAGS, type ManifestsFlags, type ManifestsTarget, openManifests } from './manifests.ts'

export interface TargetFlags extends SessionFlags, SelectionFlags, ManifestsFlags {}

export interface Target {
  readonly session: Session
  readonly suites: readonly string[]
  /** Undefined for suites. */
  readonly manifests?: ManifestsTarget
}

/** Opens a session for the words of a command. No word means all suites. The caller closes the session. @throws UserError */
export async function openTarget(io: Io, words: readonly string[], flags: TargetFlags): Promise<Target> {
  const builtIn = standardRegistry().suites
  const isPath = (word: string) =>
    word === STANDARD_INPUT ||
    (!builtIn.has(word) && (/[\\/]|\.(ya?ml|json)$/.test(word) || existsSync(resolve(io.folder, word))))
  const paths = words.filter(isPath)
  // A module of the user's may have a suite with the name of a folder.
  const mayBeSuites = flags.properties !== undefined && paths.every((word) => /^\w[\w-]*$/.test(word))
  if (paths.length === 0 || mayBeSuites) {
    const session = await openSession(io, flags, { trials: { selection: selectionIn(flags) } }).catch(
      (error: unknown) => {
        if (paths.length === 0) throw error
      },
    )
    if (session !== undefined && paths.every((word) => session.registry.suites.has(word)))
      return closedOnError(session, () => ({ session, suites: suitesFor(session, words, flags) }))
    await session?.close()
  }
  const suite = words.find((word) => builtIn.has(word))
  if (suite !== undefined)
    throw new UserError({
      what: 'this is a suite, and the other arguments are manifests',
      where: suite,
      mend: `run them one after the other; for a folder of that name write ./${suite}`,
    })
  const { session, manifests } = await openManifests(io, words, flags, selectionIn(flags))
  return closedOnError(session, () => {
    assertKnown(session, [], flags.defects ?? [])
    return { session, suites: [...manifests.projects.keys()], manifests }
  })
}

function selectionIn({ only, except, defects }: SelectionFlags): SelectionFlags {
  return { only, except, defects }
}

async function closedOnError(session: Session, make: () => Target): Promise<Target> {
  try {
    return make()
  } catch (error) {
    await session.close()
    throw error
  }
}

/** So many scenarios of a suite show which properties it is for. */
const SAMPLES = 8
const NAMED_SUITES = 5

function suitesFor(session: Session, words: readonly string[], flags: TargetFlags): readonly string[] {
  const { registry, selection } = session
  const stray = Object.entries(MANIFEST_FLAGS).find(([name]) => flags[name as keyof ManifestsFlags] !== undefined)
  if (stray !== undefined)
    throw new UserError({
      what: 'suites draw their own clusters, steps and faults',
      where: stray[1],
      mend: `use it with manifests, such as k8s/${stray[0] === 'nodes' ? ', or with: seatrial run large' : ''}`,
    })
  const suites = words.length > 0 ? words : [...registry.suites.keys()]
  assertKnown(session, suites, flags.defects ?? [])
  if (selection?.isOwnOnly === true)
    session.say(`only your own properties are checked; --only '*' checks the built-in ones too`)
  if (flags.only === undefined && flags.except === undefined) return suites
  const idle = suites.filter((suite) =>
    sample(suiteArbitrary(registry, suite), { seed: 1, numRuns: SAMPLES }).every(
      ({ properties }) => properties[0] === APPLIED_OBJECTS_ARE_TAKEN,
    ),
  )
  const names = listed(idle.length > NAMED_SUITES ? [...idle.slice(0, NAMED_SUITES), 'others'] : idle)
  if (idle.length === suites.length)
    throw new UserError({
      what: `none of the chosen properties is checked in ${names}`,
      where: flags.only === undefined ? '--except' : '--only',
      mend: 'leave out the suite to run all that check them; the family "workloads" needs manifests',
    })
  if (idle.length > 0)
    session.say(`${counted(idle.length, 'suite')} left out for checking none of the chosen properties: ${names}`)
  return suites.filter((suite) => !idle.includes(suite))
}

/** @throws UserError for the first name that is not registered. */
export function assertKnown(session: Session, suites: readonly string[], defects: readonly string[]): void {
  const { registry } = session
  for (const suite of suites) {
    if (registry.suites.has(suite)) continue
    const mend = registry.properties.has(suite)
      ? `it is a property: seatrial run small --only ${suite}`
      : suggest(suite, registry.suites.keys())
    throw new UserError({ what: `there is no suite "${suite}", and no such file or folder`, mend })
  }
  for (const defect of defects) {
    if (!registry.defects.has(defect))
      throw new UserError({ what: `there is no defect "${defect}"`, mend: suggest(defect, registry.defects.keys()) })
  }
}

/** The words of a command that say what is run and judged, for `--resume`. Modules and defects are left out. */
export function wordsOf({ manifests }: Target, flags: TargetFlags): string[] {
  const names = { ...MANIFEST_FLAGS, only: '--only', except: '--except' }
  const given = Object.entries(names).flatMap(([name, flag]) =>
    [flags[name as keyof typeof names] ?? []].flat().flatMap((value) => [flag, value]),
  )
  return [...(manifests?.paths ?? []), ...given]
}
