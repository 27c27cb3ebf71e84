/** The order of work of `seatrial operator`: a run without faults, then one plan after the other, and for each new cause the smallest story. */

import { listed, type StoryLine } from '../../report/index.ts'
import { type Scenario, UserError } from '../../trial/index.ts'
import { nameOf } from '../findings/finding.ts'
import { allFoundIn, causeOf, type Found, foundIn } from '../findings/index.ts'
import type { Seen } from '../judge/seen.ts'
import type { FieldChange } from '../life/field-change.ts'
import type { Life } from '../life/life.ts'
import { lifeWithAllParts } from '../life/part.ts'
import { DRAWN } from '../plans/drawn.ts'
import { type Plan, plannedFrom } from '../plans/index.ts'
import { lifeFor } from '../plans/plan.ts'
import { inRounds, membersOf } from '../plans/together.ts'
import { storyOf } from '../story/story.ts'
import { recordingOf } from '../work/recording.ts'
import { askFor, type Play } from './ask.ts'
import { type Calm, calmRuns, untilStuckDeletion } from './calm.ts'
import { type KeptRun, seenAgain } from './earlier.ts'
import { FIELDS, fieldTrial } from './field-trial.ts'
import { type OtherCounts, OtherSetting } from './other-setting.ts'
import { type Invariants, OwnInvariants } from './own-invariants.ts'
import { shrunk } from './shrink.ts'
import { membersStruck } from './struck.ts'
import { type Sure, sure } from './sure.ts'
import { Tasks } from './tasks.ts'

/** A cause of harm, with the smallest run that shows it. */
export interface OperatorHarm {
  readonly found: Found
  readonly life: Life
  /** Undefined: no fault is needed. */
  readonly plan?: Plan
  /** Of a finding about one field. */
  readonly change?: FieldChange
  /** Set for the violation of an own invariant: the seed of its run, and the signature of its replay. */
  readonly own?: { readonly seed: string; readonly signature: string }
  readonly story: readonly StoryLine[]
  /** Families of the plans that showed it. */
  readonly families: ReadonlySet<string>
  /** The recording, which replays without the operator. */
  readonly scenario?: Scenario
  readonly traceHash: string
}

/** A finding of an earlier check. */
export interface Earlier {
  /** The finding's id. */
  readonly finding: string
  readonly run: KeptRun
}

export interface CheckListener {
  /** The custom resource gets ready without faults, and plans begin. */
  onReady?(): void
  /** A run has ended. */
  onRun?(): void
  /** A new cause, before it is shrunk. */
  onFound?(found: Found): void
}

export interface CheckOptions extends CheckListener {
  readonly play: Play
  /** Runs at a time. */
  readonly workers: number
  readonly seed: number
  /** True once nothing new may begin. */
  isOver(): boolean
  /** They are tried first. */
  readonly earlier: readonly Earlier[]
  /** Nothing but the earlier findings is tried. */
  readonly onlyEarlier: boolean
  /** Changes of single fields to try, without faults. */
  readonly fields: readonly FieldChange[]
  /** The user's own invariants, which `play` judges. Default: none. */
  readonly invariants?: Invariants
}

/** Plans of one family. */
export interface Counts {
  /** Drawn ones have no end, and are not counted. */
  planned: number
  /** Those whose faults have struck. */
  tried: number
  /** Those that show a finding. */
  failed: number
}

export interface SampleOutcome {
  /** The first one; the others are of the same custom resource. */
  readonly life: Life
  /** Runs without faults. */
  readonly calmRuns: number
  /** Steps that the operator does not follow without faults, with the reason. */
  readonly left: readonly string[]
  readonly harms: readonly OperatorHarm[]
  /** Earlier findings that are gone. */
  readonly gone: readonly Earlier[]
  readonly families: ReadonlyMap<string, Counts>
  /** By family. Empty unless the operator's controller-runtime has `EnableReadYourWritesConsistency`. */
  readonly otherSetting: ReadonlyMap<string, OtherCounts>
  /** Everything that the operator has requested in any run: `list pods`. */
  readonly used: ReadonlySet<string>
}

/** Ranks among those of plans, which begin at 0. Further lives have the most dangerous states of the custom resource to offer. */
const LIFE_RANK = 0.6
const FIELD_RANK = 1.9
const CALM_RANK = -1

