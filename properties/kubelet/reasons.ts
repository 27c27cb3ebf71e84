/** A kubelet stops a container only for a documented reason, and gives a deleted pod the time that the API has promised. */
import { namesOf } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, type Micros, SECOND } from '../../src/kernel/index.ts'
import {
  isConditionTrue,
  isMirrorPod,
  isPodTerminal,
  nodeAffinityMatches,
  type Pod,
  parseTime,
  sameValue,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, onFact, seconds } from '../define.ts'
import { storedPod } from './as-specified.ts'

/** Facts after which the containers of a pod may be stopped. */
const ENDS_OF_PODS = [
  'pod-evicted-for-memory',
  'pod-evicted-for-disk',
  'pod-evicted-for-pids',
  'pod-above-storage-limit',
  'sandbox-stopped',
  'container-unknown',
] as const
/** Times in a status are whole seconds. */
const ROUNDING_MICROS: Micros = 1_100_000

/** The earliest time at which the pod may be past its deadline. Its kubelet may not have written when it started. */
function deadlineOf({ metadata, spec, status }: Pod): Micros {
  const start = status?.startTime ?? metadata.creationTimestamp
  if (spec.activeDeadlineSeconds === undefined || start === undefined) return Number.POSITIVE_INFINITY
  return parseTime(start) - EPOCH_UNIX_MICROS + spec.activeDeadlineSeconds * SECOND
}

export const containersStopForAReason: PropertyDefinition = {
  id: 'containers-stop-for-a-reason',
  mode: 'always',
  claim:
    'a kubelet stops a container only if its pod ends or changes, a probe or hook has failed, or its node shuts down or no longer suits it',
  except: 'for sidecars, static pods, and after clocks were wrong',
  source: 'documentation "Pod Lifecycle"; kubernetes pkg/kubelet/kuberuntime (computePodActions), v1.33',
  trigger: 'a container was stopped',
  catches: ['planted-invented-deadlines'],
  monitor(cluster, report) {
    const { truth, calm } = cluster
    /** The things that have given a kubelet a reason: uids of pods, ids of containers, names of nodes, and `node uid` pairs. */
    const excused = new Set<string>()
    for (const type of ENDS_OF_PODS) onFact(cluster, type, ({ podUid }) => void excused.add(podUid))
    onFact(cluster, 'shutdown-started', ({ node }) => void excused.add(node))
    onFact(cluster, 'probe-result', ({ containerId, kind, result }) => {
      if (kind !== 'readiness' && result === 'failure') excused.add(containerId)
    })
    onFact(cluster, 'poststart-ended', ({ containerId, outcome }) => {
      if (outcome !== 'ok') excused.add(containerId)
    })
    onFact(cluster, 'container-exited', (fact) => {
      const rules = storedPod(cluster, fact)?.spec.containers.some((one) => one.restartPolicyRules !== undefined)
      if (rules === true) excused.add(fact.podUid)
    })
    truth.onChange('pods', ({ previous, current }) => {
      if (previous === undefined || current === undefined || previous.spec === current.spec) return
      if (!sameValue(previous.spec.containers, current.spec.containers)) excused.add(current.metadata.uid ?? '')
    })
    // A kubelet that starts admits its pods again, and rejects those that the node no longer suits.
    truth.onChange('nodes', ({ key: name, previous, current }) => {
      if (previous === undefined) return
      if (current === undefined || current.spec.taints?.some(({ effect }) => effect === 'NoExecute') === true)
        excused.add(name)
      const { labels = {} } = current?.metadata ?? {}
      if (sameValue(previous.metadata.labels, labels)) return
      for (const { metadata, spec } of truth.list('pods'))
        if (!nodeAffinityMatches(spec, { name, labels })) excused.add(`${name} ${metadata.uid}`)
    })
    onFact(cluster, 'stop-started', (fact, at) => {
      report.reached()
      const pod = storedPod(cluster, fact)
      if (pod === undefined || pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod)) return
      if (fact.init || calm.wereClocksSet || at + ROUNDING_MICROS >= deadlineOf(pod)) return
      if ([fact.podUid, fact.containerId, fact.node, `${fact.node} ${fact.podUid}`].some((name) => excused.has(name)))
        return
      report.fail({
        subject: fact.podKey,
        shape: fact.reason,
        about: [fact.node],
        message: `${fact.node} stops ${fact.podKey}/${fact.container}, although its pod is to run and nothing has failed`,
      })
    })
    return {}
  },
}

