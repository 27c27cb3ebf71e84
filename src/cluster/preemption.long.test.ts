/** Pods of higher priority in a full cluster, from the PriorityClass to the victims' end. */
import { expect, test } from 'vitest'
import { MINUTE, SECOND } from '../kernel/index.ts'
import { type Deployment, findCondition, type KubeObject, type PriorityClass } from '../objects/index.ts'
import type { PodsPreemptedFact, SchedulerDecisions } from '../scheduler/index.ts'
import { deploymentOf, TestCluster } from './testing.ts'

const priorityClass = (name: string, value: number, rest: Partial<PriorityClass> = {}): PriorityClass => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
  ...rest,
})

/** Pods of one cpu that take four seconds to stop. */
function classed(name: string, replicas: number, priorityClassName: string): Deployment {
  const deployment = deploymentOf(name, replicas, {
    resources: { requests: { cpu: '1', memory: '64Mi' } },
    lifecycle: { preStop: { sleep: { seconds: 4 } } },
  })
  const { template } = deployment.spec
  const spec = { ...template.spec, priorityClassName }
  return { ...deployment, spec: { ...deployment.spec, template: { ...template, spec } } }
}

/** Two nodes with room for two pods each. */
function worldWith(objects: readonly KubeObject[], scheduler: Partial<SchedulerDecisions> = {}) {
  const topology = {
    nodes: 2,
    schedulers: 1,
    nodeCapacity: { cpu: '2', memory: '4Gi', pods: '20' },
    kinds: ['priorityclasses'],
  }
  const world = new TestCluster({ topology, decisions: { scheduler } })
  const preempted: PodsPreemptedFact[] = []
  world.cluster.kernel.subscribe('pods-preempted', (fact) => preempted.push(fact))
  world.boot(priorityClass('high', 1000), priorityClass('low', 1), ...objects)
  return { world, preempted }
}

test('a pod of higher priority has another one deleted, with its grace period, and gets its node', () => {
  const { world, preempted } = worldWith([classed('low', 4, 'low')])
  expect(world.readyPods('low')).toHaveLength(4)
  world.step({ kind: 'apply', object: classed('high', 1, 'high') }).run(2 * SECOND)
  const [waiting] = world.pods('high')
  const victim = world.pods('low').find(({ metadata }) => metadata.deletionTimestamp !== undefined)
  expect(waiting?.status?.nominatedNodeName).toBe(victim?.spec.nodeName)
  expect(findCondition(victim?.status?.conditions, 'DisruptionTarget')).toMatchObject({
    reason: 'PreemptionByScheduler',
    message: 'default-scheduler: preempting to accommodate a higher priority pod',
  })
  world.run(30 * SECOND)
  expect(world.readyPods('high')).toHaveLength(1)
  expect(world.readyPods('low')).toHaveLength(3)
  expect(preempted).toHaveLength(1)
  const pending = world.pods('low').find(({ spec }) => spec.nodeName === undefined)
  expect(findCondition(pending?.status?.conditions, 'PodScheduled')?.message).toBe(
    '0/2 nodes are available: 2 Insufficient cpu. preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.',
  )
})

test('a class with preemptionPolicy Never waits for room', () => {
  const polite = priorityClass('polite', 1000, { preemptionPolicy: 'Never' })
  const { world, preempted } = worldWith([polite, classed('low', 4, 'low')])
  world.step({ kind: 'apply', object: classed('polite', 1, 'polite') }).run(20 * SECOND)
  expect(preempted).toEqual([])
  expect(findCondition(world.pods('polite')[0]?.status?.conditions, 'PodScheduled')?.message).toBe(
    '0/2 nodes are available: 2 Insufficient cpu. preemption: not eligible due to preemptionPolicy=Never.',
  )
  world.step({ kind: 'scale', namespace: 'default', deployment: 'low', replicas: 3 }).run(30 * SECOND)
  expect(world.readyPods('polite')).toHaveLength(1)
})

test('a pod does not wait for victims on a node that is lost: it preempts others', () => {
  const { world, preempted } = worldWith([classed('low', 4, 'low')])
  world.step({ kind: 'apply', object: classed('high', 1, 'high') }).run(2 * SECOND)
  const [lost] = preempted.map(({ node }) => node)
  world.cluster.kernel.crashHost(lost as string)
  world.run(8 * MINUTE)
  expect(preempted.map(({ node }) => node === lost)).toEqual([true, false])
  expect(world.readyPods('high').map(({ spec }) => spec.nodeName === lost)).toEqual([false])
})

test('four pods in need preempt four times, no more', () => {
  const { world, preempted } = worldWith([classed('low', 4, 'low')])
  world.step({ kind: 'apply', object: classed('high', 4, 'high') }).run(90 * SECOND)
  expect(world.readyPods('high')).toHaveLength(4)
  expect(preempted).toHaveLength(4)
})

test("without a reserved place the victims' successors take it, and the pod preempts again and again", () => {
  const { preempted, world } = worldWith([classed('low', 4, 'low')], { nominationCounts: () => false })
  world.step({ kind: 'apply', object: classed('high', 4, 'high') }).run(90 * SECOND)
  expect(preempted.length).toBeGreaterThan(4)
})
