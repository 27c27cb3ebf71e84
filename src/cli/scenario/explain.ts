/**
 * `seatrial explain`: why a scenario fails (the faults and steps it needs, the story, when the failure became certain, a similar
 * scenario that passes), or what a finding of `check` or `operator` means.
 */

import { FINDINGS, findingById } from '../../check/findings/index.ts'
import { printEntry, textsOf } from '../../check/report/print/finding-texts.ts'
import { OPERATOR_FINDINGS, operatorFindingById } from '../../operator/findings/index.ts'
import { explanationLine, neighbourWords, printExplanation } from '../../report/index.ts'
import { exampleAddress } from '../../report/playground-link.ts'
import { playgroundAddress } from '../../runner/disk/version.ts'
import { parseCount } from '../../runner/parse-values.ts'
import { exitStatusOf, UserError } from '../../trial/index.ts'
import { assertOutputs } from '../campaign/outputs.ts'
import { recordTrial, writePage } from '../page.ts'
import type { Io } from '../terminal/io.ts'
import { startProgress } from '../terminal/progress.ts'
import { openScenario, type ScenarioFlags } from './open-scenario.ts'

export interface ExplainFlags extends ScenarioFlags {
  readonly branches?: string
  /** commander's `--no-certainty`. */
  readonly certainty?: boolean
  readonly html?: string
}

const DEFAULT_BRANCHES = 10
const BRANCHES_MAXIMUM = 1_000
/** More than this is seldom needed; it only sets the length of the progress bar. */
const EXPECTED_EXECUTIONS = 250

export async function explainCommand(io: Io, what: string, flags: ExplainFlags): Promise<number> {
  const entry = findingById(what) ?? operatorFindingById(what)
  if (entry !== undefined) {
    refuseFlagsOfScenarios(flags)
    io.out(
      flags.json === true
        ? `${JSON.stringify({ type: 'catalogue', ...textsOf(entry) })}\n`
        : `${printEntry(entry, exampleAddress(playgroundAddress(), entry.id))}\n`,
    )
    return 0
  }
  const asked =
    flags.branches === undefined ? DEFAULT_BRANCHES : parseCount(flags.branches, '--branches', BRANCHES_MAXIMUM)
  if (flags.certainty === false && flags.branches !== undefined)
    throw new UserError({
      what: '--no-certainty runs no branches',
      where: '--branches',
      mend: 'leave out --no-certainty',
    })
  assertOutputs(io, flags.html === undefined ? {} : { html: flags.html })
  const findings = [...FINDINGS, ...OPERATOR_FINDINGS].map(({ id }) => id)
  const { session, kept } = await openScenario(io, what, { workers: '1', ...flags }, findings)
  try {
    const { scenario } = kept
    const progress = startProgress(io, 'explaining')
    const branches = flags.certainty === false ? 0 : asked
    const { result, explanation } = await session.pool
      .run({ kind: 'explain', scenario, branches }, (news) => {
        if (news.kind === 'explaining')
          progress.update(
            news.executions,
            Math.max(EXPECTED_EXECUTIONS, news.executions),
            `execution ${news.executions}`,
          )
      })
      .finally(() => progress.end())
    if (explanation === undefined) {
      const { verdict, scenarioId } = result
      if (session.json) io.out(`${JSON.stringify({ type: 'explanation', verdict, scenario: scenarioId })}\n`)
      else io.out(`${verdict}; scenario ${scenarioId}. It does not fail: there is nothing to explain.\n`)
    } else if (session.json) io.out(`${explanationLine(explanation)}\n`)
    else io.out(`${printExplanation(explanation, scenario, session.registry)}\n`)
    if (flags.html !== undefined && explanation !== undefined) {
      const { ablation, chain, neighbour } = explanation
      const beside =
        neighbour === undefined
          ? {}
          : {
              beside: {
                title: neighbourWords(neighbour, ablation.scenario, session.registry),
                scenario: neighbour.scenario,
              },
            }
      const told = await recordTrial(session, {
        id: 'trial',
        scenario: ablation.scenario,
        result: explanation.result,
        lines: chain,
        replay: `npx seatrial explain ${what}`,
        ...beside,
      })
      writePage(session, flags.html, { title: `seatrial explain ${what}`, stories: [told] })
    }
    const none = { passed: 0, failed: 0, vacuous: 0, diverged: 0, exhausted: 0, error: 0 }
    return session.settle(exitStatusOf({ ...none, [result.verdict]: 1 }))
  } finally {
    await session.close()
  }
}

/** The text of a finding needs no run, so only `--json` has an effect. @throws UserError */
function refuseFlagsOfScenarios({ json: _, certainty, ...others }: ExplainFlags): void {
  const [name] = certainty === false ? ['no-certainty'] : Object.keys(others)
  if (name === undefined) return
  const where = `--${name.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`
  throw new UserError({
    what: 'the meaning of a finding is a fixed text',
    where,
    mend: 'leave it out, or name a scenario',
  })
}
