/**
 * Invented bugs, planted so that every property fails at least once in a test. They are not historical, so they are not in
 * chaos/defects and no command lists them.
 */
import { CONTROLLER_DECISIONS, resolveFenceposts } from '../src/controllers/index.ts'
import { daemonBounds } from '../src/objects/index.ts'
import type { Defect } from '../src/trial/scenario/registry.ts'
import { PLANTED_IN_NODES } from './kubelet/planted.ts'
import { planted } from './plant.ts'
import { PLANTED_IN_SETTINGS } from './planted-settings.ts'

export const PLANTED: readonly Defect[] = [
  planted(
    'edge-keeps-leaving-pods',
    'an edge goes on sending requests to pods that are leaving',
    'routes',
    'rollout-with-prestop-loses-no-request',
    { edge: { takesEndpoint: () => true } },
  ),
  planted(
    'edge-ignores-health',
    'an edge sends requests to all pods, whatever its health checks say',
    'routes',
    'edges-spare-failed-pods',
    { edge: { openTargets: (all) => all } },
  ),
  planted(
    'kept-conflict',
    'the first entry in conflict stays, only what follows it is cut',
    'etcd',
    'raft-log-matching',
    {
      raft: { cutsLogFrom: (firstConflict) => (firstConflict === 0 ? 0 : firstConflict + 1) },
    },
  ),
  planted('idle-leaders', 'no leader but the first commits anything', 'etcd-clients', 'etcd-writes-commit', {
    raft: { commitsByCounting: (_entryTerm, leaderTerm) => leaderTerm === 1 },
  }),
  planted('no-commits', 'no leader of etcd commits anything', 'calm-rollout', 'nodes-get-ready', {
    raft: { commitsByCounting: () => false },
  }),
  planted(
    'uncounted-leaders',
    'a leader does not count itself among those who hold an entry',
    'rollout',
    'nodes-get-ready',
    {
      raft: { ownMatch: () => 0 },
    },
  ),
  planted('no-reads', 'no leader of etcd takes up a read', 'calm-rollout', 'applied-objects-exist', {
    raft: { servesReads: () => false },
  }),
  planted(
    'unheard-leaders',
    'a leader without any contact leads on',
    'quiet-core',
    'eventually-stable-reconciliation',
    {
      raft: { leadsUnheard: () => true },
    },
  ),
  planted('late-renewals', 'a lease is renewed while it ends', 'etcd-leases', 'etcd-lease-outlives-renewals', {
    etcd: { expiredLeaseMayBeRenewed: () => true },
  }),
  planted('generous-lessor', 'a renewal gives a lease hours', 'etcd-leases', 'etcd-nothing-outlives-its-lease', {
    etcd: { renewedUntil: (now, ttlMicros) => now + 1_000 * ttlMicros },
  }),
  planted('any-list', 'a later list may be of any version', 'control-plane', 'informer-never-goes-back', {
    client: { relistVersion: () => '0' },
  }),
  planted('refused-lists', 'the first list of an informer is refused', 'rollout', 'workloads-reach-their-size', {
    client: { firstListVersion: () => 'newest' as '' },
  }),
  planted('idle-replicasets', 'ReplicaSets make no pods', 'calm-rollout', 'workloads-reach-their-size', {
    controllers: { replicaSetMayAct: () => false },
  }),
  planted('idle-daemonsets', 'DaemonSets make no pods', 'daemonsets', 'daemonset-on-every-node', {
    controllers: { daemonSetMayAct: () => false },
  }),
  planted('surging-daemonsets', 'every DaemonSet may surge', 'daemonsets', 'daemonset-one-pod-a-node', {
    controllers: { daemonSetBounds: (_set, nodes) => ({ surge: nodes, unavailable: 0 }) },
  }),
  planted(
    'hasty-daemon-updates',
    'the update of a DaemonSet may take away one pod more',
    'daemonsets',
    'daemonset-unavailability-bound',
    {
      controllers: {
        daemonSetBounds(set, nodes) {
          const { surge, unavailable } = daemonBounds(set, nodes)
          return { surge, unavailable: unavailable + 1 }
        },
      },
    },
  ),
  planted('greedy-claims', 'a claim may take a volume that another has', 'volumes', 'claims-and-volumes-in-pairs', {
    controllers: {
      volumeOnOffer: (volume) => ({
        ...volume,
        spec: { ...volume.spec, claimRef: undefined },
        status: { phase: 'Available' },
      }),
    },
  }),
  planted('patient-disks', 'no disk is attached to any node', 'volumes', 'pods-with-claims-start', {
    controllers: { attachMustWait: () => true },
  }),
  planted('hasty-jobs', 'Jobs do not wait for the pods that they asked for', 'jobs', 'job-never-too-many-pods', {
    controllers: { jobMayAct: () => true },
  }),
  planted('jostling-runs', 'CronJobs forbid nothing', 'cronjobs', 'cronjob-forbid-runs-alone', {
    controllers: { cronJobMayRunBeside: () => true },
  }),
  planted('boundless-autoscaler', 'an autoscaler ignores its bounds', 'autoscaling', 'autoscaler-within-bounds', {
    controllers: {
      autoscalerLimit: (spec, memory, replicas, proposed, now) => ({
        ...CONTROLLER_DECISIONS.autoscalerLimit(spec, memory, replicas, proposed, now),
        replicas: proposed * 4,
      }),
    },
  }),
  planted('hasty-autoscaler', 'an autoscaler forgets what it proposed', 'autoscaling', 'autoscaler-does-not-flap', {
    controllers: {
      autoscalerLimit: (spec, _memory, replicas, proposed, now) =>
        CONTROLLER_DECISIONS.autoscalerLimit(spec, { proposed: [], added: [], removed: [] }, replicas, proposed, now),
    },
  }),
  planted(
    'impatient-statefulsets',
    'StatefulSets do not wait for pods that are not ready',
    'statefulsets',
    'statefulset-starts-and-stops-in-order',
    { controllers: { statefulSetWaits: () => false } },
  ),
  planted('blind-update', 'an update replaces whatever is there', 'stale-reads', 'no-lost-update', {
    apiServer: { updateGuard: () => undefined },
  }),
  planted('restless-binding', 'a binding without an answer is tried anew, and takes', 'crowded', 'pod-bound-once', {
    scheduler: { afterUnknownBinding: () => 'forget' },
    apiServer: { mayRebind: () => true },
  }),
  planted(
    'careless-preemption',
    'a preemption does not weigh disruption budgets',
    'priorities',
    'preemption-spares-budgets',
    { scheduler: { weighsViolations: () => 0 } },
  ),
  planted(
    'generous-skew',
    'pods may be spread less evenly than their rule says',
    'spread-rules',
    'spread-holds-at-binding',
    {
      scheduler: { allowedSkew: (maxSkew) => maxSkew + 2 },
    },
  ),
  planted('too-much-surge', 'a rollout may surge by one pod more', 'calm-rollout', 'deployment-surge-bound', {
    controllers: {
      deploymentFenceposts(deployment) {
        const { maxSurge, maxUnavailable } = resolveFenceposts(deployment)
        return { maxSurge: maxSurge + 1, maxUnavailable }
      },
    },
  }),
  planted(
    'too-few-available',
    'a rollout may take away one pod more',
    'calm-rollout',
    'deployment-unavailability-bound',
    {
      controllers: {
        deploymentFenceposts(deployment) {
          const { maxSurge, maxUnavailable } = resolveFenceposts(deployment)
          return { maxSurge, maxUnavailable: maxUnavailable + 1 }
        },
      },
    },
  ),
  planted('weightless-pods', 'bound pods take up no room', 'crowded', 'node-not-overcommitted', {
    scheduler: { countsPod: () => false },
  }),
  planted('hasty-term', 'TERM does not wait for the preStop hook', 'termination', 'kubelet-term-after-prestop', {
    kubelet: { hookTimeoutSeconds: () => 0 },
  }),
  planted('stingy-budget', 'no eviction is ever allowed', 'node-loss', 'check-drain-ends', {
    apiServer: {
      takeFromBudget: () => ({ verdict: 'refused', cause: 'planted', retryAfterSeconds: 10 }),
    },
  }),
  planted('blind-charge', 'an API server writes over what others charged to a quota', 'quotas', 'quota-not-exceeded', {
    apiServer: { quotaGuard: () => undefined },
  }),
  planted(
    'hasty-definition',
    'a CustomResourceDefinition is removed before its objects',
    'custom-kinds',
    'definitions-go-after-their-objects',
    { apiServer: { emptiesDefinition: () => false } },
  ),
  planted(
    'hasty-answers',
    'an API server says "nothing to do" from its cache, however old',
    'everyday',
    'steps-take-effect',
    { apiServer: { repeatsLive: () => false } },
  ),
  planted('absent-endpoints', 'no pod ever is a ready endpoint', 'everyday', 'ready-pods-are-endpoints', {
    controllers: { endpointIsReady: () => false },
  }),
  planted('favourite-endpoint', 'kube-proxy programs one endpoint only', 'busy-clients', 'every-endpoint-serves', {
    proxy: { usableEndpoints: (reached) => reached.slice(0, 1) },
  }),
  planted('no-backends', 'kube-proxy programs no endpoint', 'everyday', 'steady-service-answers', {
    proxy: { usableEndpoints: () => [] },
  }),
  planted('stuck-phase', 'the phase of a pod stays as it was', 'everyday', 'pod-status-matches-its-node', {
    kubelet: { storedPhase: (_computed, previous) => previous },
  }),
  planted('lasting-conditions', 'the first conditions of a pod stay', 'everyday', 'ready-pods-serve', {
    kubelet: { storedConditions: (_phase, computed, previous) => previous ?? computed },
  }),
  planted(
    'old-snapshot',
    'changes of nodes do not reach the scheduling cycle',
    'everyday',
    'pod-is-placed-where-it-may',
    {
      scheduler: { nextGeneration: (nodeGeneration) => nodeGeneration },
    },
  ),
  planted(
    'hasty-readiness',
    'a pod is Ready whatever its containers are',
    'everyday',
    'ready-pod-has-ready-containers',
    {
      kubelet: {
        storedConditions: (_phase, computed) =>
          computed.map((condition) => (condition.type === 'Ready' ? { ...condition, status: 'True' } : condition)),
      },
    },
  ),
  planted(
    'tireless-restarts',
    'containers that crash are restarted at once',
    'termination',
    'crashed-containers-back-off',
    {
      kubelet: { crashBackOffMicros: () => 0 },
    },
  ),
  planted('pessimistic-phase', 'no pod ever succeeds', 'jobs', 'pod-phase-follows-exit-codes', {
    kubelet: { storedPhase: (computed) => (computed === 'Succeeded' ? 'Failed' : computed) },
  }),
  planted('lazy-collector', 'no absence concerns any dependent', 'everyday', 'dependents-go-with-their-owners', {
    controllers: { gcAbsenceConcerns: () => false },
  }),
  planted('forgetful-proxy', 'kube-proxy knows no session affinity', 'everyday', 'clients-stay-with-their-endpoint', {
    proxy: { stickySeconds: () => 0 },
  }),
  planted('lasting-guests', 'every pod tolerates every taint', 'everyday', 'pods-leave-tainted-nodes', {
    controllers: { taintPatience: () => 'forever' },
  }),
  planted('restless-deployments', 'a paused rollout goes on', 'everyday', 'paused-deployments-make-no-sets', {
    controllers: { deploymentIsPaused: () => false },
  }),
  planted('lasting-jobs', 'a finished Job stays for years', 'jobs', 'finished-jobs-go-in-time', {
    controllers: { jobExpiresAt: (end) => 2 * end },
  }),
  planted('hopeless-restarts', 'a container that crashed waits for days', 'termination', 'ended-containers-run-again', {
    kubelet: { crashBackOffMicros: () => 1e12 },
  }),
  planted('clinging-disks', 'no disk is ever detached', 'scratch-volumes', 'unused-disks-are-detached', {
    controllers: { mayDetach: () => false },
  }),
  ...PLANTED_IN_NODES,
  planted(
    'shutdown-all-at-once',
    'a node that shuts down stops all pods together, whatever their priority',
    'leaving-nodes',
    'shutdown-ends-pods-in-order',
    { kubelet: { shutdownPeriodOf: () => 0 } },
  ),
  planted('open-egress', 'no node enforces NetworkPolicies for egress', 'neighbours', 'policies-hold-on-both-ends', {
    policies: { enforces: (type) => type !== 'Egress' },
  }),
  planted('open-ingress', 'no node enforces NetworkPolicies for ingress', 'neighbours', 'policies-hold-on-both-ends', {
    policies: { enforces: (type) => type !== 'Ingress' },
  }),
  planted('far-endpoints', 'kube-proxy ignores the hints of endpoints', 'neighbours', 'traffic-stays-in-its-zone', {
    proxy: { nearEndpoints: (all) => all },
  }),
  planted(
    'pending-again',
    'a kubelet reports every other status of a running pod as Pending',
    'midway',
    'pod-status-moves-forward',
    {
      kubelet: {
        storedPhase: (computed, previous) => (computed === 'Running' && previous === 'Running' ? 'Pending' : computed),
      },
    },
  ),
  planted('restless-statuses', 'every status of a budget differs from the last', 'midway', 'no-component-spins', {
    controllers: {
      budgetStatus(budget, ...others) {
        const computed = CONTROLLER_DECISIONS.budgetStatus(budget, ...others)
        return { ...computed, status: { ...computed.status, expectedPods: (budget.status?.expectedPods ?? 0) + 1 } }
      },
    },
  }),
  ...PLANTED_IN_SETTINGS,
]
