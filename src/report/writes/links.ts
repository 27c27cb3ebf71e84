/**
 * The writes and facts that link faults and steps to the failure of a formula, ranked. They are chosen by their
 * relation to the objects that decided. The messages that carried them, through API servers and etcd, are left out.
 */
import type { Fact, Micros, RecordedFact } from '../../kernel/index.ts'
import { type Finding, valueAt } from '../../trial/temporal/index.ts'
import type { Candidate } from '../chain/line.ts'
import { objectsOfFact, textOfFact } from '../life/facts.ts'
import { phraseOf } from '../phrases.ts'
import type { Relation } from './related.ts'
import { authorOf, changedFields, labelOf, writeInWords } from './words.ts'
import { idOf, isWrite, targetOf, type Write } from './writes.ts'

const READY = 'status.conditions[Ready].status'
const DELETION = 'metadata.deletionTimestamp'

/** The fields whose change is worth a line although the formula does not read them, with their points. */
const NOTABLE: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  pods: { [DELETION]: 30, [READY]: 30, 'status.reason': 30, 'spec.nodeName': 10 },
  nodes: { [READY]: 40, 'spec.unschedulable': 15 },
}
const OF_WORKLOADS = { [DELETION]: 30, 'spec.replicas': 25, 'spec.template.spec.containers[*].image': 20 }

/** The rank of a line is the sum of its points and those of its object's relation. */
const POINTS = {
  deciding: 30,
  node: 25,
  owned: 20,
  owner: 20,
  sibling: 10,
  /** The last write of a field that decided. */
  decided: 45,
  created: 12,
  /** A fact that reports trouble with the object. */
  trouble: 28,
} as const
/** The rank of a failed request or a change of leader. */
const CONTROL_PLANE_RANK = 44
const RANK_MINIMUM = 40

export interface Scene {
  readonly finding: Finding
  readonly relations: ReadonlyMap<string, Relation>
  /** The moment of the first fault or step. Nothing before it is a consequence. */
  readonly fromMicros: Micros
}

/** The paths to show of a write: those that the formula reads, and the notable ones of the kind. */
export function pathsOf({ resource }: Write, { reads }: Finding): string[] {
  return [...(reads[resource] ?? []), ...Object.keys(NOTABLE[resource] ?? OF_WORKLOADS)]
}

/** `shown`: writes that have a line already. */
export function writeLinks(
  writes: readonly Write[],
  { finding, relations, fromMicros }: Scene,
  shown: readonly (Write | undefined)[],
): Candidate[] {
  const decided = lastWritesOfDeciders(writes, finding)
  return writes.flatMap((write) => {
    const relation = relations.get(idOf(write))
    if (relation === undefined || write.time < fromMicros || shown.includes(write)) return []
    // The line of the step says what kubectl does to a workload.
    if (relation === 'owner' && write.request?.user === 'operator') return []
    const rank = POINTS[relation] + (decided.has(write) ? POINTS.decided : pointsOf(write))
    if (rank < RANK_MINIMUM) return []
    const text = writeInWords(write, pathsOf(write, finding))
    return [{ atMicros: write.time, step: write.step, text, reason: 'about-it', type: `write ${write.resource}`, rank }]
  })
}

function pointsOf(write: Write): number {
  if (write.previous === undefined) return write.resource === 'pods' ? POINTS.created : 0
  if (write.current === undefined) return write.previous.metadata.deletionTimestamp === undefined ? 30 : 0
  const notable: Readonly<Record<string, number>> = NOTABLE[write.resource] ?? OF_WORKLOADS
  // A pod that becomes Ready is no trouble, and one that is terminating is expected to stop being Ready.
  const isLeaving = write.previous.metadata.deletionTimestamp !== undefined
  const news = changedFields(write, Object.keys(notable)).filter(
    ({ path, before }) => path !== READY || (before === 'True' && !isLeaving),
  )
  return Math.max(0, ...news.map(({ path }) => notable[path] ?? 0))
}

/**
 * The last write of each field that decided. Of the peers of the flipped object only those count that are in its state.
 */
