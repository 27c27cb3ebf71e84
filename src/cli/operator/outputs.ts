/** Writes the outputs of a check of an operator for continuous integration: JUnit, SARIF, a page in Markdown, annotations. */

import { resolve } from 'node:path'
import { describeInvariant } from '../../check/invariants/findings.ts'
import type { CheckOutcome } from '../../check/outcome.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { checkAnnotations, checkPage, checkSarif, type ReportedCheck } from '../../check/report/index.ts'
import { operatorFindingById } from '../../operator/findings/index.ts'
import { operatorJunit } from '../../operator/report/junit.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { packageVersion } from '../../runner/disk/version.ts'
import { isForGithub, type OutputFlags, tellGithub } from '../campaign/outputs.ts'
import { locator } from '../locator.ts'
import type { Io } from '../terminal/io.ts'

export interface OperatorOutputs {
  readonly outcome: CheckOutcome
  readonly wallMicros: number
}

/** @throws UserError */
export function writeOperatorOutputs(io: Io, flags: OutputFlags, { outcome, wallMicros }: OperatorOutputs): void {
  const check: ReportedCheck = {
    command: 'operator',
    release: packageVersion(),
    wallMicros,
    sets: [{ set: setOf(outcome), outcome }],
    describe: (id) => operatorFindingById(id) ?? describeInvariant(id, [outcome]),
    locate: locator(io.folder),
  }
  const write = (file: string | undefined, text: () => string) => {
    if (file !== undefined) writeTextAtomically(resolve(io.folder, file), text())
  }
  write(flags.junit, () => operatorJunit(outcome, wallMicros))
  write(flags.sarif, () => checkSarif(check))
  write(flags.summary, () => checkPage(check))
  if (isForGithub(io, flags))
    tellGithub(io, checkAnnotations(check), (maximumBytes) => checkPage(check, { maximumBytes }))
}

/** No manifest was checked, so there are no complaints about any. */
function setOf({ subject }: CheckOutcome): ManifestSet {
  return { title: subject, sources: [], manifests: [], objects: [], complaints: [], rendered: 'as is' }
}
