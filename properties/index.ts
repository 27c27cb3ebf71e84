/** The built-in properties and suites, registered. */
import type { Family, PropertyDefinition, Registry } from '../src/trial/scenario/registry.ts'
import { requestsAreAnswered } from './api/answers.ts'
import { informersEndEqual } from './api/caches.ts'
import { finalizersKept } from './api/finalizers.ts'
import { informerSeesEveryChange } from './api/gapless.ts'
import { neverBackInTime } from './api/informers.ts'
import { informersKeepUp } from './api/keeping-up.ts'
import { metadataIsKept } from './api/metadata.ts'
import { noFalseConflict, noLostUpdate } from './api/updates.ts'
import { autoscalerKeepsItsPace } from './controllers/autoscaler-pace.ts'
import { autoscalerFollowsItsMetric } from './controllers/autoscaler-size.ts'
import { autoscalerRests, autoscalerWaitsForMetrics, autoscalerWithinBounds } from './controllers/autoscalers.ts'
import { availableIsProven, oldSetsGo } from './controllers/availability.ts'
import { budgetHolds } from './controllers/budgets.ts'
import { cascadesFollowTheirPolicy } from './controllers/cascades.ts'
import { ownedIsNotCollected } from './controllers/collected.ts'
import { cronJobsFollowTheirSettings } from './controllers/cronjob-settings.ts'
import { forbidRunsAlone, runsAsScheduled } from './controllers/cronjobs.ts'
import { definitionsGoLast } from './controllers/custom-kinds.ts'
import { daemonBackoff } from './controllers/daemon-backoff.ts'
import { daemonUnavailability, oneDaemonPod } from './controllers/daemons.ts'
import { dependentsGo } from './controllers/dependents.ts'
import { expectationsAreMet } from './controllers/expectations.ts'
import { finishedJobsExpire } from './controllers/expired-jobs.ts'
import { jobsKeepTheirLimits } from './controllers/job-limits.ts'
import { jobsFollowTheirPolicies } from './controllers/job-policies.ts'
import { jobCountsOnce, jobNeverTooManyPods } from './controllers/jobs.ts'
import { healthyPodsStay } from './controllers/needless.ts'
import { noMassEviction, silentNodesPodsNotReady } from './controllers/nodes.ts'
import { pausedStandsStill } from './controllers/paused.ts'
import { stalledRolloutsAreReported } from './controllers/progress.ts'
import { quotaHolds } from './controllers/quotas.ts'
import { recreateRunsOneVersion } from './controllers/recreate.ts'
import { neverTooManyPods } from './controllers/replicas.ts'
import { surgeBound, unavailabilityBound } from './controllers/rollout.ts'
import { brokenPodStays, brokenPodsAreReplaced } from './controllers/stateful-broken.ts'
import { onePodAnIdentity } from './controllers/stateful-identity.ts'
import { setUnavailability, startsAndStopsInOrder } from './controllers/stateful-order.ts'
import { partitionIsKept } from './controllers/stateful-partition.ts'
import { statefulSetsFollowTheirSettings } from './controllers/stateful-settings.ts'
import { podsLeaveTaintedNodes } from './controllers/tainted-nodes.ts'
import { templatesAreFollowed } from './controllers/templates.ts'
import { membersAgree } from './etcd/agreement.ts'
import { revisionNeverGoesBack } from './etcd/durability.ts'
import { oneHistory } from './etcd/history.ts'
import { leaseOutlivesRenewals, nothingOutlivesItsLease, onlyLeaderExpires } from './etcd/leases.ts'
import { answersAreTrue, linearizable, revisionsGrow } from './etcd/linearizable.ts'
import { promotedLearnerCaughtUp } from './etcd/promotion.ts'
import { readsAreAnswered } from './etcd/reads.ts'
import { startsFromItsDisk } from './etcd/restarts.ts'
import { watchGuarantees } from './etcd/watches.ts'
import { writesCommit } from './etcd/writes-commit.ts'
import { containersAreAsSpecified, containersAreProbed, hooksRun } from './kubelet/as-specified.ts'
import { initContainersFirst, noStartAfterTheEnd, oneNodePerPod } from './kubelet/containers.ts'
import { crashesBackOff } from './kubelet/crash-back-off.ts'
import { phaseFollowsExits } from './kubelet/end-of-pods.ts'
import { statusMovesForward } from './kubelet/forward.ts'
import { NODE_PROPERTIES } from './kubelet/node-properties.ts'
import { fittingPodIsNotRejected, terminalPodHasStopped } from './kubelet/over.ts'
import { kubeletsKeepToTheirPods } from './kubelet/own-pods.ts'
import { phaseIsFinal, readinessAddsUp, terminalIsNotReady } from './kubelet/phase.ts'
import { containersStopForAReason, podsEndInTime } from './kubelet/reasons.ts'
import { endedContainersRunAgain } from './kubelet/run-again.ts'
import { shutdownKeepsItsOrder, shutdownTakesNoPods } from './kubelet/shutdown.ts'
import { readinessIsTrue, statusIsTrue } from './kubelet/status-is-true.ts'
import { killAfterGrace, killByGraceAndTwo, termAfterPreStop } from './kubelet/stopping.ts'
import { noPacketToDeadPod } from './network/dead-pods.ts'
import { dnsAnswersEqualEndpoints } from './network/dns.ts'
import { edgesSpareFailedPods } from './network/edges.ts'
import { noDuplicateEndpoints, onlyReadyEndpoints } from './network/endpoints.ts'
import { readyPodsAreListed } from './network/listed.ts'
import { lookedUpNamesAreCurrent } from './network/looked-up.ts'
import { oneEndpointIsEnough } from './network/one-endpoint.ts'
import { openConnectionsAreKept } from './network/open-connections.ts'
import { policiesHold } from './network/policies.ts'
import { proxyModesAgree, proxyRulesFollowTheApi } from './network/proxy-rules.ts'
import { unreadyPodsArePublished } from './network/published.ts'
import { everyEndpointServes, steadyServiceAnswers } from './network/steady-services.ts'
import { clientsStick } from './network/sticky-clients.ts'
import { noPacketToUnreadyPod } from './network/unready-pods.ts'
import { staysInItsZone } from './network/zones.ts'
import { leaderNotDisrupted } from './raft/disruption.ts'
import { oneLeaderPerTerm, oneVotePerTerm } from './raft/elections.ts'
import { committedNeverLost, logMatching } from './raft/logs.ts'
import { leaderWithinBound, quorumsOverlap } from './raft/membership.ts'
import { placedWhereAllowed } from './scheduler/allowed.ts'
import { podsAreSharedOut } from './scheduler/balance.ts'
import { chargesWhatIsBound } from './scheduler/cache.ts'
import { boundOnce, noOvercommit } from './scheduler/overcommit.ts'
import { fittingPodIsPlaced } from './scheduler/placed.ts'
import { preemptionSparesBudgets } from './scheduler/preemption.ts'
import { snapshotIsCurrent } from './scheduler/snapshot.ts'
import { spreadHolds } from './scheduler/spread.ts'
import { statusesAreTrue } from './statuses/statuses-are-true.ts'
import { boundInPairs, claimedVolumesKept } from './storage/bindings.ts'
import { claimedPodsStart } from './storage/claimed-pods.ts'
import { unusedDisksAreDetached } from './storage/detached-disks.ts'
import { disksWaitForTheirPod } from './storage/first-pods.ts'
import { mountedDisksStay } from './storage/mounted-disks.ts'
import { oneWriter } from './storage/writers.ts'
import { SUITES } from './suites/index.ts'
import { appliedObjectsExist } from './system/applied-objects-exist.ts'
import { appliedSettingsStay } from './system/applied-settings-stay.ts'
import { daemonsOnEveryNode } from './system/daemons-on-every-node.ts'
import { drainEnds } from './system/drain-ends.ts'
import { oneLeaderPerLease } from './system/leadership.ts'
import { nodesGetReady } from './system/nodes-get-ready.ts'
import { reconciliation } from './system/reconciliation.ts'
import { requestsSurvive } from './system/requests-survive.ts'
import { rolloutLosesNothing, rolloutWithoutPreStopLoses } from './system/rollout-traffic.ts'
import { serviceIsNotSilent } from './system/service-silence.ts'
import { stepsTakeEffect } from './system/steps-take-effect.ts'
import { endEqualsTwin } from './system/twin.ts'
import { noBusyLoop, workGoesOn } from './system/work-goes-on.ts'
import { workloadsReachTheirSize } from './system/workloads-reach-their-size.ts'

