/** Trials of a user's manifests. What happens to the objects comes from the occasions of `seatrial check`, or from the test. */
import { resolve } from 'node:path'
import fc, { type Arbitrary } from 'fast-check'
import { originOf } from '../check/fuzz/project.ts'
import { OCCASIONS, occasionNamed } from '../check/occasions/index.ts'
import type { Occasion as CheckOccasion } from '../check/occasions/occasion.ts'
import { assertCheckable } from '../check/reading/checkable.ts'
import { printComplaint } from '../check/reading/complaints.ts'
import { objectText } from '../check/report/findings.ts'
import { acceptedBy } from '../check/settings/index.ts'
import { scenarioWith } from '../check/subject/part.ts'
import { behind } from '../check/subject/subject.ts'
import type { TrafficClient, WorkloadStep } from '../cluster/index.ts'
import { assertAccepted, type ManifestSource, type ReadSubject, readSubject } from '../runner/input/subject.ts'
import {
  assertRunnable,
  parseScenario,
  printScenario,
  type Registry,
  type Scenario,
  suggest,
  UserError,
} from '../trial/index.ts'
import { clientsOf, type Load } from './load.ts'
import { type OccasionRun, type RunsOptions, runsOf } from './occasion-runs.ts'
import { type ShortStep, workloadOf } from './steps.ts'
import { REQUESTS_SURVIVE, stepsArbitrary } from './steps-arbitrary.ts'

/** What may happen to the objects of manifests, as in `seatrial check`. `node-loss` is the earlier name of `node-lost`. */
export type Occasion =
  | 'rollout'
  | 'bad-version'
  | 'drain'
  | 'node-lost'
  | 'node-loss'
  | 'zone-lost'
  | 'outage'
  | 'job-interrupted'
  | 'cronjobs'
  | 'dependency-away'
  | 'dependency-slow'
  | 'canary-fails'
  | 'dns-pod-stops'
  | 'dns-rollout'
  | 'scaling'
  | 'faults'

export interface ManifestOptions {
  /**
   * Kubernetes manifests: files or folders, from the folder where Vitest runs, or their text. Of overlays and charts, give what
   * `kubectl kustomize` or `helm template` prints.
   */
  readonly manifests?: ManifestSource | readonly ManifestSource[]
  /** With `manifests`: what happens to the objects. Default: everything that `seatrial check` tries with them. */
  readonly when?: Occasion | readonly Occasion[]
  /**
   * With `manifests`, in place of `when`: what people do to the objects, the same in each trial: `[{ at: '30s', restart: 'web'
   * }]`. No request may be lost by it, unless there are `faults` as well, and the cluster must come to rest.
   */
  readonly steps?: readonly (ShortStep | WorkloadStep)[]
  /**
   * With `manifests`: the clients that send requests. Default: one client for each port of each Service, each from another place.
   */
  readonly load?: Load | TrafficClient | readonly (Load | TrafficClient)[]
  /** With `manifests`: kinds of faults that are drawn, one or two a trial, in place of those of the occasion. */
  readonly faults?: readonly string[]
}

/** The part of a test's options that the trials need as well. */
export type Judged = Pick<RunsOptions, 'name' | 'trials' | 'defects' | 'properties' | 'isOnlyFor'> & {
  readonly seed: number
}

export interface ManifestTrials {
  /** Trials with the steps of the test. */
  readonly steps?: Arbitrary<Scenario>
  /** Trials of occasions. */
  readonly runs?: () => Iterable<OccasionRun>
  /** Warnings about the manifests, a text each. */
  readonly remarks: readonly string[]
  /** True if no request may be lost by the steps and there are pods to serve them. */
  readonly servesClients: boolean
  /** A kept scenario with manifests, steps and clients as they are now. */
  renewed(kept: Scenario): Scenario
}

