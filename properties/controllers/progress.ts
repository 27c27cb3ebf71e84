/** A Deployment reports a rollout that makes no progress when its progressDeadlineSeconds are over, and not before. */
import { EPOCH_UNIX_MICROS, type Micros, SECOND } from '../../src/kernel/index.ts'
import { type Deployment, findCondition, parseTime } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { afterwards, controllersWorkSince, seconds } from '../define.ts'
import { isLive } from '../statuses/counts.ts'

/** The controller looks a second after the deadline, and times in a status are whole seconds. */
const SLACK_MICROS: Micros = 4 * SECOND
const UNDER_WAY: readonly (string | undefined)[] = ['NewReplicaSetCreated', 'FoundNewReplicaSet', 'ReplicaSetUpdated']

function progressOf(deployment: Deployment | undefined) {
  return findCondition(deployment?.status?.conditions, 'Progressing')
}

export const stalledRolloutsAreReported: PropertyDefinition = {
  id: 'stalled-rollouts-are-reported',
  mode: 'always',
  claim: 'a Deployment reports ProgressDeadlineExceeded after progressDeadlineSeconds without progress, and not before',
  except: 'while it is paused, changes, is being deleted or the cluster is disturbed, and after clocks were wrong',
  source: 'documentation "Deployments", "Failed Deployment"',
  trigger: 'a rollout was under way',
  catches: ['planted-patient-rollouts'],
  monitor(cluster, report) {
    const { truth, kernel, calm } = cluster
    truth.onChange('deployments', ({ key, previous, current }) => {
      const [before, progress] = [progressOf(previous), progressOf(current)]
      if (current === undefined || !isLive(current)) return
      const subject = `deployment ${key}`
      if (progress === undefined && (current.status?.updatedReplicas ?? 0) > 0)
        report.fail({ subject, shape: 'silent', message: `${subject} has new pods, and no condition Progressing` })
      if (progress === undefined || calm.wereClocksSet) return
      const { progressDeadlineSeconds = 600, paused } = current.spec
      const deadline = progressDeadlineSeconds * SECOND
      if (progress.reason === 'ProgressDeadlineExceeded' && UNDER_WAY.includes(before?.reason)) {
        const waited = EPOCH_UNIX_MICROS + kernel.now - parseTime(before?.lastUpdateTime as string)
        if (waited < deadline)
          report.fail({
            subject,
            shape: 'early',
            message: `${subject} gives up after ${seconds(waited)} without progress`,
          })
      }
      if (!UNDER_WAY.includes(progress.reason) || paused === true) return
      report.reached()
      const since = kernel.now
      afterwards(cluster, deadline + SLACK_MICROS, () => {
        if (truth.get('deployments', key) !== current) return
        if (calm.wereClocksSet || !controllersWorkSince(cluster, since)) return
        const message = `${subject} has made no progress for ${seconds(kernel.now - since)}, and does not say so`
        report.fail({ subject, shape: 'late', message })
      })
    })
    return {}
  },
}
