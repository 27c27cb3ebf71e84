/** The watches of each process that a fault can hold back. */
import type { Resource } from '../objects/index.ts'
import type { Topology } from './topology.ts'

/** The resources that each kind of process watches. */
const WATCHED: Readonly<Record<string, readonly Resource[]>> = {
  'controller-manager': ['pods', 'nodes', 'replicasets', 'deployments', 'services', 'endpointslices', 'leases'],
  scheduler: ['pods', 'nodes'],
  'kube-proxy': ['services', 'endpointslices'],
  kubelet: ['pods'],
}

const CLAIMS: readonly Resource[] = ['persistentvolumeclaims', 'persistentvolumes']
/** Processes that watch claims and volumes as well, where these are served. */
const CLAIM_WATCHERS: readonly string[] = ['controller-manager', 'scheduler']

/** Workloads that the controller manager watches as well, where they are served. */
const WORKLOADS: readonly Resource[] = ['daemonsets', 'replicationcontrollers', 'controllerrevisions']

/** The controller manager watches these too, where they are served. Only storms and written scenarios hold them back. */
const FURTHER: readonly Resource[] = [
  'statefulsets',
  'jobs',
  'cronjobs',
  'poddisruptionbudgets',
  'resourcequotas',
  'volumeattachments',
]

/** The resources whose watch can be held back in the process. */
export function stallableIn(process: string, topology: Topology): readonly Resource[] {
  const further = process.startsWith('controller-manager-') ? FURTHER : []
  return [...watchedBy(process, topology), ...further.filter((resource) => topology.kinds?.includes(resource))]
}

/** Those of them that a drawn fault chooses from. */
export function watchedBy(process: string, { kinds = [] }: Topology): readonly Resource[] {
  const kind = process.slice(0, process.lastIndexOf('-'))
  return [
    ...(WATCHED[kind] ?? []),
    ...(kind === 'controller-manager' ? WORKLOADS.filter((resource) => kinds.includes(resource)) : []),
    ...(kinds.includes('persistentvolumeclaims') && CLAIM_WATCHERS.includes(kind) ? CLAIMS : []),
  ]
}
