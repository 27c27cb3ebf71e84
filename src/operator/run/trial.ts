/** One run of an operator in a simulated cluster, as data: the user's steps, the faults, and all that was observed. */
import type { Topology } from '../../cluster/index.ts'
import type { Micros } from '../../kernel/index.ts'
import type { ContainerPort, KubeObject, Labels, Resource, Subresource } from '../../objects/index.ts'
import type { ActivityListener, FoundViolation, LedgerEntry, Registry, Scenario } from '../../trial/index.ts'
import type { Program } from '../program/program.ts'

/** An operator with all that its Deployment says of it. */
export interface InstalledOperator {
  readonly name: string
  readonly program: Program
  readonly arguments: readonly string[]
  readonly environment: Readonly<Record<string, string>>
  /** Environment variables that hold a field of the pod: `{ POD_NAME: 'metadata.name' }`. */
  readonly podFields?: Readonly<Record<string, string>>
  /** Path and text. The kubeconfig and the ServiceAccount's folder are added. */
  readonly files: Readonly<Record<string, string>>
  readonly namespace: string
  /** Its roles and bindings decide about every request. */
  readonly serviceAccount: string
  readonly podLabels: Labels
  /** Ports of its container, which Services may refer to by name. */
  readonly ports?: readonly ContainerPort[]
  readonly replicas: number
  /** The Kubernetes release of its client library. What that release serves and later ones dropped is served to it, too: `1.17`. */
  readonly madeFor?: string
  /** CRDs, roles, bindings, ServiceAccount, ConfigMaps and so on: applied before the operator starts. */
  readonly objects: readonly KubeObject[]
}

/** A step of the user's. A life is a list of them; each begins when the one before is over. */
export type Deed =
  | { readonly do: 'apply'; readonly object: KubeObject }
  | { readonly do: 'delete'; readonly resource: Resource; readonly key: string }
  /**
   * Waits until nothing but Leases, Events and `status` that repeats has been written for a while, at most this long. `atLeastMicros`: so much
   * time has passed since the faults ended, which also suffices for what the operator looks at now and then.
   */
  | { readonly do: 'rest'; readonly atMostMicros: Micros; readonly atLeastMicros?: Micros }

/**
 * A moment of the run. One that is named by what happens there is found again in a shorter run. `write`: a request of the operator's own
 * has been carried out, and its answer is not yet read. `change`: an object was created, updated, marked for deletion or removed by anyone.
 */
export type Moment =
  | {
      readonly after: 'write'
      readonly verb: 'create' | 'update' | 'patch' | 'delete'
      readonly resource: Resource
      readonly subresource?: Subresource
      /** `namespace/name`, or `name` of an object without a namespace. A generated name ends with `*`: `default/web-*`. */
      readonly key: string
      /** The first is 1. */
      readonly nth: number
      readonly plusMicros: Micros
    }
  | {
      readonly after: 'change'
      readonly verb: ChangeVerb
      readonly resource: Resource
      readonly key: string
      readonly nth: number
      readonly plusMicros: Micros
    }
  | { readonly atMicros: Micros }

/** `deleting`: the object got its deletionTimestamp. `removed`: it is gone. */
export type ChangeVerb = 'created' | 'updated' | 'deleting' | 'removed'

/** Strikes the operator (`OperatorFaultKind`), or is any fault of chaos/faults. `forMicros` counts from its moment. */
export interface PlannedFault {
  readonly kind: OperatorFaultKind | (string & {})
  readonly from: Moment
  readonly forMicros: Micros
  readonly parameters: Readonly<Record<string, unknown>>
}

