// What goes on inside containers: commands, their input, and ports, with the bytes that kubectl 1.34 sends.
import { EventEmitter } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type AppModel, DEFAULT_APP, executionOf } from '../../kubelet/index.ts'
import { keyOf, type Pod } from '../../objects/index.ts'
import { TestCluster } from '../testing.ts'
import { forwardPorts } from './port-forward.ts'
import { spdyOverWebSocket } from './spdy.ts'

const POD = '/api/v1/namespaces/default/pods/web'
let cluster: TestCluster
beforeAll(async () => {
  cluster = await TestCluster.start()
  const spec = { containers: [{ name: 'web', image: 'web:1', ports: [{ containerPort: 80 }] }] }
  await cluster.ask('POST', '/api/v1/namespaces/default/pods', { kind: 'Pod', metadata: { name: 'web' }, spec })
  await cluster.ask(
    'GET',
    '/api/v1/namespaces/default/pods?watch=true',
    undefined,
    {},
    ({ object }) =>
      (object as Pod).status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true,
  )
})
afterAll(() => cluster.served.close())

test.each([
  ['a command that is not modelled', 'command=ls&command=-l', undefined, 'all is well\n', '"Success"'],
  ['a command with an exit code', 'command=sh&command=-c&command=exit+3', undefined, '', '"message":"3"'],
  ['a shell that reads its input', 'command=sh&stdin=true', 'date\nfalse\n', 'all is well\n', '"message":"1"'],
])('%s', async (_what, query, input, output, status) => {
  const result = await cluster.exec(`${POD}/exec?${query}&stdout=true&stderr=true`, input)
  expect(result).toEqual({ output, status: expect.stringContaining(status) })
})

test.each([
  ['no such container', `${POD}/exec?command=ls&container=db`],
  ['no such pod', `${POD}2/exec?command=ls`],
  ['no command', `${POD}/exec`],
])('%s: the connection is refused', async (_what, path) => {
  await expect(cluster.exec(path)).rejects.toThrow(/Unexpected server response: 40[04]/)
})

test('who may not run commands in containers gets no connection', async () => {
  const jane = cluster.exec(`${POD}/exec?command=ls`, undefined, { 'impersonate-user': 'jane' })
  await expect(jane).rejects.toThrow('403')
  await expect(cluster.exec(`${POD}/exec?command=ls`, undefined, { authorization: '' })).rejects.toThrow('401')
})

/** The streams `error`, `stdout` and `stderr`, as kubectl 1.20 opens them for a command. */
const COMMAND_STREAMS = [
  '80030001000000290000000100000000000078f9e3c6a7c26260606004a7b392a2d4c45c6851c29a0a0a6800000000ffff',
  '800300010000001900000003000000000000c22ac5565c92925f5a02000000ffff',
  '800300010000001500000005000000000000c229975a5404000000ffff',
].join('')

test('older clients run commands over SPDY', async () => {
  const exec = (query: string, protocol = 'v4.channel.k8s.io, v3.channel.k8s.io') =>
    cluster.spdy(`${POD}/exec?${query}&stdout=true&stderr=true`, protocol, Buffer.from(COMMAND_STREAMS, 'hex'))
  expect(await exec('command=ls')).toEqual({ 1: expect.stringContaining('"Success"'), 3: 'all is well\n', 5: '' })
  expect(await exec('command=sh&command=-c&command=exit+3')).toMatchObject({ 1: expect.stringContaining('"3"') })
  await expect(exec('command=ls', 'v2.channel.k8s.io')).rejects.toThrow('400')
})

