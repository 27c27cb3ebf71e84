/** Plans a call of `fuzz`: a new campaign, or one that continues from its journal. */
import { randomInt } from 'node:crypto'
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { counted } from '../../report/index.ts'
import { headCommit, seedOfCommit } from '../../runner/disk/git.ts'
import { packageVersion } from '../../runner/disk/version.ts'
import { JOURNAL_ENDING, type JournalHead, journalName, type Past, readJournal } from '../../runner/journal/journal.ts'
import { parseHead } from '../../runner/journal/journal-line.ts'
import { ownModuleOf, propertiesFlags } from '../../runner/own-modules.ts'
import { parseBudget, parseCount, parseRate, parseSeed, parseShard } from '../../runner/parse-values.ts'
import type { Session } from '../../runner/session.ts'
import { printShard, RETIRED_STRATEGIES, type Shard, STRATEGIES, suggest, UserError } from '../../trial/index.ts'
import type { OutputFlags } from './outputs.ts'
import { type Target, type TargetFlags, wordsOf } from './target.ts'

export interface FuzzFlags extends TargetFlags, OutputFlags {
  readonly budget?: string
  readonly trials?: string
  readonly seed?: string
  readonly suites?: readonly string[]
  readonly shard?: string
  readonly strategy?: string
  readonly resume?: boolean
  /** commander's `--no-shrink`. */
  readonly shrink?: boolean
  readonly strict?: boolean
  readonly untilNewStateRate?: string
  /** The whole matrix of faults in the summary. */
  readonly coverage?: boolean
}

export interface FuzzPlan {
  readonly head: JournalHead
  readonly journalFile: string
  /** Left out: a new campaign. */
  readonly past?: Past
  /** Real time that is left for this call. */
  readonly budgetMillis: number
  /** Trials in all, those of the past included. */
  readonly most: number
  /** It ends when fewer trials than this share would show something new. Left out: it does not. */
  readonly newStateRate?: number
  /** The strategy that the flags or the journal name, if it is no longer there and the default runs instead. */
  readonly retired?: string
}

/** The number of trials of a suite that run before the next suite. */
export const FUZZ_BLOCK_TRIALS = 32

const WHOLE: Shard = { index: 1, count: 1 }
/** Several strategies, in turn or by their success. The default of a campaign. */
export const PORTFOLIO_STRATEGY = 'portfolio'

/** A journal without a strategy is of this one. */
const PLAIN = 'random'

const isRetired = (id: string | undefined): id is string => id !== undefined && RETIRED_STRATEGIES.includes(id)

/** The strategy that runs under a name: the default in place of one that is no longer there. */
function presentStrategy(id: string): string {
  return isRetired(id) ? PORTFOLIO_STRATEGY : id
}

function knownStrategy(given: string): string {
  const id = presentStrategy(given)
  if (id === PORTFOLIO_STRATEGY) return id
  const strategy = STRATEGIES.find((known) => known.id === id)
  if (strategy !== undefined) return strategy.id
  const ids = [...STRATEGIES.map((known) => known.id), PORTFOLIO_STRATEGY]
  throw new UserError({ what: `there is no strategy "${id}"`, where: '--strategy', mend: suggest(id, ids) })
}

/** The rate of new states needs random trials. Those of learning strategies depend on earlier ones. */
function assertChance(strategy: string | undefined): void {
  if (STRATEGIES.find(({ id }) => id === strategy)?.kind !== 'learning') return
  throw new UserError({
    what: `it needs trials that are drawn at random, and the strategy ${strategy} draws none`,
    where: '--until-new-state-rate',
    mend: 'leave out --strategy: some lanes of the portfolio are drawn',
  })
}

