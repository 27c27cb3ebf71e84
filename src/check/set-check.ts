/**
 * The check of one set of manifests, from texts to the outcome. It yields the runs that it needs, as `runCheck` does, so that a command
 * line with workers can play them as well as a page in the browser.
 */

import { routeOf } from '../cluster/index.ts'
import type { KubeObject } from '../objects/index.ts'
import { listed } from '../report/index.ts'
import { type EngineOutcome, type EngineTools, runCheck, type Shown } from './engine/engine.ts'
import { remembering } from './engine/remembering.ts'
import type { StaticGroup } from './engine/statics.ts'
import { staticFindings } from './findings/in-manifests.ts'
import { FINDINGS, trialFinding } from './findings/index.ts'
import type { Harm } from './findings/symptoms/symptom.ts'
import { applyEdits } from './fixes/index.ts'
import { type JudgedInvariants, withViolations } from './invariants/findings.ts'
import { type InvariantRun, invariantRuns } from './invariants/runs.ts'
import type { Invariant } from './invariants/tally.ts'
import { OCCASIONS } from './occasions/index.ts'
import type { Asking } from './occasions/occasion.ts'
import { slowDependency } from './occasions/slow-dependency.ts'
import { type CheckFinding, type CheckOutcome, findingKey, type OccasionOutcome, type Replay } from './outcome.ts'
import type { ManifestSet } from './reading/manifest.ts'
import { isWithoutEffect } from './reading/without-effect.ts'
import { agreeing } from './report/agreeing.ts'
import { findingOf, objectText, placeOf, subjectText } from './report/findings.ts'
import { numbered, withStatics } from './report/joined.ts'
import { inOrderOfHarm } from './report/print/report.ts'
import { acceptedBy } from './settings/index.ts'
import type { Settings } from './settings.ts'
import { clusterText } from './subject/cluster-text.ts'
import type { CheckSubject } from './subject/subject.ts'
import { runningNow, type SubjectFound, type SubjectOptions, subjectOf } from './subject/subject-of.ts'

export interface SetCheckOptions
  extends SubjectOptions,
    Pick<EngineTools, 'occasions' | 'isLate' | 'onRun' | 'onPlan' | 'onOccasion'> {
  /** Look for changes that remove the findings. */
  readonly findsFixes: boolean
  /** The date, such as `2026-12-18`: acceptances expire. */
  readonly today: string
  /** The manifests that run now, if the user gave them. */
  readonly before?: Pick<ManifestSet, 'manifests' | 'objects'>
  /** The user's own invariants. The caller judges them in `invariantRuns`. Missing: it cannot load modules. */
  readonly invariants?: readonly Invariant[]
  /** Called as soon as a finding is certain; its fix may follow later. */
  onFound?(finding: Pick<CheckFinding, 'id' | 'title' | 'places'>): void
  /** Called once a finding has its story, and its fix if there is one. */
  onFinding?(finding: CheckFinding, shown: Shown): void
}

const NO_TIME = 'the time was over; --budget 1h gives more, and a part of the files takes less'

export class SetCheck {
  readonly subject: CheckSubject
  readonly head: Pick<CheckOutcome, 'subject' | 'cluster'>
  /** By key of the finding, the run that shows it best. */
  readonly shown = new Map<string, Shown>()
  /** The runs in which own invariants are to be judged, once `run` has ended. */
  invariantRuns: readonly InvariantRun[] = []
  readonly #set: ManifestSet
  readonly #options: SetCheckOptions
  readonly #findings: CheckFinding[] = []
  readonly #occasions: OccasionOutcome[] = []
  /** Findings of the manifests, before their changes were tried. */
  readonly #statics: StaticGroup[] = []
  #done: EngineOutcome | undefined

  constructor(set: ManifestSet, options: SetCheckOptions) {
    this.#set = set
    this.#options = options
    const found = subjectOf(set, options)
    const { subject } = found
    const { before } = options
    this.subject = before === undefined ? subject : { ...subject, before: runningNow(before, found) }
    this.head = headOf(set, found)
  }