/** @throws UserError for options that make no sense */
export function manifestTrials(registry: Registry, options: ManifestOptions, judged: Judged): ManifestTrials {
  const { manifests = [], when, steps, load, faults } = options
  if (when !== undefined && steps !== undefined)
    throw new UserError({
      what: '"when" and "steps" both say what happens',
      mend: 'leave one of them out; faults can be drawn beside either',
    })
  for (const kind of faults ?? [])
    if (!registry.faults.has(kind))
      throw new UserError({ what: `there is no fault "${kind}"`, mend: suggest(kind, registry.faults.keys()) })
  const occasions = when === undefined ? undefined : [when].flat().map(occasionOf)
  const folder = resolve()
  const read = subjectOf(manifests, folder, judged.seed)
  const { subject, complaints } = read
  const { objects, topology, programs, workloads, services } = subject
  const origin = originOf(subject, read.source)
  const clients = load === undefined ? undefined : clientsOf(load, objects, topology)
  const remarks = complaints.filter(({ severity }) => severity === 'warning').map(printComplaint)
  const clientsNow = (kept: Scenario) => (clients === undefined ? {} : { traffic: renewedClients(kept, clients) })
  if (steps === undefined) {
    if (clients !== undefined) assertSound(stepsArbitrary(registry, subject, [], { clients }), registry)
    const runs = { ...judged, occasions: occasions ?? (faults && BESIDE_FAULTS.map(occasionOf)), clients, faults }
    return {
      *runs() {
        for (const run of runsOf(registry, subject, { ...runs, isAccepted: acceptance(read) }))
          yield run.scenario === undefined ? run : { ...run, scenario: { ...run.scenario, manifests: origin } }
      },
      servesClients: false,
      remarks,
      renewed: (kept) => ({
        ...scenarioWith(kept, objects),
        manifests: origin,
        topology,
        programs,
        ...clientsNow(kept),
      }),
    }
  }
  const workload = workloadOf(steps, objects, topology, folder)
  const scenarios = stepsArbitrary(registry, subject, workload, { faults, clients })
  const sample = assertSound(scenarios, registry)
  return {
    steps: scenarios.map((scenario) => ({ ...scenario, manifests: origin })),
    servesClients:
      sample.properties.includes(REQUESTS_SURVIVE) && services.some((service) => behind(service, workloads).length > 0),
    remarks,
    renewed: (kept) => ({
      ...kept,
      objects,
      topology,
      programs,
      manifests: origin,
      ...renewedSteps(kept, workload),
      ...clientsNow(kept),
    }),
  }
}

/** The occasions during which drawn faults strike, if the test names none. The others would only differ in their own faults. */
const BESIDE_FAULTS: readonly string[] = ['rollout', 'drain', 'faults']

function occasionOf(name: string): CheckOccasion {
  const found = occasionNamed(name)
  // An upgrade needs the manifests that run now, which a test cannot name.
  if (found !== undefined && found.id !== 'upgrade') return found
  const known = OCCASIONS.map(({ id }) => id).filter((id) => id !== 'upgrade')
  throw new UserError({ what: `there is no occasion "${name}"`, mend: suggest(name, known) })
}

/** The findings that `seatrial.yaml` accepts today. */
function acceptance({ settings }: ReadSubject): RunsOptions['isAccepted'] {
  const today = new Date().toISOString().slice(0, 10)
  return (finding, object) => acceptedBy(settings, finding, objectText(object), today) !== undefined
}

function subjectOf(manifests: ManifestSource | readonly ManifestSource[], folder: string, seed: number): ReadSubject {
  const read = readSubject(manifests, folder, seed)
  assertAccepted(read.complaints)
  const named = [manifests]
    .flat()
    .map((source) => (typeof source === 'string' ? source.split(/[\r\n]/, 1)[0]! : 'text'))
  assertCheckable(read.subject.objects, read.complaints, named, read.manifests)
  return read
}

/**
 * Steps and clients that are given in full may come from JavaScript, without a compiler's checks. So one scenario with them is
 * checked before any runs.
 */
function assertSound(scenarios: Arbitrary<Scenario>, registry: Registry): Scenario {
  const sample = fc.sample(scenarios, { numRuns: 1, seed: 1 })[0]!
  const where = 'the scenario of the test'
  try {
    assertRunnable(parseScenario(printScenario(sample), where), registry, where)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    // The user has not seen this text, so its line and column say nothing.
    const { what, mend = '' } = error
    throw new UserError({ what, where: error.where?.replace(/:\d+:\d+/, '') ?? where, mend })
  }
  return sample
}

/** The test's present steps, without those that shrinking took out of the kept scenario. */
function renewedSteps(kept: Scenario, steps: readonly WorkloadStep[]): Pick<Scenario, 'workload' | 'durationMicros'> {
  const ids = new Set(kept.workload.map(({ id }) => id))
  const workload = steps.filter(({ id }) => ids.has(id))
  return { workload, durationMicros: Math.max(kept.durationMicros, ...workload.map(({ atMicros }) => atMicros)) }
}

/** The test's present clients, without those that shrinking took out. Each stays on the node that it had. */
function renewedClients(kept: Scenario, clients: Arbitrary<readonly TrafficClient[]>): readonly TrafficClient[] {
  const [today = []] = fc.sample(clients, { numRuns: 1, seed: 1 })
  return kept.traffic.flatMap(({ id, node }) => {
    const client = today.find((one) => one.id === id)
    return client === undefined ? [] : [{ ...client, node }]
  })
}
