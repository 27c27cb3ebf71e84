/** The claims that `fuzz` and `run` hold every set of manifests to, besides the user's own invariants. */
import type { WorkloadClaim } from './claim.ts'
import { dataSurvives } from './data-survives.ts'
import { drainsFinish } from './drains-finish.ts'
import { noRequestIsLost } from './no-request-is-lost.ts'
import { servicesStayAvailable } from './services-stay-available.ts'
import { workloadsRecover } from './workloads-recover.ts'

export const WORKLOAD_CLAIMS: readonly WorkloadClaim[] = [
  servicesStayAvailable,
  noRequestIsLost,
  drainsFinish,
  workloadsRecover,
  dataSurvives,
]
