/** The actions of users during a trial: kubectl's verbs as data. The operator process (`operator.ts`) runs them. */
import type { Micros } from '../kernel/time.ts'
import {
  type KubeObject,
  type Labels,
  RESOURCES,
  type Resource,
  WORKLOAD_VERBS,
  type WorkloadResource,
  type WorkloadVerb,
  workloadsFor,
} from '../objects/index.ts'
import type { CanaryPlan } from './canary/plan.ts'
import type { EdgeClass } from './edge/classes.ts'
import type { EdgeRequest } from './edge/rules.ts'

interface Step {
  /** Unique in the scenario; stays the same when other steps are removed. */
  readonly id: string
  readonly atMicros: Micros
  /**
   * `refused`: the API is expected to reject the step. `either`: it may, for example while a quota is full. Without it, a rejected
   * `apply` fails the trial.
   */
  readonly expect?: 'refused' | 'either'
  /**
   * In a scenario with `sequence`, the step begins once the cluster has settled (`settled`), as soon as the earlier steps have
   * returned (`next`), or while they still run (`during`). Default: `settled`.
   */
  readonly pace?: 'settled' | 'next' | 'during'
}

interface ForAWhile {
  /** The step is undone so long after it took effect, and returns only then. Default: it stays. */
  readonly undoAfterMicros?: Micros
}

/** The resources that kubectl accepts for each step. */
export const STEP_RESOURCES = Object.fromEntries(
  WORKLOAD_VERBS.map((verb) => [verb, workloadsFor(verb)]),
) as unknown as Readonly<Record<WorkloadVerb, readonly WorkloadResource[]>>

interface OnWorkload {
  readonly namespace: string
  /** The name of the workload, of whichever kind. */
  readonly deployment: string
  /** Default: `deployments`. */
  readonly resource?: WorkloadResource
}

type PropagationPolicy = 'Foreground' | 'Background' | 'Orphan'

/** Objects whose names only the cluster knows. */
interface Nth {
  readonly resource: Resource
  /** Default: `default`. */
  readonly namespace?: string
  readonly index: number
}

/** A step for etcdctl, at the named member. */
export type EtcdStep = Step &
  (
    | { readonly kind: 'etcd-member-add'; readonly member: string; readonly learner: boolean }
    | {
        readonly kind: 'etcd-member-promote' | 'etcd-member-remove' | 'etcd-move-leader' | 'etcd-defragment'
        readonly member: string
      }
    /** Compacts everything before the present revision. */
    | { readonly kind: 'etcd-compact' }
  )

export type WorkloadStep =
  | EtcdStep
  /** kubectl apply: created, or patched by what differs from the present object and from the last apply. */
  | (Step & {
      readonly kind: 'apply'
      readonly object: KubeObject
      /** Applied again until it is stored and not being deleted, in the quiet phase too, as GitOps controllers do. Default: once. */
      readonly untilThere?: true
    })
  | (Step & OnWorkload & ForAWhile & { readonly kind: 'scale'; readonly replicas: number })
  /** A new image for the first container: starts a rollout. */
  | (Step & OnWorkload & { readonly kind: 'set-image'; readonly image: string })
  /** kubectl rollout restart. `token` makes the annotation's value. */
  | (Step & OnWorkload & { readonly kind: 'restart-rollout'; readonly token: string })
  /** kubectl rollout undo: back to the template before this one. */
  | (Step & OnWorkload & { readonly kind: 'rollback' })
  | (Step & {
      readonly kind: 'pause-rollout' | 'resume-rollout'
      readonly namespace: string
      readonly deployment: string
    })
  /** Deletes the pod that stands at `index` (modulo their number) among the workload's pods in name order. 0 grace is a forced delete. */
  | (Step &
      OnWorkload & {
        readonly kind: 'delete-pod'
        readonly index: number
        readonly gracePeriodSeconds?: number
      })
  | (Step & {
      readonly kind: 'delete'
      readonly resource: Resource
      readonly namespace?: string
      readonly name: string
      readonly propagationPolicy?: PropagationPolicy
      /** Default: what the object asks for. */
      readonly gracePeriodSeconds?: number
    })
  | (Step & {
      readonly kind: 'patch'
      readonly resource: Resource
      readonly namespace?: string
      readonly name: string
      readonly patch: unknown
      /**
       * The change is taken back so long after it was made, and at the latest when the quiet phase begins: the object gets the values
       * that it had before. Default: the change stays.
       */
      readonly undoAfterMicros?: Micros
      /** `resize` changes the resources of a pod's containers in place. */
      readonly subresource?: 'resize'
    })
  /** Deletes the object that stands at `index` (modulo their number) in the list of the resource, in order of names. */
  | (Step &
      Nth & {
        readonly kind: 'delete-nth'
        readonly propagationPolicy?: PropagationPolicy
        readonly gracePeriodSeconds?: number
      })
  /** Patches the object that stands at `index` in the same way. */
  | (Step &
      Nth & {
        readonly kind: 'patch-nth'
        readonly patch: unknown
        readonly undoAfterMicros?: Micros
        readonly subresource?: 'resize'
      })
  /** Legacy: kubectl rolling-update, which kubectl 1.18 removed. `periodMicros`: between two pods; default 1 min. */
  | (Step & {
      readonly kind: 'rolling-update'
      readonly resource: 'replicationcontrollers'
      readonly namespace: string
      readonly deployment: string
      readonly image: string
      readonly periodMicros?: Micros
    })
  /** A new image for a part of the requests, step by step, then for all: the canary strategy of Argo Rollouts, on a Deployment. */
  | (Step &
      CanaryPlan & {
        readonly kind: 'canary'
        readonly namespace: string
        readonly deployment: string
        readonly image: string
      })
  | (Step & ForAWhile & { readonly kind: 'cordon'; readonly node: string })
  | (Step & { readonly kind: 'uncordon'; readonly node: string })
  /** kubectl drain --ignore-daemonsets: cordon, then evict every other pod, with retries while a disruption budget forbids it. */
  | (Step &
      ForAWhile & {
        readonly kind: 'drain'
        readonly node: string
        /** kubectl's --timeout. Default: 2 minutes. */
        readonly timeoutMicros?: Micros
      })
  /** Drains and upgrades these nodes, one after the other. */
  | (Step & {
      readonly kind: 'upgrade-nodes'
      readonly nodes: readonly string[]
      /** For each of them the machine that joins first and takes its place, of a pool with `forUpgrades`. Default: each is restarted. */
      readonly surge?: readonly string[]
      /** The longest wait for evictions, for pods that stop, and for a node that starts. Default: 15 minutes. */
      readonly patienceMicros?: Micros
      /** A node that is not empty by then goes all the same, as on GKE. Default: the upgrade ends there, as on EKS. */
      readonly force?: boolean
    })

