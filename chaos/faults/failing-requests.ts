/**
 * Requests that are answered with 500: before they take effect, as behind a webhook that is down, or afterwards, as when etcd commits a write
 * too late for its API server. The client's watches and its lease stay as they are, so nothing but its own handling of errors makes it try
 * again.
 */
import fc from 'fast-check'
import { namesOf } from '../../src/cluster/index.ts'
import type { FaultKind } from '../../src/trial/scenario/registry.ts'
import { oneOf, processNames, rounded, wrongAmount, wrongName } from '../targets.ts'
import { disturbing, lasting } from './define.ts'
import { EveryNth, shareOf, WRITERS } from './every-nth.ts'

/** The parts of a fault that sets a rule of this name on every API server. */
function failing(
  rule: 'failingRequests' | 'failingAnswers',
  evidence: string,
): Pick<FaultKind, 'onlyByName' | 'arbitrary' | 'validate' | 'inject'> {
  return {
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
      const requests = new EveryNth(cluster, step)
      // A server that starts meanwhile has no such rule.
      const rules: Set<unknown>[] = []
      for (const name of namesOf(cluster.topology).apiServers)
        cluster.onServer(name, (server) => void rules.push(server[rule].add(requests.picks)))
      return disturbing(cluster, [requests.client], {
        heal() {
          for (const set of rules) set.delete(requests.picks)
        },
        evidence: () => [{ what: evidence, count: requests.picked }],
      })
    },
  }
}

export const failingRequests: FaultKind = {
  id: 'failing-requests',
  title: 'makes API servers refuse requests of a process with 500; its watches and its lease go on',
  parameters: { process: 'the client process', everyNth: 'which of its requests fail: 1 for all, 2 for every other' },
  ...failing('failingRequests', 'requests refused'),
  describe: (step) => `${shareOf(step, 'request')} fails ${lasting(step)}`,
}

export const failingAnswers: FaultKind = {
  id: 'failing-answers',
  title: 'lets writes of a process take effect, and answers them with 500; its watches and its lease go on',
  parameters: { process: 'the client process', everyNth: 'which of its writes: 1 for all, 2 for every other' },
  ...failing('failingAnswers', 'answers replaced'),
  describe: (step) => `${shareOf(step, 'write')} takes effect and is answered with an error ${lasting(step)}`,
}
