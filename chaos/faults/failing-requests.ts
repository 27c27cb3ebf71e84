/**
 * Requests that fail before they take effect, as they do behind a webhook that is down or a proxy that is being replaced. The client's
 * watches and its lease stay as they are, so nothing but its own handling of errors makes it try again.
 */
import fc from 'fast-check'
import { namesOf } from '../../src/cluster/index.ts'
import type { ApiRequest } from '../../src/objects/index.ts'
import type { FaultKind } from '../../src/trial/scenario/registry.ts'
import { amount, oneOf, processNames, rounded, text, wrongAmount, wrongName } from '../targets.ts'
import { disturbing, lasting } from './define.ts'

const WRITERS = /^(controller-manager|scheduler|kubelet|csi-driver)-/

export const failingRequests: FaultKind = {
  id: 'failing-requests',
  title: 'makes API servers refuse requests of a process with 500; its watches and its lease go on',
  parameters: { process: 'the client process', everyNth: 'which of its requests fail: 1 for all, 2 for every other' },
  onlyByName: true,
  arbitrary: (topology) =>
    fc.record({
      durationMicros: rounded(500_000, 6_000_000, 500_000),
      parameters: fc.record({
        process: oneOf(processNames(topology).filter((name) => WRITERS.test(name))),
        everyNth: fc.integer({ min: 1, max: 4 }),
      }),
    }),
  validate: (step, topology) =>
    wrongName(step, 'process', processNames(topology)) ?? wrongAmount(step, 'everyNth', 1, 1_000),
  inject(cluster, step) {
    const client = cluster.process(text(step, 'process'))
    const everyNth = amount(step, 'everyNth')
    let requests = 0
    const fails = (from: number, { verb, resource }: ApiRequest) =>
      from === client && verb !== 'watch' && resource !== 'leases' && ++requests % everyNth === 0
    const servers = namesOf(cluster.topology).apiServers
    // A server that starts meanwhile has no such rule.
    const rules: Set<typeof fails>[] = []
    for (const name of servers) cluster.onServer(name, (server) => void rules.push(server.failingRequests.add(fails)))
    return disturbing(cluster, [client], {
      heal() {
        for (const set of rules) set.delete(fails)
      },
      evidence: () => [{ what: 'requests refused', count: Math.floor(requests / everyNth) }],
    })
  },
  describe(step) {
    const everyNth = amount(step, 'everyNth')
    return `${everyNth === 1 ? 'every request' : `one request in ${everyNth}`} of ${text(step, 'process')} fails ${lasting(step)}`
  },
}
