/** Judges own invariants in the runs of all occasions of `check`, and makes a finding of each that is violated. */
import { type JudgedInvariants, violationTitle } from '../../check/invariants/findings.ts'
import type { ObjectViolation } from '../../check/invariants/judge-run.ts'
import { type InvariantRun, SETTLE_MICROS } from '../../check/invariants/runs.ts'
import type { ShrunkViolation } from '../../check/invariants/shrink.ts'
import { InvariantTally } from '../../check/invariants/tally.ts'
import { occasionIn } from '../../check/occasions/index.ts'
import type { CheckFinding } from '../../check/outcome.ts'
import type { ManifestSet } from '../../check/reading/manifest.ts'
import { objectText, placeOf } from '../../check/report/findings.ts'
import type { SetCheck } from '../../check/set-check.ts'
import { acceptedBy, acceptedViolations } from '../../check/settings/index.ts'
import { counted } from '../../report/index.ts'
import { ownModuleOf } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import { retire } from '../../trial/campaign/check-entries.ts'
import { CLUSTER } from '../../trial/index.ts'
import { type Judging, judgeRuns, type RunResult } from './invariant-runs.ts'
import { checkedFilesOf, entriesOf, folderOf, isOfInvariant, renewed, withReplay } from './keep.ts'
import type { SetOptions } from './one-set.ts'
import type { OwnInvariant } from './own-invariants.ts'

export interface CheckedInvariants extends JudgedInvariants {
  /** By id of the invariant, the run of its story. */
  readonly shrunk: ReadonlyMap<string, ShrunkViolation>
  /** Violations of earlier checks that are gone: `two-zones of Deployment/shop/web`. */
  readonly gone: readonly string[]
  readonly isInterrupted: boolean
}

/** A run of an occasion has a few steps and faults, so shrinking seldom needs this many. */
const SHRINK_EXECUTIONS = 100

export async function checkInvariants(
  session: Session,
  check: SetCheck,
  set: ManifestSet,
  options: SetOptions,
): Promise<CheckedInvariants> {
  const { invariants = [], progress, aside, isLate = () => false } = options
  let isInterrupted = false
  const release = session.io.onInterrupt(() => {
    isInterrupted = true
    session.pool.stopSoon()
  })
  const tally = new InvariantTally(invariants)
  const judging = { session, tally, isLate, isInterrupted: () => isInterrupted, onRun: () => progress.run() }
  progress.begin('judging invariants')
  try {
    const results = await judgeRuns(check.invariantRuns, judging)
    const gone = aside === undefined ? await judgeKept(check, options.paths, results, judging) : []
    const shrunk = new Map<string, ShrunkViolation>()
    const findings = await Promise.all(
      invariants.map(async (invariant) => {
        const found = violationsOf(invariant, results, set, options)
        if (found === undefined) return []
        const { finding, scenario, object } = found
        if (aside !== undefined) return finding
        progress.found(finding)
        const maximumExecutions = isLate() ? 0 : SHRINK_EXECUTIONS
        const smallest = await session.pool.run({ kind: 'shrink-violation', scenario, maximumExecutions })
        shrunk.set(invariant.id, smallest)
        const { result, story } = smallest
        const explanation = `${result.violation?.message ?? finding.explanation}.`
        const about = {
          check: { ...checkedFilesOf(check.subject, options), finding: invariant.id, object },
          ...ownModuleOf(session),
        }
        return withReplay(session, { ...finding, explanation, story }, smallest, about)
      }),
    )
    const untested = unjudgedIn(results)
    return { invariants: tally.outcomes(), findings: findings.flat(), untested, shrunk, gone, isInterrupted }
  } finally {
    progress.end()
    release()
  }
}

/** The finding of an invariant, and the run to make its story of. Undefined if it was not violated. */
function violationsOf(
  invariant: OwnInvariant,
  results: readonly RunResult[],
  set: ManifestSet,
  { settings, today }: SetOptions,
) {
  const { id, place } = invariant
  const acceptanceOf = ({ subject, object }: ObjectViolation) =>
    acceptedBy(settings, id, objectText(object), today) ?? acceptedBy(settings, id, subject, today)
  const all = results.flatMap(({ run, violations }) =>
    violations.filter(({ property }) => property === id).map((violation) => ({ run, violation })),
  )
  const open = all.filter(({ violation }) => acceptanceOf(violation) === undefined)
  const shown = open.length > 0 ? open : all
  const [first] = shown
  if (first === undefined) return undefined
  const acceptance = acceptanceOf(first.violation)
  const objects = new Set(shown.map(({ violation }) => violation.object))
  const finding: CheckFinding = {
    id,
    places: [...objects].map((object) => placeOf(set, object, '') ?? { ...place, object: CLUSTER }),
    title: violationTitle(invariant),
    explanation: first.violation.message,
    story: [],
    occasions: [...new Set(shown.map(({ run }) => run.occasion))],
    ...(acceptance && {
      accepted: { reason: acceptance.reason, ...(acceptance.until && { until: acceptance.until }) },
    }),
  }
  // The story of an open violation goes past the accepted ones.
  const accepted = acceptance === undefined ? acceptedViolations(settings, [id], today) : []
  const scenario = { ...first.run.scenario, properties: [id], ...(accepted.length === 0 ? {} : { accepted }) }
  return { finding, object: first.violation.object, scenario }
}

/**
 * Runs the kept violations that this check did not meet, with today's manifests. Adds those that still fail to
 * `results`, and removes the others from the corpus. @returns the removed ones
 */
async function judgeKept(
  { subject }: SetCheck,
  paths: readonly string[],
  results: RunResult[],
  judging: Judging,
): Promise<string[]> {
  const { session, tally } = judging
  const gone: string[] = []
  for (const entry of entriesOf(session, paths).filter(isOfInvariant)) {
    const { finding, object } = entry.about.check
    const shows = ({ violations }: RunResult) =>
      violations.some((one) => one.property === finding && one.object === object)
    const scenario = tally.working.includes(finding) && !results.some(shows) ? renewed(subject, entry) : undefined
    if (scenario === undefined) continue
    const run: InvariantRun = {
      occasion: occasionIn(scenario),
      isFurther: false,
      scenario: { ...scenario, settleMicros: SETTLE_MICROS },
    }
    const [result] = (await judgeRuns([run], judging)) as [RunResult]
    results.push(result)
    const isGone = !shows(result) && result.unjudged === undefined && tally.working.includes(finding)
    if (isGone && retire(folderOf(session), entry)) gone.push(`${finding} of ${object}`)
  }
  return gone
}

function unjudgedIn(results: readonly RunResult[]): string[] {
  const reasons = results.flatMap(({ unjudged }) => unjudged ?? [])
  return [...new Set(reasons)].map(
    (reason) => `own invariants in ${counted(reasons.filter((one) => one === reason).length, 'run')}: ${reason}`,
  )
}
