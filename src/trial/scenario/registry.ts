/**
 * The types of faults, properties, defects and suites, and the registry that the floors above (and users) fill. The trial floor
 * imports none of them, so a user's own work exactly like the built-in ones.
 */
import type { Arbitrary } from 'fast-check'
import type { Cluster, DecisionOverrides, Topology, WorkloadStep } from '../../cluster/index.ts'
import type { Micros } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { assertEntry, type EntryWhat } from './registry-shapes.ts'
import type { FaultStep, Scenario } from './scenario.ts'

export type { FaultStep } from './scenario.ts'

/** One line of the effect ledger: what a fault did to the run. */
export interface Evidence {
  /** For example "messages dropped", "processes killed", "reads served stale". */
  readonly what: string
  readonly count: number
}

/** A fault that has been injected. */
export interface ActiveFault {
  /** Undoes what can be undone. Called once, when the duration is over or the active phase ends. */
  heal(): void
  /** What it did so far. The fault had an effect if any count is above 0. */
  evidence(): readonly Evidence[]
}

/** A drawn fault that has no id yet. */
export type DrawnFault = Omit<FaultStep, 'id'>

/** What else goes on in a scenario for which a fault is drawn. */
export interface Surroundings {
  /** When faults may begin. */
  readonly fromMicros: Micros
  readonly workload: readonly WorkloadStep[]
  /** Faults that were drawn before; none for kinds without `occasions`. */
  readonly faults: readonly DrawnFault[]
}

export interface FaultKind {
  readonly id: string
  /** One line: what breaks. */
  readonly title: string
  /** Parameter name -> meaning with unit. */
  readonly parameters: Readonly<Record<string, string>>
  /**
   * Parameters and duration for a topology; `objects` are the scenario's, for kinds that strike only some of them, `around` is
   * what else goes on.
   */
  arbitrary(
    topology: Topology,
    objects: readonly KubeObject[],
    around: Surroundings,
  ): Arbitrary<Pick<FaultStep, 'durationMicros' | 'parameters'>>
  /**
   * Steps of the workload during which the fault usually has an effect, and without which it seldom has. Default: any time will do.
   */
  readonly bitesDuring?: readonly WorkloadStep['kind'][]
  /**
   * Further moments at which the fault finds something to strike, other faults considered. `own` is the drawn fault itself; it is
   * left out when the question is whether to draw this kind at all. Kinds with `occasions` are drawn after all others.
   */
  occasions?(around: Surroundings, own?: Pick<FaultStep, 'durationMicros' | 'parameters'>): readonly Micros[]
  /** Only suites that name the fault draw it, because it strikes where few suites look. Default: false. */
  readonly onlyByName?: boolean
  /** False if the fault can have no effect in a cluster with these objects: it is not drawn then. Default: always true. */
  canBite?(objects: readonly KubeObject[]): boolean
  /** What is wrong with the parameters, in words, or undefined. */
  validate(step: FaultStep, topology: Topology): string | undefined
  inject(cluster: Cluster, step: FaultStep): ActiveFault
  /** A short clause for the story: "cut etcd-0 off from etcd-1 and etcd-2 for 4 s". */
  describe(step: FaultStep): string
}

export interface Violation {
  /** The object, node, member or client that the violation is about, by name. */
  readonly subject: string
  /** One sentence: what was seen and what should have been. */
  readonly message: string
  /**
   * The names of other objects (`namespace/name`), nodes, processes and clients in the message. A story prefers lines about them
   * and about the subject.
   */
  readonly about?: readonly string[]
  /** The kind of failure within the property; with the property's id it makes the signature. Few values, no names or times. */
  readonly shape: string
  /** The subject's fields before and after, in short. Printed as a line of its own at the end of the story. */
  readonly saw?: string
  readonly details?: unknown
  /** A picture of what is wrong, for a terminal and for a page. */
  readonly drawing?: { readonly text: string; readonly svg: string }
}

export interface Reporter {
  /** Reports a violation at this moment. The first one decides the verdict; the trial stops there. */
  fail(violation: Violation): void
  /** Reports that the property's trigger was met, so that it has checked something. */
  reached(): void
  /** Reports that a `sometimes` property was seen to hold. */
  seen(): void
  /** Reports that one of the definition's `triggers` came up. */
  met?(trigger: string): void
}

/** The monitor of a property in one trial. It subscribes to facts in `monitor()`; these methods are called at other moments. */
export interface Monitor {
  /** The active phase is over, all faults are healed. */
  onQuiet?(): void
  /** The trial is over (also after early quiescence). Convergence is judged here. */
  onEnd?(): void
  /** A run with recorded programs is over. It has no quiet phase, and the two methods above are not called. */
  onOver?(): void
  /**
   * True if something is pending that will be decided by `limit` at the latest: a trial that has come to rest goes on until then.
   */
  isWaiting?(limit: Micros): boolean
}

