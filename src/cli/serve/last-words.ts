/** The report at the end of a served cluster: its time, the faults, what the properties saw, the recording. */
import { duration, moment } from '../../report/index.ts'
import type { AuditEntry } from '../../serve/audit-book.ts'
import type { LiveResult } from '../../trial/index.ts'

export interface ServedFigures {
  readonly requests: number
  /** Writes that policies have noted. */
  readonly audits: Iterable<AuditEntry>
  /** The command that replays the recording. */
  readonly replay: string
  /** The ids of the user's own invariants, and a line for each. */
  readonly own: readonly string[]
  readonly invariants: readonly string[]
}

export function lastWords(result: LiveResult, { requests, audits, replay, own, invariants }: ServedFigures): string {
  const { scenario, ledger, traceHash, isRecorded } = result
  const violations = result.violations.filter(({ property }) => !own.includes(property))
  const reached = result.reached.filter((id) => !own.includes(id))
  const struck = ledger.filter(({ injected }) => injected)
  const effective = struck.filter(({ bit }) => bit).length
  const lines = [
    '',
    `The cluster ran for ${duration(scenario.durationMicros)} of its time and got ${requests} requests.`,
    ...(struck.length === 0 ? [] : [`Faults: ${struck.length}, of which ${effective} had an effect.`]),
    ...[...audits].map(
      ({ policy, binding, message, object, writes }) =>
        `Policy ${policy} (binding ${binding}) noted ${writes} ${writes === 1 ? 'write' : 'writes'}, first of ${object}: ${message}`,
    ),
    violations.length === 0
      ? `Properties: ${reached.length} came up, and all of them held.`
      : `Properties: ${reached.length} came up, ${violations.length} did not hold:`,
    ...violations.map(({ property, message, atMicros }) => `  ${moment(atMicros)} ${property}: ${message}`),
    ...(invariants.length === 0 ? [] : ['Your invariants:', ...invariants.map((line) => `  ${line}`)]),
    isRecorded ? `Play it again (trace hash ${traceHash}): ${replay}` : 'There were too many requests to record them.',
  ]
  return `${lines.join('\n')}\n`
}
