/** The stored status of a pod matches the containers on its node. */
import type { Cluster } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, type Micros } from '../../src/kernel/index.ts'
import type { ContainerRecord, ContainerRuntime } from '../../src/kubelet/index.ts'
import {
  type Container,
  isPodReady,
  isPodTerminal,
  isSidecar,
  keyOf,
  type Pod,
  parseTime,
  uidOnNode,
} from '../../src/objects/index.ts'
import type { Monitor, PropertyDefinition, Reporter } from '../../src/trial/scenario/registry.ts'
import { etcdCanServe } from '../etcd/serving.ts'

/** After a loss of contact a kubelet writes its statuses within a few periods of its sync loop. */
const PATIENCE_MICROS: Micros = 60_000_000

interface Lie {
  readonly shape: string
  readonly text: string
}

/** Checks the pods on the nodes at the end of a trial: as soon as nothing is wrong, or after a minute. */
function judgePods(
  cluster: Cluster,
  report: Reporter,
  lieOf: (pod: Pod, runtime: ContainerRuntime) => Lie | undefined,
): Monitor {
  let quietAt = 0
  /** In a cluster that never comes to rest, the trial may end in the first moments of a pod. */
  const isNew = ({ metadata: { creationTimestamp } }: Pod) => {
    const madeAt = creationTimestamp === undefined ? 0 : parseTime(creationTimestamp) - EPOCH_UNIX_MICROS
    return madeAt > quietAt + PATIENCE_MICROS && cluster.kernel.now - madeAt < PATIENCE_MICROS
  }
  function* lies(): Generator<Lie & { readonly key: string; readonly node: string }> {
    const runtimes = new Map<string, ContainerRuntime | undefined>()
    for (const pod of cluster.truth.list('pods')) {
      const { nodeName: node } = pod.spec
      if (node === undefined || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) continue
      if (isNew(pod)) continue
      if (!runtimes.has(node)) runtimes.set(node, cluster.runtimeOn(node))
      const runtime = runtimes.get(node)
      const lie = runtime && lieOf(pod, runtime)
      if (lie !== undefined) yield { ...lie, node, key: keyOf(pod) }
    }
  }
  return {
    onQuiet() {
      quietAt = cluster.kernel.now
    },
    isWaiting: () => cluster.kernel.now - quietAt < PATIENCE_MICROS && lies().next().done !== true,
    onEnd() {
      const [lie] = lies()
      if (lie === undefined || !etcdCanServe(cluster)) return
      const { key, node, shape, text } = lie
      const message = `at the end of the quiet phase ${key} on ${node}: ${text}`
      report.fail({ subject: key, shape, about: [node], message })
    },
  }
}

export const statusIsTrue: PropertyDefinition = {
  id: 'pod-status-matches-its-node',
  mode: 'always',
  claim: 'after all faults have healed, the status of each pod matches its containers on the node',
  source:
    'documentation "Pod Lifecycle", "Container states"; kubernetes pkg/kubelet/kubelet_pods.go generateAPIPodStatus',
  trigger: 'a pod ran on a node at the end',
  catches: ['planted-stuck-phase'],
  monitor: (cluster, report) =>
    judgePods(cluster, report, (pod, runtime) => {
      report.reached()
      return statusLie(pod, runtime)
    }),
}

export const readinessIsTrue: PropertyDefinition = {
  id: 'ready-pods-serve',
  mode: 'always',
  claim: 'after all faults have healed, a pod is Ready exactly if its HTTP readiness probes succeed',
  source: 'documentation "Liveness, Readiness, and Startup Probes"',
  trigger: 'a pod with HTTP readiness probes ran on a node at the end',
  catches: ['planted-lasting-conditions'],
  monitor: (cluster, report) =>
    judgePods(cluster, report, (pod, runtime) => {
      const ports = pod.spec.containers.map(probedPort)
      const { podIP } = pod.status ?? {}
      if (podIP === undefined || ports.includes(undefined) || pod.spec.readinessGates !== undefined) return undefined
      report.reached()
      // After a reboot another pod may have the address that this one still shows.
      const isOwn = runtime.podAt(podIP)?.podUid === uidOnNode(pod) || pod.spec.hostNetwork === true
      const silent = ports.find((port) => !isOwn || runtime.answerAt(podIP, port as number, 'TCP')?.ok !== true)
      if (isPodReady(pod) === (silent === undefined)) return undefined
      return silent === undefined
        ? { shape: 'serves-unready', text: 'it answers and is not ready' }
        : { shape: 'ready-silent', text: `it is ready, and nothing answers at its port ${silent}` }
    }),
}

function probedPort({ readinessProbe, ports = [] }: Container): number | undefined {
  const port = readinessProbe?.httpGet?.port
  return typeof port === 'number' ? port : ports.find(({ name }) => name === port)?.containerPort
}

function statusLie(pod: Pod, runtime: ContainerRuntime): Lie | undefined {
  const uid = uidOnNode(pod)
  const records = runtime.containerRecords().filter(({ podUid }) => podUid === uid)
  const sandbox = runtime.sandboxRecords().find(({ podUid, state }) => podUid === uid && state === 'ready')
  const { podIP, phase, containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {}
  if (sandbox !== undefined && podIP !== sandbox.ip)
    return { shape: 'address', text: `its address is ${sandbox.ip}, and its status says ${podIP}` }
  const isNodes = sandbox?.ip === pod.status?.hostIP
  if (sandbox !== undefined && isNodes !== (pod.spec.hostNetwork === true))
    return { shape: 'network', text: `it ${isNodes ? 'has' : 'lacks'} the address of its node, ${pod.status?.hostIP}` }
  const runs = records.filter(({ state, init }) => state === 'running' && !init)
  if (runs.length > 0 && phase !== 'Running')
    return { shape: 'phase', text: `${runs[0]?.name} runs, and its phase is ${phase}` }
  const statuses = [...containerStatuses, ...initContainerStatuses]
  for (const container of [...pod.spec.containers, ...(pod.spec.initContainers ?? []).filter(isSidecar)]) {
    const newest = newestOf(records, container.name)
    const status = statuses.find(({ name }) => name === container.name)
    if (newest?.state !== 'running') {
      if (status?.state.running === undefined) continue
      return { shape: 'not-running', text: `${container.name} does not run, and its status says that it does` }
    }
    if (newest.spec.image !== container.image)
      return { shape: 'image', text: `${container.name} runs ${newest.spec.image}, and should run ${container.image}` }
    if (status?.state.running === undefined)
      return { shape: 'running', text: `${container.name} runs, and its status does not say so` }
    if (status.containerID !== `containerd://${newest.id}` || status.image !== container.image)
      return { shape: 'other-container', text: `the status of ${container.name} is that of another container` }
    if (status.restartCount !== newest.attempt)
      return {
        shape: 'restarts',
        text: `${container.name} was restarted ${newest.attempt} times, and its status says ${status.restartCount}`,
      }
  }
  return undefined
}

function newestOf(records: readonly ContainerRecord[], name: string): ContainerRecord | undefined {
  return records
    .filter((record) => record.name === name)
    .reduce<ContainerRecord | undefined>((a, b) => (a === undefined || b.attempt > a.attempt ? b : a), undefined)
}
