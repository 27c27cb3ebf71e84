/** The user's own invariants in a served cluster: each violation is printed at once, and gets its story at the end. */
import { unlessAccepted } from '../../check/invariants/excusing.ts'
import type { Settings } from '../../check/settings.ts'
import { moment, printStory, storyOf } from '../../report/index.ts'
import { endsWithin } from '../../runner/bounded.ts'
import type { Session } from '../../runner/session.ts'
import type { FoundViolation, LiveOptions, LiveResult, Scenario, Violation } from '../../trial/index.ts'

/** Real time for one stride of the cluster, which takes milliseconds unless an invariant loops. */
const STRIDE_MILLIS_MAXIMUM = 30_000

export class ServedInvariants {
  readonly #session: Session
  /** By id, the first violation that seatrial.yaml accepts. */
  readonly #accepted = new Map<string, string>()

  /** Changes the session's registry, so that accepted violations are not reported. */
  constructor(session: Session, settings: Pick<Settings, 'accepted'>, today: string) {
    this.#session = session
    const { properties } = session.registry
    for (const id of session.own) {
      const onAccepted = ({ message }: Violation) => this.#accepted.set(id, this.#accepted.get(id) ?? message)
      properties.set(id, unlessAccepted(properties.get(id)!, settings, today, onAccepted))
    }
  }

  get options(): LiveOptions {
    const { own, io } = this.#session
    if (own.length === 0) return {}
    return {
      own,
      onViolation: ({ property, message, atMicros }) =>
        io.err(`seatrial: ${moment(atMicros)} the invariant ${property} is violated: ${message}\n`),
      limited: (stride) => endsWithin(STRIDE_MILLIS_MAXIMUM, stride),
    }
  }

  violationsIn({ violations }: LiveResult): readonly FoundViolation[] {
    return violations.filter(({ property }) => this.#session.own.includes(property))
  }

  /** The recording, so that its replay ends at the first violation of an own invariant and at no accepted one. */
  recordingOf(result: LiveResult): Scenario {
    const { scenario } = result
    const violated = this.violationsIn(result).map(({ property }) => property)
    const properties = violated.length > 0 ? violated : scenario.properties.filter((id) => !this.#accepted.has(id))
    return { ...scenario, properties }
  }

  /** A line for each invariant. `pending`: the violations that the end of a trial would have been. */
  lines(result: LiveResult, pending: readonly FoundViolation[]): string[] {
    const { own, registry } = this.#session
    return own.map((id) => {
      const isOf = ({ property }: FoundViolation) => property === id
      const [violation, waiting] = [result.violations.find(isOf), pending.find(isOf)]
      const accepted = this.#accepted.get(id)
      const met = registry.properties.get(id)?.mode === 'sometimes' ? result.seen : result.reached
      if (violation !== undefined) return `${id}: VIOLATED at ${moment(violation.atMicros)}: ${violation.message}`
      if (accepted !== undefined) return `${id}: violated, and accepted in seatrial.yaml: ${accepted}`
      if (waiting !== undefined) return `${id}: undecided, since the cluster ended first: ${waiting.message}`
      return `${id}: ${met.includes(id) ? 'held' : 'never reached, so not tested'}`
    })
  }

  /** Plays the recording again up to each violation, and prints its story. */
  async printStories(result: LiveResult): Promise<void> {
    const { pool, registry, io } = this.#session
    for (const { property } of result.isRecorded ? this.violationsIn(result) : []) {
      const scenario = { ...result.scenario, properties: [property] }
      const { result: again, story } = await pool.run({ kind: 'scenario', scenario, story: true })
      io.err(`\nThe story of ${property}:\n${printStory(story ?? storyOf(scenario, again, registry))}\n`)
    }
  }
}
