// The life of an object in a whole run: what concerns it is told in order, and what does not is left out.
import { readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { expect, test } from 'vitest'
import type { KubeObject, Pod } from '../src/objects/index.ts'
import { exportItems, lifeOf, parseObjectName, printLife, TRACE_LINE_SCHEMA } from '../src/report/index.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { parseScenario, recordInDetail, runScenario, type Scenario } from '../src/trial/index.ts'

const file = 'fixtures/catches/check-requests-survive.json'
const calm = parseScenario(readFileSync(file, 'utf8'), file)
const other: KubeObject = JSON.parse(JSON.stringify(calm.objects[0]).replaceAll('"web"', '"other"'))
const registry = standardRegistry()
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'default' },
  spec: { minAvailable: 3, selector: { matchLabels: { app: 'web' } } },
} as KubeObject

/** A budget stands in the way of a drain until there is another pod. Then a node is lost, and comes back. */
const scenario: Scenario = {
  ...calm,
  topology: { ...calm.topology, events: 'on' },
  objects: [...calm.objects, budget, other],
  workload: [
    { id: 'w1', atMicros: 20_000_000, kind: 'drain', node: 'node-1' },
    { id: 'w2', atMicros: 33_000_000, kind: 'scale', namespace: 'default', deployment: 'web', replicas: 4 },
  ],
  faults: [
    { id: 'f1', kind: 'crash-node', atMicros: 50_000_000, durationMicros: 60_000_000, parameters: { host: 'node-0' } },
    {
      id: 'f2',
      kind: 'container-crash',
      atMicros: 15_000_000,
      durationMicros: 0,
      parameters: { node: 'node-0', index: 0, exitCode: 137 },
    },
  ],
  durationMicros: 120_000_000,
  properties: ['pod-phase-is-final'],
  defects: [],
}
const result = runScenario(scenario, registry)
const recorded = recordInDetail(scenario, registry, result.virtualMicros)
const about = (name: string) => lifeOf(recorded, result, parseObjectName(name, '--about'), registry, '--about')
const podsOn = (node: string, app: string) => [
  ...new Set(
    recorded.versions.flatMap(({ resource, key, object }) =>
      resource === 'pods' && (object as Pod | undefined)?.spec.nodeName === node && key.startsWith(`default/${app}-`)
        ? [key.slice('default/'.length)]
        : [],
    ),
  ),
]

test('a pod: from its creation, over its containers, probes, node and Service, to its end', () => {
  const [pod = ''] = podsOn('node-1', 'web')
  const { lines } = about(`po/${pod}`)
  const text = printLife(lines)
  let last = -1
  for (const part of [
    `kube-controller-manager  pod ${pod} is created for replicaset web-`,
    `kube-scheduler           pod ${pod}: spec.nodeName node-1, PodScheduled True\n`,
    `default-scheduler        Event Normal Scheduled of pod ${pod}: `,
    `runtime-1                ${pod}/web starts on node-1\n`,
    `kubelet-1                the readiness probe of ${pod}/web succeeds\n`,
    `kubelet-1                pod ${pod}: Ready True, ContainersReady True, web running and ready\n`,
    `endpoints of service web: pod ${pod} is ready\n`,
    ` more  the rules for service web lead to pod ${pod}\n`,
    'kubectl                  drain node-1\n',
    'kubectl                  node node-1: spec.unschedulable true\n',
    `kubectl                  eviction of pod ${pod} is refused: 429 (3 times until 0:3`,
    'kubectl                  scale deployment/web to 4\n',
    `kubectl                  pod ${pod}: deletion begins with 30 s of grace\n`,
    `the rules for service web no longer lead to pod ${pod}\n`,
    `${pod}/web does not listen any more\n`,
    `${pod}/web exits with 0\n`,
    `kubelet-1                pod ${pod} is gone`,
  ]) {
    const place = text.indexOf(part, last + 1)
    expect(place, `${part} in\n${text}`).toBeGreaterThan(last)
    last = place
  }
  expect(text.slice(last)).not.toContain('\n')
  const others = [...podsOn('node-0', 'web'), ...podsOn('node-1', 'other')]
  expect(others.filter((name) => name !== pod && text.includes(name))).toEqual([])
})

