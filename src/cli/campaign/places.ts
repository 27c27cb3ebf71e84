/** Finds the place of a failure in the user's files, and says what the user can do about it. */
import { relative } from 'node:path'
import { WORKLOAD_CLAIMS } from '../../check/fuzz/claims/index.ts'
import type { SourcePlace } from '../../check/outcome.ts'
import { placeOf } from '../../check/report/findings.ts'
import { workloadId } from '../../check/subject/subject.ts'
import { readText } from '../../runner/disk/files.ts'
import type { Session } from '../../runner/session.ts'
import { parseTrialId, type TrialResult } from '../../trial/index.ts'
import type { Finding } from './findings.ts'
import type { Target } from './target.ts'

type Place = Pick<SourcePlace, 'file' | 'line' | 'column'>

/** The manifest of the workload that the violation is about, or else the line of the user's invariant. */
export function placeOfFailure(target: Target, trialId: string, { violation, error }: TrialResult): Place | undefined {
  const { projects } = target.manifests ?? {}
  const read = projects?.get(parseTrialId(trialId)?.suite ?? '') ?? projects?.values().next().value
  const names = violation === undefined ? [] : [violation.subject, ...(violation.about ?? [])]
  // `web-next-…` is no pod of `web`.
  const workloads = read?.found.subject.workloads.toSorted((a, b) => b.key.length - a.key.length) ?? []
  for (const name of names.map((text) => text.slice(text.lastIndexOf(' ') + 1))) {
    const workload = workloads.find(({ key }) => name === key || name.startsWith(`${key}-`))
    const place = read && workload && placeOf(read.set, workloadId(workload), 'metadata.name')
    if (place !== undefined) return place
  }
  const property = violation?.property ?? error?.property
  return property === undefined ? undefined : placeOfInvariant(target.session, property)
}

function placeOfInvariant({ io, own, propertiesFiles }: Session, id: string): Place | undefined {
  if (!own.includes(id)) return undefined
  const places = propertiesFiles.map((path) => {
    const lines = readText(path).split('\n')
    const index = lines.findIndex((line) => [...`'"\``].some((quote) => line.includes(`${quote}${id}${quote}`)))
    return { file: relative(io.folder, path), line: index + 1, column: 1 }
  })
  const [first] = places
  return places.find(({ line }) => line > 0) ?? (first && { ...first, line: 1 })
}

/** The lines below the story of a failure of manifests, each after a line break. */
export function adviceOn(target: Target, { trialId, result }: Finding): string {
  const { violation } = result
  if (target.manifests === undefined || violation === undefined) return ''
  const place = placeOfFailure(target, trialId, result)
  const claim = WORKLOAD_CLAIMS.find(({ id }) => id === violation.property)
  const object = claim === undefined ? "'*'" : violation.subject.slice(violation.subject.indexOf(' ') + 1)
  return [
    ...(place === undefined ? [] : [`place: ${place.file}:${place.line}`]),
    ...(claim === undefined ? [] : [`advice: ${claim.advice}`]),
    `to accept it, in seatrial.yaml: accepted: [{ finding: ${violation.property}, object: ${object}, reason: … }]`,
  ]
    .map((line) => `\n    ${line}`)
    .join('')
}
