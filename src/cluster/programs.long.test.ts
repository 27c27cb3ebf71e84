/** Programs in whole clusters: their ports, their dependencies, and the results of their clients' requests. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import { type Container, isPodReady, type Service } from '../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'
import { namesOf } from './topology.ts'

function outcomes(world: TestCluster): string[] {
  return [
    ...new Set(world.requests.map(({ outcome, cause }) => (cause === undefined ? outcome : `${outcome}: ${cause}`))),
  ]
}

/** Every request to this workload takes so long from now on, health checks included. */
function slow({ cluster }: TestCluster, workload: string, requestMicros: number): void {
  for (const node of namesOf(cluster.topology).nodes)
    cluster.onRuntime(node, (runtime) => runtime.slowProgram(workload, { requestMicros, count: 0 }))
}

const SLEEP_10: Partial<Container> = { lifecycle: { preStop: { sleep: { seconds: 10 } } } }

test('a container is described by namespace, workload and name', () => {
  const world = new TestCluster({ programs: { 'default/web/web': { startMicros: 15 * SECOND } } })
  const { cluster } = world
  cluster.boot([deploymentOf('web', 1), deploymentOf('api', 1)])
  world.run(14 * SECOND)
  expect([world.readyPods('web').length, world.readyPods('api').length]).toEqual([0, 1])
  expect(world.run(16 * SECOND).readyPods('web')).toHaveLength(1)
})

test('a migration by the image of the app ends, and a Service reaches the port that a probe asks for', () => {
  const web = deploymentOf('web', 1, { ports: undefined, readinessProbe: { tcpSocket: { port: 8080 } } })
  const { spec } = web.spec.template
  const image = spec.containers[0]?.image ?? ''
  const template = { ...web.spec.template, spec: { ...spec, initContainers: [{ name: 'migrate', image }] } }
  const service = serviceOf('web', { ports: [{ port: 80, targetPort: 8080 }] })
  const world = new TestCluster({ apps: { [image]: { startMicros: SECOND } } })
  world.boot({ ...web, spec: { ...web.spec, template } } as typeof web, service)
  world.cluster.startTraffic([clientOf('web', { startMicros: world.cluster.kernel.now })])
  world.run(5 * SECOND)
  expect(outcomes(world)).toEqual(['ok'])
})

test.each([
  ['iptables', false],
  ['iptables', true],
  ['ipvs', true],
] as const)('%s: UDP requests are answered, also after a rollout; kept: %s', (proxyMode, keepAlive) => {
  const ports = [{ name: 'sip', containerPort: 5060, protocol: 'UDP' as const }]
  const service: Partial<Service['spec']> = {
    type: 'NodePort',
    ports: [{ port: 5060, protocol: 'UDP', targetPort: 'sip' }],
  }
  const sip = deploymentOf('sip', 1, { ports, readinessProbe: undefined, ...SLEEP_10 })
  const world = new TestCluster({ topology: { proxyMode } }).boot(sip, serviceOf('sip', service))
  const client = { port: 5060, protocol: 'UDP', keepAlive, startMicros: world.cluster.kernel.now } as const
  world.cluster.startTraffic([clientOf('sip', client), clientOf('sip', { ...client, id: 'far', from: 'outside' })])
  world.run(3 * SECOND).step({ kind: 'restart-rollout', namespace: 'default', deployment: 'sip', token: 'x' })
  world.run(60 * SECOND)
  expect(world.requests.length).toBeGreaterThan(400)
  // Without a readiness probe the new pod counts as ready before it listens.
  const late = world.requests.filter(({ startedAt }) => startedAt > world.cluster.kernel.now - 40 * SECOND)
  expect([...new Set(late.map(({ outcome }) => outcome))]).toEqual(['ok'])
  expect(new Set(world.requests.map(({ backend }) => backend)).size).toBe(2)
})

test('a UDP client that keeps its port is moved when its pod is no longer ready, as no TCP connection is', () => {
  const service = serviceOf('sip', { ports: [{ port: 80, protocol: 'UDP', targetPort: 8080 }] })
  const world = new TestCluster().boot(deploymentOf('sip', 2), service)
  const { cluster } = world
  cluster.startTraffic([clientOf('sip', { protocol: 'UDP', keepAlive: true, startMicros: cluster.kernel.now })])
  const first = world.run(3 * SECOND).requests.at(-1)?.backend ?? ''
  const pod = world.pods('sip').find(({ status }) => `${status?.podIP}:8080` === first)
  const key = `default/${pod?.metadata.name}`
  cluster.onRuntime(pod?.spec.nodeName ?? '', (runtime) => runtime.setProbeResult(key, 'sip', 'readiness', 'failure'))
  const last = world.run(12 * SECOND).requests.at(-1)
  expect(last?.outcome).toBe('ok')
  expect(last?.backend).not.toBe(first)
})

