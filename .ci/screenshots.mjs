/**
 * Makes the pictures of docs/replay.md and docs/playground.md with the build in dist: the first findings of two manifests, and an outage in the playground.
 * Needs Chromium, on PATH or in the variable CHROMIUM.
 *
 * Usage: npm run screenshots [-- playground.png], by default all
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { chromium } from 'playwright-core'

process.chdir(join(dirname(fileURLToPath(import.meta.url)), '..'))

const PICTURES = [
  { manifest: 'web-without-prestop.yaml', file: 'lost-requests.png', colorScheme: 'light' },
  { manifest: 'radio-recreate.yaml', file: 'stopped-service.png', colorScheme: 'dark' },
]

const PLAYGROUND = 'playground.png'
const named = process.argv.slice(2)
const isWanted = (file) => named.length === 0 || named.includes(file)

const executablePath = process.env.CHROMIUM ?? execFileSync('sh', ['-c', 'command -v chromium']).toString().trim()
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] })
const folder = mkdtempSync(join(tmpdir(), 'screenshots-'))
mkdirSync('docs/pictures', { recursive: true })
try {
  for (const { manifest, file, colorScheme } of PICTURES.filter(({ file }) => isWanted(file))) {
    const page = join(folder, `${manifest}.html`)
    spawnSync(
      process.execPath,
      ['bin/seatrial.mjs', 'check', join('fixtures/manifests', manifest), '--html', page, '--dir', folder],
      { stdio: 'inherit' },
    )
    const tab = await browser.newPage({ viewport: { width: 1280, height: 900 }, colorScheme })
    await tab.goto(pathToFileURL(page).href)
    const story = tab.locator('.story').first()
    await story.scrollIntoViewIfNeeded()
    await tab.waitForSelector('[data-ready]')
    await tab.waitForTimeout(300)
    const top = await story.boundingBox()
    const travel = await story.locator('.travel-place').boundingBox()
    await tab.screenshot({
      path: join('docs/pictures', file),
      fullPage: true,
      clip: {
        x: 0,
        y: (top?.y ?? 0) + (await tab.evaluate('scrollY')),
        width: 1280,
        height: (travel?.y ?? 0) - (top?.y ?? 0),
      },
    })
    await tab.close()
  }
  if (isWanted(PLAYGROUND)) await takePlayground()
} finally {
  await browser.close()
  rmSync(folder, { recursive: true, force: true })
}

/** An outage of the gallery, once its fix was tried and its timeline is there. */
async function takePlayground() {
  const tab = await browser.newPage({ viewport: { width: 1280, height: 860 } })
  await tab.goto(`${pathToFileURL('dist/playground.html').href}#errors-on-each-deployment`)
  const patience = { timeout: 300_000 }
  await tab.getByRole('button', { name: 'Apply the fix' }).waitFor(patience)
  await tab.locator('.answers canvas').first().waitFor(patience)
  await tab.getByText(/^Trying/).waitFor({ ...patience, state: 'detached' })
  await tab.waitForTimeout(500)
  await tab.screenshot({ path: join('docs/pictures', PLAYGROUND) })
  await tab.close()
}
