/**
 * The requests of programs outside of the simulation, as plain data: `seatrial serve` records them, and a scenario with them runs again
 * without those programs.
 */
import type { Micros } from '../../kernel/index.ts'
import type { OutsideVerdict } from '../../objects/admission/reviews.ts'
import type { ApiRequest } from '../../objects/index.ts'

/** A request to an API server. No two of these have the same moment, and each comes after all events of its own. */
export interface OutsideCall {
  readonly atMicros: Micros
  /** Unique among the calls. */
  readonly id: number
  /** The API server that gets it: `apiserver-0`. */
  readonly server: string
  readonly user: string
  readonly request: ApiRequest
}

/** The client no longer waits for the answer, or stops its watch. */
export interface OutsideCancel {
  readonly atMicros: Micros
  readonly cancels: number
}

/** The answer of a webhook outside of the simulation to an API server. */
export interface OutsideAnswer {
  readonly atMicros: Micros
  /** The number of the review on that server. */
  readonly answers: number
  readonly server: string
  readonly verdict: OutsideVerdict
}

export type OutsideEntry = OutsideCall | OutsideCancel | OutsideAnswer

export interface Outside {
  /** The wall clock of every host when the cluster is switched on, in microseconds since 1970. */
  readonly wallMicros: number
  readonly calls: readonly OutsideEntry[]
  /** From then on, webhooks outside of the simulation are called. Default: never; they allow everything. */
  readonly reviewsFromMicros?: Micros
  /** The cluster is at rest when the recording ends, so properties are decided as after a quiet phase. Default: false. */
  readonly endsAtRest?: boolean
}

const OUTSIDE = 'outside/'

/** The user name of an outside program in the simulation: no component has such a name. */
export function outsideUser(program: string): string {
  return `${OUTSIDE}${program}`
}

export function isOutsideUser(user: string): boolean {
  return user.startsWith(OUTSIDE)
}
