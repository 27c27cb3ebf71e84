/** A database finds its data again after its pod was replaced. */
import { DataWatch } from '../../observe/data.ts'
import { dataFoldersOf } from '../../subject/data-folders.ts'
import { nameOf, workloadClaim } from './claim.ts'

export const dataSurvives = workloadClaim({
  id: 'data-survives',
  claim: 'a database that Seatrial knows by its image finds its data again in a new pod',
  source: 'kubernetes.io, "Volumes"',
  trigger: 'a trial with such a database and a step comes to its end',
  findings: ['data-does-not-last'],
  advice: 'Mount a PersistentVolumeClaim at the path of the data.',
  watch({ cluster, report, scenario, workloads, objects }) {
    const databases = workloads.filter((workload) => !workload.ends && dataFoldersOf(workload, objects).length > 0)
    if (databases.length === 0 || scenario.workload.length === 0) return {}
    const data = new DataWatch(cluster, databases, objects, Number.POSITIVE_INFINITY)
    cluster.kernel.subscribe('step-started', () => data.disturbedAt(cluster.kernel.now))
    return {
      onEnd() {
        report.reached()
        for (const workload of databases) {
          const lost = data.lostBy(workload.key)
          if (lost === undefined) continue
          report.fail({
            subject: nameOf(workload),
            shape: 'lost',
            message: `pod ${lost.pod} begins with an empty ${lost.now}: the data was kept on the ${lost.on}, and went with it`,
            about: [lost.pod],
          })
        }
      },
    }
  },
})
