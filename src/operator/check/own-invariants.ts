/**
 * The user's own invariants in a check of an operator. Every run judges them. The first violation of each is shrunk
 * at the end; one in the baseline is preferred, since it needs no fault.
 */
import { describedAs, violationTitle } from '../../check/invariants/findings.ts'
import type { Invariant, InvariantTally } from '../../check/invariants/tally.ts'
import { type FoundViolation, signatureOf } from '../../trial/index.ts'
import type { Flaw } from '../findings/finding.ts'
import type { Life } from '../life/life.ts'
import type { Plan } from '../plans/plan.ts'
import { secondReplica } from '../plans/second-replica.ts'
import { membersOf, together } from '../plans/together.ts'
import { storyOf } from '../story/story.ts'
import { recordingOfViolation } from '../work/recording.ts'
import { type Answer, type Ask, askFor, type Play } from './ask.ts'
import type { KeptRun } from './earlier.ts'
import { FIELDS } from './field-trial.ts'
import type { OperatorHarm } from './operator-check.ts'
import { withoutSequel } from './shrink.ts'

export interface Invariants {
  readonly all: readonly Invariant[]
  /** Shared by the checks of all custom resources. */
  readonly tally: InvariantTally
}

interface Violating {
  readonly life: Life
  readonly plan: Plan | undefined
  readonly seed: string
  readonly answer: Answer
}

export class OwnInvariants {
  readonly #invariants: Invariants
  readonly #play: Play
  readonly #first = new Map<string, Violating>()
  /** By invariant, the families of the plans that violated it. */
  readonly #families = new Map<string, Set<string>>()

  /** `play` must not pass its answers to `add`: the runs of shrinking are not counted. */
  constructor(invariants: Invariants, play: Play) {
    this.#invariants = invariants
    this.#play = play
  }

  has(id: string): boolean {
    return this.#invariants.all.some((invariant) => invariant.id === id)
  }

  /** Takes the answer of any run. Those with another environment are not of the operator as it is deployed. */
  add(ask: Ask, answer: Answer): void {
    const { origin, seed, environment } = ask
    if (origin === undefined || environment !== undefined || answer.own === undefined) return
    const { violations, reached, seen } = answer.own
    const { tally } = this.#invariants
    const violated = violations.map(({ property }) => property)
    tally.add({ judged: tally.working, reached, seen, violated })
    const plan = origin.plan ?? planOf(ask)
    for (const id of violated) {
      const first = this.#first.get(id)
      if (first === undefined || (first.plan !== undefined && plan === undefined))
        this.#first.set(id, { life: origin.life, plan, seed, answer })
      if (plan !== undefined) this.#families.set(id, new Set(this.#families.get(id)).add(plan.family))
    }
  }

  /** True if the kept run of an earlier check still violates the invariant. */
  async isStill(id: string, { life, plan, seed = '1' }: KeptRun): Promise<boolean> {
    const ask = askFor(life, seed, plan)
    const answer = await this.#play(ask)
    this.add(ask, answer)
    return violationIn(answer, id) !== undefined
  }

  async harms(): Promise<OperatorHarm[]> {
    const harms: OperatorHarm[] = []
    for (const invariant of this.#invariants.all) {
      const first = this.#first.get(invariant.id)
      if (first !== undefined) harms.push(this.#harmOf(invariant, await this.#shrunk(invariant, first)))
    }
    return harms
  }

  /** Halves the plans that share the run, then leaves out the steps after the violation. */
  async #shrunk(invariant: Invariant, first: Violating): Promise<Violating> {
    const tried = async (run: Violating): Promise<Violating | undefined> => {
      const answer = await this.#play({ ...askFor(run.life, run.seed, run.plan), keep: true })
      return violationIn(answer, invariant.id) === undefined ? undefined : { ...run, answer }
    }
    let best = first
    while (best.plan !== undefined && membersOf(best.plan).length > 1) {
      const members = membersOf(best.plan)
      const middle = Math.ceil(members.length / 2)
      const smaller =
        (await tried({ ...best, plan: together(members.slice(0, middle)) })) ??
        (await tried({ ...best, plan: together(members.slice(middle)) }))
      if (smaller === undefined) break
      best = smaller
    }
    const life = withoutSequel({ seen: best.answer.seen, found: foundIn(invariant, best), life: best.life })
    return (await tried({ ...best, life })) ?? (await tried(best)) ?? best
  }

  #harmOf(invariant: Invariant, run: Violating): OperatorHarm {
    const { life, plan, seed, answer } = run
    const found = foundIn(invariant, run)
    const violation = violationIn(answer, invariant.id)!
    const broken = { ...found.flaw, title: `${invariant.id}: ${violation.message}` }
    return {
      found,
      life,
      own: { seed, signature: signatureOf(violation.property, violation.shape, violation.subject) },
      families: (plan && this.#families.get(invariant.id)) ?? new Set(),
      story: storyOf(answer.seen, broken, life, plan),
      traceHash: answer.seen.traceHash,
      ...(plan === undefined ? {} : { plan }),
      ...(answer.kept === undefined ? {} : { scenario: recordingOfViolation(answer.kept.scenario, violation) }),
    }
  }
}

function violationIn({ own }: Answer, id: string): FoundViolation | undefined {
  return own?.violations.find(({ property }) => property === id)
}

function foundIn(invariant: Invariant, { life, answer }: Violating): OperatorHarm['found'] {
  const { subject, message, shape, atMicros } = violationIn(answer, invariant.id)!
  // The story prefers the changes of the flaw's object.
  const changed = answer.seen.changes.findLast(({ key, atMicros: at }) => at <= atMicros && subject.endsWith(` ${key}`))
  const { resource, key } = changed ?? life
  const flaw: Flaw = { resource, key, shape, atMicros, title: violationTitle(invariant), explanation: `${message}.` }
  return { finding: { ...describedAs(invariant), find: () => [] }, flaw }
}

/** The plan of a run that has none of its own: a restart after the change of a field, or a second replica. */
function planOf({ faults, replicas }: Ask): Plan | undefined {
  if (replicas !== undefined) return { id: secondReplica.id, family: secondReplica.id, faults, rank: 0, replicas }
  return faults.length === 0 ? undefined : { id: FIELDS, family: FIELDS, faults, rank: 0 }
}
