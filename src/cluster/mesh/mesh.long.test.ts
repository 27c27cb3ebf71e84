/** The proxies of a mesh: which pods have one, when it stops, and what requests see of it. */
import { expect, test } from 'vitest'
import { SECOND } from '../../kernel/index.ts'
import type { Labels } from '../../objects/index.ts'
import { lostBy, visitorOf } from '../edge/testing.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from '../testing.ts'
import type { TrafficClient } from '../workload.ts'
import { NATIVE_ANNOTATIONS, sidecarOf } from './sidecar.ts'

const LINKERD = { 'linkerd.io/inject': 'enabled' }
const OLD_ISTIO = { [NATIVE_ANNOTATIONS.istio]: 'false' }
const IN_ISTIO = { labels: { 'istio-injection': 'enabled' } }
const NEVER = Number.POSITIVE_INFINITY
const { spec } = deploymentOf('web', 1).spec.template

test.each<readonly [annotations: Labels, namespace: object, seconds: number | undefined]>([
  [{}, {}, undefined],
  [{}, IN_ISTIO, NEVER],
  [{ 'sidecar.istio.io/inject': 'false' }, IN_ISTIO, undefined],
  [OLD_ISTIO, IN_ISTIO, 5],
  [{ ...OLD_ISTIO, 'proxy.istio.io/config': 'terminationDrainDuration: 30s' }, IN_ISTIO, 30],
  [{}, { annotations: LINKERD }, 0],
  [{ 'linkerd.io/inject': 'disabled' }, { annotations: LINKERD }, undefined],
  [{ ...LINKERD, 'config.alpha.linkerd.io/proxy-wait-before-exit-seconds': '20' }, {}, 20],
  [{ ...LINKERD, 'config.beta.linkerd.io/proxy-enable-native-sidecar': 'true' }, {}, NEVER],
])('%j in a namespace with %j: the proxy closes after %s s', (annotations, namespace, seconds) => {
  expect(sidecarOf({ annotations }, spec, namespace)?.closesMicros).toBe(
    seconds === undefined ? undefined : seconds * SECOND,
  )
})

/** The losses in a rollout of pods that wait 10 s before their program stops. */
function rollout(annotations: Labels, client: TrafficClient, labels: Labels = {}): readonly string[] {
  const web = deploymentOf('web', 3, { lifecycle: { preStop: { sleep: { seconds: 10 } } } })
  const template = { ...web.spec.template, metadata: { labels: { app: 'web', ...labels }, annotations } }
  const edges = client.route === undefined ? [] : [client.route.edge]
  const world = new TestCluster({ topology: { mesh: 'on', edges } }).boot(
    { ...web, spec: { ...web.spec, template } } as typeof web,
    serviceOf('web'),
  )
  world.cluster.startTraffic([{ ...client, everyMicros: SECOND / 40, startMicros: world.cluster.kernel.now }])
  world.run(SECOND).step({ kind: 'restart-rollout', namespace: 'default', deployment: 'web', token: 'x' })
  expect(world.run(25 * SECOND).requests.length).toBeGreaterThan(500)
  return [...new Set(lostBy(world))]
}

test("Linkerd's proxy refuses while the program still waits in its hook, unless it is a native sidecar", () => {
  expect(rollout(LINKERD, clientOf('web'))).toEqual(['refused: no-proxy'])
  expect(rollout({ ...LINKERD, [NATIVE_ANNOTATIONS.linkerd]: 'true' }, clientOf('web'))).toEqual([])
})

test("Istio's proxy cuts requests that take longer than its drain, unless it is a native sidecar", () => {
  const long = { requestMicros: 7 * SECOND, timeoutMicros: 20 * SECOND }
  const client = visitorOf('web', 'istio-mesh', {}, { host: '80.web.default', path: '/' })
  const injected = { 'sidecar.istio.io/inject': 'true' }
  expect(rollout(OLD_ISTIO, clientOf('web', long), injected)).toEqual(['reset: no-proxy'])
  expect(rollout({}, clientOf('web', long), injected)).toEqual([])
  expect(rollout(OLD_ISTIO, client, injected)).toEqual([])
})

test('a client with a sidecar spreads its requests over all pods, where a kept connection stays with one', () => {
  const world = new TestCluster({ topology: { edges: ['linkerd-mesh'] } }).boot(
    deploymentOf('web', 3),
    serviceOf('web'),
  )
  const kept = { keepAlive: true, startMicros: world.cluster.kernel.now }
  const meshed = visitorOf('web', 'linkerd-mesh', { ...kept, id: 'meshed' }, { host: '80.web.default', path: '/' })
  world.cluster.startTraffic([meshed, clientOf('web', { ...kept, id: 'plain' })])
  const { requests } = world.run(10 * SECOND)
  const pods = (id: string) =>
    new Set(requests.filter(({ client }) => client === id).map(({ backend }) => backend)).size
  expect([pods('meshed'), pods('plain')]).toEqual([3, 1])
})
