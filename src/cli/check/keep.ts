/**
 * Keeps the corpus up to date after a check: adds a scenario for each finding that a trial shows, and removes those of findings
 * that are gone.
 */

import { join, relative } from 'node:path'
import { beginOf, scenarioOf } from '../../check/engine/as-trial.ts'
import type { Shown } from '../../check/engine/engine.ts'
import { CHECK_FACT_TYPES, checkStory } from '../../check/engine/story.ts'
import { trialFinding } from '../../check/findings/index.ts'
import { harmOf } from '../../check/findings/judge.ts'
import { originOf, type Source } from '../../check/fuzz/project.ts'
import { occasionIn, occasionNamed } from '../../check/occasions/index.ts'
import { upgrade } from '../../check/occasions/upgrade.ts'
import type { CheckFinding, Replay } from '../../check/outcome.ts'
import { scenarioWith } from '../../check/subject/part.ts'
import { type CheckSubject, objectId } from '../../check/subject/subject.ts'
import type { WorkloadStep } from '../../cluster/index.ts'
import { corpusFolder } from '../../runner/disk/files.ts'
import { prepareFolder } from '../../runner/disk/findings-folder.ts'
import { STANDARD_INPUT } from '../../runner/input/gather.ts'
import { type OwnModules, propertiesFlags } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import {
  type AboutCheck,
  type CheckEntry,
  earlierCheckFindings,
  keepCheckFinding,
  retire,
} from '../../trial/campaign/check-entries.ts'
import { aboutOf, type Scenario, type TrialResult, UserError, withMoreTime } from '../../trial/index.ts'
import { unloadedText } from './own-invariants.ts'

/** So much of a hash is typed; `replay` lists those that begin alike. */
const HASH_SHOWN = 6

export function folderOf(session: Session) {
  const path = join(session.dir, 'corpus')
  return corpusFolder(path, relative(session.io.folder, path))
}

type CheckedFiles = Pick<AboutCheck['check'], 'manifests' | 'origin'>

/** The notes of a kept finding by which other commands find today's manifests. */
export function checkedFilesOf(
  subject: CheckSubject,
  { paths, source = { paths: [] } }: { readonly paths: readonly string[]; readonly source?: Source },
): CheckedFiles {
  return { manifests: paths, origin: originOf(subject, source) }
}

/** Adds the replay command to the finding. Returns the finding unchanged if its trial does not fail or nothing can be written. */
export async function kept(
  session: Session,
  finding: CheckFinding,
  { harms }: Shown,
  files: CheckedFiles,
): Promise<CheckFinding> {
  const [worst] = harms
  if (worst === undefined) return finding
  const scenario = scenarioOf(worst, worst.cause)
  const { result } = await session.pool.run({ kind: 'scenario', scenario })
  const check = { finding: finding.id, object: worst.object, ...files }
  return withReplay(session, finding, { scenario, result }, { check })
}

/** Keeps the scenario of a finding, and adds the command that replays it. */
export function withReplay(
  session: Session,
  finding: CheckFinding,
  { scenario, result }: { readonly scenario: Scenario; readonly result: TrialResult },
  about: Pick<AboutCheck, 'check'> & OwnModules,
): CheckFinding {
  if (result.verdict !== 'failed') return finding
  const replay: Replay = {
    command: `npx seatrial replay ${result.scenarioId.slice(0, HASH_SHOWN)}${propertiesFlags(about)}`,
    scenarioId: result.scenarioId,
    traceHash: result.traceHash,
    faults: scenario.faults.length,
    steps: scenario.workload.length,
  }
  try {
    prepareFolder(session.dir)
    const scenarioFile = keepCheckFinding(folderOf(session), scenario, { ...aboutOf(result), ...about })
    return { ...finding, replay: { ...replay, scenarioFile } }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    session.io.err(`not kept: ${finding.id}: ${error.message}\n`)
    return finding
  }
}