export function isEtcdStep(step: WorkloadStep): step is EtcdStep {
  return step.kind.startsWith('etcd-')
}

/** The resource of a kind of workload, if steps of this kind may be about it. */
export function stepResourceOf(step: WorkloadVerb, kind: string): WorkloadResource | undefined {
  return STEP_RESOURCES[step].find((resource) => RESOURCES[resource].kind === kind)
}

/** The workload that a step is about; undefined for a step about anything else. */
export function workloadOf(
  step: WorkloadStep,
): { readonly kind: string; readonly namespace: string; readonly name: string } | undefined {
  if (!('deployment' in step)) return undefined
  const resource = ('resource' in step ? step.resource : undefined) ?? 'deployments'
  return { kind: RESOURCES[resource].kind, namespace: step.namespace, name: step.deployment }
}

/** A client that opens connections to a service through a node's data plane and records what it sees. */
export interface TrafficClient {
  readonly id: string
  /**
   * `pod`: a pod on the node. `node`: the node itself. `outside`: a machine outside that uses the node port of that node.
   * `load-balancer`: a client outside that uses the service's load balancer, which checks the health of nodes; `node` is ignored
   * then. `route`: a client outside that asks for a host and a path; `node` and `port` are ignored then.
   */
  readonly from: 'pod' | 'node' | 'outside' | 'load-balancer' | 'route'
  /**
   * The edge that it asks, one that the topology has, and the request. With another `from` than `route`, the pods of `service` are the pods of
   * that edge: the request reaches one of them as any other would, and is passed on from there.
   */
  readonly route?: { readonly edge: EdgeClass; readonly request: EdgeRequest }
  readonly node: string
  readonly namespace: string
  readonly service: string
  /** Asks one pod of a headless service alone, by its host name: `db-0`. Default: whichever pod the service leads to. */
  readonly pod?: string
  readonly port: number
  readonly protocol: 'TCP' | 'UDP'
  /** Time between the starts of two requests. */
  readonly everyMicros: Micros
  /** Other rates from certain moments on, in the order of time: a load that doubles. Default: none. */
  readonly rates?: readonly { readonly atMicros: Micros; readonly everyMicros: Micros }[]
  /** One connection for many requests, or a new one for each. */
  readonly keepAlive: boolean
  readonly startMicros: Micros
  /** Time-out of a request. */
  readonly timeoutMicros: Micros
  /** How long the program works on each request. Default: as long as on any other. */
  readonly requestMicros?: Micros
  /** The labels of the pod that a client in a pod stands for, and its namespace. NetworkPolicies select by them. Default: none, and that of the Service. */
  readonly labels?: Labels
  readonly clientNamespace?: string
  /**
   * The connections that a client with `keepAlive` keeps. `isShared`: requests do not wait for each other on one, as with HTTP/2. `ageMicros`: the
   * client closes one of this age. Default: a single one, for one request at a time and for good.
   */
  readonly pool?: { readonly connections?: number; readonly isShared?: boolean; readonly ageMicros?: Micros }
  /** `once`: keeps the first addresses that it gets for good. Default: looks the Service up again when its record is 5 s old. */
  readonly looksUp?: 'once'
  /** How many source ports it takes in turn (net.ipv4.ip_local_port_range, a busy client). Default: 28,232, the kernel's. */
  readonly sourcePorts?: number
}

/** Time between two requests that start at this moment. */
export function everyMicrosAt({ everyMicros, rates = [] }: TrafficClient, now: Micros): Micros {
  return rates.findLast(({ atMicros }) => atMicros <= now)?.everyMicros ?? everyMicros
}

export type RequestOutcome = 'ok' | 'refused' | 'reset' | 'timed-out' | 'misrouted' | 'unresolved'