test('a datagram to a port that nobody listens on is refused', () => {
  const web = deploymentOf('web', 1, {
    ports: [
      { name: 'http', containerPort: 8080 },
      { containerPort: 53, protocol: 'UDP' },
    ],
  })
  const service = serviceOf('web', { ports: [{ port: 80, protocol: 'UDP', targetPort: 8080 }] })
  const world = new TestCluster().boot(web, service)
  world.cluster.startTraffic([clientOf('web', { protocol: 'UDP', startMicros: world.cluster.kernel.now })])
  world.run(5 * SECOND)
  expect(outcomes(world)).toEqual(['refused: no-listener'])
})

test('an exec hook in an image without a shell fails with its Event, and TERM follows at once', () => {
  const lifecycle = { preStop: { exec: { command: ['sh', '-c', 'sleep 10'] } } }
  const world = new TestCluster({ topology: { events: 'on' }, programs: { 'default/web/web': { hasShell: false } } })
  world.boot(deploymentOf('web', 1, { lifecycle }))
  const at: Record<string, number> = {}
  for (const type of ['prestop-started', 'term-sent'] as const)
    world.cluster.kernel.subscribe(type, (_fact, _process, now) => {
      at[type] = now
    })
  world.step({ kind: 'delete-pod', namespace: 'default', deployment: 'web', index: 0 }).run(10 * SECOND)
  expect((at['term-sent'] ?? 0) - (at['prestop-started'] ?? 0)).toBeLessThan(0.1 * SECOND)
  expect([...world.cluster.truth.list('events')].map(({ reason }) => reason)).toContain('FailedPreStopHook')
})

test('long requests are cut by the KILL at the end of the grace', () => {
  const run = (work: number) => {
    const web = deploymentOf('web', 1, SLEEP_10)
    const world = new TestCluster().boot(web, serviceOf('web'))
    const long = { everyMicros: SECOND, requestMicros: work * SECOND, timeoutMicros: 60 * SECOND }
    world.cluster.startTraffic([clientOf('web', { ...long, startMicros: world.cluster.kernel.now })])
    world.run(5 * SECOND).step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' })
    world.run(80 * SECOND)
    return outcomes(world).toSorted()
  }
  expect(run(25)).toEqual(['ok'])
  expect(run(35)).toEqual(['ok', 'reset: program-ended'])
})

test('a slow dependency makes requests slow and takes pods out; one that is gone makes them errors', () => {
  const web = deploymentOf('web', 2)
  const world = new TestCluster({ programs: { 'default/web/web': { dependsOn: ['default/db'] } } })
  world.boot(web, serviceOf('web'), deploymentOf('db', 1, { readinessProbe: undefined }), serviceOf('db'))
  const { cluster } = world
  cluster.startTraffic([clientOf('web', { timeoutMicros: SECOND, startMicros: cluster.kernel.now })])
  world.run(5 * SECOND)
  expect(outcomes(world)).toEqual(['ok'])
  slow(world, 'default/db', 2 * SECOND)
  world.requests.length = 0
  world.run(2 * SECOND)
  expect(outcomes(world)).toContain('timed-out: too-slow')
  world.run(10 * SECOND)
  expect([world.readyPods('web').length, world.readyPods('db').length]).toEqual([0, 1])
  expect(outcomes(world)).toContain('refused: no-endpoint')
  slow(world, 'default/db', 0)
  expect(world.run(10 * SECOND).readyPods('web')).toHaveLength(2)
  world.requests.length = 0
  world.step({ kind: 'scale', namespace: 'default', deployment: 'db', replicas: 0 }).run(3 * SECOND)
  expect(outcomes(world)).toContain('refused: dependency')
  expect(world.pods('web').every((pod) => pod.status?.containerStatuses?.[0]?.restartCount === 0)).toBe(true)
  expect(
    world
      .run(10 * SECOND)
      .pods('web')
      .some(isPodReady),
  ).toBe(false)
})

