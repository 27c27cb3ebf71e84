/** Trials of an operator for a test: a run without faults, then one plan of faults after the other, until one fails; that one is shrunk. */
import { type Invariant, InvariantTally } from '../../check/invariants/tally.ts'
import type { KubeObject } from '../../objects/index.ts'
import type { StoryLine } from '../../report/index.ts'
import { type Registry, type Scenario, UserError } from '../../trial/index.ts'
import type { Flaw } from '../findings/finding.ts'
import { foundIn } from '../findings/index.ts'
import { type Reference, referenceOf } from '../judge/reference.ts'
import { type Seen, seenIn } from '../judge/seen.ts'
import { deedsOf, type Life, withoutStep } from '../life/life.ts'
import type { Plan } from '../plans/plan.ts'
import { runOperator } from '../run/run.ts'
import type { InstalledOperator, Observed, RunOptions } from '../run/trial.ts'
import { storyOf } from '../story/story.ts'
import { chosenPlans } from './chosen-plans.ts'
import { type OperatorCluster, viewOf } from './cluster-view.ts'

export interface OperatorTrialsOptions extends Pick<RunOptions, 'answers' | 'properties' | 'topology'> {
  readonly registry: Registry
  readonly faults: readonly string[] | undefined
  /** Called after each step. False, or an error, is a failure. Default: everything that holds for every operator. */
  readonly holds: ((cluster: OperatorCluster) => unknown) | undefined
  readonly seed: number
  readonly trials: number
  /** The user's own invariants. Default: none. */
  readonly invariants?: readonly Invariant[]
}

export interface OperatorFailure {
  /** One sentence. */
  readonly title: string
  readonly story: readonly StoryLine[]
  /** The faults that it needs: none, or those of the smallest plan. */
  readonly faults: Plan['faults']
  /** Plays the run without the operator. */
  readonly scenario: Scenario
  readonly traceHash: string
  /** Runs until it was found, and those that shrinking took. */
  readonly trial: number
  readonly executions: number
}

interface Played {
  readonly observed: Observed
  readonly seen: Seen
  readonly flaw: Flaw | undefined
}

const SHRINKING_MAXIMUM = 20

export class OperatorTrials {
  readonly tally: InvariantTally
  readonly #operator: InstalledOperator
  readonly #life: Life
  readonly #options: OperatorTrialsOptions
  #reference: Reference | undefined

  constructor(operator: InstalledOperator, life: Life, options: OperatorTrialsOptions) {
    this.tally = new InvariantTally(options.invariants ?? [])
    this.#operator = operator
    this.#life = life
    this.#options = options
  }

