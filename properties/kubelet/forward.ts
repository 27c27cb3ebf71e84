/** The status of a pod only moves forward, whatever happens to its kubelet. */
import { type ContainerStatus, isMirrorPod, isPodTerminal, type Pod } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'

export const statusMovesForward: PropertyDefinition = {
  id: 'pod-status-moves-forward',
  mode: 'always',
  claim:
    'a pod keeps its startTime and its address, never goes back to Pending, its restart counts never fall, and a container that is not to be restarted runs once',
  except: 'for static pods, and on a node that has lost its sandboxes or the records of its containers',
  source:
    'documentation "Pod Lifecycle"; kubernetes pkg/kubelet/status/status_manager.go (checkContainerStateTransition)',
  trigger: 'the status of a running pod changed',
  catches: ['planted-pending-again'],
  monitor(cluster, report) {
    const { truth, kernel } = cluster
    /** Nodes by name, and pods by uid, whose history the kubelet cannot know. */
    const forgetful = new Set<string>()
    kernel.subscribe('host-crashed', ({ host }) => void forgetful.add(host))
    for (const type of ['containers-collected', 'container-unknown', 'shutdown-started'] as const)
      onFact(cluster, type, ({ node }) => void forgetful.add(node))
    onFact(cluster, 'sandbox-stopped', ({ podUid }) => void forgetful.add(podUid))
    truth.onChange('pods', ({ key, previous, current }) => {
      if (previous?.status?.phase !== 'Running' || current === undefined || previous.status === current.status) return
      if (isMirrorPod(current)) return
      report.reached()
      if (forgetful.has(current.spec.nodeName ?? '') || forgetful.has(current.metadata.uid ?? '')) return
      const [shape, text] = stepBack(previous, current) ?? []
      if (shape !== undefined) report.fail({ subject: key, shape, message: `${key} ${text}` })
    })
    /** The exit codes of containers, by uid of the pod and name. */
    const exits = new Map<string, number>()
    onFact(cluster, 'container-exited', ({ podUid, container, exitCode, init }) => {
      if (!init) exits.set(`${podUid}/${container}`, exitCode)
    })
    onFact(cluster, 'container-started', ({ podKey, podUid, container, node }) => {
      const code = exits.get(`${podUid}/${container}`)
      const pod = code === undefined ? undefined : truth.get('pods', podKey)
      if (pod?.metadata.uid !== podUid || forgetful.has(node)) return
      const { restartPolicy, containers } = pod.spec
      if (containers.some((one) => one.restartPolicy !== undefined)) return
      if (restartPolicy !== 'Never' && (restartPolicy !== 'OnFailure' || code !== 0)) return
      const message = `${podKey}/${container} runs again after exit code ${code}, with restartPolicy ${restartPolicy}`
      report.fail({ subject: podKey, shape: 'runs-again', about: [node], message })
    })
    return {}
  },
}

function stepBack(before: Pod, after: Pod): readonly [shape: string, text: string] | undefined {
  const [was, is] = [before.status, after.status]
  if (is?.phase === 'Pending') return ['pending', 'was Running, and is Pending again']
  if (was?.startTime !== undefined && is?.startTime !== was.startTime)
    return ['start-time', `had the startTime ${was.startTime}, and has ${is?.startTime}`]
  if (was?.podIP !== undefined && is?.podIP !== was.podIP && !isPodTerminal(after))
    return ['address', `had the address ${was.podIP}, and has ${is?.podIP ?? 'none'}`]
  for (const { name, restartCount } of statusesOf(after)) {
    const { restartCount: former = 0 } = statusesOf(before).find((one) => one.name === name) ?? {}
    if (restartCount < former) return ['restarts', `counted ${former} restarts of ${name}, and counts ${restartCount}`]
  }
  return undefined
}

function statusesOf({ status }: Pod): readonly ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
}
