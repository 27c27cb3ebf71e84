/**
 * Writes the outputs of a check for continuous integration: JUnit, SARIF, GitLab's code quality report, a page in Markdown,
 * annotations.
 */
import { resolve } from 'node:path'
import { findingById } from '../../check/findings/index.ts'
import { describeInvariant } from '../../check/invariants/findings.ts'
import type { CheckOutcome } from '../../check/outcome.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import {
  type CheckedSet,
  checkAnnotations,
  checkJunit,
  checkPage,
  checkSarif,
  codeQualityJson,
  type ReportedCheck,
} from '../../check/report/index.ts'
import type { FilePlace } from '../../report/sarif.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { packageVersion, playgroundAddress } from '../../runner/disk/version.ts'
import { isForGithub, type OutputFlags, tellGithub } from '../campaign/outputs.ts'
import { locator } from '../locator.ts'
import type { Io } from '../terminal/io.ts'

export interface CheckOutputs {
  /** One for each cluster. */
  readonly outcomes: readonly CheckedSet[]
  readonly wallMicros: number
  /** Manifests with nothing to simulate. Their mistakes are reported all the same. */
  readonly unchecked?: readonly ManifestSet[]
}

/**
 * Writes the requested outputs, and in GitHub Actions also annotations and a job summary unless they are turned off. Call it
 * before fixes are written into the files, since it looks up places there. @throws UserError
 */
export function writeCheckOutputs(
  io: Io,
  flags: OutputFlags,
  { outcomes, wallMicros, unchecked = [] }: CheckOutputs,
): void {
  const forGithub = isForGithub(io, flags)
  const check: ReportedCheck = {
    release: packageVersion(),
    wallMicros,
    sets: [...outcomes, ...unchecked.map((set) => ({ set, outcome: nothingOf(set) }))],
    describe: (id) =>
      findingById(id) ??
      describeInvariant(
        id,
        outcomes.map(({ outcome }) => outcome),
      ),
    playground: playgroundAddress(),
    locate: locator(io.folder),
  }
  const options = { addressOf: (place: FilePlace) => addressOnGithub(io, place) }
  const write = (file: string | undefined, text: () => string) => {
    if (file !== undefined) writeTextAtomically(resolve(io.folder, file), text())
  }
  write(flags.junit, () => checkJunit(check))
  write(flags.sarif, () => checkSarif(check, { accepted: forGithub ? 'left out' : 'marked' }))
  write(flags.gitlab, () => codeQualityJson(check))
  write(flags.summary, () => checkPage(check, options))
  if (forGithub)
    tellGithub(io, checkAnnotations(check), (maximumBytes) => checkPage(check, { ...options, maximumBytes }))
}

function nothingOf({ title }: ManifestSet): CheckOutcome {
  return {
    subject: title,
    cluster: 'none, for nothing was simulated',
    occasions: [],
    findings: [],
    margins: [],
    untested: [],
  }
}

/** In GitHub Actions, where a line of the commit that is checked can be read. */
function addressOnGithub({ environment }: Io, { path, line, lineHash }: FilePlace): string | undefined {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_SHA: commit } = environment
  if (server === undefined || repository === undefined || commit === undefined) return undefined
  if (lineHash === undefined || path.startsWith('/')) return undefined
  const parts = path
    .split('/')
    .map((part) => encodeURIComponent(part).replaceAll(/[()]/g, (one) => (one === '(' ? '%28' : '%29')))
  return `${server}/${repository}/blob/${commit}/${parts.join('/')}#L${line}`
}
