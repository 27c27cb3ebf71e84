/**
 * The journal of a campaign: a line of JSON for each trial or other step, written as soon as it is finished. After `kill -9` the
 * campaign continues from it and repeats no trial. A last line that is cut off is ignored.
 */
import { closeSync, fsyncSync, openSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import {
  DoneTrials,
  type Footprint,
  type FoundViolation,
  hash64,
  isDrawn,
  parseTrialId,
  type Strike,
  type TrialRecord,
  type UserError,
} from '../../trial/index.ts'
import { refused, writeTextAtomically } from '../disk/files.ts'
import { modulesIn } from '../own-modules.ts'
import { type JournalHead, type Line, parseHead, parseLine, type TrialLine } from './journal-line.ts'
import { failureOf } from './keeper.ts'
import type { LaneRecord } from './portfolio-blocks.ts'

export type { JournalHead } from './journal-line.ts'

/** The contents of a journal. */
export interface Past {
  readonly head: JournalHead
  readonly trials: readonly { readonly record: TrialRecord; readonly properties: readonly string[] }[]
  readonly done: DoneTrials
  /** Signature -> name of the file in the corpus. */
  readonly kept: ReadonlyMap<string, string>
  /** Signatures that were shrunk and reported. */
  readonly told: ReadonlySet<string>
  /** Finished lanes of a portfolio, by name. */
  readonly lanes: ReadonlyMap<string, LaneRecord>
  /** Real time that the campaign has used. */
  readonly usedMicros: number
  /** A message about damaged lines that were skipped. Undefined if there are none. */
  readonly damage: string | undefined
}

export const JOURNAL_ENDING = '.jsonl'

/** The name of a campaign's journal. Two campaigns with the same name would run the same trials. */
export function journalName(head: JournalHead): string {
  const { seed, suites, defects, shard, strategy, words = [] } = head
  const part = shard.count === 1 ? '' : `-${shard.index}of${shard.count}`
  const how = strategy === undefined ? '' : `-${strategy}`
  return `${seed}${part}${how}-${hash64(JSON.stringify([suites, defects, modulesIn(head).join('\n'), ...words])).slice(0, 6)}${JOURNAL_ENDING}`
}

/** From so many trials on a feature is common. */
const COMMON = 3

export class Journal {
  readonly #file: number
  /** By feature, the trials that showed it, or `COMMON`. */
  readonly #sightings: Map<number, number>
  readonly #places: ReadonlyMap<string, number>
  readonly #path: string
  #refusal: UserError | undefined

  private constructor(path: string, head: JournalHead, sightings: Map<number, number>) {
    this.#path = path
    try {
      this.#file = openSync(path, 'a')
    } catch (error) {
      throw refused(error, path)
    }
    this.#sightings = sightings
    this.#places = new Map(head.properties.map((id, place) => [id, place]))
  }

  /** Begins a new campaign and overwrites the file. @throws UserError if it cannot be written */
  static begin(path: string, head: JournalHead): Journal {
    writeTextAtomically(path, `${JSON.stringify(head)}\n`)
    return new Journal(path, head, new Map())
  }

  /** Continues an existing journal. @throws UserError */
  static goOn(path: string, head: JournalHead, trials: Past['trials']): Journal {
    const text = readFileSync(path)
    const end = text.lastIndexOf(0x0a) + 1
    if (end < text.length) truncateSync(path, end)
    const sightings = new Map<number, number>()
    for (const { record } of trials) rareOf(record, sightings)
    return new Journal(path, head, sightings)
  }

  trial(record: TrialRecord, checked: readonly string[]): void {
    const { trialId, result, wallMicros } = record
    const places = (ids: readonly string[]) => ids.flatMap((id) => this.#places.get(id) ?? [])
    const { scenarioId, traceHash, signature, violation, error } = result
    this.#write({
      type: 'trial',
      trial: trialId,
      verdict: result.verdict,
      virtualMicros: result.virtualMicros,
      ...(wallMicros === undefined ? {} : { wallMicros }),
      steps: result.steps,
      faults: result.ledger.map(({ kind, injected, bit }) => `${kind}${bit ? '*' : injected ? '+' : ''}`),
      reached: places(result.reached),
      seen: places(result.seen),
      ...(checked.length === 0 ? {} : { checked }),
      accepted: result.accepted?.map(withoutDetails),
      notes: result.notes?.map(withoutDetails),
      ...(result.footprint === undefined
        ? {}
        : { rare: rareOf(record, this.#sightings), strikes: result.footprint.strikes.map(partsOf) }),
      ...(failureOf(result) === undefined ? {} : { failure: { scenarioId, traceHash, signature, violation, error } }),
    })
  }

  /** A failure was kept in the corpus under this name. */
  kept(signature: string, file: string): void {
    this.#write({ type: 'kept', signature, file }, true)
  }

  /** Records that a failure was shrunk and reported. */
  told(signature: string): void {
    this.#write({ type: 'told', signature })
  }

  /** Records that a lane of a portfolio is finished. */
  lane(record: LaneRecord): void {
    this.#write({ type: 'lane', ...record })
  }

  clock(micros: number): void {
    this.#write({ type: 'clock', micros })
  }

  close(): void {
    closeSync(this.#file)
  }

  /** The error that ended the writing, such as a full disk. All lines before it are complete. */
  get refusal(): UserError | undefined {
    return this.#refusal
  }

  #write(line: Line, sync = false): void {
    // The first error may have cut off a line, and no other line may follow that.
    if (this.#refusal !== undefined) return
    try {
      writeFileSync(this.#file, `${JSON.stringify(line)}\n`)
      if (sync) fsyncSync(this.#file)
    } catch (error) {
      this.#refusal = refused(error, this.#path)
    }
  }
}

/**
 * Counts the features of a trial and returns those that are still rare. Features that the corpus or a learning search shows are
 * common at once, since they did not occur by chance.
 */
function rareOf({ trialId, result }: TrialRecord, sightings: Map<number, number>): number[] {
  const rare: number[] = []
  const weight = isDrawn(trialId) ? 1 : COMMON
  for (const feature of result.footprint?.features ?? []) {
    const count = sightings.get(feature) ?? 0
    if (count === COMMON) continue
    rare.push(feature)
    sightings.set(feature, Math.min(COMMON, count + weight))
  }
  return rare
}

function withoutDetails({ details: _details, drawing: _drawing, ...violation }: FoundViolation): FoundViolation {
  return violation
}

function partsOf({ fault, kind, component, phase, hadEffect }: Strike): readonly string[] {
  return hadEffect ? [fault, kind, component, phase, 'bit'] : [fault, kind, component, phase]
}

function footprintOf({ rare, strikes = [] }: TrialLine): Footprint | undefined {
  if (rare === undefined) return undefined
  return {
    features: Uint32Array.from(rare),
    strikes: strikes.map(([fault = '', kind = '', component = '', phase = '', effect]) => ({
      fault,
      kind,
      component,
      phase: phase as Strike['phase'],
      hadEffect: effect !== undefined,
    })),
  }
}

/** Reads a journal; lines that are damaged are passed over. @throws UserError if its first line is not that of a journal that this release can read */
export function readJournal(path: string, shown: string): Past {
  let lines: string[]
  try {
    lines = readFileSync(path, 'utf8').split('\n')
  } catch (error) {
    throw refused(error, shown)
  }
  const head = parseHead(lines[0] ?? '', shown)
  const trials: { record: TrialRecord; properties: readonly string[] }[] = []
  const done = new DoneTrials()
  const kept = new Map<string, string>()
  const told = new Set<string>()
  const lanes = new Map<string, LaneRecord>()
  let usedMicros = 0
  const damaged: number[] = []
  for (const [index, text] of lines.entries()) {
    if (index === 0) continue
    const line = parseLine(text)
    if (line === undefined) {
      // The last one was being written when the campaign was killed.
      if (index < lines.length - 1) damaged.push(index + 1)
      continue
    }
    if (line.type === 'kept') kept.set(line.signature, line.file)
    else if (line.type === 'told') told.add(line.signature)
    else if (line.type === 'lane') lanes.set(line.lane, line)
    else if (line.type === 'clock') usedMicros = line.micros
    else if (line.type === 'trial') {
      trials.push({ record: recordOf(line, head), properties: line.checked ?? [] })
      const id = parseTrialId(line.trial)
      if (id !== undefined) done.add(id.suite, id.seed, Number(id.path), id.strategy)
    }
  }
  return { head, trials, done, kept, told, lanes, usedMicros, damage: damageOf(damaged, shown) }
}

const NAMED_MAXIMUM = 5

function damageOf(lines: readonly number[], shown: string): string | undefined {
  const [first] = lines
  if (first === undefined) return undefined
  const others = lines.slice(1, NAMED_MAXIMUM).join(', ')
  const more = lines.length > NAMED_MAXIMUM ? `, … (${lines.length} in all)` : ''
  const also = lines.length === 1 ? '' : `, and so are lines ${others}${more}`
  return `${shown}:${first}: this line is damaged${also}; the rest counts`
}

function recordOf(line: TrialLine, head: JournalHead): TrialRecord {
  const footprint = footprintOf(line)
  const ids = (places: readonly number[]) => places.flatMap((place) => head.properties[place] ?? [])
  return {
    trialId: line.trial,
    ...(line.wallMicros === undefined ? {} : { wallMicros: line.wallMicros }),
    result: {
      verdict: line.verdict,
      scenarioId: '',
      traceHash: '',
      virtualMicros: line.virtualMicros,
      steps: line.steps,
      ledger: line.faults.map((text, index) => ({
        fault: `f${index + 1}`,
        kind: text.replace(/[*+]$/, ''),
        atMicros: 0,
        injected: /[*+]$/.test(text),
        bit: text.endsWith('*'),
        evidence: [],
      })),
      reached: ids(line.reached),
      seen: ids(line.seen),
      facts: [],
      ...(line.accepted && { accepted: line.accepted }),
      ...(line.notes && { notes: line.notes }),
      ...(footprint === undefined ? {} : { footprint }),
      ...line.failure,
    },
  }
}
