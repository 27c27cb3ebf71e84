/** CronJobs run once at each time of their schedule, and never twice at once where that is forbidden. */

import type { Cluster } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, MINUTE, type Micros, SECOND } from '../../src/kernel/index.ts'
import { parseTime, timestamp } from '../../src/objects/base/time.ts'
import {
  type CronJob,
  type CronSchedule,
  isJobFinished,
  type Job,
  nextTime,
  parseSchedule,
  timeZone,
} from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, CONTROLLER_LEASE, onFact } from '../define.ts'
import { onUnansweredCreation } from './unanswered.ts'

export const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
/** An undisturbed run starts at most this long after its scheduled time. */
const START_WITHIN: Micros = 15 * SECOND
const LOOK_EVERY: Micros = 10 * SECOND
/** Trials do not wait for the next run of schedules with longer intervals. */
const LONGEST_STEP: Micros = 2 * MINUTE

export const forbidRunsAlone: PropertyDefinition = {
  id: 'cronjob-forbid-runs-alone',
  mode: 'always',
  claim: 'a CronJob with concurrencyPolicy Forbid runs one Job at a time',
  except: 'for Jobs whose creation got no response; and while controller managers change or are disturbed',
  source: 'kubernetes pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob), v1.33',
  trigger: 'a CronJob that forbids concurrent runs started a Job',
  catches: ['planted-jostling-runs'],
  monitor(cluster, report) {
    const running = new Map<string, Set<string>>()
    let unanswered = 0
    onUnansweredCreation(cluster, 'jobs', () => unanswered++)
    cluster.truth.onChange('jobs', ({ key, previous, current }) => {
      const owner = cronJobOf(current ?? previous)
      if (owner === undefined) return
      const jobs = running.get(owner) ?? new Set<string>()
      running.set(owner, jobs)
      if (current === undefined || isJobFinished(current)) jobs.delete(key)
      if (current === undefined || previous !== undefined) return
      const [other] = jobs
      const others = jobs.size
      jobs.add(key)
      const cronJob = findCronJob(cluster, owner)
      if (cronJob?.spec.concurrencyPolicy !== 'Forbid') return
      report.reached()
      if (others <= unanswered || !cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
      report.fail({ subject: key, shape: 'run-beside-another', message: `the run ${other} has not finished yet` })
    })
    return {}
  },
}

/** The history of one CronJob. */
interface Watched {
  readonly uid: string
  /** The last change of its spec. */
  changedAt: Micros
  /** The last moment at which one of its Jobs had not finished. */
  busyUntil: Micros
  running: number
  /** The last time that a change made the controller sync the CronJob. */
  touchedAt: Micros
  /** The last moment at which its runs could be judged. */
  judgedAt: Micros
  /** The scheduled times that have had a run. */
  readonly runs: Set<number>
}

export const runsAsScheduled: PropertyDefinition = {
  id: 'cronjob-runs-as-scheduled',
  mode: 'always',
  claim: 'a CronJob runs once at each time of its schedule',
  except:
    'when it is suspended, its policy or deadline forbids the run, clocks were wrong, or the cluster was disturbed',
  source: 'kubernetes pkg/controller/cronjob/cronjob_controllerv2.go and utils.go, v1.33',
  trigger: 'a time of the schedule passed undisturbed',
  catches: ['cronjob-100-missed-starts'],
  monitor(cluster, report) {
    const all = new Map<string, Watched>()
    let quietAt: Micros | undefined
    const { kernel } = cluster
    const clock = new LeaderClock(cluster)
    const look = (watched: Watched) => {
      const cronJob = findCronJob(cluster, watched.uid)
      if (cronJob === undefined) {
        all.delete(watched.uid)
        return
      }
      judge(cluster, cronJob, watched, clock, report)
      afterwards(cluster, LOOK_EVERY, () => look(watched))
    }
    cluster.truth.onChange('cronjobs', ({ previous, current }) => {
      if (current === undefined) return
      const uid = current.metadata.uid as string
      const known = all.get(uid)
      if (known !== undefined) {
        known.touchedAt = kernel.now
        if (current.metadata.generation !== previous?.metadata.generation) known.changedAt = kernel.now
        return
      }
      const nothing = Number.NEGATIVE_INFINITY
      const watched = {
        uid,
        changedAt: kernel.now,
        busyUntil: nothing,
        running: 0,
        touchedAt: kernel.now,
        judgedAt: nothing,
        runs: new Set<number>(),
      }
      all.set(uid, watched)
      afterwards(cluster, LOOK_EVERY, () => look(watched))
    })
    cluster.truth.onChange('jobs', ({ key, previous, current }) => {
      const watched = all.get(cronJobOf(current ?? previous) ?? '')
      if (watched === undefined) return
      const isRunning = current !== undefined && !isJobFinished(current)
      const wasRunning = previous !== undefined && !isJobFinished(previous)
      watched.running += Number(isRunning) - Number(wasRunning)
      watched.busyUntil = kernel.now
      watched.touchedAt = kernel.now
      const scheduled = current?.metadata.annotations?.[SCHEDULED_AT]
      if (previous !== undefined || scheduled === undefined) return
      const time = parseTime(scheduled)
      if (watched.runs.has(time) && cluster.calm.leaderSteady(CONTROLLER_LEASE))
        report.fail({ subject: key, shape: 'run-twice', message: `there was a run for ${scheduled} before` })
      watched.runs.add(time)
    })
    return {
      onQuiet() {
        quietAt = kernel.now
      },
      /** A trial that has come to rest goes on until the next runs can be judged. */
      isWaiting(limit) {
        const since = quietAt
        if (since === undefined || kernel.now > since + 4 * MINUTE || since + 4 * MINUTE > limit) return false
        return [...all.values()].some(({ uid, judgedAt }) => {
          const spec = findCronJob(cluster, uid)?.spec
          return (
            judgedAt < since && spec !== undefined && spec.suspend !== true && stepOf(spec, kernel.now) <= LONGEST_STEP
          )
        })
      },
    }
  },
}

/**
 * The clock of the host on which the controllers run. It decides when a CronJob is synced next, and correcting the clock does
 * not change that time. If the clock was hours behind the last run, the next sync is hours away.
 */
class LeaderClock {
  #host = ''
  #ledSince: Micros = 0
  /** By host: how wrong its clock was set, and when. */
  readonly #settings = new Map<string, { readonly at: Micros; readonly skewMicros: Micros }[]>()

  constructor(cluster: Cluster) {
    onFact(cluster, 'leader-started', ({ lease }, at, process) => {
      if (lease !== CONTROLLER_LEASE) return
      this.#host = cluster.kernel.hostOf(process)
      this.#ledSince = at
    })
    onFact(cluster, 'clock-set', ({ host, skewMicros = 0 }, at) => {
      const settings = this.#settings.get(host) ?? []
      this.#settings.set(host, settings)
      settings.push({ at, skewMicros })
    })
  }

  /** The most that the clock can have been behind when the leader last synced an object that has not changed since then. */
  behindSince(touchedAt: Micros): Micros {
    const settings = this.#settings.get(this.#host) ?? []
    const since = Math.max(touchedAt, this.#ledSince)
    const later = settings.filter((_, index) => (settings[index + 1]?.at ?? Number.POSITIVE_INFINITY) > since)
    return Math.max(0, ...later.map(({ skewMicros }) => -skewMicros))
  }
}

function judge(
  cluster: Cluster,
  cronJob: CronJob,
  watched: Watched,
  clock: LeaderClock,
  report: Parameters<PropertyDefinition['monitor']>[1],
): void {
  const { now } = cluster.kernel
  const { spec, status, metadata } = cronJob
  // `@every` schedules count from the last run, not by the clock.
  if (spec.schedule.startsWith('@every')) return
  if (spec.suspend === true || metadata.deletionTimestamp !== undefined) return
  const step = stepOf(spec, now)
  // The last sync may have happened just before a disturbance ended.
  const since = now - step - START_WITHIN
  if (watched.changedAt > since || cluster.calm.disturbedSince(since)) return
  if (!cluster.calm.leaderSteady(CONTROLLER_LEASE)) return
  watched.judgedAt = now
  const due = lastTime(scheduleOf(spec), now - START_WITHIN, step)
  if (due === undefined || due <= watched.changedAt) return
  const scheduled = EPOCH_UNIX_MICROS + due
  const last = parseTime(status?.lastScheduleTime ?? (metadata.creationTimestamp as string))
  report.reached()
  if (last >= scheduled || watched.runs.has(scheduled)) return
  const wakesAt = last + step + clock.behindSince(watched.touchedAt)
  if (wakesAt + START_WITHIN > EPOCH_UNIX_MICROS + now) return
  if (spec.concurrencyPolicy === 'Forbid') {
    const { startingDeadlineSeconds: deadline } = spec
    const isLate = deadline !== undefined && watched.busyUntil >= due + deadline * SECOND - START_WITHIN
    if (watched.running > 0 || watched.busyUntil >= now - START_WITHIN || isLate) return
  }
  report.fail({
    subject: `${metadata.namespace}/${metadata.name}`,
    shape: 'run-missed',
    message: `nothing has run for ${timestamp(scheduled)}, ${Math.round((now - due) / SECOND)} s ago`,
  })
}

const schedules = new Map<string, CronSchedule>()

export function scheduleOf({ schedule, timeZone: zone = 'UTC' }: CronJob['spec']): CronSchedule {
  const key = `${zone} ${schedule}`
  const found = schedules.get(key) ?? parseSchedule(schedule, timeZone(zone))
  schedules.set(key, found)
  return found
}

/** Time between the next two runs. */
function stepOf(spec: CronJob['spec'], now: Micros): Micros {
  const schedule = scheduleOf(spec)
  const first = nextTime(schedule, (EPOCH_UNIX_MICROS + now) / SECOND)
  const second = first === undefined ? undefined : nextTime(schedule, first)
  return first === undefined || second === undefined ? Number.POSITIVE_INFINITY : (second - first) * SECOND
}

/** The last scheduled time up to `until`, in virtual time. Undefined if there was none within two intervals. */
function lastTime(schedule: CronSchedule, until: Micros, step: Micros): Micros | undefined {
  let last: Micros | undefined
  let from = (EPOCH_UNIX_MICROS + until - 2 * step) / SECOND
  for (;;) {
    const next = nextTime(schedule, from)
    if (next === undefined || next * SECOND > EPOCH_UNIX_MICROS + until) return last
    last = next * SECOND - EPOCH_UNIX_MICROS
    from = next
  }
}

function findCronJob(cluster: Cluster, uid: string): CronJob | undefined {
  for (const cronJob of cluster.truth.list('cronjobs')) if (cronJob.metadata.uid === uid) return cronJob
  return undefined
}

/** The uid of the CronJob that controls the Job. */
function cronJobOf(job: Job | undefined): string | undefined {
  return job?.metadata.ownerReferences?.find(({ controller, kind }) => controller === true && kind === 'CronJob')?.uid
}
