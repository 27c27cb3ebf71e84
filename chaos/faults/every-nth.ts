/** Picks a share of one client's requests for a fault with the parameters `process` and `everyNth`. */
import type { Cluster } from '../../src/cluster/index.ts'
import type { ProcessId } from '../../src/kernel/index.ts'
import type { ApiRequest } from '../../src/objects/index.ts'
import type { FaultStep } from '../../src/trial/scenario/registry.ts'
import { amount, text } from '../targets.ts'

/** The names of the components that write to the API. */
export const WRITERS = /^(controller-manager|scheduler|kubelet|csi-driver)-/

export class EveryNth {
  readonly client: ProcessId
  readonly #everyNth: number
  #seen = 0

  constructor(cluster: Cluster, step: FaultStep) {
    this.client = cluster.process(text(step, 'process'))
    this.#everyNth = amount(step, 'everyNth')
  }

  /** Counts the request. Watches and leases are never picked. */
  readonly picks = (from: ProcessId, { verb, resource }: ApiRequest): boolean =>
    from === this.client && verb !== 'watch' && resource !== 'leases' && ++this.#seen % this.#everyNth === 0

  get picked(): number {
    return Math.floor(this.#seen / this.#everyNth)
  }
}

/** Such as "one request in 3 of kubelet-0". */
export function shareOf(step: FaultStep, what: 'request' | 'write'): string {
  const everyNth = amount(step, 'everyNth')
  return `${everyNth === 1 ? `every ${what}` : `one ${what} in ${everyNth}`} of ${text(step, 'process')}`
}
