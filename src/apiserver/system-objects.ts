/**
 * The objects that a server creates itself when its cache was filled without them. Models kubernetes
 * pkg/controlplane/controller/systemnamespaces, pkg/registry/scheduling/rest (AddSystemPriorityClasses) and pkg/registry/rbac/rest
 * (PostStartHook), v1.33.
 */
import type { Out } from '../kernel/machine.ts'
import { SECOND } from '../kernel/time.ts'
import { type ApiResponse, type KubeObject, type ManagedFieldsEntry, registryKey } from '../objects/index.ts'
import { SYSTEM_PRIORITY_CLASSES } from '../objects/kinds/priorityclass.ts'
import { DEFAULT_RIGHTS } from '../objects/rights/default-roles.ts'
import type { Calls } from './calls.ts'
import { create } from './create.ts'
import { DEFAULT_LEVELS, DEFAULT_SCHEMAS } from './flow-control/index.ts'
import { type Steps, sleep } from './storage.ts'

const RETRY_MICROS = SECOND / 10

const NAMESPACES: readonly KubeObject[] = ['default', 'kube-node-lease', 'kube-public', 'kube-system'].map((name) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name },
}))

/** Creates the missing ones whenever a cache is filled, and tries again while etcd fails. */
export function keepSystemObjects(calls: Calls): void {
  keep(calls, 'namespaces', NAMESPACES)
  keep(calls, 'priorityclasses', SYSTEM_PRIORITY_CLASSES)
  if (calls.context.options.seats !== undefined) {
    keep(calls, 'prioritylevelconfigurations', DEFAULT_LEVELS)
    keep(calls, 'flowschemas', DEFAULT_SCHEMAS)
  }
  // Roles are many, and the account of their fields costs as much as the rest.
  for (const [resource, objects] of Object.entries(DEFAULT_RIGHTS)) keep(calls, resource, objects, [])
}

function keep(
  calls: Calls,
  name: string,
  objects: readonly KubeObject[],
  owners?: readonly ManagedFieldsEntry[],
): void {
  const { context } = calls
  const kind = context.kinds.find(name)
  if (kind === undefined) return
  const { resource } = kind
  const cache = context.caches[resource]
  cache.onFilled = (out) => {
    for (const object of objects) {
      const { namespace, name } = object.metadata
      if (cache.get(registryKey(resource, namespace, name)) !== undefined) continue
      const request = { verb: 'create', resource, ...(namespace === undefined ? {} : { namespace }), object } as const
      const attempt = () => create(context, kind, request, owners)
      const again = (later: Out) => calls.perform(request, afterAPause(patiently(attempt)), later, again)
      calls.perform(request, patiently(attempt), out, again)
    }
  }
}

function* afterAPause(steps: Steps<ApiResponse>): Steps<ApiResponse> {
  yield* sleep(SECOND)
  return yield* steps
}

/** Repeats a creation until the namespace is there. */
function* patiently(attempt: () => Steps<ApiResponse>): Steps<ApiResponse> {
  for (;;) {
    const response = yield* attempt()
    if (response.code !== 404) return response
    yield* sleep(RETRY_MICROS)
  }
}
