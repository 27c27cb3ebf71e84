/** Findings of `seatrial operator` in the corpus: each with its recording, and with the run to play again with the operator as it is then. */

import { join, relative } from 'node:path'
import type { Replay } from '../../check/outcome.ts'
import type { KeptRun } from '../../operator/check/earlier.ts'
import type { OperatorHarm } from '../../operator/check/operator-check.ts'
import { nameOf } from '../../operator/findings/finding.ts'
import { corpusFolder } from '../../runner/disk/files.ts'
import { prepareFolder } from '../../runner/disk/findings-folder.ts'
import type { Io } from '../../runner/io.ts'
import { type OwnModules, ownModuleOf, propertiesFlags } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import { retire } from '../../trial/campaign/check-entries.ts'
import { type CorpusEntry, type CorpusFolder, keepScenario, readCorpus } from '../../trial/campaign/corpus.ts'
import { scenarioIdOf, UserError } from '../../trial/index.ts'
import type { OperatorAbout } from '../../trial/scenario/about.ts'

/** So much of a hash is typed. */
const HASH_SHOWN = 6

export interface KeptFinding {
  readonly entry: CorpusEntry
  readonly id: string
  readonly about: OperatorAbout
  readonly run: KeptRun
}

export class Keeping {
  readonly #io: Io
  readonly #dir: string
  readonly #project: readonly string[]
  readonly #modules: OwnModules

  /** `project`: the operator as it was named on the command line. */
  constructor(session: Session, project: readonly string[]) {
    this.#io = session.io
    this.#dir = session.dir
    this.#modules = ownModuleOf(session)
    this.#project = project
  }

  get #folder(): CorpusFolder {
    const path = join(this.#dir, 'corpus')
    return corpusFolder(path, relative(this.#io.folder, path))
  }

  /** Keeps the recording. Undefined if there is none, or it cannot be written. */
  keep({ found, life, plan, change, own, scenario, traceHash }: OperatorHarm): Replay | undefined {
    if (scenario === undefined) return undefined
    const { finding, flaw } = found
    const run: KeptRun = {
      life,
      ...(plan === undefined ? {} : { plan }),
      ...(change === undefined ? {} : { change }),
      ...(own === undefined ? {} : { seed: own.seed }),
    }
    const modules = own === undefined ? {} : { ...this.#modules, signature: own.signature }
    const operator: OperatorAbout = { finding: finding.id, object: nameOf(flaw, life), project: this.#project, run }
    const signature = `operator ${finding.id} ${operator.object}`
    const scenarioId = scenarioIdOf(scenario)
    const replay: Replay = {
      command: `npx seatrial replay ${scenarioId.slice(0, HASH_SHOWN)}${propertiesFlags(modules)}`,
      ...{ scenarioId, traceHash, faults: plan?.faults.length ?? 0, steps: life.steps.length },
    }
    try {
      prepareFolder(this.#dir)
      const before = this.earlier().filter(
        ({ about, id }) => about.finding === operator.finding && about.object === operator.object && id !== scenarioId,
      )
      const about = { verdict: 'failed', message: flaw.title, operator, ...modules } as const
      const scenarioFile = keepScenario(this.#folder, scenario, signature, about)
      for (const { entry } of before) this.forget(entry)
      return { ...replay, scenarioFile }
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      this.#io.err(`not kept: ${finding.id}: ${error.message}\n`)
      return undefined
    }
  }

  /** Findings of earlier checks of this operator. */
  earlier(): readonly KeptFinding[] {
    return readCorpus([this.#folder]).entries.flatMap((entry) => {
      const about = entry.about?.operator
      if (about === undefined || !isRun(about.run) || about.project.join('\n') !== this.#project.join('\n')) return []
      return { entry, about, run: about.run, id: scenarioIdOf(entry.scenario) }
    })
  }

  /** Removes it from the corpus, unless a person has explained it. @returns whether it was removed */
  forget(entry: CorpusEntry): boolean {
    return retire(this.#folder, entry)
  }
}

/** Another release or a person may have written the notes. */
function isRun(run: unknown): run is KeptRun {
  const { life, plan } = (run ?? {}) as Partial<KeptRun>
  return Array.isArray(life?.steps) && (plan === undefined || Array.isArray(plan.faults))
}
