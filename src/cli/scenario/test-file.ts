/** Writes the Vitest file of a failure. Only with `--test`, since the user's own test run would pick it up. */
import { dirname, join, relative } from 'node:path'
import { type StoryLine, vitestFile } from '../../report/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import type { Session } from '../../runner/session.ts'
import { fileStemOf, type Scenario, type TrialResult } from '../../trial/index.ts'

/** The path of the test of a failure. */
export function testFileOf({ dir }: Session, scenario: Scenario, signature: string): string {
  return join(dir, `${fileStemOf(scenario, signature)}.test.ts`)
}

/** Writes it, with the user's module by its path from there: the folder may be moved as a whole. @throws UserError */
export function writeTestFile(
  { propertiesFiles: [propertiesFile] }: Session,
  file: string,
  { scenario, result, story }: { readonly scenario: Scenario; result: TrialResult; story: readonly StoryLine[] },
): void {
  const own = propertiesFile === undefined ? {} : { propertiesModule: moduleFrom(dirname(file), propertiesFile) }
  writeTextAtomically(file, vitestFile(scenario, result, story, own))
}

function moduleFrom(folder: string, file: string): string {
  const path = relative(folder, file).replaceAll('\\', '/')
  return path.startsWith('../') ? path : `./${path}`
}
