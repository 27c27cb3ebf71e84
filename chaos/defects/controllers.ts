/** Historical bugs of controllers, each as the decision that it replaced. */
import type { Defect } from '../../src/trial/scenario/registry.ts'

export const CONTROLLER_DEFECTS: readonly Defect[] = [
  {
    id: 'rs-no-expectations',
    title: 'A ReplicaSet acts again on a cache that has not seen its own writes',
    subsystem: 'controllers',
    sources: [
      'ray-project/kuberay#715',
      'ray-project/kuberay#704',
      'kubernetes/kubernetes#41675',
      'kubernetes/kubernetes#22134',
    ],
    decisions: { controllers: { replicaSetMayAct: () => true } },
    suite: 'rollout',
    caughtBy: ['replicaset-never-too-many-pods'],
  },
  {
    id: 'deployment-surge-recounts-on-stale-rs',
    title: 'A rollout step computed from stale replica sets scales an old one up again',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#21810', 'kubernetes/kubernetes#22512'],
    decisions: {
      controllers: {
        deploymentIsScalingEvent: (deployment, sets, fenceposts) => {
          let sum = 0
          for (const set of sets) sum += set.spec.replicas ?? 1
          const active = sets.filter((set) => (set.spec.replicas ?? 1) > 0)
          return active.length > 1 && sum !== (deployment.spec.replicas ?? 1) + fenceposts.maxSurge
        },
        deploymentResizeRequest: (resized) => ({
          verb: 'patch',
          resource: 'replicasets',
          namespace: resized.metadata.namespace,
          name: resized.metadata.name,
          patch: { metadata: { annotations: resized.metadata.annotations }, spec: { replicas: resized.spec.replicas } },
        }),
      },
    },
    suite: 'rollout',
    caughtBy: ['eventually-stable-reconciliation', 'deployment-surge-bound'],
  },
  {
    id: 'endpointslice-duplicates-on-stale-cache',
    title: 'The EndpointSlice controller syncs before its own create is visible',
    subsystem: 'controllers',
    sources: [
      'kubernetes/kubernetes#93374',
      'kubernetes/kubernetes#92928',
      'kubernetes/kubernetes PR 99345',
      'kubernetes/kubernetes PR 100042',
    ],
    decisions: { controllers: { endpointSliceMustWait: () => false } },
    suite: 'services',
    caughtBy: ['endpoint-in-one-slice'],
  },
  {
    id: 'endpointslice-keeps-terminating-pods',
    title: 'A terminating pod stays a ready endpoint in its EndpointSlice',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes PR 89056'],
    decisions: { controllers: { endpointIsReady: (serving) => serving } },
    suite: 'calm-rollout',
    caughtBy: ['endpoints-only-ready-pods'],
  },
  {
    id: 'nodelifecycle-mass-eviction',
    title: 'The node controller loses contact with all nodes and evicts every pod',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#24200', 'kubernetes/kubernetes#24597', 'kubernetes/kubernetes#28832'],
    decisions: { controllers: { zoneState: () => 'Normal' } },
    suite: 'node-loss',
    caughtBy: ['no-eviction-when-all-nodes-are-silent'],
  },
  {
    id: 'nodelifecycle-notready-lost-on-restart',
    title: 'Pods on a dead node stay Ready if the controller dies in mid-transition',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#50067', 'kubernetes/kubernetes#135205'],
    decisions: { controllers: { marksPodsNotReady: (transition) => transition } },
    suite: 'node-loss',
    caughtBy: ['pods-of-silent-nodes-are-not-ready'],
  },
  {
    id: 'pdb-recompute-overwrites-eviction',
    title: 'The disruption controller overwrites the budget that an eviction has used with one that it computed before',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#82149', 'kubernetes/kubernetes PR 36196', 'kubernetes/kubernetes#105326'],
    decisions: { controllers: { budgetAfterConflict: (computed) => computed } },
    suite: 'evictions',
    caughtBy: ['disruption-budget-holds'],
  },
  {
    id: 'ds-failed-pod-hot-loop',
    title: 'A DaemonSet replaces a pod that its node rejects without ever waiting',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#65240', 'kubernetes/kubernetes PR 65309', 'kubernetes/kubernetes#30628'],
    decisions: { controllers: { daemonSetReplacesFailed: () => true } },
    suite: 'rejected-daemons',
    caughtBy: ['daemonset-failed-pods-back-off'],
  },
  {
    id: 'ds-misscheduled-stays',
    title: 'A DaemonSet reports a pod as out of place long after its node has lost the taint',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#132459', 'kubernetes/kubernetes PR 132477'],
    decisions: {
      controllers: { daemonSetMindsNode: ({ runs, stays, hasPod }) => (hasPod ? !stays : runs) },
    },
    suite: 'silent-daemons',
    caughtBy: ['eventually-stable-reconciliation'],
  },
  {
    id: 'sts-duplicate-after-forced-delete',
    title: 'The pods of a silent node are deleted by force, and a StatefulSet starts others beside them',
    subsystem: 'controllers',
    sources: ['kubernetes/community PR 124', 'kubernetes/kubernetes#34160', 'kubernetes/kubernetes#54368'],
    decisions: { controllers: { evictionGraceSeconds: () => 0 } },
    suite: 'silent-databases',
    caughtBy: ['statefulset-one-pod-an-identity'],
  },
  {
    id: 'sts-forgets-partition',
    title:
      'A StatefulSet takes an update for complete while a pod is missing, and makes the kept pods anew from the new version',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#119685', 'kubernetes/kubernetes#119684', 'kubernetes/kubernetes PR 120731'],
    decisions: {
      controllers: {
        statefulSetHasRolledOut: ({ replicas, readyReplicas, updatedReplicas }) =>
          readyReplicas === replicas && updatedReplicas === replicas,
      },
    },
    suite: 'partitioned-statefulsets',
    caughtBy: ['statefulset-partition-is-kept'],
  },
  {
    id: 'sts-broken-pods-fill-the-budget',
    title: 'Pods of a StatefulSet that never worked use up maxUnavailable, so a corrected version never comes',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#137409', 'kubernetes/kubernetes PR 137904'],
    decisions: { controllers: { statefulSetReplacesBroken: () => false } },
    suite: 'mended-statefulsets',
    caughtBy: ['statefulset-replaces-broken-pods'],
  },
  {
    id: 'gc-virtual-owner-wrong-namespace',
    title: 'The garbage collector looks for an owner that it has not seen in the namespace of the dependent',
    subsystem: 'controllers',
    sources: [
      'kubernetes/kubernetes#54940',
      'kubernetes/kubernetes#65200',
      'kubernetes/kubernetes#88097',
      'kubernetes/kubernetes PR 92743',
    ],
    decisions: {
      controllers: {
        gcOwnerCoordinates: ({ apiVersion, kind, name }, namespace) => ({ apiVersion, kind, namespace, name }),
        gcAbsenceKey: (uid) => uid,
        gcAbsenceConcerns: () => true,
      },
    },
    suite: 'control-plane',
    caughtBy: ['owned-objects-are-not-collected'],
  },
  {
    id: 'hpa-scales-down-on-missing-metric',
    title: 'An autoscaler lowers its workload by the metrics that are left while another cannot be read',
    subsystem: 'controllers',
    sources: ['kubernetes/kubernetes#99394', 'kubernetes/kubernetes#105187'],
    decisions: { controllers: { autoscalerTrusts: () => true } },
    suite: 'autoscaling',
    caughtBy: ['autoscaler-waits-for-metrics'],
  },
]
