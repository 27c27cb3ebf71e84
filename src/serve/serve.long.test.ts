// A served cluster over its real socket: who gets in, what clients get, and that the recording plays the same run again.
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type CustomResourceDefinition, isConditionTrue } from '../objects/index.ts'
import { standardRegistry } from '../standard-registry.ts'
import { assertRunnable, parseScenario, runScenario } from '../trial/index.ts'
import { TestCluster } from './testing.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' }
const map = (name: string, data = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })

let cluster: TestCluster
beforeAll(async () => {
  cluster = await TestCluster.start()
})
afterAll(() => cluster.served.close())

test.each([
  ['without the token', { authorization: '' }, 401],
  ['with the token of another', { authorization: 'Bearer abc' }, 401],
  ['from a web page', { origin: 'https://example.com' }, 403],
  ['under a name that somebody pointed to loopback', { host: 'example.com' }, 403],
  ['with the kubeconfig', {}, 200],
])('a request %s', async (_what, headers, code) => {
  expect(await cluster.ask('GET', '/api/v1/nodes', undefined, headers)).toMatchObject({ code })
})

test('the kubeconfig does not let anybody break things', async () => {
  expect(await cluster.ask('POST', '/seatrial/faults', { kind: 'crash-node' })).toMatchObject({ code: 401 })
})

test('an object is created, patched in three ways, listed and deleted', async () => {
  expect(await cluster.ask('POST', MAPS, map('a', { x: '1' }))).toMatchObject({ code: 201 })
  expect(await cluster.ask('POST', MAPS, map('a'))).toMatchObject({ code: 409, body: { reason: 'AlreadyExists' } })
  const patch = (type: string, body: unknown) =>
    cluster.ask('PATCH', `${MAPS}/a`, body, { 'content-type': `application/${type}+json` })
  await patch('merge-patch', { data: { y: '2' } })
  await patch('strategic-merge-patch', { data: { z: '3' } })
  const last = await patch('json-patch', [{ op: 'remove', path: '/data/x' }])
  expect(last).toMatchObject({ code: 200, body: { data: { y: '2', z: '3' } } })
  expect(last.body.data).not.toHaveProperty('x')
  const list = await cluster.ask('GET', MAPS)
  expect(list.body).toMatchObject({ kind: 'ConfigMapList', apiVersion: 'v1', items: [{ metadata: { name: 'a' } }] })
  const table = await cluster.ask('GET', `${MAPS}/a`, undefined, TABLE)
  expect(table.body).toMatchObject({ kind: 'Table', rows: [{ cells: ['a', 2, expect.stringMatching(/^\d+s$/)] }] })
  expect(await cluster.ask('DELETE', `${MAPS}/a`)).toMatchObject({ code: 200 })
  expect(await cluster.ask('GET', `${MAPS}/a`)).toMatchObject({ code: 404, body: { details: { kind: 'configmaps' } } })
})

test.each([
  ['Strict', 400, undefined],
  ['Warn', 201, '299 - "unknown field \\"dat\\""'],
  ['Ignore', 201, undefined],
])('an unknown field with fieldValidation=%s', async (mode, code, warning) => {
  const body = { ...map(mode.toLowerCase()), dat: { x: '1' } }
  const reply = await cluster.ask('POST', `${MAPS}?fieldValidation=${mode}`, body)
  expect(reply).toMatchObject({ code })
  expect(reply.headers.warning).toBe(warning)
  expect(reply.body).not.toHaveProperty('dat')
})

test.each([
  ['no JSON', MAPS, '{', {}, 400],
  ['a body that is too large', MAPS, `"${'x'.repeat(3 * 1024 * 1024)}"`, {}, 413],
  ['a list where an object belongs', MAPS, '[]', {}, 400],
  ['protobuf that ends too early', MAPS, 'k8s\0\x0a\x7f', {}, 400],
  ['a body that is nested very deep', MAPS, `${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}`, {}, 400],
  ['a path that encodes nothing', '/api/v1/nodes/%zz', '{}', {}, 400],
])('%s gets an answer', async (_what, path, body, headers, code) => {
  expect(await cluster.ask('POST', path, body, headers)).toMatchObject({ code, body: { kind: 'Status', code } })
})

test('a group that does not exist has no page, and a missing kind a Status', async () => {
  expect(await cluster.ask('GET', '/apis/none/v1/things')).toMatchObject({ code: 404, text: '404 page not found\n' })
  expect(await cluster.ask('GET', '/apis/apps/v1/things')).toMatchObject({ code: 404, body: { reason: 'NotFound' } })
})

