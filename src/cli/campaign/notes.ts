/** In a campaign on manifests, only the user's own mistakes fail the job. Trouble inside Seatrial becomes a note. */
import { join, relative } from 'node:path'
import { counted } from '../../report/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { prepareFolder } from '../../runner/disk/findings-folder.ts'
import { ownModuleOf } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import { standardRegistry } from '../../standard-registry.ts'
import {
  type CampaignSummary,
  parseTrialId,
  printScenario,
  scenarioOfTrial,
  type TrialResult,
  UserError,
} from '../../trial/index.ts'
import type { Target } from './target.ts'

/** The id of a note about a trial that Seatrial could not finish. */
const SIMULATOR = 'simulator'

/** Returns the function that turns Seatrial's own failures into notes; undefined for suites, which are there to find these. */
export function judgeOf({ session, manifests }: Target): ((result: TrialResult) => TrialResult) | undefined {
  if (manifests === undefined) return undefined
  const builtInFaults = standardRegistry().faults
  const isOurs = ({ verdict, violation, error }: TrialResult): boolean => {
    if (verdict === 'failed') return violation?.property === 'invariant'
    // A variable in a module of the user's can make two runs differ.
    if (verdict === 'diverged') return session.propertiesFiles.length === 0
    if (error?.property !== undefined) return !session.own.includes(error.property)
    return error !== undefined && (error.fault === undefined || builtInFaults.has(error.fault))
  }
  return (result) => {
    if (!isOurs(result)) return result
    const { violation, signature: _, ...rest } = result
    const message = violation?.message ?? result.error?.message ?? result.verdict
    const note = {
      property: SIMULATOR,
      subject: SIMULATOR,
      shape: result.verdict,
      message,
      atMicros: result.virtualMicros,
    }
    return { ...rest, verdict: 'vacuous', error: { message }, notes: [...(result.notes ?? []), note] }
  }
}

/** Prints each note, and writes the scenario that shows it. */
export function reportNotes(session: Session, { notes = [] }: CampaignSummary): void {
  for (const { property, trial, message, count } of notes) {
    const what =
      property === SIMULATOR ? 'Seatrial could not finish' : `the built-in property ${property} was violated in`
    const file = writeNote(session, property, trial)
    session.say(
      `\nnote: ${what} ${counted(count, 'trial')}, first ${trial}: ${message}\n` +
        `    This concerns Seatrial's model and does not fail the job. Please report it${file === undefined ? '' : ` with ${file}, which holds your manifests`}.`,
    )
  }
}

function writeNote(session: Session, property: string, trial: string): string | undefined {
  const id = parseTrialId(trial)
  if (id === undefined) return undefined
  const { notes, ...drawn } = scenarioOfTrial(session.registry, id)
  const scenario = property === SIMULATOR ? { ...drawn, notes } : { ...drawn, properties: [property] }
  // The ending keeps the file out of "corpus merge".
  const file = join(session.dir, 'notes', `${property}.json`)
  try {
    prepareFolder(session.dir)
    writeTextAtomically(file, printScenario(scenario, { verdict: 'failed', trial, ...ownModuleOf(session) }))
    return relative(session.io.folder, file)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return undefined
  }
}