/** Each property with its family, in the order in which they are checked. */
const LISTED: readonly (readonly [Family, PropertyDefinition])[] = [
  ['raft', oneLeaderPerTerm],
  ['raft', oneVotePerTerm],
  ['raft', leaderNotDisrupted],
  ['raft', leaderWithinBound],
  ['raft', quorumsOverlap],
  ['raft', logMatching],
  ['raft', committedNeverLost],
  ['etcd', membersAgree],
  ['etcd', oneHistory],
  ['etcd', revisionNeverGoesBack],
  ['etcd', revisionsGrow],
  ['etcd', answersAreTrue],
  ['etcd', linearizable],
  ['etcd', watchGuarantees],
  ['etcd', leaseOutlivesRenewals],
  ['etcd', onlyLeaderExpires],
  ['etcd', nothingOutlivesItsLease],
  ['etcd', writesCommit],
  ['etcd', readsAreAnswered],
  ['etcd', promotedLearnerCaughtUp],
  ['etcd', startsFromItsDisk],
  ['api', finalizersKept],
  ['api', neverBackInTime],
  ['api', informersEndEqual],
  ['api', informerSeesEveryChange],
  ['api', noLostUpdate],
  ['api', noFalseConflict],
  ['controllers', neverTooManyPods],
  ['controllers', oneDaemonPod],
  ['controllers', daemonUnavailability],
  ['controllers', daemonBackoff],
  ['controllers', surgeBound],
  ['controllers', unavailabilityBound],
  ['controllers', autoscalerWithinBounds],
  ['controllers', autoscalerRests],
  ['controllers', autoscalerWaitsForMetrics],
  ['controllers', onePodAnIdentity],
  ['controllers', startsAndStopsInOrder],
  ['controllers', setUnavailability],
  ['controllers', partitionIsKept],
  ['controllers', brokenPodsAreReplaced],
  ['controllers', brokenPodStays],
  ['controllers', noMassEviction],
  ['controllers', silentNodesPodsNotReady],
  ['controllers', budgetHolds],
  ['controllers', quotaHolds],
  ['controllers', definitionsGoLast],
  ['controllers', ownedIsNotCollected],
  ['controllers', jobCountsOnce],
  ['controllers', jobNeverTooManyPods],
  ['controllers', forbidRunsAlone],
  ['controllers', runsAsScheduled],
  ['scheduler', noOvercommit],
  ['scheduler', boundOnce],
  ['scheduler', chargesWhatIsBound],
  ['scheduler', snapshotIsCurrent],
  ['scheduler', fittingPodIsPlaced],
  ['scheduler', preemptionSparesBudgets],
  ['scheduler', spreadHolds],
  ['kubelet', termAfterPreStop],
  ['kubelet', killAfterGrace],
  ['kubelet', killByGraceAndTwo],
  ...NODE_PROPERTIES.map((property) => ['kubelet', property] as const),
  ['kubelet', phaseIsFinal],
  ['kubelet', terminalIsNotReady],
  ['kubelet', readinessAddsUp],
  ['kubelet', phaseFollowsExits],
  ['kubelet', crashesBackOff],
  ['kubelet', terminalPodHasStopped],
  ['kubelet', fittingPodIsNotRejected],
  ['kubelet', oneNodePerPod],
  ['kubelet', noStartAfterTheEnd],
  ['kubelet', initContainersFirst],
  ['storage', oneWriter],
  ['storage', mountedDisksStay],
  ['storage', boundInPairs],
  ['storage', claimedVolumesKept],
  ['storage', claimedPodsStart],
  ['storage', unusedDisksAreDetached],
  ['network', onlyReadyEndpoints],
  ['network', noDuplicateEndpoints],
  ['network', proxyModesAgree],
  ['network', proxyRulesFollowTheApi],
  ['network', dnsAnswersEqualEndpoints],
  ['network', noPacketToDeadPod],
  ['network', openConnectionsAreKept],
  ['system', oneLeaderPerLease],
  ['system', reconciliation],
  ['system', rolloutLosesNothing],
  ['system', rolloutWithoutPreStopLoses],
  ['system', requestsSurvive],
  ['system', drainEnds],
  ['system', serviceIsNotSilent],
  // General properties stand at the end, so that a failure is reported under the more specific one.
  ['system', nodesGetReady],
  ['system', appliedObjectsExist],
  ['system', workloadsReachTheirSize],
  ['system', daemonsOnEveryNode],
  // These properties cover many kinds of failure each, and stand behind the more specific ones for the same reason.
  ['api', metadataIsKept],
  ['scheduler', placedWhereAllowed],
  ['scheduler', podsAreSharedOut],
  ['network', readyPodsAreListed],
  ['api', informersKeepUp],
  ['network', steadyServiceAnswers],
  ['network', everyEndpointServes],
  ['network', oneEndpointIsEnough],
  ['network', edgesSpareFailedPods],
  ['network', clientsStick],
  ['network', policiesHold],
  ['network', lookedUpNamesAreCurrent],
  ['network', staysInItsZone],
  ['controllers', podsLeaveTaintedNodes],
  ['controllers', pausedStandsStill],
  ['controllers', finishedJobsExpire],
  ['kubelet', endedContainersRunAgain],
  ['kubelet', containersAreAsSpecified],
  ['kubelet', hooksRun],
  ['kubelet', containersAreProbed],
  ['system', appliedSettingsStay],
  ['controllers', templatesAreFollowed],
  ['controllers', availableIsProven],
  ['controllers', oldSetsGo],
  ['kubelet', statusIsTrue],
  ['kubelet', readinessIsTrue],
  ['controllers', dependentsGo],
  ['system', stepsTakeEffect],
  ['api', requestsAreAnswered],
  ['kubelet', shutdownTakesNoPods],
  ['kubelet', shutdownKeepsItsOrder],
  ['network', noPacketToUnreadyPod],
  ['kubelet', containersStopForAReason],
  ['kubelet', podsEndInTime],
  ['kubelet', statusMovesForward],
  ['controllers', healthyPodsStay],
  ['controllers', cascadesFollowTheirPolicy],
  ['controllers', recreateRunsOneVersion],
  ['controllers', jobsKeepTheirLimits],
  ['controllers', statusesAreTrue],
  ['system', workGoesOn],
  ['system', noBusyLoop],
  ['system', endEqualsTwin],
  ['controllers', expectationsAreMet],
  ['kubelet', kubeletsKeepToTheirPods],
  ['controllers', jobsFollowTheirPolicies],
  ['controllers', cronJobsFollowTheirSettings],
  ['controllers', statefulSetsFollowTheirSettings],
  ['controllers', stalledRolloutsAreReported],
  ['controllers', autoscalerKeepsItsPace],
  ['controllers', autoscalerFollowsItsMetric],
  ['storage', disksWaitForTheirPod],
  ['network', unreadyPodsArePublished],
]

/** Every built-in property. */
export const PROPERTIES: readonly PropertyDefinition[] = LISTED.map(([, property]) => property)

/** Adds every built-in property. */
export function registerProperties(registry: Registry): void {
  for (const [family, property] of LISTED) registry.property(property).families.set(property.id, family)
}

/** Adds every built-in suite. */
export function registerSuites(registry: Registry): void {
  for (const suite of SUITES) registry.suite(suite(registry))
}
