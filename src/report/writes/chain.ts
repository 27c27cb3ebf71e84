/**
 * The chain of causes for a formula of the user's: the faults and steps, the writes that link them to the failure, and
 * the write that flipped the formula. For a missed deadline it has the write that started the clock, and the obstacle
 * at the end.
 */
import type { Fact, Micros } from '../../kernel/index.ts'
import type { Node } from '../../objects/index.ts'
import { familyOf, type Item, type Recording, type Registry, type RunTrial } from '../../trial/index.ts'
import { type Finding, findingIn } from '../../trial/temporal/index.ts'
import { fewAlike, onceEach } from '../chain/alike.ts'
import { interventionLines } from '../chain/interventions.ts'
import type { ChainLine, PlacedLine } from '../chain/line.ts'
import { textOfFact } from '../life/facts.ts'
import { listed } from '../names.ts'
import { endingOf } from '../story.ts'
import { duration } from '../time.ts'
import { factLinks, pathsOf, writeLinks } from './links.ts'
import { type Relation, relationsOf } from './related.ts'
import { obstacleOf } from './stuck.ts'
import { changedFields, labelOf, writeInWords } from './words.ts'
import { idOf, type Write, writesOf } from './writes.ts'

const LINKS_MAXIMUM = 4
const OBSTACLES_MAXIMUM = 2

/**
 * The finding of a formula that is not built in. Undefined for one about Raft or etcd, whose story is made of their
 * messages.
 */
export function ownFindingOf({ result: { violation } }: Recording, registry: Registry): Finding | undefined {
  if (violation === undefined || familyOf(registry, violation.property) !== 'own') return undefined
  const finding = findingIn(violation.details)
  return finding?.factTypes.some((type) => /^(raft|etcd)-/.test(type)) === true ? undefined : finding
}

/** The lines, first cause first and the violation last. It takes one more run. */
export function chainOfWrites(
  failing: Recording,
  finding: Finding,
  needed: readonly Item[],
  { registry, run }: { readonly registry: Registry; readonly run: RunTrial },
  maximum: number,
): ChainLine[] {
  const { atMicros } = finding
  const writes = writesOf(failing, finding, run)
  const relations = relationsOf(finding, writes)
  const interventions = interventionLines(failing, needed, registry, atMicros)
  const flip = writes.find(
    ({ resource, revision }) => resource === finding.write?.kind && revision === finding.write.revision,
  )
  const fromMicros = interventions.length === 0 ? 0 : Math.min(...interventions.map((line) => line.atMicros))
  const isStartShown = hasStart(finding, fromMicros)
  const start = isStartShown ? startOf(finding, writes) : undefined
  const decisive = [
    ...(isStartShown ? startLines(failing, finding, start) : []),
    ...(flip === undefined ? factLines(failing, finding) : [lineOf(flip, finding, flippedOf(finding))]),
  ]
  const free = maximum - 1 - interventions.length - decisive.length
  const obstacles =
    finding.how === 'broken'
      ? []
      : obstaclesOf(writes, relations).slice(0, Math.min(OBSTACLES_MAXIMUM, Math.max(1, free)))
  const scene = { finding, relations, fromMicros }
  const links = [
    ...writeLinks(writes, scene, [flip, start]),
    ...factLinks(
      failing.kernel.trace.facts.filter(({ fact }) => fact !== finding.fact),
      scene,
    ),
  ].toSorted((a, b) => b.rank - a.rank || b.atMicros - a.atMicros)
  const best = fewAlike(onceEach(links)).slice(0, Math.max(0, Math.min(LINKS_MAXIMUM, free - obstacles.length)))
  return [
    ...[...interventions, ...best, ...decisive]
      .toSorted((a, b) => a.atMicros - b.atMicros || a.step - b.step)
      .map(({ atMicros, text, reason }) => ({ atMicros, text, reason })),
    ...obstacles.map((text): ChainLine => ({ atMicros, text, reason: 'about-it' })),
    { atMicros, text: endingOf(failing.result), reason: 'violation' },
  ]
}

