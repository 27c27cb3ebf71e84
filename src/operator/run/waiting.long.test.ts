// An operator that waits for a program is not at rest, and a database begins the conversation.
import { get } from 'node:http'
import { connect } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { HOUR, MINUTE } from '../../kernel/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { inThread } from '../program/in-thread.ts'
import { runOperator } from './run.ts'

const labels = { app: 'db' }
const objects = [
  {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'db', namespace: 'default' } },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'db', image: 'db:1', ports: [{ containerPort: 80 }] }] },
      },
    },
  },
  {
    ...{ apiVersion: 'v1', kind: 'Service', metadata: { name: 'db', namespace: 'default' } },
    spec: {
      selector: labels,
      ports: [{ port: 80 }, { port: 3306, name: 'sql' }].map((one, i) => ({ name: `p${i}`, ...one })),
    },
  },
] as unknown as readonly KubeObject[]

async function stateWith(start: () => unknown) {
  const program = inThread('patient', async () => {
    await wait(4_000)
    start()
  })
  const operator = {
    name: 'patient',
    program,
    namespace: 'default',
    serviceAccount: 'default',
    podLabels: {},
    replicas: 1,
  }
  const answers = { 'default/db/db': { requestMicros: HOUR } }
  const { states } = await runOperator(
    { ...operator, arguments: [], environment: {}, files: {}, objects },
    [{ do: 'rest', atMostMicros: 2 * MINUTE }],
    [],
    { seed: '1', registry: standardRegistry(), answers },
  )
  return states[0]
}

test('a request without an answer', async () => {
  const state = await stateWith(() => get('http://db.default.svc').on('error', () => {}))
  expect(state).toMatchObject({
    isAtRest: false,
    waitsFor: expect.stringMatching(/^an answer of db\.default\.svc:80, for /),
  })
})

test('a port that no manifest declares greets like a database', async () => {
  let greeting = ''
  const state = await stateWith(() => {
    connect(3306, 'db.default.svc').on('data', (bytes) => {
      greeting += bytes.toString('latin1')
    })
  })
  expect(greeting).toContain('8.0.36')
  expect(state).toMatchObject({ isAtRest: true })
  expect(state).not.toHaveProperty('waitsFor')
})
