/** The built-in kinds of fault, registered. */
import type { FaultKind, Registry } from '../src/trial/scenario/registry.ts'
import {
  brokenCache,
  brokenCacheAfterWrite,
  closedWatches,
  compaction,
  laggingCache,
  lostReplies,
} from './faults/api.ts'
import { bitRot } from './faults/bit-rot.ts'
import { clockAroundSchedule } from './faults/clock-around-schedule.ts'
import { crashAtCreate, unknownContainer } from './faults/container-states.ts'
import {
  containerCrash,
  containerPrune,
  failedRestore,
  imagePullFailure,
  probeFlap,
  slowPreStop,
} from './faults/containers.ts'
import { crashAtSync } from './faults/crash-at-sync.ts'
import { crashAtVote } from './faults/crash-at-vote.ts'
import { crashLoop } from './faults/crash-loop.ts'
import { failingAnswers, failingRequests } from './faults/failing-requests.ts'
import { nodeShutdown, outOfService, spotInterruption } from './faults/leaving-nodes.ts'
import { lostContact } from './faults/lost-contact.ts'
import { crashAfterMemberChange, cutOffMembers } from './faults/members.ts'
import { missingMetrics, staleMetrics } from './faults/metrics.ts'
import { partition } from './faults/partition.ts'
import { clockSkew, crashNode, crashProcess, diskTrouble, pauseProcess } from './faults/processes.ts'
import { registryOutage } from './faults/registry-outage.ts'
import { replacedNode } from './faults/replaced-node.ts'
import { shortReigns } from './faults/short-reigns.ts'
import { slowConsumer } from './faults/slow-consumer.ts'
import { duplicateMessages, lossBurst, reorderMessages, slowLink, thinLink } from './faults/slow-network.ts'
import { slowProgram } from './faults/slow-program.ts'
import { slowRequests } from './faults/slow-requests.ts'
import { staticPodFile } from './faults/static-pod-file.ts'
import { blindAfterWrite, crashAfterWrite, deafAfterWrite } from './faults/struck-after-write.ts'
import { struckAtPhase } from './faults/struck-at-phase.ts'
import { silentFileServer, stuckDisks, stuckMounts } from './faults/volumes.ts'
import { stalledWatch, starvedProcess } from './faults/watches.ts'

export const FAULTS: readonly FaultKind[] = [
  partition,
  lostContact,
  slowLink,
  lossBurst,
  duplicateMessages,
  reorderMessages,
  thinLink,
  crashProcess,
  crashNode,
  replacedNode,
  crashAtVote,
  shortReigns,
  crashLoop,
  cutOffMembers,
  crashAfterMemberChange,
  crashAfterWrite,
  deafAfterWrite,
  blindAfterWrite,
  struckAtPhase,
  pauseProcess,
  clockSkew,
  clockAroundSchedule,
  diskTrouble,
  bitRot,
  laggingCache,
  closedWatches,
  brokenCache,
  brokenCacheAfterWrite,
  compaction,
  lostReplies,
  slowConsumer,
  stalledWatch,
  starvedProcess,
  containerCrash,
  containerPrune,
  probeFlap,
  slowPreStop,
  slowProgram,
  missingMetrics,
  staleMetrics,
  imagePullFailure,
  failedRestore,
  stuckDisks,
  silentFileServer,
  stuckMounts,
  registryOutage,
  staticPodFile,
  nodeShutdown,
  spotInterruption,
  outOfService,
  unknownContainer,
  crashAtCreate,
  failingRequests,
  failingAnswers,
  slowRequests,
  crashAtSync,
]

/** Adds every built-in kind of fault. */
export function registerFaults(registry: Registry): void {
  for (const kind of FAULTS) registry.fault(kind)
}
