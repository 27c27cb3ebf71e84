/** Manifests from files or from text, with the cluster and the programs that `seatrial check` would give them. */

import type { Source } from '../../check/fuzz/project.ts'
import { assertFiles } from '../../check/reading/checkable.ts'
import { printComplaint } from '../../check/reading/complaints.ts'
import { decodeSource } from '../../check/reading/decode.ts'
import type { Complaint, ManifestSet } from '../../check/reading/manifest.ts'
import { type Gathered, readGathered } from '../../check/reading/read-files.ts'
import type { Settings } from '../../check/settings.ts'
import type { CheckSubject } from '../../check/subject/subject.ts'
import { subjectOf } from '../../check/subject/subject-of.ts'
import type { KubernetesRelease } from '../../objects/base/releases.ts'
import { counted } from '../../report/index.ts'
import { UserError } from '../../trial/index.ts'
import { gather } from './gather.ts'
import { readSettings } from './settings.ts'
import { storedPaths } from './stored-paths.ts'

/**
 * A file or a folder, or the manifests themselves: text with a line break in it, text that begins with `{`, or bytes, such as
 * `execFileSync('kubectl', ['kustomize', 'overlays/prod'])` returns.
 */
export type ManifestSource = string | Uint8Array

export interface ReadSubject {
  readonly subject: CheckSubject
  /** What `seatrial.yaml` says. */
  readonly settings: Settings
  /** The files that were read, for scenarios that are kept. */
  readonly source: Source
  readonly manifests: ManifestSet['manifests']
  readonly complaints: readonly Complaint[]
}

/**
 * The objects of manifests, and what is wrong in them.
 * @param folder - absolute, where relative paths begin
 * @param release - whose API server judges them; default: the one that `check` assumes
 * @throws UserError
 */
export function readObjects(
  sources: ManifestSource | readonly ManifestSource[],
  folder: string,
  release?: KubernetesRelease,
): Pick<ManifestSet, 'objects' | 'manifests' | 'complaints'> {
  const list = listOf(sources)
  const gathered = list.map((source, i) => gatherOne(source, list.length === 1 ? 'text' : `text ${i + 1}`, folder))
  const files = gathered.flatMap((one) => one.files)
  const complaints = gathered.flatMap((one) => one.complaints)
  assertFiles(files.length + complaints.length, list.filter(isPath))
  return readGathered({ files, complaints }, release)
}

/** The objects with all that `seatrial check` would give them. @param folder - absolute @throws UserError */
export function readSubject(
  sources: ManifestSource | readonly ManifestSource[],
  folder: string,
  seed = 1,
): ReadSubject {
  // The date is only for remarks about accepted findings, so it is left empty.
  const { settings } = readSettings(folder, listOf(sources).filter(isPath), {}, '')
  const { objects, manifests, complaints } = readObjects(sources, folder, settings.cluster.kubernetes)
  const set: ManifestSet = { title: '', objects, manifests, complaints, sources: [], rendered: 'as is' }
  const { subject } = subjectOf(set, { settings, seed })
  const list = listOf(sources)
  const source: Source = { paths: list.every(isPath) ? storedPaths(folder, list) : [], asIs: true }
  return { subject, settings, source, manifests, complaints }
}

/** @throws UserError that names every error among the complaints */
export function assertAccepted(complaints: readonly Complaint[]): void {
  const mistakes = complaints.filter(({ severity }) => severity === 'error')
  if (mistakes.length === 0) return
  const texts = mistakes.map(printComplaint).join('\n')
  throw new UserError({ what: `${counted(mistakes.length, 'mistake')} in the manifests\n${texts}` })
}

function listOf(sources: ManifestSource | readonly ManifestSource[]): readonly ManifestSource[] {
  return typeof sources === 'string' || !Array.isArray(sources) ? [sources as ManifestSource] : sources
}

/** No path is empty, has a line break or begins with a brace. */
export function isPath(source: ManifestSource): source is string {
  return typeof source === 'string' && !/[\r\n]|^\s*(?:\{|$)/.test(source)
}

function gatherOne(source: ManifestSource, name: string, folder: string): Gathered {
  if (isPath(source)) return gather([source], folder)
  const bytes = typeof source === 'string' ? new TextEncoder().encode(source) : source
  return { files: [{ source: decodeSource(name, bytes), isNamed: true }], complaints: [] }
}
