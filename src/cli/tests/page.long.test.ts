// HTML pages in a real browser: they open from disk, stay responsive, let the user click through a story, show what `replay --at`
// prints, and never run scripts from user data.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import { LOSSY_ROLLOUT } from '../../../page/testing.ts'
import { inBrowser, openBrowser } from '../../../tests/testing-browser.ts'
import { moment } from '../../report/index.ts'
import { temporaryFolder } from '../../runner/testing.ts'
import { printScenario, type Scenario } from '../../trial/index.ts'
import { builtBefore, startProcess } from './testing.ts'

const command = builtBefore(beforeAll)
const place = temporaryFolder({
  'web.yaml': readFileSync('fixtures/manifests/web-without-prestop.yaml', 'utf8'),
  'rollout.json': printScenario(LOSSY_ROLLOUT),
})
let browser: Browser | undefined

beforeAll(async () => {
  browser = await openBrowser()
})
afterAll(async () => {
  await browser?.close()
  place.remove()
})

interface Opened {
  readonly page: Page
  /** Errors that the browser logged. */
  readonly complaints: string[]
  /** Milliseconds of processor time that the page has used since the last call. Other tests on the machine do not add to it. */
  spent(): Promise<number>
}

async function open(file: string, options: { readonly width?: number; readonly dark?: boolean } = {}): Promise<Opened> {
  if (browser === undefined) throw new Error('there is no browser')
  const { width = 1400, dark = false } = options
  const page = await browser.newPage({ viewport: { width, height: 900 }, colorScheme: dark ? 'dark' : 'light' })
  const complaints: string[] = []
  page.on('console', (message) => complaints.push(message.text()))
  page.on('pageerror', ({ message }) => complaints.push(message))
  page.on('request', (request) => {
    if (!/^(file|blob|data):/.test(request.url())) complaints.push(`asks for ${request.url()}`)
  })
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  let before = 0
  const spent = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    const millis = 1_000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN)
    const since = millis - before
    before = millis
    return since
  }
  await page.goto(pathToFileURL(join(place.path, file)).href)
  await page.locator('.story').first().scrollIntoViewIfNeeded()
  await page.waitForSelector('[data-ready]')
  return { page, complaints, spent }
}

async function seatrial(...argv: string[]) {
  return startProcess(command.file, argv, place.path)
}

inBrowser('a check leaves a page that opens from disk, with its finding, fix and picture', async () => {
  const { status, err } = await seatrial(
    'check',
    'web.yaml',
    '--html',
    'check.html',
    '--trials',
    '1',
    '--occasions',
    'rollout',
  )
  expect(status, err).toBe(1)
  const bytes = readFileSync(join(place.path, 'check.html')).length
  expect(bytes).toBeLessThan(2_000_000)
  for (const options of [{}, { width: 375, dark: true }]) {
    const { page, complaints } = await open('check.html', options)
    expect(complaints).toEqual([])
    expect(await page.locator('.findings a').allTextContents()).toEqual(['Web loses requests whenever a pod stops'])
    expect(await page.locator('.summary h2').textContent()).toBe('1 finding')
    expect(await page.locator('.fix').first().textContent()).toContain('preStop')
    expect(await page.locator('.beside summary').textContent()).toMatch(/^Beside it: with a preStop sleep of \d+ s$/)
    // Nothing is wider than the window.
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0)
    await page.close()
  }
})

/** Tables as text, without the leases, which a page shows only on request. */
function withoutLeases(tables: string): string[] {
  return tables
    .trim()
    .split('\n\n')
    .filter((table) => !table.includes('lease/'))
    .flatMap((table) => table.split('\n').map((line) => line.trimEnd()))
}

inBrowser('a click through the story shows at each moment what replay --at prints', async () => {
  const { status, err } = await seatrial('replay', 'rollout.json', '--html', 'replay.html')
  expect(status, err).toBe(1)
  const { page, complaints } = await open('replay.html')
  const buttons = page.locator('.lines button')
  const count = await buttons.count()
  expect(count).toBeGreaterThan(5)
  const moments = new Set<string>()
  for (let place = 0; place < 3; place++) {
    const button = buttons.nth(Math.floor((place * (count - 1)) / 2))
    await button.click()
    const at = Number(await button.getAttribute('data-at'))
    const heading = page.locator('.travel h3')
    await expect.poll(() => heading.textContent()).toContain(moment(at))
    moments.add(String(at))
    const seen = await page
      .locator('.tables > pre')
      .evaluateAll((tables) =>
        tables.flatMap((table) => [...table.children].map((row) => (row.textContent ?? '').trimEnd())),
      )
    const { out } = await seatrial('replay', 'rollout.json', '--at', `${at / 1_000_000}s`)
    const printed = out.slice(0, out.lastIndexOf('\n\n'))
    expect(seen).toEqual(withoutLeases(printed))
  }
  expect(moments.size).toBe(3)
  expect(complaints).toEqual([])
  await page.close()
})