test('a pod whose container crashes and whose node loses power', () => {
  // The fault takes the first pod by name.
  const pod = [...podsOn('node-0', 'web'), ...podsOn('node-0', 'other')].toSorted()[0]!
  const text = printLife(about(`pod/default/${pod}`).lines)
  expect(text).toMatch(
    /fault: a container on node-0 exits with code 137\n(.*\n)*.*exits with 137\n(.*\n)*.*starts on node-0 \(attempt 2\)\n(.*\n)*.*restarts: 1\n/,
  )
  expect(text).toMatch(
    /fault: node-0 loses power for 60 s\n(.*\n)*.*node-0 is marked Unknown\n(.*\n)*.*taint node.kubernetes.io\/unreachable:NoExecute is set\n(.*\n)*.*node-0 has power again\n/,
  )
  // What happens to the processes of a host without power goes without saying.
  expect(text).not.toMatch(/kubelet-0 crashes|runtime-0 starts again/)
})

test('a Deployment has what it owns beside it, and nothing of another one', () => {
  const { lines, has } = about('deployments.apps/web')
  const text = printLife(lines)
  for (const node of ['node-0', 'node-1', 'node-2'])
    for (const pod of podsOn(node, 'web')) expect(text).toContain(`pod ${pod} is created for replicaset web-`)
  expect(text).toMatch(/deployment web: .*spec\.replicas 3 -> 4/)
  expect(text).not.toMatch(/other/)
  expect(lines.map(({ atMicros }) => atMicros)).toEqual(lines.map(({ atMicros }) => atMicros).toSorted((a, b) => a - b))
  const own = recorded.versions.flatMap(({ object }) => (object !== undefined && has(object) ? [object.kind] : []))
  expect([...new Set(own)].toSorted()).toEqual(['Deployment', 'Pod', 'ReplicaSet'])
})

test('a node: power, taints, who comes and goes, but not what its pods do', () => {
  const text = printLife(about('no/node-0').lines)
  expect(text).toMatch(/node node-0 is created\n(.*\n)*.*is bound to node-0\n(.*\n)*.*node-0 loses power\n/)
  expect(text).toMatch(/Ready Unknown \(NodeStatusUnknown\)\n/)
  expect(text).not.toMatch(/probe|listens|drain|heartbeat/i)
})

test('JSON lines hold the same choice, each with its event', () => {
  const [pod = ''] = podsOn('node-1', 'web')
  const text = exportItems({ ...recorded, result }, about(`pod/${pod}`).items)
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  const validate = new Ajv({ allowUnionTypes: true }).compile(TRACE_LINE_SCHEMA)
  for (const line of lines) expect(validate(line), `${JSON.stringify(line)}`).toBe(true)
  const steps = new Set(lines.filter(({ type }) => type === 'event').map(({ step }) => step))
  expect(lines.filter(({ type, step }) => type !== 'deed' && step > 0 && !steps.has(step))).toEqual([])
  const versions = lines.filter(({ type, resource }) => type === 'object' && resource === 'pods')
  expect(versions.length).toBeGreaterThan(5)
  expect(new Set(versions.map(({ key }) => key))).toEqual(new Set([`default/${pod}`]))
  expect(steps.size).toBeLessThan(recorded.kernel.steps / 10)
})

test.each([
  ['pod/web', /there is no pod\/web up to \d:\d\d.*did you mean "deployment\/web" or .*"pod\/web-/],
  ['node/node-9', /did you mean "node\/node-\d" or "node\/node-\d" or "node\/node-\d"\?/],
  ['deploy/shop/web', /there is no deployment\/shop\/web .*did you mean "deployment\/web"\?/],
  ['ns/default/x', /a Namespace is in no namespace/],
])('%s: nothing of that name was there', (name, message) => {
  expect(() => about(name)).toThrow(message)
})
