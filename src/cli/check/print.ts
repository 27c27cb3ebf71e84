/** Prints what `seatrial check` finds: as text, or with --json as lines of JSON. */
import { printComplaints } from '../../check/reading/complaints.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { answerLine } from '../../check/report/index.ts'
import { printBody, printHead } from '../../check/report/print/report.ts'
import { printUpgrade } from '../../check/report/print/upgrade.ts'
import type { UpgradeChanges } from '../../check/report/upgrade-changes.ts'
import { summaryLine } from '../../report/index.ts'
import type { ReadSettings } from '../../runner/input/settings.ts'
import type { Io } from '../terminal/io.ts'
import { checkLine } from './lines.ts'
import type { SetOutcome } from './one-set.ts'

/** The width of reports where the terminal's is not known. */
const WIDTH = 100

export class CheckPrinter {
  readonly #io: Io
  readonly #isJson: boolean
  readonly #isFull: boolean
  readonly #width: number

  constructor(io: Io, { json, all }: { readonly json?: boolean; readonly all?: boolean }) {
    this.#io = io
    this.#isJson = json === true
    this.#isFull = all === true
    this.#width = Math.max(40, Math.min(io.columns ?? WIDTH, 120))
  }

  /** Mistakes in the manifests, and remarks about the settings. */
  complaints(sets: readonly ManifestSet[], { notes }: ReadSettings): void {
    const complaints = sets.flatMap((set) => set.complaints)
    if (this.#isJson)
      for (const { isLeftOut: _, ...complaint } of complaints) this.#line({ type: 'complaint', ...complaint })
    else this.#io.err(printComplaints(complaints))
    for (const { what, where, mend } of notes)
      this.#io.err(
        `${where === undefined ? '' : `${where}: `}note: ${what}${mend === undefined ? '' : `\n    ${mend}`}\n`,
      )
  }

  /** The changes of an upgrade of the cluster. */
  upgrade({ title }: ManifestSet, changes: UpgradeChanges): void {
    if (this.#isJson) this.#line({ type: 'upgrade', subject: title, ...changes })
    else this.#io.out(`${printUpgrade(changes, { width: this.#width })}\n\n`)
  }

  /** The subject and its cluster, before the trials. */
  head(head: Parameters<typeof printHead>[0]): void {
    this.#say(`${printHead(head, { width: this.#width })}\n`)
  }

  /** Everything that a check found. `wallMicros`: its real time. */
  outcome({ outcome, summary, gone, interrupted }: SetOutcome, wallMicros: number): void {
    if (this.#isJson) {
      for (const finding of outcome.findings) this.#io.out(`${checkLine(finding)}\n`)
      for (const occasion of outcome.occasions) this.#line({ type: 'occasion', ...occasion })
      for (const invariant of outcome.invariants ?? []) this.#line({ type: 'invariant', ...invariant })
      for (const margin of outcome.margins) this.#line({ type: 'margin', ...margin })
      this.#io.out(`${summaryLine(summary, wallMicros)}\n`)
    } else this.#io.out(`${printBody(outcome, { width: this.#width, all: this.#isFull })}\n`)
    if (gone.length > 0) this.#say(`\n${gone.map((one) => `Gone since the last check: ${one}`).join('\n')}`)
    if (interrupted) this.#io.err('\ninterrupted; what was found until then is above\n')
  }

  /** The last line of `--json`: everything that a program needs to act on the result. */
  answer(ended: Parameters<typeof answerLine>[0]): void {
    if (this.#isJson) this.#io.out(`${answerLine(ended)}\n`)
  }

  /** Text for people. It must not mix with lines of JSON. */
  #say(text: string): void {
    if (this.#isJson) this.#io.err(`${text}\n`)
    else this.#io.out(`${text}\n`)
  }

  #line(value: object): void {
    this.#io.out(`${JSON.stringify(value)}\n`)
  }
}