function lastWritesOfDeciders(writes: readonly Write[], { objects, reads, write: flip }: Finding): ReadonlySet<Write> {
  const flipped = writes.find(({ resource, revision }) => resource === flip?.kind && revision === flip.revision)
  const found = new Set<Write>()
  for (const { kind, key, fields } of objects)
    for (const { path, after } of fields) {
      if (reads[kind]?.includes(path) !== true) continue
      const isPeer = flipped !== undefined && flipped.resource === kind && flipped.key !== key
      const isAlike = isPeer && changedFields(flipped, [path]).length > 0 && valueAt(flipped.current, path) === after
      if (isPeer && !isAlike) continue
      const last = writes.findLast(
        (write) => write.resource === kind && write.key === key && changedFields(write, [path]).length > 0,
      )
      if (last !== undefined) found.add(last)
    }
  return found
}

export function factLinks(facts: readonly RecordedFact[], scene: Scene): Candidate[] {
  const lines = new Map<string, Candidate & { count: number }>()
  for (const { fact, step, time } of facts) {
    if (time < scene.fromMicros || time > scene.finding.atMicros) continue
    const link = linkOf(fact, scene)
    if (link === undefined || link.rank < RANK_MINIMUM) continue
    const line = lines.get(link.text) ?? {
      ...link,
      atMicros: time,
      step,
      reason: 'about-it',
      type: fact.type,
      count: 0,
    }
    line.count++
    lines.set(link.text, line)
  }
  return [...lines.values()].map(({ count, ...line }) =>
    count === 1 ? line : { ...line, text: `${line.text} (${count} times)` },
  )
}

function linkOf(given: Fact, { finding, relations }: Scene): { text: string; rank: number } | undefined {
  const fact = given as RecordedFact['fact']
  const ofControlPlane = (text: string | undefined) =>
    text === undefined ? undefined : { text, rank: CONTROL_PLANE_RANK }
  const isLate = finding.how !== 'broken'
  switch (fact.type) {
    case 'api-request': {
      // A client that gets 404 or 409 reads the object again and goes on.
      if (!isWrite(fact) || fact.code < 400 || fact.code === 404 || fact.code === 409) return undefined
      const isOfPod = fact.resource === 'pods' && fact.verb === 'create' && fact.subresource === undefined
      if (!relations.has(targetOf(fact)) && !isOfPod) return undefined
      const what = fact.subresource === 'eviction' || fact.subresource === 'binding' ? fact.subresource : fact.verb
      const of = isOfPod ? 'a Pod' : labelOf({ resource: fact.resource, key: targetOf(fact).replace(/^[^/]*\//, '') })
      return ofControlPlane(`the ${what} of ${of} by ${authorOf(fact)} fails with ${fact.code}`)
    }
    case 'client-timeout':
      return isLate && fact.resource in finding.reads ? ofControlPlane(phraseOf(fact)?.text) : undefined
    case 'leader-started':
    case 'leader-stopped':
      return isLate ? ofControlPlane(phraseOf(fact)?.text) : undefined
    case 'request-finished':
      return undefined
    default: {
      const relation = relations.get(objectsOfFact(fact)[0] ?? '')
      const text = relation !== undefined && isTrouble(fact, isLate) ? textOfFact(fact, false) : undefined
      return relation === undefined || text === undefined
        ? undefined
        : { text, rank: POINTS[relation] + POINTS.trouble }
    }
  }
}

function isTrouble(fact: RecordedFact['fact'], isLate: boolean): boolean {
  switch (fact.type) {
    case 'probe-result':
      return fact.result !== 'success' && fact.kind === 'liveness'
    case 'container-exited':
      return fact.exitCode !== 0
    // After a missed deadline the line about the stuck pod has the scheduler's message.
    case 'pod-unschedulable':
      return !isLate
    case 'memory-pressure':
    case 'disk-pressure':
      return fact.on
    case 'pods-preempted':
    case 'volume-mount-failed':
      return true
    default:
      return phraseOf(fact)?.weight === 3
  }
}
