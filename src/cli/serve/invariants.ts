/** The user's own invariants in a served cluster: each violation is printed at once, and gets its story at the end. */
import { moment, printStory, storyOf } from '../../report/index.ts'
import { endsWithin } from '../../runner/bounded.ts'
import type { Session } from '../../runner/session.ts'
import type { FoundViolation, LiveOptions, LiveResult, Scenario } from '../../trial/index.ts'

/** Real time for one stride of the cluster, which takes milliseconds unless an invariant loops. */
const STRIDE_MILLIS_MAXIMUM = 30_000

export class ServedInvariants {
  readonly #session: Session

  constructor(session: Session) {
    this.#session = session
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

  /** The recording, so that its replay ends at the first violation of an own invariant. */
  recordingOf(result: LiveResult): Scenario {
    const { scenario } = result
    const violated = this.violationsIn(result).map(({ property }) => property)
    return violated.length === 0 ? scenario : { ...scenario, properties: violated }
  }

  /** A line for each invariant. `pending`: the violations that the end of a trial would have been. */
  lines(result: LiveResult, pending: readonly FoundViolation[]): string[] {
    const { own, registry } = this.#session
    return own.map((id) => {
      const isOf = ({ property }: FoundViolation) => property === id
      const [violation, waiting] = [result.violations.find(isOf), pending.find(isOf)]
      const accepted = result.accepted.find(isOf)
      const met = registry.properties.get(id)?.mode === 'sometimes' ? result.seen : result.reached
      if (violation !== undefined) return `${id}: VIOLATED at ${moment(violation.atMicros)}: ${violation.message}`
      if (accepted !== undefined) return `${id}: violated, and accepted in seatrial.yaml: ${accepted.message}`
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
