/** A webhook that must admit its own pods, in a whole cluster: once all of them are gone, none comes back. */
import { expect, test } from 'vitest'
import { MINUTE, SECOND } from '../kernel/index.ts'
import type { LabelSelector, ValidatingWebhookConfiguration } from '../objects/index.ts'
import { deploymentOf, serviceOf, TestCluster } from './testing.ts'

const guardFor = (namespaceSelector: LabelSelector): ValidatingWebhookConfiguration => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'guard' },
  webhooks: [
    {
      name: 'pods.guard.io',
      clientConfig: { service: { namespace: 'default', name: 'guard' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector,
      timeoutSeconds: 5,
    },
  ],
})
const elsewhere = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['default'] }] }

test.each([
  ['its own among them', {}, 0],
  ['its own left out', elsewhere as LabelSelector, 2],
])('a webhook for the pods of all namespaces, %s', (_of, selector, left) => {
  const topology = { nodes: 2, kinds: ['validatingwebhookconfigurations'] }
  const world = new TestCluster({ topology }).boot(deploymentOf('guard', 2), serviceOf('guard'))
  world.step({ kind: 'apply', object: guardFor(selector) }).run(10 * SECOND)
  // One pod at a time is no harm: the other one answers.
  const [first] = world.pods('guard')
  world.step({ kind: 'delete', resource: 'pods', namespace: 'default', name: first?.metadata.name ?? '' }).run(MINUTE)
  expect(world.readyPods('guard')).toHaveLength(2)
  const scale = { kind: 'scale', namespace: 'default', deployment: 'guard' } as const
  world.step({ ...scale, replicas: 0 }).run(MINUTE)
  world.step({ ...scale, replicas: 2 }).run(2 * MINUTE)
  expect(world.readyPods('guard')).toHaveLength(left)
})

test('a program refuses what its model says, to controllers as well', () => {
  const topology = { nodes: 2, kinds: ['validatingwebhookconfigurations'] }
  const reviews = [{ when: "object.metadata.labels['app'] == 'web'", refuse: 'no web pods' }]
  const programs = { 'default/guard/guard': { reviews } }
  const world = new TestCluster({ topology, programs }).boot(deploymentOf('guard', 1), serviceOf('guard'))
  world.step({ kind: 'apply', object: guardFor({}) }).run(10 * SECOND)
  world
    .step({ kind: 'apply', object: deploymentOf('web', 1) })
    .step({ kind: 'apply', object: deploymentOf('db', 1) })
    .run(MINUTE)
  expect([world.readyPods('web').length, world.readyPods('db').length]).toEqual([0, 1])
})