/** @throws UserError for flags that make no sense, or nothing to go on with */
export function planFuzz(target: Target, flags: FuzzFlags): FuzzPlan {
  const { session, manifests } = target
  const words = wordsOf(target, flags)
  const budgetMicros = flags.budget === undefined ? undefined : parseBudget(flags.budget, '--budget')
  const trials = flags.trials === undefined ? undefined : parseCount(flags.trials, '--trials')
  const rate =
    flags.untilNewStateRate === undefined ? undefined : parseRate(flags.untilNewStateRate, '--until-new-state-rate')
  const shard = flags.shard === undefined ? undefined : parseShard(flags.shard, session.io.environment)
  const seed =
    flags.seed === undefined
      ? undefined
      : flags.seed === 'from-git'
        ? seedOfCommit(headCommit(session.io.folder, '--seed from-git'))
        : parseSeed(flags.seed)
  const wanted = flags.strategy === undefined ? undefined : knownStrategy(flags.strategy)
  if (rate !== undefined) assertChance(wanted)
  if (manifests !== undefined && wanted !== undefined && wanted !== PLAIN)
    throw new UserError({
      what: 'trials of manifests are drawn at random: other strategies add faults that no manifest could withstand',
      where: '--strategy',
      mend: 'leave it out',
    })
  const folder = join(session.dir, 'campaigns')
  if (flags.resume === true) {
    const past = latest(session, folder, { ...flags, shard, seed, strategy: wanted, words })
    if (past.head.manifestsHash !== manifests?.hash)
      throw new UserError({
        what: 'the manifests or their settings have changed since the campaign began',
        where: '--resume',
        mend: 'begin a new campaign without --resume',
      })
    const left = past.head.budgetMicros === undefined ? undefined : past.head.budgetMicros - past.usedMicros
    const more = budgetMicros ?? (trials === undefined ? left : undefined)
    const newStateRate = rate ?? past.head.newStateRate
    if (isRetired(past.head.strategy)) return successorOf(past, folder, { more, trials, newStateRate })
    return {
      head: past.head,
      journalFile: join(folder, journalName(past.head)),
      past,
      budgetMillis: more === undefined ? Number.POSITIVE_INFINITY : Math.max(0, more) / 1_000,
      most: trials === undefined ? (past.head.trials ?? Number.POSITIVE_INFINITY) : past.done.size + trials,
      ...(newStateRate === undefined ? {} : { newStateRate }),
    }
  }
  if (budgetMicros === undefined && trials === undefined && rate === undefined)
    throw new UserError({
      what: 'it would never end',
      where: 'seatrial fuzz',
      mend: 'say how long: --budget 10m of real time, --trials 5000, --until-new-state-rate 0.05, or --resume to go on with the last campaign',
    })
  const strategy = wanted ?? (manifests === undefined ? PORTFOLIO_STRATEGY : PLAIN)
  const head: JournalHead = {
    type: 'campaign',
    format: 'seatrial/journal',
    version: 1,
    release: packageVersion(),
    seed: seed ?? randomInt(0x7fff_ffff),
    suites: target.suites,
    defects: flags.defects ?? [],
    shard: shard ?? WHOLE,
    seeds: 'hashed',
    ...(words.length === 0 ? {} : { words }),
    ...(manifests && { manifestsHash: manifests.hash }),
    ...(strategy === PLAIN ? {} : { strategy }),
    properties: [...session.registry.properties.keys()],
    ...ownModuleOf(session),
    ...(budgetMicros === undefined ? {} : { budgetMicros }),
    ...(trials === undefined ? {} : { trials }),
    ...(rate === undefined ? {} : { newStateRate: rate }),
  }
  return {
    head,
    journalFile: join(folder, journalName(head)),
    budgetMillis: budgetMicros === undefined ? Number.POSITIVE_INFINITY : budgetMicros / 1_000,
    most: trials ?? Number.POSITIVE_INFINITY,
    ...(rate === undefined ? {} : { newStateRate: rate }),
    ...(isRetired(flags.strategy) ? { retired: flags.strategy } : {}),
  }
}

interface Rest {
  readonly more: number | undefined
  readonly trials: number | undefined
  readonly newStateRate: number | undefined
}

/**
 * In place of a campaign whose strategy is no longer there: a new one of the default strategy, with what is left of its budget. The
 * corpus has the failures that it found, so they are replayed and shrunk.
 */
