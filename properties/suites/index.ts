/**
 * The built-in suites: named sources of scenarios, each with the workload, faults and steps of users that reach one part of the
 * cluster. Every suite checks every property.
 */
import { AUTOSCALER_POLICY_SUITES, AUTOSCALER_SUITES } from './autoscalers.ts'
import { BOTTLENECK_SUITES } from './bottlenecks.ts'
import { CLUSTER_SUITES } from './cluster.ts'
import { CONTROL_PLANE_SUITES } from './control-plane.ts'
import { CUSTOM_KIND_SUITES } from './custom-kinds.ts'
import { DAEMONSET_SUITES } from './daemonsets.ts'
import { ETCD_SUITES, LATER_ETCD_SUITES } from './etcd.ts'
import { EVERYDAY_SUITES } from './everyday.ts'
import { EVERYTHING_SUITES } from './everything.ts'
import { JOB_SUITES } from './jobs.ts'
import { LEAVING_NODE_SUITES } from './leaving-nodes.ts'
import { lostHosts } from './lost-hosts.ts'
import { MEMORY_SUITES } from './memory.ts'
import { LATER_BROAD_SUITES, MIDWAY_SUITES } from './midway.ts'
import { NEIGHBOUR_SUITES } from './neighbours.ts'
import { NETWORK_SUITES, PROXY_MODE_SUITES, ROUTE_SUITES } from './network.ts'
import { QUOTA_SUITES } from './quotas.ts'
import type { SuiteList } from './recipes.ts'
import { SCHEDULER_SUITES } from './scheduler.ts'
import { STATEFULSET_SUITES } from './statefulsets.ts'
import { stormsUpon } from './storms.ts'
import { VOLUME_SUITES } from './volumes.ts'
import { WAY_SUITES } from './ways.ts'

const TAILORED: SuiteList = [
  ...CLUSTER_SUITES,
  ...ETCD_SUITES,
  ...SCHEDULER_SUITES,
  ...DAEMONSET_SUITES,
  ...VOLUME_SUITES,
  ...STATEFULSET_SUITES,
  ...CONTROL_PLANE_SUITES,
  ...NETWORK_SUITES,
  ...EVERYTHING_SUITES,
  ...JOB_SUITES,
  ...QUOTA_SUITES,
  ...CUSTOM_KIND_SUITES,
  ...AUTOSCALER_SUITES,
  ...PROXY_MODE_SUITES,
  ...ROUTE_SUITES,
]
/** The suites about what controllers, schedulers, kubelets and proxies do. */
const OF_COMPONENTS: SuiteList = [
  ...SCHEDULER_SUITES,
  ...DAEMONSET_SUITES,
  ...VOLUME_SUITES,
  ...STATEFULSET_SUITES,
  ...NETWORK_SUITES,
  ...JOB_SUITES,
  ...QUOTA_SUITES,
  ...AUTOSCALER_SUITES,
  ...MEMORY_SUITES,
]
const BROAD: SuiteList = [...MIDWAY_SUITES, ...EVERYDAY_SUITES]

/** In the order of `seatrial list suites`. `run` and `fuzz` go through the suites in this order, so it decides their trials. */
export const SUITES: SuiteList = [
  ...TAILORED,
  ...BROAD,
  ...lostHosts([...TAILORED, ...BROAD]),
  // Nodes that are lost for good would leave too little memory.
  ...MEMORY_SUITES,
  ...NEIGHBOUR_SUITES,
  ...LEAVING_NODE_SUITES,
  ...WAY_SUITES,
  ...BOTTLENECK_SUITES,
  ...LATER_BROAD_SUITES,
  ...LATER_ETCD_SUITES,
  stormsUpon(OF_COMPONENTS),
  ...AUTOSCALER_POLICY_SUITES,
]
