/**
 * A check from its first run to its outcome, as a generator: it yields the runs that it needs and receives their observations.
 * The caller decides how and on how many cores they run; the same observations lead to the same outcome.
 */
import { listed, type StoryLine } from '../../report/index.ts'
import type { TrialFinding } from '../findings/finding.ts'
import { type StaticFinding, uncontradicted } from '../findings/in-manifests.ts'
import { SHOWN_BY_TRIALS } from '../findings/index.ts'
import { harmOf } from '../findings/judge.ts'
import type { Harm } from '../findings/symptoms/symptom.ts'
import { searchMargins } from '../margins/index.ts'
import type { Observed } from '../observe/observe.ts'
import { COMES_UP } from '../occasions/comes-up.ts'
import { OCCASIONS } from '../occasions/index.ts'
import type { Ask, Asking, Start } from '../occasions/occasion.ts'
import type { Margin, OccasionOutcome } from '../outcome.ts'
import { type CheckSubject, objectId, workloadId } from '../subject/subject.ts'
import { withoutUnused } from '../subject/unused-objects.ts'
import { bringUp } from './bring-up.ts'
import { costOf, findRemedy, type RemedyTools, type Tried } from './remedy.ts'
import { tryOccasions } from './rounds.ts'
import { outcomeOf } from './settled.ts'
import { triedTogether } from './shared-trials.ts'
import { grouped, type KnownHarms, type StaticGroup, tryGroups } from './statics.ts'
import { CHECK_FACT_TYPES, checkStory } from './story.ts'
import { TimeBox } from './time.ts'
import { together } from './together.ts'

/** A finding that trials showed, with the change that ended it. */
export interface Shown {
  readonly finding: TrialFinding
  /** One harm for each affected object, the costliest first. */
  readonly harms: readonly Harm[]
  /** Ids of the occasions in which it was found. */
  readonly occasions: readonly string[]
  readonly story: readonly StoryLine[]
  readonly tried?: Tried
}

/** One run of an occasion, with its observations. */
export interface Run {
  /** `check-drain:1:4`: the occasion, the seed of the check, the number of the run. */
  readonly trialId: string
  readonly ask: Ask
  readonly seen: Observed
  readonly harms: readonly Harm[]
}

export interface EngineTools extends Pick<RemedyTools, 'applyEdits'> {
  /** Findings that the manifests show without a trial. */
  readonly statics?: readonly StaticFinding[]
  /** Ids of the only occasions to try, besides coming up. Default: all that concern such objects. */
  readonly occasions?: readonly string[]
  /** Called for each run of an occasion, in the order in which they were requested. */
  onRun?(run: Run): void
  /** Called once everything is up, with the occasions that are tried from then on, in the order of the report. */
  onPlan?(occasions: readonly Pick<OccasionOutcome, 'id' | 'title'>[]): void
  /** Called as soon as the outcome of an occasion is certain, in any order. */
  onOccasion?(outcome: OccasionOutcome): void
  /** Called for each harm as soon as its run has ended; `onShown` follows with the finding's story and the change that ends it. */
  onHarm?(harm: Harm): void
  /** Called once it is known whether everything comes up, for each finding of the manifests that this does not contradict. */
  onStatic?(group: Omit<StaticGroup, 'trials'>): void
  /** Called as soon as a finding has both, in any order. */
  onShown?(shown: Shown): void
  /** True once the time for the check is over: what is under way ends, and nothing else begins. Default: never. */
  isLate?(): boolean
  /** Look for changes that end the harms. Default: true. */
  readonly findsRemedies?: boolean
}

export interface EngineOutcome {
  readonly start: Start
  /** The part of the subject that came up. Missing if nothing did. */
  readonly up?: CheckSubject
  readonly occasions: readonly OccasionOutcome[]
  readonly shown: readonly Shown[]
  readonly statics: readonly StaticGroup[]
  readonly margins: readonly Margin[]
  /** Parts that there was no time for: `margins and fixes for 2 findings`. */
  readonly leftOut?: string
}

/** Harms, with the objects that were there. `start` and `others` are missing if not everything came up. */
interface Found extends Pick<RemedyTools, 'start' | 'others'> {
  readonly subject: CheckSubject
  readonly harms: readonly Harm[]
}

/** The most names in the first row of the report. */
const NAMES_MAXIMUM = 4

