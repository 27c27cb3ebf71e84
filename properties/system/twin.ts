/** Faults of components change nothing but time: a second run without them ends with the same objects. */
import { Cluster, servedBy } from '../../src/cluster/index.ts'
import {
  claimKeysOf,
  isMadeTooLate,
  type KubeObject,
  type PersistentVolume,
  type Pod,
  type ReplicaSet,
  sameValue,
  type VolumeAttachment,
} from '../../src/objects/index.ts'
import { play } from '../../src/trial/run/play.ts'
import { type PropertyDefinition, Registry } from '../../src/trial/scenario/registry.ts'
import type { Scenario } from '../../src/trial/scenario/scenario.ts'
import { controllerOf } from '../statuses/counts.ts'
import { DroppedKeys } from './dropped.ts'

/** These resources record the course of a run, so they are not compared. */
const HISTORIES: readonly string[] = ['events', 'leases', 'controllerrevisions']
/** Members that hold names, times, places and counts of changes, which differ between any two runs. A quota may count too much until its next full count. */
const INCIDENTAL =
  /^(uid|resourceVersion|generation|observedGeneration|managedFields|message|nodeName|zone|hints|images|volumesAttached|volumesInUse|collisionCount|containerID|ip|addresses|nodePort|healthCheckNodePort|matchFields|used)$|(Time|Timestamp|At|IPs?)$|revision(-history)?$|selected-node$|template[-.]generation$|change-trigger-time$|(desired|max)-replicas$/
const UID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g
/** The random end of a generated name. */
const GENERATED = /-[bcdfghjklmnpqrstvwxz2456789]{5}(?=$|-data$)/

export const endEqualsTwin: PropertyDefinition = {
  id: 'end-equals-that-without-faults',
  mode: 'always',
  claim: 'a run ends with the same objects as the same run without its faults, up to names, places and times',
  except:
    'in scenarios without the member twin, if the steps of people end in another order or with other results, and after a controller has given an object up',
  source:
    'Sun et al., "Automatic Reliability Testing for Cluster Management Controllers", OSDI 2022 (differential oracles)',
  trigger: 'a scenario with the member twin and with faults came to rest',
  catches: ['kubelet-reruns-init-containers'],
  monitor(cluster, report, scenario) {
    if (scenario?.twin !== true || scenario.faults.length === 0) return {}
    const dropped = new DroppedKeys(cluster)
    const steps = stepsOf(cluster)
    return {
      onEnd() {
        if (!dropped.isEmpty || !cluster.isQuiet()) return
        const { twin, twinSteps } = withoutFaults(scenario, cluster)
        if (twin?.isQuiet() !== true || !sameValue(steps, twinSteps)) return
        report.reached()
        const difference = firstDifference(endOf(cluster), endOf(twin))
        if (difference !== undefined) report.fail(difference)
      },
    }
  },
}

/** Lists the steps of people as they end, each with its result. Faults that delay a step may change what it does. */
function stepsOf({ kernel }: Cluster, steps: string[] = []): readonly string[] {
  kernel.subscribe('step-finished', ({ id, code }) => void steps.push(`${id} ${code}`))
  return steps
}

/** The cluster at the same moment of a run with the same components and without faults. */
function withoutFaults(scenario: Scenario, { options, kernel }: Cluster) {
  const { maxSteps: maximumSteps = Number.MAX_SAFE_INTEGER } = options
  const create = () => new Cluster({ ...options, record: false, observeInformers: false })
  const until = { maximumSteps, stopAtMicros: kernel.now, goesOn: true }
  const twinSteps: string[] = []
  const watcher = { watch: (twin: Cluster) => void stepsOf(twin, twinSteps) }
  const { cluster: twin, thrown } = play({ ...scenario, faults: [] }, new Registry(), create, [watcher], until)
  if (thrown.length > 0) throw thrown[0]
  return { twin, twinSteps }
}

/** By kind and name: the lines of all such objects, in order. */
type End = ReadonlyMap<string, readonly string[]>

function endOf({ truth, topology }: Cluster): End {
  const used = new Set([...truth.list('pods')].flatMap(claimKeysOf))
  // Empty ReplicaSets and unused claims are left of sizes and versions that a controller may have skipped.
  const isHistory = (object: KubeObject): boolean => {
    const { kind, metadata } = object
    if (kind === 'Pod') {
      const job = [...truth.list('jobs')].find((one) => one.metadata.uid === controllerOf(object))
      return job !== undefined && isMadeTooLate(object as Pod, job)
    }
    if (kind === 'VolumeAttachment') {
      // The disk of such a claim may still be on its way off a node.
      const volume = truth.get('persistentvolumes', (object as VolumeAttachment).spec.source.persistentVolumeName ?? '')
      return volume !== undefined && isHistory(volume)
    }
    if (kind === 'ReplicaSet') return (object as ReplicaSet).spec.replicas === 0
    const claim = kind === 'PersistentVolume' ? (object as PersistentVolume).spec.claimRef : metadata
    return kind.startsWith('PersistentVolume') && !used.has(`${claim?.namespace}/${claim?.name}`)
  }
  const end = new Map<string, string[]>()
  for (const { resource } of servedBy(topology).all.filter((kind) => !HISTORIES.includes(kind.resource)))
    for (const object of ([...truth.list(resource)] as KubeObject[]).filter((one) => !isHistory(one))) {
      const { name, generateName } = object.metadata
      const subject = `${object.kind.toLowerCase()} ${generateName ?? plain(name).replace(/-node-\d+$/, '')}`
      const { metadata, ...rest } = object
      end.set(subject, [...(end.get(subject) ?? []), ...linesOf({ ...rest, metadata: { ...metadata, name: '' } }, '')])
    }
  return end
}

function plain(text: string): string {
  return text.replace(UID, '…').replace(GENERATED, '-…')
}

/** A line for each value, with its path. Lists are compared without their order. */
function linesOf(value: unknown, path: string): readonly string[] {
  if (value === undefined || value === null || value === 0) return []
  if (typeof value !== 'object') return [`${path}: ${plain(String(value))}`]
  if (Array.isArray(value))
    return value.flatMap((item) => linesOf(item, `${path}[${(item as { type?: string } | null)?.type ?? ''}]`))
  return Object.entries(value).flatMap(([name, member]) =>
    INCIDENTAL.test(name) ? [] : linesOf(member, path === '' ? name : `${path}.${name}`),
  )
}

function firstDifference(own: End, twin: End) {
  for (const subject of new Set([...own.keys(), ...twin.keys()])) {
    const [mine = [], theirs = []] = [own.get(subject), twin.get(subject)]
    const count = (lines: readonly string[], line: string) => lines.filter((one) => one === line).length
    const line = [...new Set([...mine, ...theirs])].find((one) => count(mine, one) !== count(theirs, one))
    if (line === undefined) continue
    return {
      subject,
      shape: subject.split(' ')[0] as string,
      message: `at the end ${subject} has "${line}" ${count(mine, line)} times, and ${count(theirs, line)} times in the same run without faults`,
    }
  }
  return undefined
}
