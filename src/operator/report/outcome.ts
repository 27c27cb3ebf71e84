/**
 * The result of a check of an operator in the form that a check of manifests has, so that all reports for people, programs and continuous
 * integration are the same: kinds of faults are its occasions.
 */
import type { CheckFinding, CheckOutcome, OccasionOutcome, SourcePlace } from '../../check/outcome.ts'
import { counted, listed } from '../../report/index.ts'
import { FIELDS } from '../check/field-trial.ts'
import type { Counts, OperatorHarm, SampleOutcome } from '../check/operator-check.ts'
import { nameOf } from '../findings/finding.ts'
import { SETTING } from '../go/read-your-writes.ts'
import type { Life } from '../life/life.ts'
import { DRAWN } from '../plans/drawn.ts'
import { FAMILY_TITLES } from '../plans/index.ts'
import { secondReplica } from '../plans/second-replica.ts'

/** The row of the runs without faults. */
export const CALM = 'calm'

const FIELD_ROW = [FIELDS, 'changes of single fields'] as const

const NOTHING_PLANNED: Readonly<Record<string, string>> = {
  [secondReplica.id]: 'the operator renews no lock of a leader election',
}

export interface OutcomeOptions {
  /** The operator's name. */
  readonly name: string
  readonly cluster: string
  /** The place of a custom resource that lives are made from. */
  placeOf(life: Life): Omit<SourcePlace, 'object'>
  /** Remarks that are no findings. */
  readonly remarks: readonly string[]
  /** The file of the run, if it is kept. */
  replayOf(harm: OperatorHarm): CheckFinding['replay']
}

export function operatorOutcome(samples: readonly SampleOutcome[], options: OutcomeOptions): CheckOutcome {
  const findings = samples.flatMap(({ life, harms }) =>
    harms.map((harm) => findingOf(harm, options.placeOf(life), options.replayOf(harm))),
  )
  return {
    subject: `${options.name}: ${listed(samples.map(({ life }) => life.name))}`,
    cluster: options.cluster,
    occasions: [
      calmOccasion(samples, findings),
      ...[...FAMILY_TITLES, FIELD_ROW].map(([id, title]) => occasionOf({ id, title }, samples, findings)),
    ],
    findings,
    margins: options.remarks.map((text) => ({ object: options.name, text })),
    untested: samples.flatMap(({ life, left }) => left.map((step) => `${life.name}, ${step}`)),
  }
}

function findingOf(
  { found, life, story, families }: OperatorHarm,
  place: Omit<SourcePlace, 'object'>,
  replay: CheckFinding['replay'],
): CheckFinding {
  const { finding, flaw } = found
  return {
    id: finding.id,
    places: [{ ...place, object: nameOf(flaw, life) }],
    title: flaw.title,
    explanation: flaw.explanation,
    story,
    occasions: families.size === 0 ? [CALM] : [...families],
    ...(replay === undefined ? {} : { replay }),
  }
}

const NO_REQUESTS = { requests: 0, lost: 0, silenceMicros: 0 }

function calmOccasion(samples: readonly SampleOutcome[], findings: readonly CheckFinding[]): OccasionOutcome {
  const trials = samples.reduce((sum, { calmRuns }) => sum + calmRuns, 0)
  const isFailed = findings.some(({ occasions }) => occasions.includes(CALM))
  const verdict = isFailed ? 'failed' : 'passed'
  return { id: CALM, title: 'no faults', verdict, remark: counted(trials, 'run'), trials, ...NO_REQUESTS }
}

function occasionOf(
  { id, title }: Pick<OccasionOutcome, 'id' | 'title'>,
  samples: readonly SampleOutcome[],
  findings: readonly CheckFinding[],
): OccasionOutcome {
  const counts = samples.flatMap(({ families }) => families.get(id) ?? [])
  const sumOf = (member: keyof Counts) => counts.reduce((sum, one) => sum + one[member], 0)
  const [planned, trials, failed] = [sumOf('planned'), sumOf('tried'), sumOf('failed')]
  const isFailed = findings.some(({ occasions }) => occasions.includes(id))
  const left = Math.max(0, planned - trials)
  const remark =
    trials === 0
      ? planned === 0 && id !== DRAWN.id
        ? (NOTHING_PLANNED[id] ?? 'the operator does nothing that could be struck')
        : 'no time was left; a longer --budget gives more'
      : `${counted(trials, 'plan')} tried${failed === 0 ? '' : `, ${failed} failed`}${left === 0 ? '' : `; ${left} more planned`}`
  const verdict = isFailed ? 'failed' : trials === 0 ? 'not tested' : 'passed'
  return { id, title, verdict, remark: remark + withOtherSetting(id, samples), trials, ...NO_REQUESTS }
}

/** `; with EnableReadYourWritesConsistency on instead of off: 4 plans tried, none failed` */
function withOtherSetting(family: string, samples: readonly SampleOutcome[]): string {
  const counts = samples.flatMap(({ otherSetting }) => otherSetting.get(family) ?? [])
  const tried = counts.reduce((sum, one) => sum + one.tried, 0)
  if (tried === 0) return ''
  const change = counts[0]?.setting === 'on' ? 'on instead of off' : 'off instead of on'
  const [first] = counts.flatMap(({ broken }) => [...broken.values()])
  const result = first === undefined ? 'none failed' : `and ${first}`
  return `; with ${SETTING} ${change}: ${counted(tried, 'plan')} tried, ${result}`
}
