// A recording matches the trial that it shows: the page finds the same objects in it as a trial stopped at that moment has.
import { Ajv } from 'ajv'
import { beforeAll, expect, test } from 'vitest'
import { EPOCH_UNIX_MICROS, SECOND } from '../src/kernel/index.ts'
import { objectTables, tell } from '../src/report/index.ts'
import { assemblePage } from '../src/report/page/assemble.ts'
import type { RecordingData } from '../src/report/page/format.ts'
import { pageHtml } from '../src/report/page/html.ts'
import { type PageRecording, recordForPage } from '../src/report/page/record.ts'
import { PAGE_SCHEMA } from '../src/report/page/schema.ts'
import { type RecordedStory, trialStory } from '../src/report/page/story.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { type RunTrial, record, recordInDetail, runScenario } from '../src/trial/index.ts'
import { Recording } from './recording/recording.ts'
import { LOSSY_ROLLOUT } from './testing.ts'
import { tablesAt } from './travel/tables.tsx'

const registry = standardRegistry()
const scenario = LOSSY_ROLLOUT
const run: RunTrial = (same, options) => runScenario(same, registry, options)

let recording: PageRecording
let told: RecordedStory
let data: RecordingData
let violatedAt: number

beforeAll(() => {
  const { result, story } = tell(scenario, registry, run)
  violatedAt = result.violation?.atMicros ?? 0
  recording = recordForPage({ scenario, untilMicros: violatedAt + 5 * SECOND, violatedAt }, registry, run)
  told = trialStory({ id: 'trial', scenario, result, lines: story }, recording, registry)
  data = recording.main
})

test('up to the violation a recording is the trial, event by event', () => {
  const trial = record(scenario, registry)
  const recorded = recordInDetail(scenario, registry, violatedAt + SECOND)
  expect(trial.result.violation).toBeDefined()
  expect(recorded.kernel.steps).toBeGreaterThan(trial.kernel.steps)
  const rows = (recording: typeof trial) => {
    const all = []
    for (let step = 1; step <= trial.kernel.steps; step++) all.push(recording.kernel.trace.row(step))
    return all
  }
  expect(rows(recorded)).toEqual(rows(trial))
})

test('objects are at every moment what a trial that stops there has', () => {
  const shown = new Recording(data)
  for (const share of [0.1, 0.35, 0.6, 0.85, 1]) {
    const at = Math.round(violatedAt * share)
    let expected = ''
    runScenario(scenario, registry, {
      stopAtMicros: at,
      inspect: ({ truth }) => {
        expected = objectTables(truth, EPOCH_UNIX_MICROS + at)
      },
    })
    const seen = tablesAt(shown, at)
      .map(({ head, lines }) => [head, ...lines.map(({ text }) => text)].join('\n'))
      .join('\n\n')
    expect(seen).toBe(expected)
    expect(seen).toContain('node/')
  }
})

test('the gap lasts as long as nodes lead to a pod that does not listen, and counts what was lost in it', () => {
  const { gap, headline, why } = told.story
  expect(gap).toBeDefined()
  if (gap === undefined) return
  const { all, lost } = new Recording(data).countRequests(gap.service, gap.from, gap.to)
  expect([gap.requests, gap.lost]).toEqual([all, lost])
  expect(gap.lost).toBeGreaterThan(0)
  expect(gap.from).toBeLessThan(violatedAt)
  expect(gap.to).toBeGreaterThan(violatedAt)
  const rules = data.lanes.filter(({ group, under }) => group === 'rules' && under === gap.service)
  const dead = rules.flatMap(({ spans }) => spans.filter(({ look }) => look === 'dead'))
  expect(dead.map(({ from }) => from)).toContain(gap.from)
  expect(dead.map(({ to }) => to)).toContain(gap.to)
  expect(headline).toMatch(/^\d+ requests? to \S+ (was|were) lost after “kubectl: /)
  expect(why).toContain('which did not listen')
})

test('a pod is seen from waiting to gone, in this order', () => {
  const stopped = data.lanes.find(({ group, spans }) => group === 'pod' && spans.some(({ look }) => look === 'term'))
  const looks = stopped?.spans.map(({ look }) => look) ?? []
  expect(looks.filter((look, index) => look !== looks[index - 1])).toEqual([
    ...['waiting', 'starting', 'ready', 'unready', 'term', 'gone'],
  ])
})

test('the way back from the lost request begins with the step of a user', () => {
  const { causes } = new Recording(data)
  const lost = data.told.find(({ at, text }) => at === violatedAt && text.includes('refused'))
  const way = causes.wayTo(lost?.step ?? 0)
  expect(way?.begin).toMatch(/^kubectl: /)
  const times = way?.hops.map(({ at }) => at) ?? []
  expect(times.length).toBeGreaterThan(2)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
})

test('informers are behind for a moment after each change, and then not any more', () => {
  const { informerCaches, history } = new Recording(data)
  const late = history.versions.map(({ at }) => informerCaches.lateAt(at, history).length)
  expect(Math.max(...late)).toBeGreaterThan(0)
  // Three seconds after the last change all informers have received it.
  const last = history.versions.findLast(({ place }) => history.keys[place]?.resource === 'pods')?.at ?? 0
  const pods = informerCaches
    .lateAt(last + 3 * SECOND, history)
    .filter(({ object }) => history.keys[object]?.resource === 'pods')
  expect(pods).toEqual([])
})

test('a page is of its schema, which is published as a file', async () => {
  const page = assemblePage({ release: '1', title: 'x', stories: [told] })
  const ajv = new Ajv({ allowUnionTypes: true, strict: false })
  const isPage = ajv.compile(PAGE_SCHEMA)
  expect(isPage(page.data), JSON.stringify(isPage.errors)).toBe(true)
  const isRecording = ajv.compile(PAGE_SCHEMA.definitions.film)
  expect(isRecording(page.recordings[0]), JSON.stringify(isRecording.errors)).toBe(true)
  expect(isPage({ ...page.data, version: 2 })).toBe(false)
  await expect(`${JSON.stringify(PAGE_SCHEMA, null, 2)}\n`).toMatchFileSnapshot('../fixtures/page.schema.json')
})

test('what users write stays text', () => {
  const hostile = '</script><img src=x onerror=alert(1)> "quoted" \u202egnp.exe \u2028 & é'
  const story = {
    ...told.story,
    headline: hostile,
    why: hostile,
    places: [{ file: hostile, line: 1, object: hostile }],
    example: hostile,
  }
  const page = assemblePage({ release: '1', title: hostile, stories: [{ story }] })
  const html = pageHtml(page, { script: '', style: '', scriptHash: 'a', styleHash: 'b' }, (text) => text)
  expect(html.match(/<\/script>/g)).toHaveLength(2)
  expect(html).not.toContain('<img')
  expect(html).not.toMatch(/[\u202e\u2028]/)
  expect(html).toContain('&lt;img src=x onerror=alert(1)&gt; &quot;quoted&quot; \\u202egnp.exe')
  const json = /id="page-data">(.*?)<\/script>/s.exec(html)?.[1] ?? ''
  expect((JSON.parse(json) as typeof page.data).stories[0]?.headline).toBe(
    hostile.replace('\u202e', '\\u202e').replace('\u2028', '\\u2028'),
  )
})
