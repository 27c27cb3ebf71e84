/** A fix and the objects that it mends belong together: a finding whose change leaves some of its objects out is told in two parts. */
import { expect, test } from 'vitest'
import { runCheck } from '../src/check/engine/engine.ts'
import { applyEdits } from '../src/check/fixes/index.ts'
import { answered, subjectFrom } from './testing-check.ts'
import { READY, WEB } from './testing-check-web.ts'

const CACHE = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec: {containers: [{name: cache, image: "memcached:1.6", ports: [{containerPort: 11211}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {selector: {app: cache}, ports: [{port: 11211}]}
`

test('a second replica helps the web server, and the cache has a finding without a fix', () => {
  const severalAllowed = new Set(['Deployment/default/web'])
  const subject = { ...subjectFrom(WEB('replicas: 1', READY).replace(/lifecycle: .*/, '') + CACHE), severalAllowed }
  const { shown } = answered(runCheck(subject, { applyEdits, occasions: ['drain'] }))
  const parts = shown.filter(({ finding }) => finding.id === 'only-one-pod')
  const told = parts.map(({ harms, tried, story }) => ({
    objects: harms.map(({ object }) => object),
    edited: tried?.remedy.edits.map(({ object }) => object),
    isOwnStory: story.some(({ text }) => text.includes(harms[0]!.object.split('/').at(-1)!)),
  }))
  expect(told).toEqual([
    { objects: ['Deployment/default/web'], edited: ['Deployment/default/web'], isOwnStory: true },
    { objects: ['Deployment/default/cache'], edited: undefined, isOwnStory: true },
  ])
})
