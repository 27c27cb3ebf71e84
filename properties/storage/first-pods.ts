/** With WaitForFirstConsumer, the scheduler chooses the node before a disk is made. */
import { SELECTED_NODE } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'

export const disksWaitForTheirPod: PropertyDefinition = {
  id: 'disks-wait-for-their-pod',
  mode: 'always',
  claim: 'a StorageClass with WaitForFirstConsumer makes a volume only for a claim that has got a node',
  except: 'if a class of that name has had another mode',
  source: 'documentation "Storage Classes", "Volume binding mode"',
  trigger: 'such a class made a volume',
  catches: ['planted-eager-disks'],
  monitor({ truth, topology }, report) {
    if (topology.kinds?.includes('storageclasses') !== true) return {}
    /** By name of the class. */
    const hasAlwaysWaited = new Map<string | undefined, boolean>()
    /** The uids of the claims that have had a node. */
    const placed = new Set<string | undefined>()
    truth.onChange('storageclasses', ({ key, current }) => {
      if (current === undefined || hasAlwaysWaited.get(key) === false) return
      hasAlwaysWaited.set(key, current.volumeBindingMode === 'WaitForFirstConsumer')
    })
    truth.onChange('persistentvolumeclaims', ({ current }) => {
      if (current?.metadata.annotations?.[SELECTED_NODE] !== undefined) placed.add(current.metadata.uid)
    })
    truth.onChange('persistentvolumes', ({ key, previous, current }) => {
      const { claimRef, storageClassName } = current?.spec ?? {}
      if (previous !== undefined || key !== `pvc-${claimRef?.uid}` || !hasAlwaysWaited.get(storageClassName)) return
      report.reached()
      if (placed.has(claimRef?.uid)) return
      const subject = `persistentvolumeclaim ${claimRef?.namespace}/${claimRef?.name}`
      report.fail({ subject, shape: 'early', message: `${subject} gets a volume before it has a node` })
    })
    return {}
  },
}
