/**
 * Reads the lines of a campaign's journal. A disk, a copy or an editor may have damaged any of them, so a line that does not
 * match the shape of its kind is ignored.
 */
import { type Shard, type TrialResult, UserError } from '../../trial/index.ts'
import { type Members, mistakeIn, type Schema, shape } from '../../trial/scenario/shape.ts'
import type { LaneRecord } from './portfolio-blocks.ts'

export interface JournalHead {
  readonly type: 'campaign'
  readonly format: 'seatrial/journal'
  readonly version: 1
  readonly release: string
  readonly seed: number
  readonly suites: readonly string[]
  readonly defects: readonly string[]
  readonly shard: Shard
  /** The seeds after the first are hashed. Default: they count up. */
  readonly seeds?: 'hashed'
  /** The words of the command that say what is run and judged, besides the flags that have fields here. Default: none. */
  readonly words?: readonly string[]
  /** A hash of the manifests, if the campaign is about some. */
  readonly manifestsHash?: string
  /** The search strategy. Default: plain random. */
  readonly strategy?: string
  /** The registered properties; lines of trials name them by their place. */
  readonly properties: readonly string[]
  readonly propertiesFile?: string
  readonly morePropertiesFiles?: readonly string[]
  readonly budgetMicros?: number
  readonly trials?: number
  readonly newStateRate?: number
}

export interface TrialLine {
  readonly type: 'trial'
  readonly trial: string
  readonly verdict: TrialResult['verdict']
  readonly virtualMicros: number
  readonly wallMicros?: number
  readonly steps: number
  /** The kind of each fault, followed by `*` if it took effect, or by `+` if it was only injected. */
  readonly faults: readonly string[]
  /** Places in the head's `properties`. */
  readonly reached: readonly number[]
  readonly seen: readonly number[]
  /** Features that fewer than three earlier trials showed. More frequent ones only count as common. */
  readonly rare?: readonly number[]
  /** The targets of the trial's faults: fault, kind, component, phase; a fifth part says that the fault took effect. */
  readonly strikes?: readonly (readonly string[])[]
  /** Ids that the scenario names; left out: all. */
  readonly checked?: readonly string[]
  /** Violations that did not end the trial. */
  readonly accepted?: TrialResult['accepted']
  readonly notes?: TrialResult['notes']
  /** The parts of the result that only failures have. */
  readonly failure?: Pick<TrialResult, 'scenarioId' | 'traceHash' | 'signature' | 'violation' | 'error'>
}

export type Line =
  | TrialLine
  | { readonly type: 'kept'; readonly signature: string; readonly file: string }
  | { readonly type: 'told'; readonly signature: string }
  | ({ readonly type: 'lane' } & LaneRecord)
  | { readonly type: 'clock'; readonly micros: number }

const text = { type: 'string' } as const
const number = { type: 'number' } as const
const count = { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER } as const
const texts = { type: 'array', items: text } as const
const counts = { type: 'array', items: count } as const

/** Later releases may add members. */
const open = <T>(members: Members<T>): Schema => ({ ...shape<T>(members), additionalProperties: true })

/** Most members may be missing: only resuming a campaign needs them, and a head without them matches no flags. */
const HEAD = open<Partial<JournalHead> & Pick<JournalHead, 'type' | 'format' | 'version' | 'properties'>>({
  type: { const: 'campaign' },
  format: { const: 'seatrial/journal' },
  version: { const: 1 },
  'release?': text,
  'seed?': { type: 'integer' },
  'suites?': texts,
  'defects?': texts,
  'shard?': open<Shard>({ index: count, count }),
  'seeds?': { const: 'hashed' },
  'words?': texts,
  'manifestsHash?': text,
  'strategy?': text,
  properties: texts,
  'propertiesFile?': text,
  'morePropertiesFiles?': texts,
  'budgetMicros?': number,
  'trials?': number,
  'newStateRate?': number,
})

const violations: Schema = { type: 'array', items: open({ property: text, message: text }) }

const LINES: { readonly [K in Line['type']]: Schema } = {
  trial: open<Omit<TrialLine, 'type'>>({
    trial: text,
    verdict: { enum: ['passed', 'failed', 'vacuous', 'diverged', 'exhausted', 'error'] },
    virtualMicros: count,
    'wallMicros?': number,
    steps: count,
    faults: texts,
    reached: counts,
    seen: counts,
    'rare?': counts,
    'strikes?': { type: 'array', items: texts },
    'checked?': texts,
    'accepted?': violations,
    'notes?': violations,
    'failure?': open<Pick<TrialResult, 'signature' | 'violation' | 'error'>>({
      'signature?': text,
      'violation?': open({ property: text, message: text }),
      'error?': open({ message: text }),
    }),
  }),
  kept: open({ signature: text, file: text }),
  told: open({ signature: text }),
  lane: open<LaneRecord>({ lane: text, events: count, features: counts, failures: texts }),
  clock: open({ micros: count }),
}

/** The first line of a journal. @throws UserError if this release cannot read it */
export function parseHead(line: string, shown: string): JournalHead {
  const head = parsed(line)
  if (mistakeIn(HEAD, head) === undefined) return head as JournalHead
  throw new UserError({
    what: 'this is not the journal of a campaign that this release can read',
    where: `${shown}:1`,
    mend: 'take the file away and begin a new campaign',
  })
}

/** Any other line; undefined if it cannot be read. */
export function parseLine(line: string): Line | undefined {
  const value = parsed(line) as Line | null | undefined
  const type = value?.type
  return type !== undefined && Object.hasOwn(LINES, type) && mistakeIn(LINES[type], value) === undefined
    ? (value as Line)
    : undefined
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