test('a ServiceAccount has the rights of its roles', async () => {
  const accounts = '/api/v1/namespaces/default/serviceaccounts'
  await cluster.ask('POST', accounts, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'ci' } })
  const token = await cluster.ask('POST', `${accounts}/ci/token`, { spec: { expirationSeconds: 600 } })
  const { status } = token.body as { readonly status?: { readonly token?: string } }
  const as = { authorization: `Bearer ${status?.token}` }
  const may = async (headers: object, verb: string, resource: string) => {
    const spec = { resourceAttributes: { namespace: 'default', verb, resource } }
    const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'
    return ((await cluster.ask('POST', path, { spec }, { ...headers })).body.status as { allowed: boolean }).allowed
  }
  expect(await cluster.ask('GET', MAPS, undefined, as)).toMatchObject({
    code: 403,
    body: {
      message:
        'configmaps is forbidden: User "system:serviceaccount:default:ci" cannot list resource "configmaps" in API group "" in the namespace "default"',
    },
  })
  expect(await may(as, 'list', 'configmaps')).toBe(false)
  const binding = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: 'ci' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'ServiceAccount', name: 'ci', namespace: 'default' }],
  }
  const bindings = '/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings'
  expect(await cluster.ask('POST', bindings, binding)).toMatchObject({ code: 201 })
  expect(await cluster.ask('GET', MAPS, undefined, as)).toMatchObject({ code: 200 })
  expect(await cluster.ask('POST', MAPS, map('mine'), as)).toMatchObject({ code: 403 })
  const impersonating = { 'impersonate-user': 'system:serviceaccount:default:ci' }
  expect(await cluster.ask('GET', '/api/v1/nodes', undefined, impersonating)).toMatchObject({ code: 403 })
  expect(await cluster.ask('GET', MAPS, undefined, { ...as, 'impersonate-user': 'jane' })).toMatchObject({ code: 403 })
  expect([await may(as, 'list', 'configmaps'), await may(impersonating, 'delete', 'pods')]).toEqual([true, false])
  expect(await may({}, 'delete', 'pods')).toBe(true)
  const forged = { authorization: `${as.authorization}x` }
  expect(await cluster.ask('GET', MAPS, undefined, forged)).toMatchObject({ code: 401 })
})

test('a Deployment of a client gets ready pods', async () => {
  const labels = { app: 'web' }
  const web = { name: 'web', image: 'web:1', resources: { requests: { memory: '64Mi' } } }
  const template = { metadata: { labels }, spec: { containers: [web] } }
  const spec = { replicas: 2, selector: { matchLabels: labels }, template }
  const path = '/apis/apps/v1/namespaces/default/deployments'
  await cluster.ask('POST', path, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec })
  const seen: unknown[] = []
  await cluster.ask('GET', `${path}?watch=true`, undefined, {}, (line) => {
    const { status } = line.object as { readonly status?: { readonly readyReplicas?: number } }
    seen.push(status?.readyReplicas)
    return status?.readyReplicas === 2
  })
  expect(seen.at(-1)).toBe(2)
})

test('the Service kubernetes leads to the API servers, and comes back when it is deleted', async () => {
  const service = '/api/v1/namespaces/default/services/kubernetes'
  expect((await cluster.ask('GET', service)).body).toMatchObject({ spec: { clusterIP: '10.96.0.1' } })
  const endpoints = await cluster.ask('GET', '/api/v1/namespaces/default/endpoints/kubernetes')
  const addresses = [{ ip: '192.168.0.1' }, { ip: '192.168.0.2' }]
  expect(endpoints.body).toMatchObject({ subsets: [{ addresses, ports: [{ port: 6443 }] }] })
  await cluster.ask('DELETE', service)
  await cluster.ask('GET', '/api/v1/namespaces/default/services?watch=true', undefined, {}, ({ type, object }) => {
    const { metadata } = object as { readonly metadata: { readonly name: string } }
    return type === 'ADDED' && metadata.name === 'kubernetes'
  })
  expect(await cluster.ask('GET', service)).toMatchObject({ code: 200 })
})