  /** Undefined: all trials passed. @throws UserError if they prove nothing */
  async run(): Promise<OperatorFailure | undefined> {
    const { faults, trials, registry, seed, holds } = this.#options
    const calm = await this.#play(this.#life, undefined)
    if (calm.flaw !== undefined) return this.#failure(this.#life, undefined, calm, 0, 0)
    if (holds === undefined) {
      const other = await this.#play(this.#life, undefined, `${seed}/2`)
      this.#reference = referenceOf([calm.seen, other.seen])
      const again = this.#flawIn(calm.observed, calm.seen, this.#life, undefined)
      if (again !== undefined) return this.#failure(this.#life, undefined, { ...calm, flaw: again }, 0, 0)
    }
    const chosen = chosenPlans(faults, calm.seen, this.#life, { registry, seed, scenario: calm.observed.scenario })
    let struck = 0
    let trial = 0
    for (const plan of chosen) {
      if (++trial > trials) break
      const played = await this.#play(this.#life, plan)
      struck += played.seen.struck.length
      if (played.flaw !== undefined) return this.#shrunk(plan, played, trial)
    }
    if (struck > 0 || trials === 0) return undefined
    throw new UserError({
      what: 'nothing was tested: no fault found its moment',
      mend: 'name other "faults", or objects with which the operator has something to do',
    })
  }

  async #play(life: Life, plan: Plan | undefined, seed = `${this.#options.seed}`): Promise<Played> {
    const { answers, properties, topology, registry } = this.#options
    const { faults = [], replicas = this.#operator.replicas } = plan ?? {}
    const deeds = deedsOf(life)
    const own = this.tally.working
    const observed = await runOperator({ ...this.#operator, replicas }, deeds, faults, {
      seed,
      registry,
      answers,
      properties,
      topology,
      own,
    })
    const violated = observed.violations.map(({ property }) => property)
    this.tally.add({ judged: own, reached: observed.reached, seen: observed.held, violated })
    const seen = seenIn(observed, deeds)
    return { observed, seen, flaw: this.#flawIn(observed, seen, life, plan) }
  }

  #flawIn(observed: Observed, seen: Seen, life: Life, plan: Plan | undefined): Flaw | undefined {
    const { resource, key } = life
    const flaw = (title: string, atMicros: number, shape: string): Flaw => ({
      ...{ resource, key, title, atMicros, shape, explanation: '' },
    })
    const [violation] = observed.violations
    if (violation !== undefined)
      return flaw(`${violation.property}: ${violation.message}`, violation.atMicros, violation.property)
    const { holds } = this.#options
    if (holds === undefined) {
      const reference = this.#reference
      return reference === undefined ? undefined : foundIn({ seen, reference, life, plan })[0]?.flaw
    }
    for (const state of observed.states) {
      if (deedsOf(life)[state.deed]?.do !== 'rest') continue
      const why = complaintOf(() => holds(viewOf(state)))
      if (why !== undefined) return flaw(why, state.atMicros, 'holds')
    }
    return undefined
  }

  /** Leaves out faults, then steps from the end, as long as the same thing fails. */
  async #shrunk(found: Plan, first: Played, trial: number): Promise<OperatorFailure> {
    let [plan, life, played] = [found, this.#life, first]
    let executions = 0
    const tries = async (smallerPlan: Plan, smallerLife: Life) => {
      // Runs of a shorter life have no reference to be compared with.
      if (executions >= SHRINKING_MAXIMUM || (this.#options.holds === undefined && smallerLife !== life)) return
      executions++
      const smaller = await this.#play(smallerLife, smallerPlan)
      if (smaller.flaw?.shape === played.flaw?.shape) [plan, life, played] = [smallerPlan, smallerLife, smaller]
    }
    for (const fault of found.faults.length > 1 ? found.faults : [])
      if (plan.faults.length > 1) await tries({ ...plan, faults: plan.faults.filter((one) => one !== fault) }, life)
    for (const { id, isNeeded } of life.steps.toReversed())
      if (isNeeded !== true) await tries(plan, withoutStep(life, id))
    return this.#failure(life, plan, played, trial, executions)
  }

  #failure(
    life: Life,
    plan: Plan | undefined,
    { observed, seen, flaw }: Played,
    trial: number,
    executions: number,
  ): OperatorFailure {
    const { scenario, traceHash } = observed
    const shown = flaw as Flaw
    return {
      ...{ title: shown.title, story: storyOf(seen, shown, life, plan), faults: plan?.faults ?? [] },
      ...{ scenario, traceHash, trial, executions },
    }
  }
}

function complaintOf(look: () => unknown): string | undefined {
  try {
    return look() === false ? 'what the test claims does not hold' : undefined
  } catch (error) {
    return error instanceof Error ? error.message : String(error)
  }
}

/** The account whose rights the operator has: that of a binding among its objects, or one that may do everything. */
export function accountIn(objects: readonly KubeObject[]): {
  readonly namespace: string
  readonly name: string
  readonly binding: readonly KubeObject[]
} {
  const subjects = objects.flatMap((object) => (object as Partial<Binding>).subjects ?? [])
  const bound = subjects.find(({ kind }) => kind === 'ServiceAccount')
  if (bound !== undefined) return { namespace: bound.namespace ?? 'default', name: bound.name, binding: [] }
  const account = { kind: 'ServiceAccount', name: 'operator', namespace: 'default' }
  const binding: Binding = {
    ...{ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', metadata: { name: 'operator' } },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [account],
  }
  return { namespace: account.namespace, name: account.name, binding: [binding] }
}

interface Binding extends KubeObject {
  readonly roleRef: object
  readonly subjects: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[]
}
