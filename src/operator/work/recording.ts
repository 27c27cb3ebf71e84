/** The recording of a run up to the moment at which a finding shows, with the sign by which a replay knows it. */

import { OPERATOR_FINDING } from '../../../properties/operator/operator-finding.ts'
import { MINUTE, type Micros } from '../../kernel/index.ts'
import type { FoundViolation, Scenario } from '../../trial/index.ts'
import type { Sign, SignShown } from '../../trial/scenario/sign.ts'
import type { Kept } from '../check/ask.ts'
import type { Flaw } from '../findings/finding.ts'
import { fieldIn, stemOf } from '../judge/plain-state.ts'

/** A finding as the recording needs it. */
export interface ToKeep {
  readonly finding: string
  /** `StatefulSet default/web` */
  readonly subject: string
  readonly flaw: Flaw
}

export function recordingOf(observed: Kept, { finding, subject, flaw }: ToKeep): Scenario | undefined {
  const shows = shownBy(observed, flaw)
  if (shows === undefined) return undefined
  const { title: message, shape, resource, key, atMicros } = flaw
  const sign: Sign = { finding, subject, message, shape, resource, key, shows }
  return { ...upTo(observed.scenario, atMicros), sign, properties: [OPERATOR_FINDING] }
}

/** The recording of a run up to the violation of an own invariant, which a replay judges by itself. */
export function recordingOfViolation(scenario: Scenario, { property, atMicros }: FoundViolation): Scenario {
  const { outside, ...recording } = upTo(scenario, atMicros)
  const endsAtRest = atMicros === scenario.durationMicros
  return {
    ...recording,
    properties: [property],
    ...(outside && { outside: { ...outside, ...(endsAtRest && { endsAtRest }) } }),
  }
}

function shownBy({ states, changes }: Kept, { resource, key, atMicros, sign }: Flaw): SignShown | undefined {
  if (sign === undefined) return undefined
  const state = states.find((one) => one.atMicros === atMicros)
  if (sign.is === 'deleting') {
    const marked = changes.find(
      (one) => one.atMicros === atMicros && one.resource === resource && one.verb === 'deleting',
    )
    return { path: ['metadata', 'deletionTimestamp'], value: marked?.current?.metadata.deletionTimestamp }
  }
  if (sign.is === 'changing') {
    const last = changes.filter((change) => change.atMicros > atMicros - MINUTE && change.atMicros <= atMicros)
    const own = last.filter(
      ({ current, resource: of }) => of === resource && current !== undefined && stemOf(current) === key,
    )
    return { writes: own.length }
  }
  if (sign.is === 'field') {
    const field = state && fieldIn(state, { resource, key }, sign.path)
    return field === undefined ? undefined : { path: field.path, value: field.value }
  }
  const objects = [...(state?.objects.get(resource)?.values() ?? [])].filter((object) => stemOf(object) === key)
  return { objects: objects.length }
}

/** The scenario without what comes later. */
function upTo(scenario: Scenario, atMicros: Micros): Scenario {
  const { outside, faults, workload, durationMicros } = scenario
  const isBefore = (one: { readonly atMicros: Micros }) => one.atMicros <= atMicros
  return {
    ...scenario,
    durationMicros: Math.min(durationMicros, atMicros),
    faults: faults.filter(isBefore),
    workload: workload.filter(isBefore),
    ...(outside === undefined ? {} : { outside: { ...outside, calls: outside.calls.filter(isBefore) } }),
  }
}
