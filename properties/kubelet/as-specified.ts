/**
 * Containers run as their pod specifies them. The stored pod is compared with what happens on the node, so a kubelet that ignores a setting
 * shows whichever setting it is.
 */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import { type Container, type Pod, type Probe, resolveContainerPort, sameValue } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, onFact, seconds } from '../define.ts'

/** Both may change while the pod runs. */
const CHANGEABLE: readonly string[] = ['image', 'resources']
const HOOK_MICROS: Micros = 2_000_000
/** A kubelet begins to probe at a random moment of the first period. */
const PROBE_MICROS: Micros = 3_000_000
const SECOND: Micros = 1_000_000

interface OfContainer {
  readonly podKey: string
  readonly podUid: string
  readonly container: string
  readonly containerId: string
  readonly node: string
}

/** The pod of a container, unless another pod has its name by now. */
export function storedPod(cluster: Cluster, { podKey, podUid }: OfContainer): Pod | undefined {
  const pod = cluster.truth.get('pods', podKey)
  return pod?.metadata.uid === podUid ? pod : undefined
}

function specified({ spec }: Pod, name: string): Container | undefined {
  return [...spec.containers, ...(spec.initContainers ?? [])].find((container) => container.name === name)
}

function isRunning(cluster: Cluster, { node, containerId }: OfContainer): boolean {
  return (
    cluster
      .runtimeOn(node)
      ?.containerRecords()
      .some(({ id, state }) => id === containerId && state === 'running') === true
  )
}

export const containersAreAsSpecified: PropertyDefinition = {
  id: 'containers-are-as-specified',
  mode: 'always',
  claim: 'a container starts with every setting of its pod, and a main one after all init containers',
  source: 'documentation "Pods", "Pod templates"; kubernetes pkg/kubelet/kuberuntime (generateContainerConfig)',
  trigger: 'a container started',
  catches: ['planted-no-environment'],
  monitor(cluster, report) {
    /** Pod and name of every container that has started. */
    const started = new Set<string>()
    onFact(cluster, 'container-started', (fact) => {
      started.add(`${fact.podUid}/${fact.container}`)
      const pod = storedPod(cluster, fact)
      const wanted = pod && specified(pod, fact.container)
      const record = cluster
        .runtimeOn(fact.node)
        ?.containerRecords()
        .find(({ id }) => id === fact.containerId)
      if (pod === undefined || wanted === undefined || record === undefined) return
      report.reached()
      const name = `${fact.podKey}/${fact.container}`
      const lacking = (pod.spec.initContainers ?? []).find((one) => !started.has(`${fact.podUid}/${one.name}`))
      if (!fact.init && lacking !== undefined) {
        report.fail({
          subject: fact.podKey,
          shape: 'before-init',
          about: [fact.node],
          message: `${name} starts, and init container ${lacking.name} has never run`,
        })
        return
      }
      const [given, asked] = [record.spec, wanted] as unknown as readonly Readonly<Record<string, unknown>>[]
      const setting = [...new Set([...Object.keys(given ?? {}), ...Object.keys(asked ?? {})])].find(
        (member) => !CHANGEABLE.includes(member) && !sameValue(given?.[member], asked?.[member]),
      )
      if (setting === undefined) return
      report.fail({
        subject: fact.podKey,
        shape: setting,
        about: [fact.node],
        message: `${name} starts with another ${setting} than its pod has`,
      })
    })
    return {}
  },
}

export const hooksRun: PropertyDefinition = {
  id: 'hooks-run',
  mode: 'always',
  claim: 'the postStart hook of a container runs when it has started, and its preStop hook before it gets TERM',
  except: 'without a grace period, and while the cluster is disturbed',
  source: 'documentation "Container Lifecycle Hooks"',
  trigger: 'a container with a hook started, or was stopped',
  catches: ['planted-no-hooks'],
  monitor(cluster, report) {
    const begun = new Set<string>()
    onFact(cluster, 'poststart-started', ({ containerId }) => void begun.add(`${containerId} postStart`))
    onFact(cluster, 'prestop-started', ({ containerId }) => void begun.add(`${containerId} preStop`))
    // A container of a pod that is to end may be stopped before its hook begins.
    onFact(cluster, 'stop-started', ({ containerId }) => void begun.add(`${containerId} postStart`))
    const missing = (fact: OfContainer, hook: string) => {
      report.fail({
        subject: fact.podKey,
        shape: hook,
        about: [fact.node],
        message: `the ${hook} hook of ${fact.podKey}/${fact.container} did not run`,
      })
    }
    onFact(cluster, 'container-started', (fact, since) => {
      const pod = storedPod(cluster, fact)
      if (pod === undefined || specified(pod, fact.container)?.lifecycle?.postStart === undefined) return
      afterwards(cluster, HOOK_MICROS, () => {
        if (cluster.calm.disturbedSince(since) || !isRunning(cluster, fact)) return
        report.reached()
        if (!begun.has(`${fact.containerId} postStart`)) missing(fact, 'postStart')
      })
    })
    onFact(cluster, 'term-sent', (fact, at) => {
      const pod = storedPod(cluster, fact)
      if (pod === undefined || specified(pod, fact.container)?.lifecycle?.preStop === undefined) return
      const { deletionGracePeriodSeconds: grace = pod.spec.terminationGracePeriodSeconds } = pod.metadata
      if (grace === 0 || fact.graceSeconds === 0 || cluster.calm.disturbedSince(at)) return
      report.reached()
      if (!begun.has(`${fact.containerId} preStop`)) missing(fact, 'preStop')
    })
    return {}
  },
}