export interface PropertyDefinition {
  readonly id: string
  /** `always` fails a trial; `sometimes` must be seen to hold in at least one trial of a campaign. */
  readonly mode: 'always' | 'sometimes'
  /**
   * Only scenarios that name the property are checked for it, because it claims more than Kubernetes promises. Default: false.
   */
  readonly onlyByName?: boolean
  /** One short sentence, as one would say it: "a pod is bound to one node and stays there". */
  readonly claim: string
  /** When the claim does not hold, continuing the word "except": "while the cluster is disturbed". */
  readonly except?: string
  /** Where the claim comes from: upstream file, documentation or paper section. */
  readonly source: string
  /** What must happen before the property can check anything. */
  readonly trigger: string
  /** For a property made of formulas: each formula in words, and everything that they wait for. */
  readonly formulas?: readonly string[]
  readonly triggers?: readonly string[]
  /** Defects that it is known to catch. */
  readonly catches: readonly string[]
  /** Called before anything happens in the cluster. Trials pass what will happen as `scenario`. */
  monitor(cluster: Cluster, report: Reporter, scenario?: Scenario): Monitor
}

export interface Defect {
  readonly id: string
  readonly title: string
  readonly subsystem: string
  readonly sources: readonly string[]
  /** The simulator's decisions that the bug replaces. */
  readonly decisions: DecisionOverrides
  /** The suite whose scenarios reach its trigger. */
  readonly suite: string
  /** The properties that catch it. */
  readonly caughtBy: readonly string[]
}

/** A named source of scenarios. */
export interface Suite {
  readonly id: string
  readonly title: string
  /** The objects and the cluster come from the user: shrinking leaves replicas and cluster as they are. Default: false. */
  readonly keepsCluster?: boolean
  /** It is not made for one part of the cluster, so a campaign over all suites gives it a large share. Default: false. */
  readonly isBroad?: boolean
  /** The number of turns that a broad suite has while each of the other broad ones has one. Default: 1. */
  readonly turns?: number
  /** The steps of a scenario belong together: no strategy leaves some of them out. Default: false. */
  readonly keepsSteps?: boolean
  /** Scenarios without defects and with all properties; `seed` of the scenario is part of the value and does not shrink. */
  arbitrary(options: { readonly horizonMicros?: Micros }): Arbitrary<Scenario>
}

/** The groups of properties, from the store up. A property that is not built in has the family `own`. */
export const FAMILIES = [
  'raft',
  'etcd',
  'api',
  'controllers',
  'scheduler',
  'kubelet',
  'storage',
  'network',
  'system',
  'workloads',
  'own',
] as const

export type Family = (typeof FAMILIES)[number]

/** Everything that a run may name. */
export class Registry {
  readonly faults = new Map<string, FaultKind>()
  readonly properties = new Map<string, PropertyDefinition>()
  /** The family of each built-in property, by id. */
  readonly families = new Map<string, Family>()
  /** Findings of `seatrial check` and claims about workloads, as properties. Kept scenarios name them; lists and campaigns leave them out. */
  readonly findings = new Map<string, PropertyDefinition>()
  readonly defects = new Map<string, Defect>()
  readonly suites = new Map<string, Suite>()

  fault(kind: FaultKind): this {
    return add(this.faults, kind, 'fault', this)
  }
  property(definition: PropertyDefinition): this {
    return add(this.properties, definition, 'property', this)
  }
  defect(defect: Defect): this {
    return add(this.defects, defect, 'defect', this)
  }
  suite(suite: Suite): this {
    return add(this.suites, suite, 'suite', this)
  }

  /** A property or a finding that a scenario may name. */
  propertyNamed(id: string): PropertyDefinition | undefined {
    return this.properties.get(id) ?? this.findings.get(id)
  }

  /** The properties to check in a scenario: those that it names, or all general ones. Unknown names are left out. */
  propertiesFor(ids: readonly string[]): readonly PropertyDefinition[] {
    if (ids.length === 0) return [...this.properties.values()].filter((property) => property.onlyByName !== true)
    return ids.flatMap((id) => this.propertyNamed(id) ?? [])
  }
}

function add<T extends { readonly id: string }, R>(map: Map<string, T>, item: T, what: EntryWhat, self: R): R {
  assertEntry(what, item)
  if (map.has(item.id)) throw new Error(`a ${what} with the id "${item.id}" is already registered; ids are unique`)
  map.set(item.id, item)
  return self
}
