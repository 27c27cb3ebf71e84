/** A Deployment with the strategy Recreate ends all its old pods before it makes new ones. */
import { type Micros, SECOND } from '../../src/kernel/index.ts'
import { isPodTerminal, keyOf } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { touchedByPeople } from '../people.ts'
import { controllerOf } from '../statuses/counts.ts'

/** A controller may not have received a pod that is younger. */
const KNOWN_MICROS: Micros = SECOND

export const recreateRunsOneVersion: PropertyDefinition = {
  id: 'recreate-runs-one-version',
  mode: 'always',
  claim: 'a Deployment with the strategy Recreate starts a ReplicaSet only after all pods of the others have ended',
  except: 'after its strategy has changed or people have touched its ReplicaSets, and while the cluster is disturbed',
  source: 'documentation "Deployments", "Recreate Deployment"; kubernetes pkg/controller/deployment/recreate.go',
  trigger: 'a Deployment with that strategy started a ReplicaSet beside an older one',
  catches: ['planted-overlapping-versions'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    const touched = touchedByPeople(cluster)
    /** By uid: whether the Deployment has always had the strategy. */
    const recreates = new Map<string | undefined, boolean>()
    const madeAt = new Map<string | undefined, Micros>()
    truth.onChange('deployments', ({ current }) => {
      const uid = current?.metadata.uid
      // A paused Deployment scales whichever ReplicaSet is active.
      const isRecreate = current?.spec.strategy?.type === 'Recreate' && current.spec.paused !== true
      recreates.set(uid, isRecreate && recreates.get(uid) !== false)
    })
    truth.onChange('pods', ({ previous, current }) => {
      if (previous === undefined) madeAt.set(current?.metadata.uid, kernel.now)
    })
    truth.onChange('replicasets', ({ key, previous, current }) => {
      if (current === undefined || recreates.get(controllerOf(current)) !== true) return
      if (current.spec.replicas === 0 || (previous?.spec.replicas ?? 0) > 0) return
      const others = [...truth.list('replicasets')]
        .filter((set) => set.metadata.uid !== current.metadata.uid && controllerOf(set) === controllerOf(current))
        .map(({ metadata }) => metadata.uid)
      if (others.length === 0 || touched.has('replicasets') || calm.disturbedSince(kernel.now)) return
      report.reached()
      const old = [...truth.list('pods')].find(
        (pod) =>
          others.includes(controllerOf(pod)) &&
          !isPodTerminal(pod) &&
          kernel.now - (madeAt.get(pod.metadata.uid) ?? 0) > KNOWN_MICROS,
      )
      if (old === undefined) return
      const message = `${key} is started while ${keyOf(old)} of another version has not ended`
      report.fail({ subject: key, shape: 'two-versions', about: [keyOf(old)], message })
    })
    return {}
  },
}
