/** The story of a user's formula names the write that flipped it, its author and its fields, and leaves out etcd. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  always,
  and,
  type Claim,
  forEach,
  happens,
  implies,
  isPodReady,
  leadsTo,
  never,
  type Pod,
  type PropertyDefinition,
  property,
  runScenario,
  type Scenario,
  SECOND,
  stable,
  standardRegistry,
  state,
  within,
} from '../src/index.ts'
import { loadManifests } from '../src/manifests/index.ts'
import { explainFailure } from '../src/report/explain.ts'
import { tell } from '../src/report/tell.ts'
import type { RunTrial } from '../src/trial/index.ts'

const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const AT = 20 * SECOND
const DRAIN = { workload: [{ id: 'w', kind: 'drain', atMicros: AT, node: 'node-0' }] } as const
const ROLLOUT = {
  workload: [{ id: 'w', kind: 'restart-rollout', atMicros: AT, namespace: 'shop', deployment: 'web', token: '1' }],
} as const
const fault = (kind: string, parameters: Scenario['faults'][number]['parameters']) => ({
  faults: [{ id: 'f', kind, atMicros: AT - SECOND, durationMicros: 80 * SECOND, parameters }],
})
const NODE_LOST = fault('crash-node', { host: 'node-0' })

function failing(claim: Claim | PropertyDefinition, parts: Partial<Scenario>, manifests = WEB) {
  const own = 'monitor' in claim ? claim : property({ id: 'mine', claim: 'mine', formula: claim })
  const registry = standardRegistry().property(own)
  const { scenario: loaded } = loadManifests(manifests)
  const topology = { ...loaded.topology, nodes: 3 }
  const scenario = { ...loaded, topology, traffic: [], durationMicros: 100 * SECOND, properties: [own.id], ...parts }
  const run: RunTrial = (same, options) => runScenario(same, registry, options)
  return { scenario, registry, run }
}

/** The lines after the opening, with the random parts of names and the times within texts left out. */
function storyOf(...given: Parameters<typeof failing>): string[] {
  const { scenario, registry, run } = failing(...given)
  const { story, result } = tell(scenario, registry, run)
  expect(result.error?.message ?? result.verdict).toBe('failed')
  return story.slice(1).map(({ text }) => general(text))
}

function general(text: string): string {
  return text
    .replace(/web-\w+-\w{5}\b/g, 'web-*')
    .replace(/web-\w{8,10}\b/g, 'web-#')
    .replace(/\d:\d\d\.\d{3}|\d{4}-[\d-]+T[\d:]+Z/g, 'T')
}

const serving = (pods: Iterable<Pod>) =>
  [...pods].filter((pod) => pod.metadata.labels?.app === 'web' && isPodReady(pod) && !pod.metadata.deletionTimestamp)

const noReadyPodOnDeadNode = forEach('pods', (pod) =>
  never(
    and(
      pod.is('ready', isPodReady),
      pod.is('on a NotReady node', ['nodes'], ({ spec }, { get }) => {
        const conditions = get('nodes', spec.nodeName ?? '')?.status?.conditions ?? []
        return conditions.some(({ type, status }) => type === 'Ready' && status !== 'True')
      }),
    ),
  ),
)
const readyInTime = forEach('pods', (pod) => leadsTo(pod.created, within(15 * SECOND, pod.is('ready', isPodReady))))
const inTwoZones = state('web is ready in two zones', ['pods', 'nodes'], ({ list, get }) => {
  const zoneOf = ({ spec }: Pod) => get('nodes', spec.nodeName ?? '')?.metadata.labels?.['topology.kubernetes.io/zone']
  return new Set(serving(list('pods')).map(zoneOf)).size >= 2
})

test('a lost node: the write of the node flips a formula about a pod', () => {
  expect(storyOf(noReadyPodOnDeadNode, NODE_LOST)).toMatchInlineSnapshot(`
    [
      "fault: node-0 loses power for 80 s",
      "the node-lifecycle controller updates Node node-0: status.conditions[Ready].status True -> Unknown (NodeStatusUnknown); this makes "on a NotReady node" true",
      "SAW Node node-0 status.conditions[Ready].status: True -> Unknown; Pod shop/web-* status.conditions[Ready].status = True, spec.nodeName = node-0",
      "BROKEN mine: Pod shop/web-*: "ready" and "on a NotReady node" at T, when Node node-0 changed, against: never ("ready" and "on a NotReady node")",
    ]
  `)
})

test('a drain: kubectl evicts the pod that was alone in its zone', () => {
  const two = WEB.replace('replicas: 3', 'replicas: 2')
  expect(storyOf(always(implies(inTwoZones, always(inTwoZones))), DRAIN, two)).toMatchInlineSnapshot(`
    [
      "kubectl: drain node-0",
      "kubectl updates Node node-0: spec.unschedulable nothing -> true",
      "kubectl evicts Pod shop/web-*: metadata.deletionTimestamp nothing -> T; this makes "web is ready in two zones" false",
      "SAW Pod shop/web-* metadata.deletionTimestamp: nothing -> T; Pod shop/web-* spec.nodeName = node-2; Node node-2 metadata.labels[topology.kubernetes.io/zone] = zone-2",
      "BROKEN mine: cluster: "web is ready in two zones" held from T and stopped holding at T, when Pod shop/web-* changed, against: always "web is ready in two zones"",
    ]
  `)
})