  /** The whole check. If the caller ends it early, `outcome` has what was found until then. */
  *run(): Asking<EngineOutcome> {
    const { settings, before, findsFixes, occasions, isLate, onRun, onPlan, onOccasion } = this.#options
    const { manifests } = this.#set
    const told = new Set<string>()
    const check = runCheck(this.subject, {
      applyEdits,
      statics: staticFindings({ manifests, settings, ...(before === undefined ? {} : { from: before.manifests }) }),
      findsRemedies: findsFixes,
      ...(occasions === undefined ? {} : { occasions }),
      ...(isLate === undefined ? {} : { isLate }),
      ...(onRun === undefined ? {} : { onRun }),
      ...(onPlan === undefined ? {} : { onPlan }),
      onHarm: (harm) => this.#onHarm(harm, told),
      onStatic: (group) => {
        told.add(group.finding.id)
        this.#statics.push({ ...group, trials: 0 })
        this.#options.onFound?.(group.finding)
      },
      onShown: (shown) => this.add(shown),
      onOccasion: (occasion) => {
        this.#occasions.push(occasion)
        onOccasion?.(occasion)
      },
    })
    return yield* remembering(this.#withInvariantRuns(check))
  }

  *#withInvariantRuns(check: Asking<EngineOutcome>): Asking<EngineOutcome> {
    const { invariants = [], isLate } = this.#options
    this.#done = yield* check
    if (invariants.length > 0) this.invariantRuns = yield* invariantRuns(this.subject, this.#done, isLate)
    return this.#done
  }

  /** Adds what a run showed: one of this check, or one of an earlier check that was tried again. */
  add(shown: Shown): void {
    const finding = numbered(this.#withAcceptance(findingOf(shown, this.subject, this.#set)), this.#findings)
    this.shown.set(findingKey(finding), shown)
    this.#findings.push(finding)
    this.#options.onFinding?.(finding, shown)
  }

  /** Adds the way to see a finding again, one that `onFinding` got. */
  addReplay(finding: CheckFinding, replay: Replay): void {
    this.#findings[this.#findings.indexOf(finding)] = { ...finding, replay }
  }

  /** Everything that was found, with what the manifests show without a trial. Called once, at the end. */
  outcome(judged?: JudgedInvariants): CheckOutcome {
    const shown = inOrder(this.#findings, FINDINGS)
    const findings = agreeing(withStatics(shown, this.#done?.statics ?? this.#statics, this.#set), this.#set)
    this.#findings.splice(0, this.#findings.length, ...findings.map((finding) => this.#withAcceptance(finding)))
    const { leftOut } = this.#done ?? {}
    const outcome: CheckOutcome = {
      ...this.head,
      occasions: this.#done?.occasions ?? inOrder(this.#occasions, OCCASIONS),
      findings: inOrderOfHarm(this.#findings),
      margins: this.#done?.margins ?? [],
      untested: [...untestedOf(this.#set, this.subject), ...(leftOut === undefined ? [] : [`${leftOut}: ${NO_TIME}`])],
    }
    return judged === undefined ? this.#withoutInvariants(outcome) : this.#withInvariants(outcome, judged)
  }

  /** Violations come first: the user has asked for them by name. */
  #withInvariants(outcome: CheckOutcome, { invariants, findings, untested }: JudgedInvariants): CheckOutcome {
    return {
      ...outcome,
      occasions: withViolations(outcome.occasions, findings),
      findings: [...findings, ...outcome.findings],
      untested: [...outcome.untested, ...untested],
      invariants,
    }
  }

  #withoutInvariants(outcome: CheckOutcome): CheckOutcome {
    const { invariants, settings } = this.#options
    const names = invariants?.map(({ id }) => id) ?? settings.invariants ?? []
    if (names.length === 0) return outcome
    const why = invariants === undefined ? 'a page cannot load modules; "seatrial check" judges them' : 'interrupted'
    return { ...outcome, untested: [...outcome.untested, `own invariants (${listed(names)}) were not judged: ${why}`] }
  }

  #onHarm(harm: Harm, told: Set<string>): void {
    const { id, inRun } = trialFinding(harm.cause)
    // Slow responses may only be an assumption of seatrial.
    if (told.has(id) || harm.occasion === slowDependency.id) return
    told.add(id)
    const place = placeOf(this.#set, harm.object, inRun.field(harm, this.subject))
    this.#options.onFound?.({ id, title: inRun.title(harm, this.subject), places: place === undefined ? [] : [place] })
  }

  #withAcceptance(finding: CheckFinding): CheckFinding {
    return withAcceptance(finding, this.#options.settings, this.#options.today)
  }
}

/** The first lines of a report: the manifests, and the cluster that they are tried in. */
export function headOf(set: ManifestSet, { subject, isEnlarged, taken }: SubjectFound): SetCheck['head'] {
  const { topology, isClusterGiven: isGiven } = subject
  const written = new Set(set.given?.map(({ object: { kind, metadata } }) => `${kind} ${metadata.name}`))
  return {
    subject: subjectText(set.title, set.objects),
    cluster: clusterText(topology, { isGiven, isEnlarged, absent: taken.names, written }),
  }
}

/** Findings and occasions are known in any order; those that are not in the list, such as coming up, are first. */
function inOrder<T extends { readonly id: string }>(found: readonly T[], all: readonly { readonly id: string }[]): T[] {
  const places = new Map(all.map(({ id }, index) => [id, index]))
  const placeOf = ({ id }: T): number => places.get(id) ?? -1
  return found.toSorted((a, b) => placeOf(a) - placeOf(b))
}

function withAcceptance(finding: CheckFinding, settings: Settings, today: string): CheckFinding {
  const entries = finding.places.map(({ object }) => acceptedBy(settings, finding.id, object, today))
  const [first] = entries
  // A finding is accepted only if all of its objects are: an old fault in a new object is a new finding.
  if (first === undefined || entries.includes(undefined)) return finding
  const { reason, until } = first
  return { ...finding, accepted: { reason, ...(until === undefined ? {} : { until }) } }
}

/** Objects that run pods, or decide about them, and are not simulated. */
export function untestedOf(set: ManifestSet, subject: CheckSubject): string[] {
  const idOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.namespace ?? ''} ${metadata.name}`
  const applied = new Set([...set.objects, ...subject.objects].map(idOf))
  const names = new Map<string, string[]>()
  for (const { object } of set.manifests) {
    if (isWithoutEffect(object) || applied.has(idOf(object))) continue
    const why = routeOf(object) === undefined ? 'not simulated yet' : 'no Service of these files is behind it'
    const key = `${object.kind} … ${why}`
    const known = names.get(key)
    if (known === undefined) names.set(key, [object.metadata.name])
    else known.push(object.metadata.name)
  }
  return [...names].map(([key, all]) => {
    const [kind = '', why = ''] = key.split(' … ')
    return `${objectText(kind)} ${all.slice(0, 4).join(', ')}${all.length > 4 ? ` and ${all.length - 4} more` : ''}: ${why}`
  })
}