export function* runCheck(whole: CheckSubject, tools: EngineTools): Asking<EngineOutcome> {
  const time = new TimeBox(tools.isLate)
  const outcome = yield* checked(whole, tools, time)
  const { leftOut } = time
  return leftOut === undefined ? outcome : { ...outcome, leftOut }
}

function* checked(whole: CheckSubject, tools: EngineTools, time: TimeBox): Asking<EngineOutcome> {
  const { attempts, subject: up, start } = yield* bringUp(whole, tools.statics)
  for (const [number, { look, seen, harms }] of attempts.entries())
    tools.onRun?.({ trialId: `check-${COMES_UP.id}:${whole.seed}:${number}`, ask: look.ask, seen, harms })
  const failures = attempts.map(({ subject: tried, harms }): Found => ({ subject: tried, harms }))
  // Requests that are lost before everything is up are ignored.
  const broken = attempts.map(({ look }) => look.observation.error).find((error) => error !== undefined)
  const verdict = broken !== undefined ? 'not tested' : up === whole ? 'passed' : 'failed'
  const isWhole = up === undefined || up === whole
  const left = broken !== undefined ? { remark: broken } : isWhole ? {} : { remark: leftOut(whole, up) }
  const begun = { ...outcomeOf(COMES_UP.id, COMES_UP.title, [], verdict), trials: attempts.length, ...left }
  tools.onOccasion?.(begun)
  const known = failures.flatMap(({ harms }) => harms)
  if (tools.onHarm !== undefined) for (const harm of known) tools.onHarm(harm)
  const groups = grouped(uncontradicted(tools.statics ?? [], start.observation))
  if (tools.onStatic !== undefined) for (const group of groups) tools.onStatic(group)
  if (up === undefined) {
    const shown = yield* explainAll(tools, time, failures)
    const statics = yield* tellStatics(whole, { failures: known, harms: [] }, tools, time, start, groups)
    return { start, occasions: [begun], shown, statics, margins: [] }
  }
  const subject = withoutUnused(up)
  const tried = yield* tryOccasions(subject, start, tools, time)
  const harms = tried.flatMap((one) => one.harms)
  const others = tried.flatMap(({ occasion, looks: [first] }) =>
    first === undefined || occasion.isAssumed?.(subject) === true ? [] : [first],
  )
  const [shown, statics, margins] = yield* together<[Shown[], StaticGroup[], Margin[]]>([
    () => explainAll(tools, time, [...failures, { subject, harms, start, others }]),
    () => tellStatics(whole, { failures: known, harms }, tools, time, start, groups),
    () => marginsOf(subject, tools, time, start),
  ])
  return {
    start,
    up,
    occasions: [begun, ...tried.map(({ outcome }) => outcome)],
    shown,
    statics,
    margins: [...tried.flatMap((one) => one.margins), ...margins],
  }
}

function* marginsOf(
  subject: CheckSubject,
  { findsRemedies, occasions }: EngineTools,
  time: TimeBox,
  start: Start,
): Asking<Margin[]> {
  if (findsRemedies === false || occasions !== undefined || time.leavesOut('margins')) return []
  return yield* searchMargins(subject, start)
}

/** Names the workloads that did not come up, for the first row of the report. */
function leftOut({ workloads, objects }: CheckSubject, left: CheckSubject): string {
  const there = new Set(left.objects.map(objectId))
  const gone = workloads.filter((workload) => !there.has(workloadId(workload))).map(({ name }) => name)
  const names =
    gone.length > 0 ? gone : objects.filter((one) => !there.has(objectId(one))).map((one) => one.metadata.name)
  const shown =
    names.length > NAMES_MAXIMUM ? [...names.slice(0, NAMES_MAXIMUM), `${names.length - NAMES_MAXIMUM} more`] : names
  return `the rest is tried without ${shown.length === 0 ? 'the port that is not answered' : listed(shown)}`
}

function* tellStatics(
  subject: CheckSubject,
  known: KnownHarms,
  tools: EngineTools,
  time: TimeBox,
  start: Start,
  groups: ReturnType<typeof grouped>,
): Asking<StaticGroup[]> {
  const changed = groups.filter(({ edits }) => edits.length > 0).length
  if (tools.findsRemedies === false || time.leavesOut('fixes', changed))
    return groups.map((group) => ({ ...group, trials: 0 }))
  return yield* tryGroups(subject, start, known, tools.applyEdits, groups)
}

