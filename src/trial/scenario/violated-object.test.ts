/** The object of a scenario that a violation counts for. */
import { expect, test } from 'vitest'
import { violatedObject } from './violated-object.ts'

const object = (kind: string, name: string, spec = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'shop' },
  spec,
})
const OBJECTS = [
  object('Service', 'web'),
  object('Deployment', 'web', { template: {} }),
  object('CronJob', 'web-backup', { jobTemplate: {} }),
]

test.each([
  ['Service shop/web', undefined, 'Service/shop/web'],
  ['Pod shop/web-77c8-x2x9z', undefined, 'Deployment/shop/web'],
  ['shop/web-77c8-x2x9z', undefined, 'Deployment/shop/web'],
  ['Job shop/web-backup-2901', undefined, 'CronJob/shop/web-backup'],
  ['EndpointSlice shop/web-abcde', undefined, 'Service/shop/web'],
  ['Pod shop/webs-1', undefined, 'cluster'],
  ['Pod other/web-1', undefined, 'cluster'],
  ['Node node-1', 'Pod shop/web-1 spec.nodeName = node-1', 'cluster'],
  ['cluster', 'Pod shop/web-1 spec.nodeName = node-1', 'Deployment/shop/web'],
  ['cluster', undefined, 'cluster'],
])('%s, which saw %s, is %s', (subject, saw, expected) => {
  expect(violatedObject({ subject, saw }, OBJECTS)).toBe(expected)
})
