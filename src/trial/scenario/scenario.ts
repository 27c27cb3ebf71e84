/**
 * A scenario: plain JSON that decides a run wholly. Nothing else (no environment, no clock, no flag) may change what a
 * trial does. Times are microseconds of virtual time since the cluster was switched on.
 */
import type {
  EtcdClientSpec,
  NameClient,
  Outside,
  Topology,
  TrafficClient,
  UnhealedHosts,
  WorkloadStep,
} from '../../cluster/index.ts'
import type { Micros, PrioritySchedule } from '../../kernel/index.ts'
import type { AppModel } from '../../kubelet/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import type { ManifestOrigin } from './origin.ts'
import type { Sign } from './sign.ts'

export const SCENARIO_FORMAT = 'seatrial/scenario'
export const SCENARIO_VERSION = 1

export interface FaultStep {
  /** Unique in the scenario; stays the same when other steps are removed. */
  readonly id: string
  /** A registered fault kind, such as `partition` or `crash-process`. */
  readonly kind: string
  readonly atMicros: Micros
  /** How long it lasts; every fault is healed when the active phase ends, whatever this says. */
  readonly durationMicros: Micros
  /** What the kind needs: targets by name, amounts with their unit in the key. */
  readonly parameters: Readonly<Record<string, unknown>>
}

/** Priorities of processes with change points, drawn from a seed of their own. */
export interface Schedule extends PrioritySchedule {
  readonly kind: 'pct'
}

/** The waits of a user who gives one command after the other. */
export interface Sequence {
  /** The cluster has settled when it has had its desired state for so long. */
  readonly settledMicros: Micros
  /** A cluster that lacks its desired state is stuck when no pod has changed for so long. The next step begins all the same. */
  readonly stuckMicros: Micros
  /** The longest wait for either. */
  readonly timeoutMicros: Micros
}

/** A violation that the user accepts. */
export interface AcceptedViolation {
  readonly property: string
  /** `shop/web` or `Deployment shop/web`; `*` stands for any characters. */
  readonly object: string
}

export interface Scenario {
  readonly format: typeof SCENARIO_FORMAT
  readonly version: typeof SCENARIO_VERSION
  /** The suite or profile that it was drawn from; for people. */
  readonly name: string
  readonly seed: string
  readonly topology: Topology
  /** How the programs in containers behave, by image. Images not named here get the default model. */
  readonly apps: Readonly<Record<string, Partial<AppModel>>>
  /**
   * How programs behave by where they run: `namespace/workload/container` (of a bare pod its own name). Wins over `apps`, member
   * by member. Default: images decide.
   */
  readonly programs?: Readonly<Record<string, Partial<AppModel>>>
  /** Applied in order as soon as the API answers. An object that the API refuses fails the trial. */
  readonly objects: readonly KubeObject[]
  /** The manifests that objects, cluster and programs were made of. Shrinking leaves these three as they are. Default: none. */
  readonly manifests?: ManifestOrigin
  readonly workload: readonly WorkloadStep[]
  /**
   * The steps run in the order of the list, each by its `pace` and not before its `atMicros`. The active phase ends once
   * steps and faults are over and the cluster has settled; `durationMicros` is only its limit. Default: each step runs at
   * its `atMicros`.
   */
  readonly sequence?: Sequence
  readonly traffic: readonly TrafficClient[]
  /** Programs in pods that look names up. They need DNS as pods. Default: none. */
  readonly nameClients?: readonly NameClient[]
  /** Clients of etcd besides the API servers. Default: none. */
  readonly etcdClients?: readonly EtcdClientSpec[]
  /**
   * The requests of programs outside of the simulation, as `seatrial serve` recorded them. A run with them ends with the active phase,
   * because nothing more is known of those programs. Default: none.
   */
  readonly outside?: Outside
  /** The finding of `seatrial operator` in this recording. The property `operator-finding` fails if the run ends with it. Default: nothing. */
  readonly sign?: Sign
  readonly faults: readonly FaultStep[]
  /** The active phase: faults and workload happen in it. */
  readonly durationMicros: Micros
  /** The quiet phase after it: everything is healed and the cluster must converge within it. */
  readonly settleMicros: Micros
  /**
   * The quiet phase heals only these hosts (`etcd-0`, `master-0`, `node-0` …). All other hosts of etcd, the control plane and the
   * nodes lose power for good when it begins, and what is left must converge. Default: it heals everything.
   */
  readonly core?: readonly string[]
  /**
   * Hosts outside the core that keep power, and their condition, such as isolated or lossy. They disturb the core, which must
   * converge all the same.
   */
  readonly unhealed?: UnhealedHosts
  /**
   * Steps and losses may leave pods without a node that can take them, or without their disk. Such pods and their workloads need not get
   * ready. Default: they must.
   */
  readonly scarce?: true
  /** The run is played a second time without its faults, and both must end alike. Default: it is played once. */
  readonly twin?: true
  /** Latencies of network and disk: drawn from the seed (the default), or each at its mean; the last step of shrinking. */
  readonly jitter?: 'drawn' | 'mean'
  /**
   * Which of several events due at one moment comes first, and which messages are overtaken. Default: the order of scheduling.
   */
  readonly schedule?: Schedule
  /** Property ids to check; empty means all registered ones. */
  readonly properties: readonly string[]
  /** The general properties that `properties` does not name are checked too. Their violations are only notes. Default: false. */
  readonly notes?: true
  /** These violations are counted, and the trial goes on. Default: none. */
  readonly accepted?: readonly AcceptedViolation[]
  /** Historical bugs switched on. */
  readonly defects: readonly string[]
}
