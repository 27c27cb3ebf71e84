/** Finds the place of a failure in the user's files, and says what the user can do about it. */

import { keyIn } from '../../check/findings/shared/objects.ts'
import { WORKLOAD_CLAIMS } from '../../check/fuzz/claims/index.ts'
import type { SourcePlace } from '../../check/outcome.ts'
import { placeOf } from '../../check/report/findings.ts'
import { parseTrialId, type TrialResult, violatedObject } from '../../trial/index.ts'
import { ownInvariantsOf } from '../check/own-invariants.ts'
import type { Finding } from './findings.ts'
import type { Target } from './target.ts'

type Place = Pick<SourcePlace, 'file' | 'line' | 'column'>

/** The manifest of the object that the violation is about, or else the line of the user's invariant. */
export function placeOfFailure(target: Target, trialId: string, { violation, error }: TrialResult): Place | undefined {
  const projects = [...(target.manifests?.projects ?? [])]
  // An entry of the corpus has no suite, and may be of any set.
  const suite = parseTrialId(trialId)?.suite
  for (const [id, { set, project }] of projects) {
    if (violation === undefined || (suite !== undefined && suite !== id)) continue
    const place = placeOf(set, violatedObject(violation, project.objects), '')
    if (place !== undefined) return place
  }
  const property = violation?.property ?? error?.property
  return ownInvariantsOf(target.session, () => undefined).find(({ id }) => id === property)?.place
}

/** The lines below the story of a failure of manifests, each after a line break. */
export function adviceOn(target: Target, { trialId, scenario, result }: Finding): string {
  const { violation } = result
  if (target.manifests === undefined || violation === undefined) return ''
  const place = placeOfFailure(target, trialId, result)
  const claim = WORKLOAD_CLAIMS.find(({ id }) => id === violation.property)
  const object = keyIn(violatedObject(violation, scenario.objects))
  return [
    ...(place === undefined ? [] : [`place: ${place.file}:${place.line}`]),
    ...(claim === undefined ? [] : [`advice: ${claim.advice}`]),
    `to accept it, in seatrial.yaml: accepted: [{ finding: ${violation.property}, object: ${object}, reason: … }]`,
  ]
    .map((line) => `\n    ${line}`)
    .join('')
}