/** Each finding once: the story of its worst case, and the change that ends it everywhere. */
function* explainAll(tools: EngineTools, time: TimeBox, found: readonly Found[]): Asking<Shown[]> {
  const all = found.flatMap((run) => run.harms.map((harm) => ({ harm, run })))
  const worst = new Map<string, number>()
  for (const { harm } of all) worst.set(harm.cause, Math.max(costOf(harm), worst.get(harm.cause) ?? 0))
  const findings = SHOWN_BY_TRIALS.filter(({ id }) => worst.has(id))
  // The worst comes first, since its fix matters most and time may run out.
  const inOrder = findings.toSorted((a, b) => worst.get(b.id)! - worst.get(a.id)!)
  const known = yield* sharedRemedies(tools, time, inOrder, found)
  const shown = yield* together<(readonly Shown[])[]>(
    inOrder.map((finding) => () => {
      const own = all
        .filter(({ harm }) => harm.cause === finding.id)
        .toSorted((a, b) => rankOf(a.harm) - rankOf(b.harm) || costOf(b.harm) - costOf(a.harm))
      return explain(tools, time, finding, own, known.get(finding.id))
    }),
  )
  return shown.flat().toSorted((a, b) => findings.indexOf(a.finding) - findings.indexOf(b.finding))
}

/** Changes that could be confirmed together, by id of the finding. */
function* sharedRemedies(
  { applyEdits, findsRemedies }: EngineTools,
  time: TimeBox,
  findings: readonly TrialFinding[],
  found: readonly Found[],
): Asking<ReadonlyMap<string, Tried>> {
  const run = found.find(({ start }) => start !== undefined)
  if (findsRemedies === false || run === undefined) return new Map()
  // Findings of what did not come up are about other objects.
  const own = findings.filter(({ id }) =>
    found.every(({ harms }) => harms === run.harms || harms.every((harm) => harm.cause !== id)),
  )
  return yield* triedTogether({ ...run, harmOf, applyEdits, isLate: () => time.isOver }, own, run.harms)
}

/**
 * Objects that the change does not mend are shown apart, each part with its story.
 * @param own - the harms of the finding, the worst first
 * @param known - the change that ends it, if that has been tried
 */
function* explain(
  tools: EngineTools,
  time: TimeBox,
  finding: TrialFinding,
  own: readonly { readonly harm: Harm; readonly run: Found }[],
  known: Tried | undefined,
): Asking<readonly Shown[]> {
  const { harm: worst, run } = own[0]!
  const harms = own.map(({ harm }) => harm)
  const [story, tried] = yield* together<[StoryLine[], Tried | undefined]>([
    () => storyOf(worst),
    () => remedyOf(tools, time, finding, run, known),
  ])
  const isMended = ({ object }: Harm) => tried?.objects.has(object) === true
  const parts: Shown[] = []
  for (const part of [harms.filter(isMended), harms.filter((harm) => !isMended(harm))]) {
    const [first] = part
    if (first === undefined) continue
    const shown: Shown = {
      finding,
      harms: part.filter(({ object }, index) => part.findIndex((other) => other.object === object) === index),
      occasions: [...new Set(part.map(({ occasion }) => occasion))],
      story: first === worst ? story : yield* storyOf(first),
      ...(tried !== undefined && isMended(first) ? { tried } : {}),
    }
    tools.onShown?.(shown)
    parts.push(shown)
  }
  return parts
}

function* storyOf(harm: Harm): Asking<StoryLine[]> {
  const { scenario, options } = harm.ask
  const [again] = yield [{ scenario, options: { ...options, factTypes: CHECK_FACT_TYPES } }]
  return checkStory(harm, again?.facts ?? [])
}

function* remedyOf(
  { applyEdits, findsRemedies }: EngineTools,
  time: TimeBox,
  finding: TrialFinding,
  run: Found,
  known: Tried | undefined,
): Asking<Tried | undefined> {
  if (findsRemedies === false || known !== undefined) return known
  const isLate = () => time.leavesOut('fixes')
  return yield* findRemedy({ ...run, harmOf, applyEdits, isLate }, finding, run.harms)
}

/** Frequent occasions, such as rollouts, come first: their stories are the most useful. */
function rankOf({ occasion }: Harm): number {
  return OCCASIONS.findIndex(({ id }) => id === occasion)
}
