/** Prints what `seatrial operator` takes, does and finds: as text, or with --json as lines of JSON. */
import type { CheckOutcome } from '../../check/outcome.ts'
import { printOutcome } from '../../operator/report/print.ts'
import { checkLine } from '../check/lines.ts'
import type { Io } from '../terminal/io.ts'

/** The width of reports where the terminal's is not known. */
const WIDTH = 100

export class OperatorPrinter {
  readonly #io: Io
  readonly #isJson: boolean
  readonly #isFull: boolean

  constructor(io: Io, { json, all }: { readonly json?: boolean; readonly all?: boolean }) {
    this.#io = io
    this.#isJson = json === true
    this.#isFull = all === true
  }

  /** Text for people. It must not mix with lines of JSON. */
  say(text: string): void {
    if (this.#isJson) this.#io.err(`${text}\n`)
    else this.#io.out(`${text}\n`)
  }

  /** `gone`: findings of earlier checks. */
  outcome(outcome: CheckOutcome, gone: readonly string[]): void {
    if (this.#isJson) {
      for (const finding of outcome.findings) this.#io.out(`${checkLine(finding, 'operator')}\n`)
      for (const one of outcome.invariants ?? []) this.#io.out(`${JSON.stringify({ type: 'invariant', ...one })}\n`)
      for (const occasion of outcome.occasions) this.#io.out(`${JSON.stringify({ type: 'occasion', ...occasion })}\n`)
    } else {
      const width = Math.max(40, Math.min(this.#io.columns ?? WIDTH, 120))
      this.#io.out(`${printOutcome(outcome, { width, all: this.#isFull })}\n`)
    }
    if (gone.length > 0) this.say(`\n${gone.map((one) => `Gone since the last check: ${one}`).join('\n')}`)
  }

  /** The last line of `--json`. */
  answer(line: string): void {
    if (this.#isJson) this.#io.out(`${line}\n`)
  }
}
