/** `seatrial list` groups and filters its lists, and has the facts and kinds that formulas can read. */
import { afterAll, expect, test } from 'vitest'
import { temporaryFolder } from '../../runner/testing.ts'
import { runMain } from './testing.ts'

const folder = temporaryFolder({
  'own.mjs':
    "export const mine = { id: 'mine', mode: 'always', claim: 'c', source: 's', trigger: 't', catches: [], monitor: () => ({}) }",
})
afterAll(() => folder.remove())

const list = (line: string) => runMain(['list', ...line.split(' ').filter(Boolean)], folder.path)
const lines = async (line: string) =>
  (await list(`${line} --json`)).out
    .trim()
    .split('\n')
    .map((text) => JSON.parse(text))

test('properties stand under their families, and own ones last', async () => {
  const { out } = await list('properties own raft proxy-modes-* --properties own.mjs')
  expect(out.match(/^PROPERTIES.*/gm)).toEqual(['PROPERTIES: raft', 'PROPERTIES: network', 'PROPERTIES: own'])
  expect(out).toMatch(/PROPERTIES: network\nproxy-modes-agree +always .*\n\n/)
})

test('a fact has its meaning and its fields, and is found by a word of its meaning', async () => {
  expect((await list('facts sigkill')).out).toMatch(
    /^FACTS: runtime\nkill-sent +a container gets SIGKILL\n +\{ node, podKey, /,
  )
  expect(await lines('facts host-crashed')).toEqual([
    { type: 'facts', id: 'host-crashed', title: 'a host loses power', group: 'hosts', fields: ['host'] },
  ])
})

test('kinds have the names that formulas take', async () => {
  expect(await lines('kinds jobs')).toEqual([{ type: 'kinds', id: 'jobs', title: 'Job', apiVersion: 'batch/v1' }])
})

test('the whole list has the sections and fields of earlier releases', async () => {
  const all = await lines('')
  expect([...new Set(all.map(({ type }) => type))]).toEqual(['properties', 'faults', 'defects', 'suites', 'strategies'])
  expect(all[0]).toMatchObject({
    id: 'raft-one-leader-per-term',
    title: 'a term has at most one leader',
    family: 'raft',
  })
})

test.each([
  ['properties kublet', 'did you mean "kubelet"?'],
  ['properties own', 'no property of your own is loaded'],
  ['facts pod-schedled', 'did you mean "pod-scheduled"'],
])('list %s is refused', async (line, message) => {
  expect(await list(line)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) })
})
