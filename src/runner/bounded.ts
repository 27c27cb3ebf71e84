/**
 * Runs user code in this thread with a limit of real time and no access to the real world. Node's vm ends endless loops, since it
 * can stop a synchronous call. It skips every `finally` in the code that it stops, so the guard is installed outside of it.
 */
import { createContext, Script } from 'node:vm'
import { Arbitrary, type Random, type Stream, type Value } from 'fast-check'
import { DeterminismError, guarded } from '../kernel/index.ts'
import type { FaultKind, Registry, Scenario, Suite } from '../trial/index.ts'
import { UserError } from '../trial/scenario/user-error.ts'

const CALL = new Script('body()')
/** The script's only global name. */
const room = { body: () => {} }
createContext(room)

/** The result of `body`, or undefined if it timed out. */
export function within<T>(millis: number, body: () => T): { readonly value: T } | undefined {
  let value: { readonly value: T } | undefined
  const keep = () => {
    value = { value: body() }
  }
  return guarded(() => endsWithin(millis, keep)) ? value : undefined
}

/** False if `body` timed out. It has access to the real world. */
export function endsWithin(millis: number, body: () => void): boolean {
  room.body = body
  try {
    CALL.runInContext(room, { timeout: millis })
    return true
  } catch (error) {
    if ((error as { readonly code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    return false
  }
}

const LIMIT_MILLIS = 10_000

/** Runs the code of a suite. @throws UserError that names it if it throws, uses the real world or does not end */
function drawn<T>(suite: string, doing: string, body: () => T): T {
  let answer: { readonly value: T } | undefined
  try {
    answer = within(LIMIT_MILLIS, body)
  } catch (error) {
    if (error instanceof UserError) throw error
    const message = error instanceof Error ? error.message : String(error)
    const mend =
      error instanceof DeterminismError
        ? 'draw everything with fast-check; other sources of randomness are not allowed'
        : 'correct the suite'
    throw new UserError({ what: `the suite "${suite}" threw when ${doing}: ${message}`, mend })
  }
  if (answer !== undefined) return answer.value
  throw new UserError({
    what: `the suite "${suite}" had not come to an end after ${LIMIT_MILLIS / 1_000} s when ${doing}`,
    mend: 'correct the suite',
  })
}

/** Draws scenarios within a time limit. */
export class BoundedArbitrary extends Arbitrary<Scenario> {
  readonly #suite: string
  readonly #inner: Arbitrary<Scenario>

  constructor(suite: string, inner: Arbitrary<Scenario>) {
    super()
    this.#suite = suite
    this.#inner = inner
  }

  override generate(random: Random, biasFactor: number | undefined): Value<Scenario> {
    return drawn(this.#suite, 'a scenario was drawn', () => this.#inner.generate(random, biasFactor))
  }

  override canShrinkWithoutContext(value: unknown): value is Scenario {
    return this.#inner.canShrinkWithoutContext(value)
  }

  override shrink(value: Scenario, context: unknown): Stream<Value<Scenario>> {
    return this.#inner.shrink(value, context)
  }
}

/** The suites and faults of a registry before user code added its own. */
interface Known {
  readonly suites: ReadonlySet<string>
  readonly faults: ReadonlySet<string>
}

export function knownOf({ suites, faults }: Registry): Known {
  return { suites: new Set(suites.keys()), faults: new Set(faults.keys()) }
}

/** Limits the time that user-defined faults have to validate their parameters, since this thread calls them too. */
function boundFaults(registry: Registry, known: ReadonlySet<string>): void {
  for (const [id, kind] of registry.faults) {
    if (known.has(id)) continue
    const validate: FaultKind['validate'] = (step, topology) => {
      const answer = within(LIMIT_MILLIS, () => kind.validate(step, topology))
      if (answer !== undefined) return answer.value
      throw new UserError({
        what: `fault ${id} had not come to an end after ${LIMIT_MILLIS / 1_000} s when it checked its parameters`,
        mend: 'correct the fault',
      })
    }
    // All other members, such as those of a class, are inherited.
    registry.faults.set(id, Object.create(kind, { validate: { value: validate } }) as FaultKind)
  }
}

/** Sets time limits for all suites and faults that are not in `known`, that is, those that user code added. */
export function boundAdded(registry: Registry, known: Known): void {
  boundFaults(registry, known.faults)
  boundSuites(registry, known.suites)
}

function boundSuites(registry: Registry, known: ReadonlySet<string>): void {
  for (const [id, suite] of registry.suites) {
    if (known.has(id)) continue
    const bounded: Suite = {
      ...suite,
      arbitrary: (options) =>
        new BoundedArbitrary(
          id,
          drawn(id, 'it made its scenarios', () => suite.arbitrary(options)),
        ),
    }
    registry.suites.set(id, bounded)
  }
}