/** A container gets 2 s beyond its grace period, and the news of a deletion takes a moment. */
const LATE_MICROS: Micros = 6 * SECOND
/** The kubelet looks at deadlines when it syncs a pod. */
const DEADLINE_LATE_MICROS: Micros = 100 * SECOND

export const podsEndInTime: PropertyDefinition = {
  id: 'pods-end-in-time',
  mode: 'always',
  claim:
    'the containers of a deleted pod get its grace period and no more, and a pod fails after its activeDeadlineSeconds',
  except:
    'for pods that their node has begun to stop before, on nodes that are not Ready, and while the cluster is disturbed',
  source: 'documentation "Pod Lifecycle", "Termination of Pods"; API reference, deletionTimestamp',
  trigger: 'a pod with running containers was deleted',
  catches: ['planted-endless-pods'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    /** A pod may also be bound to a Node that a client has made up, and that no machine stands behind. */
    const machines = new Set(namesOf(cluster.topology).nodes)
    /** By uid of the pod: the earliest moment for KILL. */
    const killableAt = new Map<string, Micros>()
    /** Containers that were being stopped before their pod was deleted, and pods that their node ends. */
    const begun = new Set<string>()
    /** Pods with a deadline, and when each is judged. */
    const overdue = new Map<Pod, Micros>()
    const running = ({ metadata, spec }: Pod) =>
      cluster
        .runtimeOn(spec.nodeName ?? '')
        ?.containerRecords()
        .find(({ podUid, state, id }) => podUid === metadata.uid && state === 'running' && !begun.has(id))
    const expectEnd = (key: string, pod: Pod, micros: Micros, shape: string, after: string) => {
      const since = kernel.now
      afterwards(cluster, micros, () => {
        const record = calm.disturbedSince(since) || begun.has(pod.metadata.uid ?? '') ? undefined : running(pod)
        // A node that was cut off for long needs minutes to connect again.
        const node = truth.get('nodes', pod.spec.nodeName ?? '')
        if (record === undefined || !isConditionTrue(node?.status?.conditions, 'Ready')) return
        report.fail({ subject: key, shape, message: `${key}/${record.name} still runs, ${after}` })
      })
    }
    truth.onChange('pods', ({ key, previous, current }) => {
      const pod = current ?? (previous as Pod)
      if (!machines.has(pod.spec.nodeName ?? '') || isMirrorPod(pod)) return
      const { uid = '', deletionGracePeriodSeconds: grace } = pod.metadata
      if (current === undefined) {
        killableAt.set(uid, Math.min(kernel.now, killableAt.get(uid) ?? kernel.now))
        return
      }
      if (deadlineOf(pod) < (previous === undefined ? Number.POSITIVE_INFINITY : deadlineOf(previous))) {
        const micros = Math.max(0, deadlineOf(pod) - kernel.now) + DEADLINE_LATE_MICROS
        const stopping = (pod.spec.terminationGracePeriodSeconds ?? 0) * SECOND
        overdue.set(pod, kernel.now + micros + stopping)
        expectEnd(key, pod, micros + stopping, 'past-deadline', 'long after its activeDeadlineSeconds')
      }
      if (grace === undefined || grace === previous?.metadata.deletionGracePeriodSeconds) return
      report.reached()
      killableAt.set(uid, Math.min(kernel.now + grace * SECOND, killableAt.get(uid) ?? Number.POSITIVE_INFINITY))
      // A grace period of 0 removes the pod, and leaves its containers the time in its spec.
      if (grace === 0) return
      const after = `${seconds(grace * SECOND + LATE_MICROS)} after its pod was deleted with a grace period of ${grace} s`
      expectEnd(key, pod, grace * SECOND + LATE_MICROS, 'too-late', after)
    })
    onFact(cluster, 'termination-started', ({ podUid }) => {
      if (!killableAt.has(podUid)) begun.add(podUid)
    })
    onFact(cluster, 'stop-started', ({ containerId, reason }) => {
      if (reason !== 'termination') begun.add(containerId)
    })
    onFact(cluster, 'kill-sent', ({ podKey, podUid, container, containerId }, at) => {
      const early = (killableAt.get(podUid) ?? at) - at
      if (early <= ROUNDING_MICROS || begun.has(podUid) || begun.has(containerId) || calm.disturbedSince(at)) return
      const message = `${podKey}/${container} gets KILL ${seconds(early)} before the grace period of its deletion ends`
      report.fail({ subject: podKey, shape: 'too-early', message })
    })
    return {
      isWaiting: (limit) =>
        [...overdue].some(([pod, at]) => at > kernel.now && at <= limit && running(pod) !== undefined),
    }
  },
}
