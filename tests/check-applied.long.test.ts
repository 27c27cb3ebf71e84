/** A cluster that runs the old manifests takes a fix, or does not. */
import { expect, test } from 'vitest'
import { asApplied, isTaken } from '../src/check/engine/as-applied.ts'
import { applyEdits } from '../src/check/fixes/index.ts'
import type { Observed } from '../src/check/observe/observe.ts'
import type { Ask, Asking } from '../src/check/occasions/occasion.ts'
import type { Edit } from '../src/check/outcome.ts'
import { answered, startOfCheck, subjectFrom } from './testing-check.ts'

const SUBJECT = subjectFrom(`apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web:1}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: default}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: db:1}]}
`)
const START = startOfCheck(SUBJECT)
const WEB = 'Deployment/default/web'
const DB = 'StatefulSet/default/db'

/** `vary` changes the run. */
function isTakenWith(edit: Edit, vary = (ask: Ask) => ask): boolean {
  const ask = vary(asApplied(SUBJECT, START, [edit], applyEdits(SUBJECT.objects, [edit])))
  const [seen] = answered(played(ask))
  return isTaken(SUBJECT, START, [edit], seen!.observation, false)
}

function* played(ask: Ask): Asking<readonly Observed[]> {
  return yield [ask]
}

/** The run without the commands that stand beside the fix. */
const unprepared = ({ scenario, options }: Ask): Ask => ({
  scenario: { ...scenario, workload: scenario.workload.filter(({ kind }) => kind !== 'delete' && kind !== 'patch') },
  options,
})

const RECREATE: Edit = { object: WEB, path: ['spec', 'strategy'], value: { type: 'Recreate' } }
const OPEN: Edit = { object: WEB, path: ['spec', 'replicas'] }
const PARALLEL: Edit = { object: DB, path: ['spec', 'podManagementPolicy'], value: 'Parallel' }

test.each<readonly [string, boolean, Edit, typeof unprepared | undefined]>([
  ['another strategy', true, RECREATE, undefined],
  ['a number of pods of its own', true, { object: WEB, path: ['spec', 'replicas'], value: 2 }, undefined],
  ['no number of pods', true, OPEN, undefined],
  ['no number of pods, still in the last applied configuration', false, OPEN, unprepared],
  ['a field that cannot change, in a new object', true, PARALLEL, undefined],
  ['a field that cannot change', false, PARALLEL, unprepared],
  ['a value that the API refuses', false, { object: WEB, path: ['spec', 'minReadySeconds'], value: -1 }, undefined],
  [
    'a node that is not there',
    false,
    { object: WEB, path: ['spec', 'template', 'spec', 'nodeSelector'], value: { disk: 'fast' } },
    undefined,
  ],
])('%s: %s', (_what, expected, edit, vary) => {
  expect(isTakenWith(edit, vary)).toBe(expected)
})
