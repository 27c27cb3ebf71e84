/** Invented bugs in which the components misread an object: they ignore one of its settings, or see one that it lacks. */
import type { HorizontalPodAutoscaler, Pod, ReplicaSet } from '../src/objects/index.ts'
import type { Defect } from '../src/trial/scenario/registry.ts'
import { ignoring, misreading } from './ignoring.ts'
import { planted } from './plant.ts'

export const PLANTED_IN_SETTINGS: readonly Defect[] = [
  planted(
    'no-environment',
    'kubelets read no env',
    'midway',
    'containers-are-as-specified',
    ignoring(['Pod'], 'spec.containers.env'),
  ),
  planted('no-hooks', 'kubelets read no hooks', 'midway', 'hooks-run', ignoring(['Pod'], 'spec.containers.lifecycle')),
  planted(
    'no-probes',
    'kubelets read no readiness probes',
    'midway',
    'containers-are-probed',
    ignoring(['Pod'], 'spec.containers.readinessProbe'),
  ),
  planted(
    'poor-templates',
    'controllers read no env in the templates of Deployments',
    'midway',
    'templates-are-followed',
    ignoring(['Deployment'], 'spec.template.spec.containers.env'),
  ),
  planted(
    'careless-updates',
    'controllers write volumes back without their labels',
    'midway',
    'applied-settings-stay',
    ignoring(['PersistentVolume'], 'metadata.labels'),
  ),
  planted(
    'no-patience',
    'controllers read no minReadySeconds',
    'midway',
    'available-pods-have-proven-themselves',
    ignoring(['ReplicaSet'], 'spec.minReadySeconds'),
  ),
  planted(
    'endless-history',
    'controllers read no revisionHistoryLimit',
    'midway',
    'old-replicasets-go',
    ignoring(['Deployment'], 'spec.revisionHistoryLimit'),
  ),
  planted(
    'blind-budgets',
    'controllers read no maxUnavailable of budgets',
    'midway',
    'statuses-are-true',
    ignoring(['PodDisruptionBudget'], 'spec.maxUnavailable'),
  ),
  planted(
    'deaf-kubelets',
    'kubelets and controllers do not see that a pod is deleted',
    'midway',
    'work-goes-on',
    ignoring(['Pod'], 'metadata.deletionTimestamp'),
  ),
  planted(
    'endless-pods',
    'kubelets read no deadline of a pod',
    'midway',
    'pods-end-in-time',
    ignoring(['Pod'], 'spec.activeDeadlineSeconds'),
  ),
  planted(
    'hasty-foreground',
    'the garbage collector reads no blockOwnerDeletion',
    'midway',
    'deletions-follow-their-policy',
    ignoring(['Pod'], 'metadata.ownerReferences.blockOwnerDeletion'),
  ),
  planted(
    'overlapping-versions',
    'controllers read no strategy of Deployments',
    'midway',
    'recreate-runs-one-version',
    ignoring(['Deployment'], 'spec.strategy'),
  ),
  planted(
    'tireless-jobs',
    'controllers read no backoffLimit',
    'midway',
    'jobs-keep-their-limits',
    ignoring(['Job'], 'spec.backoffLimit'),
  ),
  planted(
    'unconditional-endpoints',
    'kube-proxy reads no conditions of endpoints',
    'termination',
    'no-packet-to-unready-pod',
    ignoring(['EndpointSlice'], 'endpoints.conditions'),
  ),
  planted(
    'invented-deadlines',
    'kubelets give every pod a deadline',
    'midway',
    'containers-stop-for-a-reason',
    misreading<Pod>(['Pod'], (pod) => ({ ...pod, spec: { ...pod.spec, activeDeadlineSeconds: 15 } })),
  ),
  planted(
    'invented-deletions',
    'kubelets take every pod that has an address for one that is being deleted',
    'midway',
    'kubelets-keep-to-their-pods',
    misreading<Pod>(['Pod'], (pod) => {
      const { metadata, status } = pod
      if (status?.podIP === undefined) return pod
      return { ...pod, metadata: { ...metadata, deletionTimestamp: metadata.creationTimestamp } }
    }),
  ),
  planted(
    'restless-replicasets',
    'a ReplicaSet whose pods are all ready seems to have one too many',
    'midway',
    'healthy-pods-stay',
    misreading<ReplicaSet>(['ReplicaSet'], (set) => {
      const { replicas = 1 } = set.spec
      return replicas > 0 && set.status?.readyReplicas === replicas
        ? { ...set, spec: { ...set.spec, replicas: replicas - 1 } }
        : set
    }),
  ),
  planted(
    'lawless-jobs',
    'controllers read no podFailurePolicy',
    'midway',
    'jobs-follow-their-policies',
    ignoring(['Job'], 'spec.podFailurePolicy'),
  ),
  planted(
    'sleepless-cronjobs',
    'controllers read no suspend of CronJobs',
    'cronjobs',
    'cronjobs-follow-their-settings',
    ignoring(['CronJob'], 'spec.suspend'),
  ),
  planted(
    'diskless-statefulsets',
    'controllers read no volumeClaimTemplates',
    'midway',
    'statefulsets-follow-their-settings',
    ignoring(['StatefulSet'], 'spec.volumeClaimTemplates'),
  ),
  planted(
    'patient-rollouts',
    'controllers read no progressDeadlineSeconds',
    'storms',
    'stalled-rollouts-are-reported',
    ignoring(['Deployment'], 'spec.progressDeadlineSeconds'),
  ),
  planted(
    'unbridled-autoscaler',
    'autoscalers read no behavior',
    'autoscaler-policies',
    'autoscaler-keeps-its-pace',
    ignoring(['HorizontalPodAutoscaler'], 'spec.behavior'),
  ),
  planted(
    'eager-disks',
    'components read no volumeBindingMode',
    'midway',
    'disks-wait-for-their-pod',
    ignoring(['StorageClass'], 'volumeBindingMode'),
  ),
  planted(
    'shy-services',
    'controllers read no publishNotReadyAddresses',
    'storms',
    'unready-pods-are-published',
    ignoring(['Service'], 'spec.publishNotReadyAddresses'),
  ),
  planted(
    'generous-autoscaler',
    'autoscalers take 5 % for every target of utilization',
    'autoscaler-policies',
    'autoscaler-follows-its-metric',
    misreading<HorizontalPodAutoscaler>(['HorizontalPodAutoscaler'], (autoscaler) => {
      const target = { type: 'Utilization', averageUtilization: 5 } as const
      const metrics = autoscaler.spec.metrics?.map((one) =>
        one.resource ? { ...one, resource: { ...one.resource, target } } : one,
      )
      return { ...autoscaler, spec: { ...autoscaler.spec, metrics } }
    }),
  ),
]