/** @param lives - of one custom resource @throws UserError if it never gets ready */
export async function checkSample(lives: readonly [Life, ...Life[]], options: CheckOptions): Promise<SampleOutcome> {
  return new SampleCheck(options).run(lives)
}

class SampleCheck {
  readonly #options: CheckOptions
  readonly #play: Play
  readonly #seed: string
  readonly #harms = new Map<string, OperatorHarm>()
  readonly #families = new Map<string, Counts>()
  /** The families that have shown a cause; it may still be shrunk. */
  readonly #causes = new Map<string, Set<string>>()
  readonly #used = new Set<string>()
  readonly #tasks: Tasks
  readonly #other: OtherSetting
  readonly #own: OwnInvariants | undefined
  readonly #left: string[] = []
  #calmRuns = 0

  constructor(options: CheckOptions) {
    this.#options = options
    this.#seed = `${options.seed}`
    this.#tasks = new Tasks(options.seed)
    const play: Play = ({ origin: _, ...ask }) => options.play(ask)
    this.#own = options.invariants && new OwnInvariants(options.invariants, play)
    this.#play = async (ask) => {
      const answer = await play(ask)
      this.#own?.add(ask, answer)
      for (const right of answer.seen.used) this.#used.add(right)
      if (ask.faults.length === 0) this.#calmRuns++
      options.onRun?.()
      return answer
    }
    this.#other = new OtherSetting(this.#play, this.#seed)
  }

  async run([first, ...others]: readonly [Life, ...Life[]]): Promise<SampleOutcome> {
    const { workers, earlier, onlyEarlier, fields, onReady } = this.#options
    const calm = await this.#begin(first, false)
    onReady?.()
    const gone: Earlier[] = []
    for (const one of earlier) if (!(await this.#isStill(one))) gone.push(one)
    if (!onlyEarlier) {
      this.#countsOf(FIELDS).planned = fields.length
      const withParts = lifeWithAllParts(first, fields)
      const lives = withParts === undefined ? others : others.toSpliced(1, 0, withParts)
      this.#tasks.add([
        ...lives.map((life, index) => ({ rank: LIFE_RANK + index / 10, life })),
        ...fields.map((change, index) => ({ rank: FIELD_RANK + index / 2, change })),
      ])
      await Promise.all(Array.from({ length: workers }, () => this.#work(calm)))
    }
    const violations = (await this.#own?.harms()) ?? []
    return {
      ...{
        life: first,
        calmRuns: this.#calmRuns,
        left: [...new Set(this.#left)],
        gone,
        otherSetting: this.#other.families,
      },
      harms: [...violations, ...this.#harms.values()],
      families: this.#families,
      used: this.#used,
    }
  }

  /** Plays a life without faults, and makes the plans that follow from it. */
  async #begin(given: Life, afterCreation: boolean): Promise<Calm> {
    const whole = await calmRuns(given, this.#play, this.#options.seed)
    const calm = untilStuckDeletion(whole)
    // A deletion that never ends is a finding, and nothing that a plan could be compared with.
    this.#tasks.add([{ rank: CALM_RANK, calm: whole }])
    this.#left.push(...calm.left)
    const plans = plannedFrom(calm.reference.seen, calm.life, { afterCreation })
    for (const { family } of plans) this.#countsOf(family).planned++
    this.#tasks.addPlans(calm, plans)
    return calm
  }

  #countsOf(family: string): Counts {
    const known = this.#families.get(family) ?? { planned: 0, tried: 0, failed: 0 }
    this.#families.set(family, known)
    return known
  }

  async #isStill({ finding, run }: Earlier): Promise<boolean> {
    if (this.#own?.has(finding) === true) return this.#own.isStill(finding, run)
    const again = await seenAgain(run, finding, { play: this.#play, seed: this.#seed })
    if (again !== undefined) this.#add(again, run.change === undefined ? run.plan?.family : FIELDS, run.change)
    return again !== undefined
  }

  /** `first`: the first life, which begins as those that change a field. */
  async #work(first: Calm): Promise<void> {
    while (!this.#options.isOver()) {
      const task = this.#tasks.next()
      if (task === undefined) return
      if ('plan' in task) {
        await this.#try(task.plan, task.calm)
        await this.#other.try(task.plan, task.calm)
      } else if ('change' in task) await this.#tryField(task.change, first)
      else if ('life' in task) await this.#tryLife(task.life)
      else await this.#judgeCalm(task.calm)
    }
  }

  /** Findings that need no fault. */
  async #judgeCalm(calm: Calm): Promise<void> {
    const { life, reference } = calm
    const { seen } = reference
    for (const found of foundIn({ seen, reference, life })) {
      if (this.#causes.has(causeIn(found, undefined))) continue
      const again = await sure({ found, life, seen }, calm, { play: this.#play, seed: this.#seed })
      if (again !== undefined) this.#add(again, undefined)
    }
  }

  async #tryLife(life: Life): Promise<void> {
    try {
      await this.#begin(life, true)
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      const titles = life.steps.slice(1).map(({ title }) => title)
      this.#left.push(`${listed(titles)}: ${error.what}`)
    }
  }

  async #tryField(change: FieldChange, calm: Calm): Promise<void> {
    this.#countsOf(FIELDS).tried++
    const onPart = (life: Life) => this.#tasks.add([{ rank: LIFE_RANK, life }])
    const found = await fieldTrial(change, calm, { play: this.#play, seed: this.#seed, onPart })
    if (found === undefined) return
    this.#countsOf(FIELDS).failed++
    this.#add(found, FIELDS, change)
  }

  async #try(plan: Plan, calm: Calm): Promise<void> {
    const { life: whole, reference } = calm
    const life = lifeFor(plan, reference.seen, whole)
    const { seen } = await this.#play(askFor(life, this.#seed, plan))
    const members = membersOf(plan)
    const struck = membersStruck(plan, seen)
    this.#countsOf(plan.family).tried += plan.family === DRAWN.id ? 1 : struck.length
    // After the first crash the operator may have taken another way, without the moments of the others.
    const missed = members.filter((one) => !struck.includes(one))
    // A run in which nothing has struck would be the same again.
    if (struck.length > 0 && plan.family !== DRAWN.id) this.#later(missed, calm)
    const found = this.#newIn(seen, plan, life, calm)
    if (found === undefined) return
    const { isOver } = this.#options
    const options = { play: this.#play, seed: this.#seed, isOver }
    const smallest = await shrunk({ found, seen, plan, life }, reference, options)
    if (smallest === undefined) return
    const again = await sure(smallest, calm, options)
    const culprits = membersOf(smallest.plan)
    if (again !== undefined) {
      this.#countsOf(plan.family).failed += plan.family === DRAWN.id ? 1 : culprits.length
      this.#add(again, plan.family)
    }
    if (plan.family !== DRAWN.id)
      this.#later(
        struck.filter((one) => !culprits.includes(one)),
        calm,
      )
  }

  #later(plans: readonly Plan[], calm: Calm): void {
    if (plans.length > 0) this.#tasks.add(inRounds(plans).map((plan) => ({ rank: plan.rank, plan, calm })))
  }

  /** The worst finding of a run, unless it is known. Where several plans strike, the others need not follow from it. */
  #newIn(seen: Seen, plan: Plan, life: Life, { reference }: Calm): Found | undefined {
    const all = allFoundIn({ seen, reference, life, plan })
    const [first] = all
    if (first === undefined) return undefined
    const families = this.#causes.get(causeIn(first, plan))
    if (families !== undefined) {
      families.add(plan.family)
      this.#countsOf(plan.family).failed++
    }
    return (plan.members === undefined ? [first] : all).find((found) => !this.#causes.has(causeIn(found, plan)))
  }

  /** Keeps a cause, once. */
  #add({ found, plan, life, seen, kept }: Sure, family: string | undefined, change?: FieldChange): void {
    const cause = causeIn(found, plan)
    const families = this.#causes.get(cause) ?? new Set<string>()
    if (family !== undefined) families.add(family)
    this.#causes.set(cause, families)
    if (this.#harms.has(cause)) return
    this.#options.onFound?.(found)
    const { finding, flaw } = found
    const scenario = recordingOf(kept, { finding: finding.id, subject: nameOf(flaw, life), flaw })
    this.#harms.set(cause, {
      ...{ found, life, families, traceHash: seen.traceHash },
      story: storyOf(seen, flaw, life, plan),
      ...(plan === undefined ? {} : { plan }),
      ...(change === undefined ? {} : { change }),
      ...(scenario === undefined ? {} : { scenario }),
    })
  }
}

function causeIn(found: Found, plan: Plan | undefined): string {
  return [causeOf(found), plan?.seesStep ?? ''].join('/')
}
