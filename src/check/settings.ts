/**
 * What a user sets for the cluster and the programs, in `seatrial.yaml`, by flags or by annotations. Plain data, all of it
 * optional.
 */
import type { NodePool, Topology } from '../cluster/index.ts'
import type { Micros } from '../kernel/index.ts'
import type { KubeObject } from '../objects/index.ts'
import type { MeasuredUse } from './settings/top.ts'

export interface Settings {
  readonly cluster: ClusterSettings
  /** By `namespace/workload` or `namespace/workload/container`; `*` stands for any run of characters. Later rows win over earlier ones. */
  readonly programs: Readonly<Record<string, ProgramSettings>>
  /** `Rollout.argoproj.io` -> the built-in kind that it behaves like. */
  readonly podsLike: Readonly<Record<string, string>>
  readonly accepted: readonly AcceptedFinding[]
  /** Modules with the user's own invariants, by their paths from the folder of the file. Default: none. */
  readonly invariants?: readonly string[]
  /** The memory that pods of the running cluster use. Default: not known. */
  readonly measured?: readonly MeasuredUse[]
  /** Where entries are in the user's file: `programs/shop/web` or `accepted/0` -> `seatrial.yaml:7:3`. */
  readonly places?: Readonly<Record<string, string>>
}

/** The defaults without any settings. */
export const NO_SETTINGS: Settings = Object.freeze({ cluster: {}, programs: {}, podsLike: {}, accepted: [] })

export interface ClusterSettings {
  /** `1.36` */
  readonly kubernetes?: Topology['kubernetes']
  readonly proxyMode?: Topology['proxyMode']
  /** Default: as many and as large as the manifests need. */
  readonly nodePools?: readonly NodePool[]
  /** What the cluster has besides nodes: storage classes, priority classes, quotas, limit ranges. */
  readonly objects?: readonly KubeObject[]
  readonly nodeLife?: NodeLife
}

/** The ways in which nodes go, besides drains and losses. */
export interface NodeLife {
  readonly upgrades?: 'surge' | 'in-place'
  /** The time that ordinary pods have when a node shuts down. */
  readonly shutdownGraceMicros?: Micros
  readonly spotNoticeMicros?: Micros
  /** From the loss of a node until it is tainted out-of-service. */
  readonly outOfServiceMicros?: Micros
}

/** A length, or the ends of a range. */
export interface Span {
  readonly leastMicros: Micros
  readonly mostMicros: Micros
}

export interface ProgramSettings {
  /** From the start of the container until the program listens. */
  readonly startsIn?: Span
  /** From TERM to the program's exit. */
  readonly stopsIn?: Span
  readonly ignoresTerm?: boolean
  readonly requestTakes?: Span
  /** Ports besides those that the container declares and its probes use. */
  readonly listensOn?: readonly { readonly port: number; readonly protocol: 'TCP' | 'UDP' }[]
  /** How long a run of a Job or CronJob takes. Trials do not use it. */
  readonly runsFor?: Span
  /** `namespace/service`: probes and requests fail while it does not answer. */
  readonly dependsOn?: readonly string[]
  /** False: exec hooks and exec probes that need a shell fail. */
  readonly hasShell?: boolean
  readonly oneAtATime?: boolean
  readonly needsPeers?: boolean
  readonly looksUpOnce?: boolean
  readonly needsMemoryBytes?: number
  readonly needsMilliCpu?: number
}

export interface AcceptedFinding {
  readonly finding: string
  /** `namespace/name`; `*` stands for any run of characters. */
  readonly object: string
  readonly reason: string
  /** The last day on which it is accepted, `2027-03-01`. */
  readonly until?: string
}