/** The kept findings of earlier checks of these files. */
export function entriesOf(session: Session, paths: readonly string[]): CheckEntry[] {
  // Standard input may hold different manifests each time.
  if (paths.includes(STANDARD_INPUT)) return []
  const { entries } = earlierCheckFindings(folderOf(session))
  return entries.filter(({ about }) => about.check.manifests.join('\n') === paths.join('\n'))
}

/** True for the violation of an own invariant. The property of a built-in finding has another id than the finding. */
export function isOfInvariant({ scenario, about }: CheckEntry): boolean {
  return scenario.properties.includes(about.check.finding)
}

/** A line for each kept violation whose invariant this session has not loaded. */
export function unloadedInvariants(session: Session, paths: readonly string[]): string[] {
  return entriesOf(session, paths)
    .filter((entry) => isOfInvariant(entry) && !session.own.includes(entry.about.check.finding))
    .map((entry) => unloadedText(entry.about.check.finding, entry))
}

export interface Earlier {
  /** Findings of earlier checks that this one did not meet by itself, and that are there still. */
  readonly still: readonly Shown[]
  /** `only-one-pod of Deployment/shop/web` */
  readonly gone: readonly string[]
}

/** Tries the findings of earlier checks of these files again, with the current manifests. */
export async function lookAgain(
  session: Session,
  subject: CheckSubject,
  paths: readonly string[],
  found: readonly Shown[],
): Promise<Earlier> {
  const folder = folderOf(session)
  const isKnown = ({ about }: CheckEntry) =>
    found.some(
      ({ finding, harms }) =>
        finding.id === about.check.finding && harms.some(({ object }) => object === about.check.object),
    )
  const entries = entriesOf(session, paths).filter((entry) => !isOfInvariant(entry) && !isKnown(entry))
  const still: Shown[] = []
  const gone: string[] = []
  for (const entry of entries) {
    const scenario = renewed(subject, entry)
    // Without the manifests that run now, an upgrade cannot be tried.
    if (scenario === undefined) continue
    // The check has just made such runs from today's settings, and they did not show the finding.
    const isOutdated = occasionNamed(occasionIn(scenario))?.followsSettings === true
    const shown = isOutdated ? undefined : await triedAgain(session, subject, entry, scenario)
    if (shown !== undefined) still.push(shown)
    else if (retire(folder, entry)) gone.push(`${entry.about.check.finding} of ${entry.about.check.object}`)
  }
  return { still, gone }
}

/** The kept run with the current manifests. */
export function renewed(subject: CheckSubject, { scenario: old }: CheckEntry): Scenario | undefined {
  const { objects, before, topology, programs } = subject
  const kept = { ...withMoreTime(old), topology, programs, properties: [], settleMicros: 0 }
  if (occasionIn(old) !== upgrade.id) return scenarioWith(kept, objects)
  if (before === undefined) return undefined
  const byId = new Map(objects.map((object) => [objectId(object), object]))
  const workload = old.workload.flatMap((step): readonly WorkloadStep[] => {
    if (step.kind !== 'apply') return [step]
    const object = byId.get(objectId(step.object))
    return object === undefined ? [] : [{ ...step, object }]
  })
  return { ...kept, objects: before, workload }
}

async function triedAgain(
  session: Session,
  subject: CheckSubject,
  { about }: CheckEntry,
  scenario: Scenario,
): Promise<Shown | undefined> {
  const fromMicros = beginOf(scenario)
  const options = { fromMicros, leastMicros: fromMicros, factTypes: CHECK_FACT_TYPES }
  const seen = await session.pool.run({ kind: 'observe', scenario, options })
  const look = { occasion: occasionIn(scenario), ask: { scenario, options }, observation: seen.observation }
  const harms = harmOf(subject, look).filter(({ cause }) => cause === about.check.finding)
  const [worst] = harms
  if (worst === undefined) return undefined
  return { finding: trialFinding(worst.cause), harms, occasions: [look.occasion], story: checkStory(worst, seen.facts) }
}
