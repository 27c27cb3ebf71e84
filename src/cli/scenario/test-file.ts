/** Writes the Vitest file of a failure. Only with `--test`, since the user's own test run would pick it up. */
import { dirname, join, relative } from 'node:path'
import { type StoryLine, vitestFile } from '../../report/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { prepareFolder } from '../../runner/disk/findings-folder.ts'
import type { Session } from '../../runner/session.ts'
import { fileStemOf, type Scenario, type TrialResult, UserError } from '../../trial/index.ts'

/** The path of the test of a failure. @throws UserError for a file that Vitest would not run */
export function testFileOf({ testPlace, dir, io }: Session, scenario: Scenario, signature: string): string {
  if (/\.(test|spec)\.m?[jt]s$/.test(testPlace)) return testPlace
  if (testPlace === dir || !/\.([cm]?[jt]s|json|ya?ml)$/.test(testPlace))
    return join(testPlace, `${fileStemOf(scenario, signature)}.test.ts`)
  throw new UserError({
    what: 'Vitest does not take this file for a test',
    where: `--test ${relative(io.folder, testPlace)}`,
    mend: 'name a folder, or a file that ends in .test.ts',
  })
}

interface Pinned {
  readonly scenario: Scenario
  readonly signature: string
  readonly result: TrialResult
  readonly story: readonly StoryLine[]
}

/** Writes it, with the user's modules by their paths from there: the project may be moved as a whole. @throws UserError */
export function writeTestFile(session: Session, file: string, { scenario, signature, result, story }: Pinned): void {
  const { dir, propertiesFiles, registry } = session
  if (dirname(file) === dir) prepareFolder(dir)
  const [property = ''] = signature.split('/', 1)
  // The test is about this failure. Other properties of the campaign may be renamed or removed.
  const isOfManifests = scenario.manifests !== undefined && registry.propertyNamed(property) !== undefined
  const pinned = isOfManifests ? { ...scenario, properties: [property], notes: undefined } : scenario
  const modules = propertiesFiles.map((module) => moduleFrom(dirname(file), module))
  writeTextAtomically(file, vitestFile(pinned, result, story, { modules }))
}

function moduleFrom(folder: string, file: string): string {
  const path = relative(folder, file).replaceAll('\\', '/')
  return path.startsWith('../') ? path : `./${path}`
}