test('schemas of built-in and custom kinds are there in OpenAPI 2 and 3', async () => {
  // Names of members that mean something else in a schema.
  const spec = { type: 'object', properties: { not: { type: 'string' }, size: { type: 'integer', nullable: true } } }
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
  await cluster.ask('POST', path, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'apps.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'apps', singular: 'app', kind: 'App' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
  // A kind is served once its names are accepted, a moment after the definition is created.
  await cluster.ask('GET', `${path}?watch=true`, undefined, {}, ({ object }) => {
    const { status } = object as CustomResourceDefinition
    return isConditionTrue(status?.conditions, 'Established')
  })
  const { definitions } = (await cluster.ask('GET', '/openapi/v2')).body as { readonly definitions: object }
  const older = { not: { type: 'string' }, size: { type: 'integer' } }
  expect(definitions).toHaveProperty(['com.example.v1.App', 'properties', 'spec', 'properties'], older)
  const podSpec = { $ref: '#/definitions/io.k8s.api.core.v1.PodSpec', description: expect.stringContaining('desired') }
  expect(definitions).toHaveProperty(['io.k8s.api.core.v1.Pod', 'properties', 'spec'], podSpec)
  const { components } = (await cluster.ask('GET', '/openapi/v3/apis/example.com/v1')).body
  const group = [{ group: 'example.com', kind: 'App', version: 'v1' }]
  expect(components).toHaveProperty(['schemas', 'com.example.v1.App', 'x-kubernetes-group-version-kind'], group)
})

test('the use of pods and nodes is measured', async () => {
  const usage = { cpu: expect.stringMatching(/^[1-9]\d*m$/), memory: '32768Ki' }
  const list = '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods?labelSelector=app%3Dweb'
  const itemsIn = async (path: string) => (await cluster.ask('GET', path)).body.items as readonly object[]
  // The metrics server has two points of a container after 30 s.
  await expect.poll(() => itemsIn(list), { timeout: 10_000 }).toHaveLength(2)
  expect((await itemsIn(list))[0]).toMatchObject({ kind: 'PodMetrics', containers: [{ name: 'web', usage }] })
  expect(await itemsIn('/apis/metrics.k8s.io/v1beta1/nodes')).toHaveLength(2)
  expect(await cluster.ask('GET', '/apis/metrics.k8s.io/v1beta1/nodes/none')).toMatchObject({ code: 404 })
})

test('API servers and kubelets have metrics, each series once', async () => {
  const pages = ['/metrics?endpoint=192.168.0.1:6443', '/metrics?endpoint=192.168.0.2:6443']
  const servers = await Promise.all(pages.map((page) => cluster.ask('GET', page)))
  const [node, containers, none] = await Promise.all(
    ['/metrics', '/metrics/cadvisor', '/none'].map((page) => cluster.ask('GET', `/api/v1/nodes/node-0/proxy${page}`)),
  )
  const all = servers.map(({ text }) => text).join('')
  expect(all).toMatch(/apiserver_request_total\{code="201",.*resource="deployments",.*verb="POST"\} 1\n/)
  expect(all).toMatch(/apiserver_storage_objects\{resource="deployments.apps"\} 1\n/)
  expect(node?.text).toContain('kubelet_node_name{node="node-0"} 1\n')
  expect(containers?.text).toMatch(
    /container_memory_working_set_bytes\{container="web",.*image="web:1",.*\} 33554432\n/,
  )
  expect(none?.code).toBe(404)
  for (const { text } of [...servers, ...(node === undefined ? [] : [node])]) {
    const series = text.split('\n').map((line) => line.replace(/ \S+$/, ''))
    expect(series).toHaveLength(new Set(series).size)
  }
})

test('the API server passes requests on to Services, and says when nothing listens', async () => {
  const services = '/api/v1/namespaces/default/services'
  const spec = { selector: { app: 'web' }, ports: [{ name: 'http', port: 80 }] }
  await cluster.ask('POST', services, { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec })
  const answer = () => cluster.ask('GET', `${services}/http:web:http/proxy/any`)
  await expect
    .poll(async () => (await answer()).text, { timeout: 10_000 })
    .toMatch(/dial tcp 10\.\S+:80: connect: connection/)
  expect(await cluster.ask('GET', `${services}/none/proxy/`)).toMatchObject({ code: 404 })
})

test('a fault strikes, and a killed API server resets its connections', async () => {
  const { run } = cluster.served
  const watch = Promise.allSettled(
    [1, 2].map(() => cluster.ask('GET', `${MAPS}?watch=true`, undefined, {}, () => false)),
  )
  // Both watches are open once a later request of each server has its answer.
  await cluster.ask('GET', MAPS)
  await cluster.ask('GET', MAPS)
  const kind = { kind: 'crash-process', durationMicros: 1_000_000 }
  for (const process of ['apiserver-0', 'apiserver-1'])
    run.strike({ ...kind, parameters: { process, unsynced: 'lose-unsynced' } })
  expect((await watch).map(({ status }) => status)).toEqual(['rejected', 'rejected'])
})

test('the recording plays the same run again, without the clients', async () => {
  const { scenario, traceHash, violations } = cluster.served.run.result()
  expect(violations).toEqual([])
  const read = parseScenario(JSON.stringify(scenario), 'recording')
  assertRunnable(read, standardRegistry())
  expect(read.outside?.calls.length).toBeGreaterThan(20)
  expect(runScenario(read, standardRegistry())).toMatchObject({ verdict: 'passed', traceHash })
})
