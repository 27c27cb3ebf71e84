/**
 * Writes each finding to disk as soon as it is found: the first failing trial of each signature, as it was drawn. The shrunk
 * scenario replaces it later, once that is on disk too.
 */
import { basename, join, relative } from 'node:path'
import {
  aboutOf,
  fileStemOf,
  parseTrialId,
  printScenario,
  SCENARIO_FILE_ENDING,
  scenarioOfTrial,
  type TrialRecord,
  type TrialResult,
} from '../../trial/index.ts'
import { UserError } from '../../trial/scenario/user-error.ts'
import { corpusFolder, sweepTemporaries } from '../disk/files.ts'
import { prepareFolder } from '../disk/findings-folder.ts'
import { ownModuleOf } from '../own-modules.ts'
import type { Session } from '../session.ts'

/**
 * The key by which a campaign groups failures: the signature, or the verdict if there is none. Undefined for trials that did not
 * fail.
 */
export function failureOf({ verdict, signature }: TrialResult): string | undefined {
  return verdict === 'passed' || verdict === 'vacuous' ? undefined : (signature ?? verdict)
}

export class Keeper {
  readonly #session: Session
  /** Signature -> file of the corpus. */
  readonly #drawn = new Map<string, string>()
  /** Signatures whose file could not be written. */
  readonly #unkept = new Set<string>()

  constructor(session: Session, known: ReadonlyMap<string, string> = new Map()) {
    this.#session = session
    for (const [signature, file] of known) this.#drawn.set(signature, file)
    sweepTemporaries(join(session.dir, 'corpus'))
  }

  /** Keeps a failing trial unless one like it was kept. @returns the file, if it was kept now */
  keep({ trialId, result, scenario: known }: TrialRecord): string | undefined {
    const signature = failureOf(result)
    const id = parseTrialId(trialId)
    if (signature === undefined || id === undefined || this.#drawn.has(signature)) return undefined
    const scenario = known ?? scenarioOfTrial(this.#session.registry, id)
    const name = `${fileStemOf(scenario, signature)}${SCENARIO_FILE_ENDING}`
    // Set before writing: if the folder is not writable, only the first of these failures tries to write.
    this.#drawn.set(signature, name)
    const about = aboutOf(result, { trial: trialId, shrunk: false, ...ownModuleOf(this.#session) })
    try {
      prepareFolder(this.#session.dir)
      this.#folder().write(name, printScenario(scenario, about))
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      this.#unkept.add(signature)
      this.#session.io.err(`not kept: ${signature} of ${trialId}: ${error.message}\n`)
      return undefined
    }
    return this.fileOf(signature)
  }

  /** The file of the failure, from the current folder; undefined if it is not kept. */
  fileOf(signature: string): string | undefined {
    const name = this.#unkept.has(signature) ? undefined : this.#drawn.get(signature)
    return name === undefined ? undefined : relative(this.#session.io.folder, join(this.#session.dir, 'corpus', name))
  }

  /** A failure of this kind is in the corpus already, as it was drawn. */
  knows(signature: string, name: string): void {
    this.#drawn.set(signature, name)
  }

  /** Deletes the scenario as it was drawn, now that `file` has a better one. */
  replaced(signature: string, file: string): void {
    const name = this.#drawn.get(signature)
    if (name === undefined || name === basename(file)) return
    this.#folder().remove(name)
    this.#drawn.set(signature, basename(file))
  }

  #folder() {
    return corpusFolder(join(this.#session.dir, 'corpus'))
  }
}
