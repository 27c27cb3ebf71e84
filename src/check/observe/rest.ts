/**
 * When a run of `check` is over: everything has happened and the cluster is at rest again, or it is stuck. The start of programs counts,
 * since the API does not always show it.
 */
import type { Cluster } from '../../cluster/index.ts'
import { type Micros, SECOND } from '../../kernel/index.ts'
import type { Scenario } from '../../trial/index.ts'
import { inventoryOf, type Workload } from '../subject/subject.ts'
import { slowestOf } from '../subject/ways.ts'
import type { RunWatch } from './run-watch.ts'

/** Work that is not done and has not gone on for this long, plus the time that programs need to start, counts as stuck. */
const STUCK_MICROS: Micros = 75 * SECOND
/** Clients go on for this long after the cluster has come to rest: kube-proxy and load balancers are the last to update. */
const TAIL_MICROS: Micros = 5 * SECOND

export class Rest {
  /** When the cluster last came to rest; 0 if it is not at rest. */
  atMicros: Micros = 0
  readonly #last: Micros
  readonly #stuckMicros: Micros
  /** The time that the slowest stop needs beyond `#stuckMicros`. */
  readonly #stopMicros: Micros
  readonly #unseenMicros: Micros
  readonly #tailMicros: Micros
  /** True if something happens that may break programs for good: those start again without an end. */
  readonly #isDisturbed: boolean

  /** The run does not end before `leastMicros`. */
  constructor(scenario: Scenario, leastMicros: Micros) {
    const { workload, faults } = scenario
    const ends = faults.map(({ atMicros, durationMicros }) => atMicros + durationMicros)
    this.#last = Math.max(leastMicros, ...workload.map(({ atMicros }) => atMicros), ...ends)
    this.#isDisturbed = workload.length + faults.length > 0
    const { workloads } = inventoryOf(scenario.objects)
    this.#stuckMicros = patienceFor(scenario)
    this.#tailMicros = TAIL_MICROS + slowestOf(scenario.topology.edges)
    this.#stopMicros = Math.max(0, longestStop(workloads, scenario.programs) - USUAL_STOP)
    this.#unseenMicros = longestUnseenStart(workloads, scenario.programs)
  }

  /** True once the run can show nothing new. */
  isOver(cluster: Cluster, { isBusy, progress }: Pick<RunWatch, 'isBusy' | 'progress'>): boolean {
    const { now } = cluster.kernel
    if (now < this.#last || !cluster.booted) return false
    const gaps = cluster.unconverged()
    if (isBusy || gaps.length > 0) {
      this.atMicros = 0
      const patience = this.#stuckMicros + (gaps.some((gap) => gap.endsWith('terminating')) ? this.#stopMicros : 0)
      const isStill = now - Math.max(progress?.onGaps(gaps) ?? now, this.#last) > patience
      return !isBusy && isStill && progress?.hasUntried(this.#last) !== true
    }
    if (this.atMicros === 0) this.atMicros = Math.max(cluster.truth.lastChangeAt, this.#last) + this.#unseenMicros
    // A program that a probe has killed begins its start again, and its pod may count as ready all the time.
    if (this.#unseenMicros > 0 && !this.#isDisturbed)
      this.atMicros = Math.max(this.atMicros, (progress?.restartedAt ?? 0) + this.#unseenMicros)
    return now - this.atMicros > this.#tailMicros
  }
}

/** The time without any change after which unfinished work counts as stuck. */
export function patienceFor({ objects, programs }: Pick<Scenario, 'objects' | 'programs'>): Micros {
  const { workloads } = inventoryOf(objects)
  return STUCK_MICROS + longestStart(workloads, programs)
}

/** `STUCK_MICROS` covers a stop within the default grace period. */
const USUAL_STOP: Micros = 30 * SECOND

/** The longest time for which a pod may stay Terminating without any change: its hook and its program take what the grace period allows. */
function longestStop(workloads: readonly Workload[], programs: Scenario['programs'] = {}): Micros {
  const stops = workloads.flatMap(({ key, pod: { terminationGracePeriodSeconds: grace = 30, containers } }) =>
    containers.map(({ name, lifecycle }) => {
      const { shutdownMicros = 0 } = programs[`${key}/${name}`] ?? programs[key] ?? {}
      return lifecycle?.preStop === undefined ? Math.min(grace * SECOND, shutdownMicros) : grace * SECOND
    }),
  )
  return Math.max(0, ...stops)
}

/**
 * The longest time from the start of a pod until it can be ready: the start of its programs and the initial delays of its probes.
 */
export function longestStart(workloads: readonly Workload[], programs: Scenario['programs'] = {}): Micros {
  const delays = workloads.flatMap(({ pod }) =>
    pod.containers.flatMap(({ readinessProbe, startupProbe }) => [
      (readinessProbe?.initialDelaySeconds ?? 0) * SECOND,
      (startupProbe?.initialDelaySeconds ?? 0) * SECOND,
    ]),
  )
  return Math.max(0, ...Object.values(programs).map(({ startMicros = 0 }) => startMicros)) + Math.max(0, ...delays)
}

/**
 * The longest start of a program without a readinessProbe. Its pod counts as ready meanwhile, and the API does not show when the
 * program is up.
 */
export function longestUnseenStart(workloads: readonly Workload[], programs: Scenario['programs'] = {}): Micros {
  const starts = workloads.flatMap(({ key, pod }) =>
    pod.containers
      .filter(({ readinessProbe }) => readinessProbe === undefined)
      .map(({ name }) => programs[`${key}/${name}`]?.startMicros ?? programs[key]?.startMicros ?? 0),
  )
  return Math.max(0, ...starts)
}