test.each([
  ['the same question as readiness', '/ready', true],
  ['a path of its own', '/live', false],
])('a dependency that is slow for a minute, and a liveness probe with %s', (_title, path, restarts) => {
  const livenessProbe = { httpGet: { path, port: 'http' }, periodSeconds: 5 }
  const web = deploymentOf('web', 2, { livenessProbe, readinessProbe: { httpGet: { path: '/ready', port: 'http' } } })
  const world = new TestCluster({ programs: { 'default/web/web': { dependsOn: ['default/db'] } } })
  const { cluster } = world.boot(
    web,
    serviceOf('web'),
    deploymentOf('db', 1, { readinessProbe: undefined }),
    serviceOf('db'),
  )
  slow(world, 'default/db', 2 * SECOND)
  world.run(60 * SECOND)
  const restarted = world.pods('web').map(({ status }) => (status?.containerStatuses?.[0]?.restartCount ?? 0) > 0)
  expect(restarted).toEqual([restarts, restarts])
  expect(cluster.unconverged()).not.toEqual([])
})

test('programs that depend on each other answer, and never get ready if their probes ask it', () => {
  const programs = { 'default/a/a': { dependsOn: ['default/b'] }, 'default/b/b': { dependsOn: ['default/a'] } }
  const both = (container: Partial<Container>) => {
    const world = new TestCluster({ programs })
    world.cluster.boot([
      deploymentOf('a', 1, container),
      serviceOf('a'),
      deploymentOf('b', 1, container),
      serviceOf('b'),
    ])
    return world.run(30 * SECOND)
  }
  const asksThePort = both({ readinessProbe: { tcpSocket: { port: 'http' } } })
  const { cluster } = asksThePort
  cluster.startTraffic([clientOf('a', { startMicros: cluster.kernel.now })])
  asksThePort.run(5 * SECOND)
  expect(outcomes(asksThePort)).toEqual(['ok'])
  expect(both({}).readyPods('a')).toEqual([])
})

test('a program that waits for a Service before it listens', () => {
  const command = ['sh', '-c', 'until nc -z db 80; do sleep 1; done; exec server']
  const world = new TestCluster({ programs: { 'default/db/db': { startMicros: 20 * SECOND } } })
  world.cluster.boot([deploymentOf('db', 1), serviceOf('db'), deploymentOf('web', 1, { command })])
  expect(world.run(15 * SECOND).readyPods('web')).toEqual([])
  expect(world.run(30 * SECOND).readyPods('web')).toHaveLength(1)
})

test('an init container waits for the Service that its loop names; two that wait for each other never start', () => {
  const waitingFor = (name: string, host: string) => {
    const deployment = deploymentOf(name, 1)
    const { template } = deployment.spec
    const command = ['sh', '-c', `until nc -z ${host} 80; do echo waiting; sleep 2; done`]
    const spec = { ...template.spec, initContainers: [{ name: 'wait', image: 'busybox', command }] }
    return { ...deployment, spec: { ...deployment.spec, template: { ...template, spec } } }
  }
  const programs = { 'default/db/db': { startMicros: 20 * SECOND } }
  const world = new TestCluster({ programs })
  world.cluster.boot([
    ...['db', 'web', 'hen', 'egg'].map((name) => serviceOf(name)),
    ...[deploymentOf('db', 1), waitingFor('web', 'db'), waitingFor('late', 'made-by-an-operator')],
    ...[waitingFor('hen', 'egg'), waitingFor('egg', 'hen.default.svc.cluster.local')],
  ])
  const readyAfter = (seconds: number) => {
    world.run(seconds * SECOND)
    return ['db', 'web', 'late', 'hen', 'egg'].filter((name) => world.readyPods(name).length > 0)
  }
  expect(readyAfter(15)).toEqual(['late'])
  expect(readyAfter(30)).toEqual(['db', 'web', 'late'])
  expect(readyAfter(60)).toEqual(['db', 'web', 'late'])
})

test('a command of the image waits for its program as a request does; a tool of the system does not', () => {
  const probing = (command: string[]) => ({ readinessProbe: { exec: { command }, periodSeconds: 1 } })
  const world = new TestCluster().boot(
    deploymentOf('broker', 1, probing(['/opt/broker/ready.sh'])),
    deploymentOf('files', 1, probing(['cat', '/tmp/ready'])),
    deploymentOf('db', 1, probing(['pg_isready', '-U', 'db'])),
  )
  const ready = () => ['broker', 'files', 'db'].map((name) => world.readyPods(name).length)
  expect(ready()).toEqual([1, 1, 1])
  for (const name of ['broker', 'files', 'db']) slow(world, `default/${name}`, 2 * SECOND)
  world.run(5 * SECOND)
  expect(ready()).toEqual([0, 1, 1])
})
