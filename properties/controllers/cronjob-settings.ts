/** Each Job of a CronJob is as its template says, and is made only when its settings allow that. */
import type { Cluster } from '../../src/cluster/index.ts'
import { EPOCH_UNIX_MICROS, type Micros, SECOND } from '../../src/kernel/index.ts'
import { type CronJob, isJobFinished, type Job, keyOf, nextTime, parseTime } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { controllersWorkSince, seconds } from '../define.ts'
import { controllerOf, isLive } from '../statuses/counts.ts'
import { hasAll } from '../system/contains.ts'
import { SCHEDULED_AT, scheduleOf } from './cronjobs.ts'
import { versionsOf } from './versions.ts'

/** An undisturbed controller knows of a change after this time. */
const SLACK_MICROS: Micros = 3 * SECOND

export const cronJobsFollowTheirSettings: PropertyDefinition = {
  id: 'cronjobs-follow-their-settings',
  mode: 'always',
  claim:
    'a CronJob makes its Jobs from its template, for times of its schedule, within its deadline, in place of those that it replaces, and not while it is suspended',
  except: 'for all but template and schedule, while the CronJob changes or the cluster is disturbed',
  source: 'documentation "CronJob"',
  trigger: 'a CronJob made a Job',
  catches: ['planted-sleepless-cronjobs'],
  monitor(cluster, report) {
    const { truth, kernel } = cluster
    if (cluster.topology.kinds?.includes('cronjobs') !== true) return {}
    const specsOf = versionsOf(truth, 'cronjobs', ({ spec }) => spec)
    const changedAt = new Map<string | undefined, Micros>()
    truth.onChange('cronjobs', ({ previous, current }) => {
      if (current?.metadata.generation !== previous?.metadata.generation)
        changedAt.set(current?.metadata.uid, kernel.now)
    })
    truth.onChange('jobs', ({ key, previous, current: job }) => {
      if (previous !== undefined || job === undefined) return
      const cronJob = [...truth.list('cronjobs')].find(({ metadata }) => metadata.uid === controllerOf(job))
      const scheduled = job.metadata.annotations?.[SCHEDULED_AT]
      if (cronJob === undefined || scheduled === undefined) return
      report.reached()
      const subject = `cronjob ${keyOf(cronJob)}`
      const fail = (shape: string, text: string) =>
        report.fail({ subject, shape, about: [key], message: `${subject} makes ${key}, ${text}` })
      const specs = specsOf(cronJob.metadata.uid)
      const due = parseTime(scheduled)
      if (!specs.some(({ jobTemplate }) => hasAll(job, jobTemplate)))
        fail('template', 'which is not as its template says')
      if (!specs.some((spec) => isTimeOf(spec, due))) fail('time', `and ${scheduled} is no time of its schedule`)
      const since = kernel.now - SLACK_MICROS
      if ((changedAt.get(cronJob.metadata.uid) ?? 0) > since || !controllersWorkSince(cluster, since)) return
      const { suspend, startingDeadlineSeconds = Number.POSITIVE_INFINITY, concurrencyPolicy } = cronJob.spec
      if (suspend === true) fail('suspended', 'although it is suspended')
      const late = EPOCH_UNIX_MICROS + kernel.now - due
      if (late > startingDeadlineSeconds * SECOND + SLACK_MICROS && !cluster.calm.wereClocksSet)
        fail('late', `${seconds(late)} late, and its startingDeadlineSeconds is ${startingDeadlineSeconds}`)
      const other = concurrencyPolicy === 'Replace' ? runningBeside(cluster, cronJob, job) : undefined
      if (other !== undefined) fail('not-replaced', `and has not deleted ${other.metadata.name}`)
    })
    return {}
  },
}

/** `@every` schedules count from the last run, so any time may be one of theirs. */
function isTimeOf(spec: CronJob['spec'], time: Micros): boolean {
  return spec.schedule.startsWith('@every') || nextTime(scheduleOf(spec), time / SECOND - 1) === time / SECOND
}

function runningBeside({ truth }: Cluster, { status }: CronJob, job: Job): Job | undefined {
  const isListed = ({ metadata }: Job) => status?.active?.some(({ uid }) => uid === metadata.uid) === true
  return [...truth.list('jobs')].find((one) => one !== job && isListed(one) && isLive(one) && !isJobFinished(one))
}