/**
 * - `operator-crash`: a replica dies, and starts again after `forMicros`. Parameters: `replica` (default 0), `server`: the API server that it
 *   talks to from then on (default: any that runs).
 * - `operator-pause`: a replica stands still, as without processor time, and goes on where it was. Parameter: `replica`.
 * - `stale-server`: an API server hears nothing new of a resource. Parameters: `server`, `resource` (default: all).
 * - `late-news`: watch events of a resource reach the operator later, all at once. Parameters: `resource`; `again: true` breaks the watch
 *   afterwards, so that the operator lists everything and gets the same news twice.
 * - `refused-write`: the write of that moment (`after: 'write'`) is refused instead of carried out; with a moment of time the next write.
 *   Parameters: `code` (409, 500 …); `isDone: true`: it is carried out, and only the answer says otherwise.
 */
export type OperatorFaultKind = 'operator-crash' | 'operator-pause' | 'stale-server' | 'late-news' | 'refused-write'

export interface ObservedChange {
  readonly atMicros: Micros
  readonly verb: ChangeVerb
  readonly resource: Resource
  readonly key: string
  readonly previous: KubeObject | undefined
  readonly current: KubeObject | undefined
  /** `operator`, `user`, or a component such as `kube-controller-manager`; undefined if no request is known for it. */
  readonly by: string | undefined
}

/** A request of the operator's, with its answer. */
export interface OperatorRequest {
  readonly atMicros: Micros
  readonly replica: number
  readonly verb: string
  readonly path: string
  readonly resource: Resource | undefined
  readonly subresource: string | undefined
  /** `namespace/name`, `name`, or `namespace/` for all of a namespace. */
  readonly key: string
  /** HTTP status; undefined if the connection broke before the answer. */
  readonly code: number | undefined
  readonly reason: string | undefined
  readonly message: string | undefined
}

/** The cluster when a deed was over. */
export interface ObservedState {
  /** The place of the deed in the life. */
  readonly deed: number
  readonly atMicros: Micros
  /** Resource, then `namespace/name`. */
  readonly objects: ReadonlyMap<Resource, ReadonlyMap<string, KubeObject>>
  readonly isAtRest: boolean
  /** The answer of a program that the operator waits for: `an answer of 10.244.1.3:3306, for 2 min`. */
  readonly waitsFor?: string
  /** The API's refusal of the deed, if it was refused. */
  readonly refusal?: string
}

export interface Observed {
  readonly states: readonly ObservedState[]
  /** Since the start of the operator, as moments count them. */
  readonly changes: readonly ObservedChange[]
  readonly requests: readonly OperatorRequest[]
  /** Output of all replicas, in pieces. */
  readonly output: readonly string[]
  /** Ends of the program that no fault caused. */
  readonly exits: readonly { readonly atMicros: Micros; readonly replica: number; readonly code: number }[]
  /** The operator has connected to a program, or has run a command in a pod. */
  readonly hasAskedPrograms: boolean
  /** The faults that found their moment, with their time. */
  readonly struck: readonly { readonly fault: number; readonly atMicros: Micros }[]
  readonly violations: readonly FoundViolation[]
  /** The properties that were reached, and those of mode `sometimes` that held. */
  readonly reached: readonly string[]
  readonly held: readonly string[]
  /** Effects of the faults of chaos/faults. */
  readonly ledger: readonly LedgerEntry[]
  /** Replays the run without the program, with the same trace hash. */
  readonly scenario: Scenario
  readonly traceHash: string
}

export interface RunOptions {
  readonly seed: string
  /** Members of the cluster that differ from the usual one: 3 nodes, one of each component. */
  readonly topology?: Partial<Topology>
  /** Faults that may strike, and properties that may be checked. Default: everything built in. */
  readonly registry?: Registry
  /** Ids of the properties to check. Default: none, which is faster. */
  readonly properties?: readonly string[]
  /** Ids of the user's own invariants. A run that ends at rest decides them as the end of a trial does. */
  readonly own?: readonly string[]
  readonly onActivity?: ActivityListener | undefined
  /**
   * Answers of programs in pods to commands and requests, by `namespace/workload` or `namespace/workload/container`. Default: all is well.
   */
  readonly answers?: Scenario['programs']
}
