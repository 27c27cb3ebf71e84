/** A pod of a StatefulSet has the name of the one before it. A kubelet that is still busy with that one must leave the new one alone. */
import { isMirrorPod, type Pod } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { onFact } from '../define.ts'

const KUBELET = 'system:node:'

export const kubeletsKeepToTheirPods: PropertyDefinition = {
  id: 'kubelets-keep-to-their-pods',
  mode: 'always',
  claim:
    "a kubelet writes only to pods of its node, removes only pods that are being deleted, and reports no container of one pod in another's status",
  except: 'for mirror pods',
  source: 'kubernetes pkg/kubelet/status/status_manager.go (syncPod: patch and deletion name the uid), v1.33',
  trigger: 'a kubelet changed or removed a pod',
  catches: ['planted-invented-deletions'],
  monitor(cluster, report) {
    /** By key: the last change of each pod. The answer to a request comes right after its change. */
    const written = new Map<string, { readonly revision: number; readonly before: Pod; readonly isGone: boolean }>()
    /** The uid of the pod of each container. */
    const owners = new Map<string | undefined, string>()
    onFact(
      cluster,
      'container-started',
      ({ containerId, podUid }) => void owners.set(`containerd://${containerId}`, podUid),
    )
    cluster.truth.onChange('pods', ({ key, revision, previous, current }) => {
      if (previous === undefined || isMirrorPod(previous)) return
      written.set(key, { revision, before: previous, isGone: current === undefined })
      if (current === undefined || current.status?.containerStatuses === previous.status?.containerStatuses) return
      const { uid } = current.metadata
      const foreign = current.status?.containerStatuses?.find(
        ({ containerID }) => (owners.get(containerID) ?? uid) !== uid,
      )
      if (foreign === undefined) return
      const message = `the status of ${key} shows the container ${foreign.name} of another pod`
      report.fail({ subject: key, shape: 'foreign-container', message })
    })
    onFact(cluster, 'api-request', ({ user, verb, resource, namespace, name, code, revision }) => {
      if (resource !== 'pods' || verb === 'get') return
      const key = `${namespace}/${name}`
      const change = written.get(key)
      if (change === undefined || change.revision !== revision) return
      // A later write that changes nothing is answered with the same revision.
      written.delete(key)
      if (code >= 300 || !user.startsWith(KUBELET)) return
      report.reached()
      const node = user.slice(KUBELET.length)
      const fail = (shape: string, text: string) =>
        report.fail({ subject: key, shape, about: [node], message: `the kubelet of ${node} ${text}` })
      const { metadata, spec } = change.before
      if (spec.nodeName !== node) fail('foreign-pod', `has changed ${key}, which is on ${spec.nodeName ?? 'no node'}`)
      else if (verb === 'delete' && change.isGone && metadata.deletionTimestamp === undefined)
        fail('removed', `has removed ${key}, which nobody had deleted`)
    })
    return {}
  },
}
