/** Each lost request of a run belongs to one finding, and to the object whose pod was away. */
import { expect, test } from 'vitest'
import { harmOf } from '../src/check/findings/judge.ts'
import { SECOND } from '../src/kernel/index.ts'
import { looksAt, subjectFrom } from './testing-check.ts'
import { READY, WEB } from './testing-check-web.ts'

const DATABASE = `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: db, ports: [{containerPort: 5432}], readinessProbe: {tcpSocket: {port: 5432}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
`

test('requests that fail while a dependency moves are losses of the dependency', () => {
  const programs = { 'default/web/web': { dependsOn: ['default/db'] }, 'default/db/db': { startMicros: 30 * SECOND } }
  const subject = subjectFrom(WEB('replicas: 3', READY) + DATABASE, { programs })
  const [look] = looksAt('rollout', subject)
  const harms = harmOf(subject, look!)
  expect(harms.map(({ cause, object }) => `${cause} ${object}`)).toEqual(['only-one-pod StatefulSet/default/db'])
  const lost = look!.observation.services.map((service) => [service.service, service.lost] as const)
  expect(new Map(lost).get('default/web')).toBeGreaterThan(100)
  expect(harms[0]?.lost).toBe(lost.reduce((sum, [, count]) => sum + count, 0))
})
