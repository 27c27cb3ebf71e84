/**
 * Requests that wait before an API server begins them, as they do in a full queue or behind a slow proxy. Later requests overtake them,
 * and the object may have changed or been replaced since the client decided to send them. Its watches and its lease are not held up.
 */
import fc from 'fast-check'
import { namesOf } from '../../src/cluster/index.ts'
import type { FaultKind } from '../../src/trial/scenario/registry.ts'
import { amount, oneOf, processNames, rounded, wrongAmount, wrongName } from '../targets.ts'
import { disturbing, lasting, seconds } from './define.ts'
import { EveryNth, shareOf, WRITERS } from './every-nth.ts'

export const slowRequests: FaultKind = {
  id: 'slow-requests',
  title: 'makes requests of a process wait before they are begun, so that others overtake them',
  parameters: {
    process: 'the client process',
    everyNth: 'which of its requests wait: 1 for all, 2 for every other',
    delayMicros: 'how long each waits, microseconds',
  },
  onlyByName: true,
  arbitrary: (topology) =>
    fc.record({
      durationMicros: rounded(2_000_000, 20_000_000, 500_000),
      parameters: fc.record({
        process: oneOf(processNames(topology).filter((name) => WRITERS.test(name))),
        everyNth: fc.integer({ min: 1, max: 4 }),
        delayMicros: rounded(100_000, 3_000_000, 100_000),
      }),
    }),
  validate: (step, topology) =>
    wrongName(step, 'process', processNames(topology)) ??
    wrongAmount(step, 'everyNth', 1, 1_000) ??
    wrongAmount(step, 'delayMicros', 1, 30_000_000),
  inject(cluster, step) {
    const requests = new EveryNth(cluster, step)
    const delayMicros = amount(step, 'delayMicros')
    const rules: Map<unknown, unknown>[] = []
    for (const name of namesOf(cluster.topology).apiServers)
      cluster.onServer(name, (server) => void rules.push(server.slowRequests.set(requests.picks, delayMicros)))
    return disturbing(cluster, [requests.client], {
      heal() {
        for (const map of rules) map.delete(requests.picks)
      },
      evidence: () => [{ what: 'requests delayed', count: requests.picked }],
    })
  },
  describe: (step) => `${shareOf(step, 'request')} waits ${seconds(amount(step, 'delayMicros'))} ${lasting(step)}`,
}
