/**
 * A member of etcd that loses power at one sync of its disk after another, soon after each start. It is then recovering and catching up,
 * and the order of its writes decides whether it can start again.
 */
import fc from 'fast-check'
import { namesOf } from '../../src/cluster/index.ts'
import type { Micros } from '../../src/kernel/index.ts'
import type { FaultKind } from '../../src/trial/scenario/registry.ts'
import { amount, oneOf, rounded, text, wrongAmount, wrongName } from '../targets.ts'
import { disturbing, lasting, seconds } from './define.ts'

export const crashAtSync: FaultKind = {
  id: 'crash-at-sync',
  title: 'kills an etcd member again and again, right before or after one of the first syncs of its disk',
  onlyByName: true,
  parameters: {
    process: 'an etcd member',
    syncs: 'the most syncs that it asks for; each life draws its own number',
    downMicros: 'how long it stays down each time, microseconds',
  },
  arbitrary: (topology) =>
    fc.record({
      durationMicros: rounded(6_000_000, 18_000_000, 500_000),
      parameters: fc.record({
        process: oneOf(namesOf(topology).etcdMembers),
        syncs: fc.constantFrom(4, 8, 16),
        downMicros: fc.constantFrom(100_000, 1_000_000, 2_000_000),
      }),
    }),
  validate: (step, topology) =>
    wrongName(step, 'process', namesOf(topology).etcdMembers) ??
    wrongAmount(step, 'syncs', 1, 1_000_000) ??
    wrongAmount(step, 'downMicros', 0, 600_000_000),
  inject(cluster, step) {
    const { kernel } = cluster
    const process = cluster.process(text(step, 'process'))
    const { syncListeners } = kernel.deviceOf(process)
    const draws = kernel.streams.get(`fault/${step.id}/lives`)
    let killed = 0
    let healed = false
    let syncs = 0
    const live = () => {
      syncs = 0
      if (!kernel.isRunning(process)) kernel.restart(process)
    }
    const die = () => {
      syncs = 0
      if (healed || !kernel.isRunning(process)) return
      killed++
      kernel.setCrashMode(process, 'lose-unsynced')
      kernel.crash(process)
      cluster.later(amount(step, 'downMicros'), () => {
        if (!healed) live()
      })
    }
    const onSync = (takesMicros: Micros) => {
      if (++syncs !== draws.intAt(1, amount(step, 'syncs'), killed)) return
      cluster.later(draws.intAt(0, 1, killed, 1) === 0 ? 0 : takesMicros + 1, die)
    }
    syncListeners.add(onSync)
    return disturbing(cluster, [process], {
      heal() {
        healed = true
        syncListeners.delete(onSync)
        if (killed > 0) live()
      },
      evidence: () => [{ what: 'processes killed', count: killed }],
    })
  },
  describe: (step) =>
    `${text(step, 'process')} dies within ${amount(step, 'syncs')} syncs of its disk after each start and stays down ${seconds(amount(step, 'downMicros'))}, ${lasting(step)}`,
}
