/**
 * A recording of `seatrial operator` holds what the operator did, so it fails at every commit. To find the commit that brought the mistake, its
 * run is played again with the operator of each.
 */

import { dirname, join } from 'node:path'
import { propertiesFlags } from '../../runner/own-modules.ts'
import { parseKept, scenarioIdOf } from '../../trial/index.ts'
import { quoted } from './quoted.ts'

/**
 * The command for one commit, in whose folder it runs. Undefined for any other scenario. @param folder - an empty one: findings that are gone
 * are taken out of the corpus
 */
export function operatorAgain(text: string, file: string, folder: string): string | undefined {
  const { scenario, about } = parseKept(text, file)
  if (about?.operator === undefined) return undefined
  const program = [process.execPath, process.argv[1] ?? 'seatrial'].map(quoted).join(' ')
  const corpus = quoted(join(folder, 'corpus'))
  const what = about.operator.project.map(quoted).join(' ')
  const again = `--again ${scenarioIdOf(scenario)} --dir ${quoted(folder)}${propertiesFlags(about)}`
  return `mkdir -p ${corpus} && cp ${quoted(file)} ${corpus} && ${program} operator ${what} ${again}`
}

/** A folder for findings, beside the worktree of the commits. */
export function findingsBeside(worktree: string): string {
  return join(dirname(worktree), 'findings')
}