inBrowser('keys move through the run, a row shows its object, and the way back begins with a step', async () => {
  const { page } = await open('replay.html')
  const heading = page.locator('.travel h3')
  const before = await heading.textContent()
  await page.locator('.story').focus()
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => heading.textContent()).not.toBe(before)
  await page.keyboard.press('ArrowLeft')
  await expect.poll(() => heading.textContent()).toBe(before)
  await page.locator('.tables .row', { hasText: 'deployment/web' }).click()
  await expect.poll(() => page.locator('.yaml').textContent()).toContain('kind: Deployment')
  await page.getByRole('button', { name: 'Show its causes' }).click()
  await expect
    .poll(() => page.locator('.travel h4').allTextContents())
    .toContainEqual(expect.stringContaining('kubectl: rollout restart deployment/web'))
  await page.close()
})

/** Three Deployments on five nodes, one of which is lost. */
function largeScenario(): Scenario {
  const names = ['a', 'b', 'c']
  const rename = (text: string, name: string) => text.replaceAll('"web"', `"web-${name}"`)
  const { objects, traffic, topology } = LOSSY_ROLLOUT
  return {
    ...LOSSY_ROLLOUT,
    name: 'a lost node',
    topology: { ...topology, nodes: 5 },
    objects: names.flatMap((name) => JSON.parse(rename(JSON.stringify(objects), name))),
    workload: [
      {
        id: 'w1',
        atMicros: 60_000_000,
        kind: 'restart-rollout',
        namespace: 'default',
        deployment: 'web-a',
        token: 'x',
      },
    ],
    traffic: names.flatMap((name) =>
      traffic.map((client) => ({ ...client, id: `c-${name}`, service: `web-${name}`, everyMicros: 4_000 })),
    ),
    durationMicros: 90_000_000,
  }
}

inBrowser('a page of 100,000 events takes little processor time to open, to zoom and to move', async () => {
  writeFileSync(join(place.path, 'large.json'), printScenario(largeScenario()))
  const { status, err } = await seatrial('replay', 'large.json', '--html', 'large.html')
  expect(status, err).toBe(1)
  const bytes = readFileSync(join(place.path, 'large.html')).length
  expect(bytes).toBeLessThan(10_000_000)
  const { page, spent } = await open('large.html')
  const opened = await spent()
  const turns: number[] = []
  const turn = async (across: number, down: number) => {
    await page.mouse.wheel(across, down)
    await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))')
    turns.push(await spent())
  }
  const box = await page.locator('.rows-canvas').first().boundingBox()
  await page.mouse.move((box?.x ?? 0) + 700, (box?.y ?? 0) + 60)
  await page.keyboard.down('Control')
  await spent()
  for (let count = 0; count < 30; count++) await turn(0, count < 15 ? 200 : -200)
  await page.keyboard.up('Control')
  for (let count = 0; count < 15; count++) await turn(60, 0)
  expect(Math.max(...turns)).toBeLessThan(300)
  expect(opened).toBeLessThan(5_000)
  await page.close()
})

inBrowser('names and messages that look like markup run nothing', async () => {
  const hostile = '</script><img src=x onerror="window.wasRun=1"><script>window.wasRun=1</script>\u202e"\''
  const annotated = JSON.parse(
    JSON.stringify(LOSSY_ROLLOUT.objects).replaceAll(
      '"metadata":{',
      `"metadata":{"annotations":{"note":${JSON.stringify(hostile)}},`,
    ),
  )
  writeFileSync(
    join(place.path, 'hostile.json'),
    printScenario({ ...LOSSY_ROLLOUT, name: hostile, objects: annotated }),
  )
  await seatrial('replay', 'hostile.json', '--html', 'hostile.html')
  const { page, complaints } = await open('hostile.html')
  await page.locator('.tables .row', { hasText: 'deployment/web' }).click()
  await expect.poll(() => page.locator('.yaml').textContent()).toContain('onerror=')
  expect(await page.evaluate('window.wasRun')).toBeUndefined()
  // A script that is not the page's own is refused by its policy.
  await page.evaluate(
    `document.body.append(Object.assign(document.createElement('script'), { textContent: 'window.wasRun = 2' }))`,
  )
  expect(await page.evaluate('window.wasRun')).toBeUndefined()
  expect(complaints.filter((text) => !text.includes('Content Security Policy'))).toEqual([])
  await page.close()
})
