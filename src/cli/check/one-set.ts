/** Checks the manifests of one cluster with the workers of a session, and keeps what was found for later. */

import { trialResultOf } from '../../check/engine/as-trial.ts'
import type { Run, Shown } from '../../check/engine/engine.ts'
import type { Source } from '../../check/fuzz/project.ts'
import type { ShrunkViolation } from '../../check/invariants/shrink.ts'
import type { CheckFinding, CheckOutcome } from '../../check/outcome.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { SetCheck, type SetCheckOptions } from '../../check/set-check.ts'
import type { CheckSubject } from '../../check/subject/subject.ts'
import { trialLine } from '../../report/index.ts'
import { rememberChecked } from '../../runner/disk/remembered.ts'
import type { Session } from '../../runner/session.ts'
import { Campaign, type CampaignSummary } from '../../trial/index.ts'
import { drive } from './drive.ts'
import { checkInvariants } from './invariants.ts'
import { checkedFilesOf, kept, lookAgain, unloadedInvariants } from './keep.ts'
import type { OwnInvariant } from './own-invariants.ts'
import type { CheckProgress } from './progress.ts'

export interface SetOptions extends Omit<SetCheckOptions, 'onRun' | 'onPlan' | 'onOccasion' | 'onFound' | 'onFinding'> {
  readonly progress: CheckProgress
  readonly invariants?: readonly OwnInvariant[]
  /** Only to compare with another check: nothing is kept or looked up in the corpus. It is the title of the progress. */
  readonly aside?: string
  /** The files as they were named: findings of earlier checks of them are tried again. */
  readonly paths: readonly string[]
  /** The way to read the manifests again, for kept findings. Default: there is none. */
  readonly source?: Source
  /** Called before the first trial. */
  onHead(head: Pick<CheckOutcome, 'subject' | 'cluster'>): void
}

export interface SetOutcome {
  readonly set: ManifestSet
  readonly subject: CheckSubject
  readonly outcome: CheckOutcome
  readonly summary: CampaignSummary
  /** By id of the finding, the run that shows it best. */
  readonly shown: ReadonlyMap<string, Shown>
  /** By id of an own invariant, the run that violates it. */
  readonly violations: ReadonlyMap<string, ShrunkViolation>
  readonly interrupted: boolean
  /** Findings of earlier checks that are gone: `only-one-pod of Deployment/shop/web`. */
  readonly gone: readonly string[]
}

export async function checkSet(session: Session, set: ManifestSet, options: SetOptions): Promise<SetOutcome> {
  const { paths, aside, onHead, progress } = options
  const campaign = new Campaign(session.registry)
  const keeping: Promise<void>[] = []
  const check = new SetCheck(set, {
    ...options,
    onRun({ trialId, ask, seen, harms }: Run) {
      const record = { trialId, result: trialResultOf(subject, ask, seen, harms) }
      campaign.add(record, [])
      if (session.json && aside === undefined) session.io.out(`${trialLine(record)}\n`)
    },
    onPlan: (occasions) => progress.plan(occasions),
    onOccasion: (outcome) => progress.occasion(outcome),
    onFound(finding) {
      if (aside === undefined) progress.found(finding)
    },
    onFinding(finding: CheckFinding, one: Shown) {
      if (aside !== undefined) return
      // Runs in parallel with the other trials.
      keeping.push(
        kept(session, finding, one, checkedFilesOf(subject, options)).then(({ replay }) => {
          if (replay !== undefined) check.addReplay(finding, replay)
        }),
      )
    },
  })
  const { subject, head, shown } = check
  onHead(head)
  if (aside === undefined) rememberChecked(session.dir, subject)
  progress.begin(aside)
  const done = await drive(session, check.run(), () => progress.run()).finally(() => progress.end())
  const isWhole = done !== undefined
  const earlier =
    isWhole && aside === undefined
      ? await lookAgain(session, subject, paths, [...shown.values()])
      : { still: [], gone: [] }
  for (const one of earlier.still) check.add(one)
  await Promise.all(keeping)
  const judged = check.invariantRuns.length === 0 ? undefined : await checkInvariants(session, check, set, options)
  const outcome = check.outcome(judged)
  const unloaded = aside === undefined ? unloadedInvariants(session, paths) : []
  return {
    set,
    subject,
    outcome: { ...outcome, untested: [...outcome.untested, ...unloaded] },
    summary: campaign.summary(),
    shown,
    violations: judged?.shrunk ?? new Map(),
    interrupted: !isWhole || judged?.isInterrupted === true,
    gone: [...earlier.gone, ...(judged?.gone ?? [])],
  }
}
