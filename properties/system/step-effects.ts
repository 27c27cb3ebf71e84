/** The stored state that each step of a user should result in. */
import { mergePatch } from '../../src/apiserver/merge-patch.ts'
import { withoutNewerFields } from '../../src/apiserver/newer.ts'
import { LAST_APPLIED } from '../../src/cluster/apply.ts'
import type { Cluster, WorkloadStep } from '../../src/cluster/index.ts'
import { type KubeObject, RESOURCES, type Resource, resourceOfKind } from '../../src/objects/index.ts'
import { contains, hasAll } from './contains.ts'

export interface Effect {
  readonly resource: Resource
  /** As in the store: `namespace/name`, or `name`. */
  readonly key: string
  /** True if the object has the state that the step requests. */
  isThere(stored: KubeObject | undefined): boolean
}

const UNSCHEDULABLE = { spec: { unschedulable: true } }

/** Undefined for steps whose target only the cluster knows. `isMixed`: the object's lists may keep further entries. */
export function effectOf(step: WorkloadStep, { truth, topology }: Cluster, isMixed = false): Effect | undefined {
  const { kubernetes } = topology
  const asks = (resource: Resource, key: string, given: unknown): Effect => {
    // Write-only field: the API stores its contents in `data`.
    const { stringData: _text, ...patch } = given as { readonly stringData?: unknown }
    return {
      resource,
      key,
      isThere(stored) {
        if (stored === undefined) return false
        if (contains(stored, patch) || (isMixed && hasAll(stored, patch))) return true
        // An older release drops fields that it does not know, and defaults drop some without a meaning beside the others.
        const kind = RESOURCES[resource]
        const known = withoutNewerFields(kind, mergePatch(stored, patch) as KubeObject, kubernetes)
        return !contains(kind.defaults?.(known) ?? known, patch)
      },
    }
  }
  const onWorkload = (patch: unknown) => {
    const {
      resource = 'deployments',
      namespace,
      deployment,
    } = step as Extract<WorkloadStep, { readonly kind: 'scale' }>
    return asks(resource, `${namespace}/${deployment}`, patch)
  }
  switch (step.kind) {
    case 'scale':
      return onWorkload({ spec: { replicas: step.replicas } })
    case 'pause-rollout':
    case 'resume-rollout':
      return onWorkload({ spec: { paused: step.kind === 'pause-rollout' ? true : null } })
    case 'restart-rollout':
      return onWorkload({
        spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': step.token } } } },
      })
    case 'cordon':
      return asks('nodes', step.node, UNSCHEDULABLE)
    case 'uncordon':
      return asks('nodes', step.node, { spec: { unschedulable: null } })
    case 'patch': {
      const kind = RESOURCES[step.resource]
      // The port 0 asks the API server to choose one.
      if (/[nN]odePort":0/.test(JSON.stringify(step.patch))) return undefined
      return kind && asks(step.resource, keyFor(kind.namespaced, step.namespace, step.name), step.patch)
    }
    case 'apply': {
      const kind = resourceOfKind(step.object.apiVersion, step.object.kind)
      if (kind === undefined) return undefined
      const {
        metadata,
        apiVersion: _version,
        kind: _kind,
        status: _status,
        ...parts
      } = step.object as KubeObject & { status?: unknown }
      const { labels } = metadata
      // kubectl writes this annotation itself, whatever an exported manifest has in it.
      const { [LAST_APPLIED]: _applied, ...annotations } = metadata.annotations ?? {}
      // Admission adds tolerations and more to the lists of a pod.
      const patch = {
        ...(kind.resource === 'pods' ? {} : parts),
        metadata: { ...(labels && { labels }), ...(metadata.annotations && { annotations }) },
      }
      return asks(kind.resource, keyFor(kind.namespaced, metadata.namespace, metadata.name), patch)
    }
    case 'delete': {
      const kind = RESOURCES[step.resource]
      if (kind === undefined) return undefined
      const key = keyFor(kind.namespaced, step.namespace, step.name)
      const uid = truth.get(step.resource, key)?.metadata.uid
      return {
        resource: step.resource,
        key,
        isThere: (stored) =>
          stored === undefined || stored.metadata.uid !== uid || stored.metadata.deletionTimestamp !== undefined,
      }
    }
    default:
      return undefined
  }
}

function keyFor(namespaced: boolean, namespace: string | undefined, name: string): string {
  return namespaced ? `${namespace || 'default'}/${name}` : name
}