function lineOf(write: Write, finding: Finding, ending: string): PlacedLine {
  const read = finding.reads[write.resource] ?? []
  const paths = changedFields(write, read).length > 0 ? read : pathsOf(write, finding)
  return { atMicros: write.time, step: write.step, text: `${writeInWords(write, paths)}${ending}`, reason: 'about-it' }
}

function flippedOf({ write }: Finding): string {
  const flipped = (write?.flipped ?? []).map(({ name, value }) => `"${name}" ${value}`)
  return flipped.length === 0 ? '' : `; this makes ${listed(flipped)}`
}

/** The line of the fact that broke the formula, if one did. */
function factLines({ kernel }: Recording, { fact, atMicros, how }: Finding): PlacedLine[] {
  if (fact === undefined || how !== 'broken') return []
  return [{ atMicros, step: kernel.steps, text: factInWords(fact), reason: 'about-it' }]
}

function factInWords(fact: Fact): string {
  return textOfFact(fact, false) ?? `the fact ${fact.type} is published`
}

/**
 * The start of a deadline always has a line. That of a lasting obligation has one if a fault or step may have caused
 * it.
 */
function hasStart({ how, failed, because, sinceMicros, atMicros }: Finding, fromMicros: Micros): boolean {
  return how !== 'broken' || (sinceMicros >= fromMicros && sinceMicros < atMicros && because !== failed)
}

/**
 * The write at the moment from which the failed part was required: of the subject, or else one that the formula reads.
 */
function startOf({ sinceMicros, reads, kind, key }: Finding, writes: readonly Write[]): Write | undefined {
  const then = writes.filter(({ time, resource }) => time === sinceMicros && resource in reads)
  const isRead = (write: Write) => changedFields(write, reads[write.resource] ?? []).length > 0
  return then.find((write) => write.resource === kind && write.key === key) ?? then.find(isRead) ?? then[0]
}

/** The write or fact that began the obligation. */
function startLines({ kernel }: Recording, finding: Finding, write: Write | undefined): PlacedLine[] {
  const { how, failed, because, sinceMicros, untilMicros, factTypes } = finding
  const ending =
    untilMicros === undefined
      ? `; from here on the invariant ${how === 'broken' ? 'requires' : 'waits for'} ${failed}`
      : `; this starts the ${duration(untilMicros - sinceMicros)} for ${failed}`
  if (write !== undefined) return [lineOf(write, finding, ending)]
  const noted = kernel.trace.facts.find(({ time, fact }) => time === sinceMicros && factTypes.includes(fact.type))
  const text = noted === undefined ? because && `${because} holds` : factInWords(noted.fact)
  if (text === undefined) return []
  return [{ atMicros: sinceMicros, step: noted?.step ?? kernel.steps, text: `${text}${ending}`, reason: 'about-it' }]
}

/**
 * The obstacles of the deciding objects and of what they own. A pod's obstacle is the most specific, so pods come
 * first.
 */
function obstaclesOf(writes: readonly Write[], relations: ReadonlyMap<string, Relation>): string[] {
  const last = new Map(writes.map((write) => [idOf(write), write]))
  const nodeNamed = (key: string) => last.get(idOf({ resource: 'nodes', key }))?.current as Node | undefined
  return [...relations]
    .flatMap(([id, relation]) => (relation === 'deciding' || relation === 'owned' ? (last.get(id) ?? []) : []))
    .toSorted((a, b) => specificity(b) - specificity(a))
    .flatMap((write) => {
      const obstacle = write.current && obstacleOf(write.current, nodeNamed)
      return obstacle === undefined ? [] : [`${labelOf(write)} ${obstacle}`]
    })
}

function specificity({ resource, current }: Write): number {
  if (resource !== 'pods') return 0
  return current?.metadata.deletionTimestamp === undefined ? 2 : 1
}