test('a rollout: each controller is named with its write', () => {
  const twoReady = state('2 pods of web are ready', ['pods'], ({ list }) => serving(list('pods')).length >= 2)
  const hasty = WEB.replace('maxUnavailable: 0', 'maxUnavailable: 2')
  expect(storyOf(stable(twoReady), ROLLOUT, hasty)).toMatchInlineSnapshot(`
    [
      "kubectl: rollout restart deployment/web",
      "the deployment controller updates ReplicaSet shop/web-#: spec.replicas 3 -> 1",
      "the replicaset controller creates Pod shop/web-*",
      "the replicaset controller deletes Pod shop/web-*: metadata.deletionTimestamp nothing -> T",
      "the replicaset controller deletes Pod shop/web-*: metadata.deletionTimestamp nothing -> T; this makes "2 pods of web are ready" false",
      "SAW Pod shop/web-* metadata.deletionTimestamp: nothing -> T; Pod shop/web-* metadata.deletionTimestamp = T; Pod shop/web-* status.conditions[Ready].status = True; Pod shop/web-* status.conditions = nothing",
      "BROKEN mine: cluster: "2 pods of web are ready" held from T and stopped holding at T, when Pod shop/web-* changed, against: always "2 pods of web are ready"",
    ]
  `)
})

test('a deadline: the write that starts the clock, and the message of the scheduler', () => {
  const term = '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }'
  const affinity = `affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`
  expect(
    storyOf(readyInTime, DRAIN, WEB.replace('terminationGracePeriodSeconds: 20', affinity)),
  ).toMatchInlineSnapshot(`
    [
      "kubectl: drain node-0",
      "kubectl evicts Pod shop/web-*: metadata.deletionTimestamp nothing -> T",
      "the replicaset controller creates Pod shop/web-*; this starts the 15 s for "ready"",
      "Pod shop/web-* is Pending (Unschedulable): 0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules.",
      "SAW status.conditions[*].type = ["PodScheduled"]",
      "BROKEN mine: Pod shop/web-*: "ready" was to come within 15 s after "created" at T, by T, and did not",
    ]
  `)
})

test('a deadline under API faults: the requests that fail', () => {
  const faults = fault('failing-requests', { process: 'scheduler-0', everyNth: 1 })
  expect(storyOf(readyInTime, { ...ROLLOUT, ...faults })).toMatchInlineSnapshot(`
    [
      "fault: every request of scheduler-0 fails for 80 s",
      "kubectl: rollout restart deployment/web",
      "the replicaset controller creates Pod shop/web-*; this starts the 15 s for "ready"",
      "the binding of Pod shop/web-* by the scheduler fails with 500 (4 times)",
      "Pod shop/web-* is Pending: the scheduler has not bound it",
      "SAW status.conditions = nothing",
      "BROKEN mine: Pod shop/web-*: "ready" was to come within 15 s after "created" at T, by T, and did not",
    ]
  `)
})

test('a deadline of a Deployment: the pod that holds it up', () => {
  const recovers = forEach('deployments', (deployment) => {
    const available = deployment.is('available', ({ spec, status }) => status?.availableReplicas === spec.replicas)
    return always(implies(available, always(within(20 * SECOND, available))))
  })
  expect(storyOf(recovers, NODE_LOST)).toMatchInlineSnapshot(`
    [
      "fault: node-0 loses power for 80 s",
      "the node-lifecycle controller updates Node node-0: status.conditions[Ready].status True -> Unknown (NodeStatusUnknown)",
      "the node-lifecycle controller updates Pod shop/web-*: status.conditions[Ready].status True -> False",
      "the deployment controller updates Deployment shop/web: status.availableReplicas 3 -> 2; this starts the 20 s for "available"",
      "Pod shop/web-* is on node-0, which is NotReady",
      "Deployment shop/web has Available=False (MinimumReplicasUnavailable): Deployment does not have minimum availability.",
      "SAW status.availableReplicas: 3 -> 2, spec.replicas = 3",
      "BROKEN mine: Deployment shop/web: "available" was to come within 20 s from T on, by T, and did not",
    ]
  `)
})

test('a fact that must never come is the last cause', () => {
  expect(storyOf(never(happens('term-sent')), DRAIN)).toMatchInlineSnapshot(`
    [
      "kubectl: drain node-0",
      "kubectl updates Node node-0: spec.unschedulable nothing -> true",
      "kubectl evicts Pod shop/web-*: metadata.deletionTimestamp nothing -> T",
      "TERM to shop/web-*/web, 12 s left",
      "SAW term-sent: node = node-0, podKey = shop/web-*, container = web, init = false, graceSeconds = 12",
      "BROKEN mine: cluster: "term-sent" at T, against: never "term-sent"",
    ]
  `)
})

test('explain has the same chain', () => {
  const { scenario, registry, run } = failing(never(happens('term-sent')), DRAIN)
  const chain = explainFailure(scenario, registry, run, { certainty: false })?.chain ?? []
  const story = storyOf(never(happens('term-sent')), DRAIN).filter((text) => !text.startsWith('SAW'))
  expect(chain.map(({ text }) => general(text))).toEqual(story)
  expect(story.join('\n')).toContain('kubectl evicts Pod shop/web-*')
})

test("the story of a user's monitor has kubectl, and neither an operator nor etcd", () => {
  const monitor: PropertyDefinition = {
    ...property({ id: 'no-cordon', claim: 'no node is cordoned', formula: inTwoZones }),
    monitor(cluster, report) {
      cluster.truth.onChange('nodes', ({ key, current }) => {
        if (current?.spec.unschedulable === true) report.fail({ subject: key, message: 'cordoned', shape: 'cordoned' })
      })
      return {}
    },
  }
  const story = storyOf(monitor, DRAIN).join('\n')
  expect(story).toContain("kubectl's call reaches apiserver-")
  expect(story).not.toMatch(/operator|etcd/)
})