test('a container for debugging joins a running pod, and stays as it is', async () => {
  const type = { 'content-type': 'application/strategic-merge-patch+json' }
  const add = (container: object) =>
    cluster.ask('PATCH', `${POD}/ephemeralcontainers`, { spec: { ephemeralContainers: [container] } }, type)
  expect(await add({ name: 'debugger', image: 'busybox:1', command: ['sleep', 'infinity'] })).toMatchObject({
    code: 200,
  })
  const pods = '/api/v1/namespaces/default/pods?watch=true'
  await cluster.ask('GET', pods, undefined, {}, ({ object }) => {
    const [status] = (object as Pod).status?.ephemeralContainerStatuses ?? []
    return status?.state.running !== undefined
  })
  expect(await cluster.exec(`${POD}/exec?command=ls&container=debugger&stdout=true`)).toMatchObject({
    output: 'all is well\n',
  })
  expect(await add({ name: 'debugger', image: 'busybox:2' })).toMatchObject({ code: 422 })
  expect(await add({ name: 'web', image: 'busybox:1' })).toMatchObject({ code: 422 })
  const { status } = (await cluster.ask('GET', POD)).body as unknown as Pod
  expect(status?.containerStatuses).toMatchObject([{ name: 'web', ready: true, restartCount: 0 }])
})

test('without a kubelet there is no way into its containers, and no log', async () => {
  const { run } = cluster.served
  const node = run.cluster.truth.get('pods', 'default/web')?.spec.nodeName ?? ''
  const parameters = { process: node.replace('node', 'kubelet'), unsynced: 'keep-all' }
  run.strike({ kind: 'crash-process', durationMicros: 60e6, parameters })
  await expect(cluster.exec(`${POD}/exec?command=ls`)).rejects.toThrow('500')
  const message = expect.stringMatching(
    /^error dialing backend: dial tcp 192\.168\.0\.1\d:10250: connect: connection refused$/,
  )
  expect(await cluster.ask('GET', `${POD}/log`)).toMatchObject({ code: 500, body: { message } })
})

test('the model of a program says what commands print, and which there are', () => {
  const app: AppModel = {
    ...DEFAULT_APP,
    hasShell: false,
    commands: { 'app version': { prints: '1.2\n', exitCode: 4 } },
  }
  expect(executionOf(app, ['app', 'version'])).toMatchObject({ prints: '1.2\n', exitCode: 4 })
  expect(executionOf(app, ['app', 'help'])).toMatchObject({ prints: 'all is well\n', exitCode: 0 })
  expect(executionOf(app, ['sh'])).toBeUndefined()
})

class Socket extends EventEmitter {
  readonly sent: Buffer[] = []
  send(bytes: Buffer): void {
    this.sent.push(bytes)
  }
  close(): void {
    this.emit('close')
  }
}

/** Two streams to port 80: one for an error, one for the request, which follows. */
const ERROR_STREAM =
  '800300010000003d0000000100000000000078f9e3c6a7c202253a703a2b294a4dcc851625aca9a0808614cb45a024cc6461c0c0c0c0590489c44c50e2663400000000ffff'
const DATA_STREAM = '800300010000001800000003000000000000c2aa15540a2512d209000000ffff'

test.each([
  ['a program that listens sends a response', true, /^HTTP\/1\.1 200 OK[\s\S]*\r\n\r\nall is well\n$/],
  ['without one the client learns why', false, /connect: connection refused$/],
])('ports: %s', async (_what, listens, expected) => {
  const { cluster: simulated } = cluster.served.run
  const pod = simulated.truth.get('pods', 'default/web') as Pod
  const runtime = simulated.runtimeOn(pod.spec.nodeName ?? '')
  if (runtime === undefined) throw new Error(`no runtime for ${keyOf(pod)}`)
  const socket = new Socket()
  spdyOverWebSocket(
    socket as never,
    forwardPorts({ runtime, podIp: listens ? (pod.status?.podIP ?? '') : '10.0.0.1', speed: 50 }),
  )
  const request = Buffer.from('GET / HTTP/1.1\r\nHost: a\r\n\r\n')
  const head = Buffer.from([0, 0, 0, 3, 0, 0, 0, request.length])
  // A frame may come in several messages.
  const bytes = Buffer.concat([Buffer.from(ERROR_STREAM + DATA_STREAM, 'hex'), head, request])
  for (const part of [bytes.subarray(0, 5), bytes.subarray(5, 90), bytes.subarray(90)]) socket.emit('message', part)
  const text = () =>
    socket.sent
      .filter((frame) => frame[0] === 0)
      .map((frame) => frame.toString('utf8', 8))
      .join('')
  await expect.poll(text).toMatch(expected)
  socket.close()
})