export const containersAreProbed: PropertyDefinition = {
  id: 'containers-are-probed',
  mode: 'always',
  claim:
    'a container that serves gets its startup or readiness probe, the first after initialDelaySeconds and soon after that',
  except: 'while the cluster is disturbed, and in scenarios that make probes fail',
  source: 'documentation "Liveness, Readiness, and Startup Probes"; kubernetes pkg/kubelet/prober/worker.go',
  trigger: 'a container with an HTTP probe had answered long enough',
  catches: ['planted-no-probes'],
  monitor(cluster, report, scenario) {
    // A container begins as not ready, so probes that fail from its start on give no result.
    const hasFlappingProbes = scenario?.faults.some(({ kind }) => kind === 'probe-flap') === true
    const startedAt = new Map<string, Micros>()
    const results = new Map<string, Micros>()
    /** By uid of the pod: when each of its containers was last started, or its postStart hook ended. */
    const starts = new Map<string, Map<string, Micros>>()
    for (const type of ['container-started', 'poststart-ended'] as const)
      onFact(cluster, type, ({ podUid, container }, at) => {
        starts.set(podUid, (starts.get(podUid) ?? new Map<string, Micros>()).set(container, at))
      })
    /** A kubelet probes a container once the sync that starts it and those behind it is over. */
    const beganToProbe = ({ metadata, spec }: Pod, isSidecar: boolean): Micros => {
      const times = starts.get(metadata.uid ?? '')
      const lacksOne = !isSidecar && spec.containers.some(({ name }) => times?.has(name) !== true)
      return lacksOne ? cluster.kernel.now : Math.max(...(times?.values() ?? []))
    }
    onFact(cluster, 'container-started', ({ containerId }, at) => void startedAt.set(containerId, at))
    onFact(cluster, 'probe-result', ({ containerId, kind }, at) => {
      const key = `${containerId} ${kind}`
      if (!results.has(key)) results.set(key, at)
    })
    onFact(cluster, 'container-listening', (fact, listeningAt) => {
      const pod = storedPod(cluster, fact)
      const container = pod && specified(pod, fact.container)
      if (pod === undefined || container === undefined) return
      const kind = container.startupProbe === undefined ? 'readiness' : 'startup'
      const probe = container[`${kind}Probe`]
      const since = startedAt.get(fact.containerId) ?? listeningAt
      if (probe?.httpGet === undefined) return
      const port = resolveContainerPort(container, probe.httpGet.port)
      const answers = () =>
        port !== undefined && cluster.runtimeOn(fact.node)?.answerAt(fact.podIp, port, 'TCP')?.ok === true
      afterwards(cluster, latestOf(probe), () => {
        if (cluster.calm.disturbedSince(since) || !isRunning(cluster, fact) || !answers()) return
        if (storedPod(cluster, fact)?.metadata.deletionTimestamp !== undefined || hasFlappingProbes) return
        report.reached()
        const at = results.get(`${fact.containerId} ${kind}`)
        const earliest = since + (probe.initialDelaySeconds ?? 0) * SECOND - SECOND
        if (at !== undefined && at >= earliest) return
        if (at === undefined && beganToProbe(pod, !pod.spec.containers.includes(container)) > listeningAt) return
        const what = at === undefined ? `has had no ${kind} probe for` : `got its first ${kind} probe after`
        report.fail({
          subject: fact.podKey,
          shape: at === undefined ? 'not-probed' : 'too-early',
          about: [fact.node],
          message: `${fact.podKey}/${fact.container} ${what} ${seconds((at ?? cluster.kernel.now) - since)}`,
        })
      })
    })
    return {}
  },
}

/** The first result comes by then. */
function latestOf({
  initialDelaySeconds = 0,
  periodSeconds = 10,
  successThreshold = 1,
  timeoutSeconds = 1,
}: Probe): Micros {
  return (initialDelaySeconds + (1 + successThreshold) * periodSeconds + timeoutSeconds) * SECOND + PROBE_MICROS
}
