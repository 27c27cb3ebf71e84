/** Creations of which a controller cannot know whether they took effect. It may make the object once more. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { Resource } from '../../src/objects/index.ts'
import { onFact } from '../define.ts'

const SERVER_ERROR = 500
const GATEWAY_TIMEOUT = 504

/** Calls `listener` for each creation that timed out, or that was stored and answered with an error. */
export function onUnansweredCreation(cluster: Cluster, made: Resource, listener: () => void): void {
  onFact(cluster, 'api-request', ({ code, verb, resource, revision }) => {
    const isUnknown = code === GATEWAY_TIMEOUT || (code === SERVER_ERROR && revision !== undefined)
    if (isUnknown && verb === 'create' && resource === made) listener()
  })
  onFact(cluster, 'client-timeout', ({ verb, resource }) => {
    if (verb === 'create' && resource === made) listener()
  })
}