function successorOf({ head, done }: Past, folder: string, { more, trials, newStateRate }: Rest): FuzzPlan {
  const { budgetMicros: _, trials: wanted, ...same } = head
  const most = trials ?? (wanted === undefined ? undefined : Math.max(0, wanted - done.size))
  const successor: JournalHead = {
    ...same,
    strategy: PORTFOLIO_STRATEGY,
    ...(more === undefined ? {} : { budgetMicros: Math.max(0, more) }),
    ...(most === undefined ? {} : { trials: most }),
  }
  return {
    head: successor,
    journalFile: join(folder, journalName(successor)),
    budgetMillis: more === undefined ? Number.POSITIVE_INFINITY : Math.max(0, more) / 1_000,
    most: most ?? Number.POSITIVE_INFINITY,
    ...(newStateRate === undefined ? {} : { newStateRate }),
    ...(head.strategy === undefined ? {} : { retired: head.strategy }),
  }
}

interface Wanted {
  readonly seed: number | undefined
  readonly shard: Shard | undefined
  readonly strategy: string | undefined
  readonly words: readonly string[]
  readonly suites?: readonly string[]
  readonly defects?: readonly string[]
}

/** The campaign that was written to last, of those that the flags fit. */
function latest(session: Session, folder: string, wanted: Wanted): Past {
  const shown = relative(session.io.folder, folder)
  const own = propertiesFlags(ownModuleOf(session))
  const same = (a: unknown, b: unknown) => a === undefined || JSON.stringify(a) === JSON.stringify(b)
  const heads = journalsIn(folder).map((name) => ({ name, head: headOf(join(folder, name)) }))
  const fitting = heads.find(
    ({ head }) =>
      head !== undefined &&
      same(wanted.seed, head.seed) &&
      same(wanted.shard, head.shard) &&
      same(wanted.strategy, presentStrategy(head.strategy ?? PLAIN)) &&
      same(wanted.suites, head.suites) &&
      same(wanted.defects, head.defects) &&
      same(wanted.words, head.words ?? []) &&
      propertiesFlags(head) === own,
  )
  if (fitting === undefined)
    throw new UserError({
      what:
        heads.length === 0
          ? 'there is no campaign to go on with'
          : heads.length === 1
            ? `the one campaign there does not have these flags; it ${flagsOf(heads[0]?.head)}`
            : `none of the ${heads.length} campaigns there has these flags; the last one ${flagsOf(heads[0]?.head)}`,
      where: `--resume ${shown}`,
      mend: 'give the flags of that campaign, or begin a new one without --resume',
    })
  const past = readJournal(join(folder, fitting.name), join(shown, fitting.name))
  const release = packageVersion()
  if (past.head.release !== release)
    throw new UserError({
      what: `the campaign was begun by seatrial ${past.head.release}, this is ${release}: its trials are not the same`,
      where: `--resume ${join(shown, fitting.name)}`,
      mend: 'begin a new campaign without --resume',
    })
  return past
}

function flagsOf(head: JournalHead | undefined): string {
  if (head === undefined) return 'cannot be read'
  const own = head.propertiesFile === undefined ? '' : ` and${propertiesFlags(head)}`
  return `had --seed ${head.seed}, --shard ${printShard(head.shard)}, --strategy ${head.strategy ?? PLAIN}, ${counted(head.suites.length, 'suite')}${own}${head.words === undefined ? '' : `, and ${head.words.join(' ')}`}`
}

/** Names of journals, the one that was written to last first. */
export function journalsIn(folder: string): string[] {
  let names: string[] = []
  try {
    names = readdirSync(folder).filter((name) => name.endsWith(JOURNAL_ENDING))
  } catch {
    // No folder: no campaign.
  }
  const ages = new Map(names.map((name) => [name, statSync(join(folder, name)).mtimeMs]))
  return names.sort((a, b) => (ages.get(b) ?? 0) - (ages.get(a) ?? 0) || (a < b ? -1 : 1))
}

const HEAD_BYTES = 1 << 20

function headOf(path: string): JournalHead | undefined {
  const file = openSync(path, 'r')
  try {
    const buffer = Buffer.alloc(HEAD_BYTES)
    const [line = ''] = buffer.toString('utf8', 0, readSync(file, buffer, 0, HEAD_BYTES, 0)).split('\n', 1)
    return parseHead(line, path)
  } catch {
    return undefined
  } finally {
    closeSync(file)
  }
}
