/**
 * A page as one text that opens from disk. All text is in it as HTML, for readers without the script, for screen readers and for
 * print; the script adds pictures. Users' names and messages cannot become markup. The page's content security policy forbids
 * every script, style and address except its own.
 */
import { lossesText, silenceText } from '../losses.ts'
import { counted } from '../names.ts'
import { duration, moment } from '../time.ts'
import { visible } from '../visible-text.ts'
import type { Page } from './assemble.ts'
import type { CampaignPart, CheckPart, PageData, Story } from './format.ts'

/** The front end as built, with the hashes for the content security policy. */
export interface PageAssets {
  readonly script: string
  readonly style: string
  readonly scriptHash: string
  readonly styleHash: string
}

/** `pack` makes base64 of a text packed with gzip. */
export function pageHtml({ data, recordings }: Page, assets: PageAssets, pack: (text: string) => string): string {
  const policy = `default-src 'none'; script-src '${assets.scriptHash}'; style-src '${assets.styleHash}'; base-uri 'none'; form-action 'none'`
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="color-scheme" content="light dark">',
    `<title>${text(data.title)}</title>`,
    `<style>${assets.style}</style>`,
    '</head>',
    '<body>',
    ...bodyOf(data),
    `<script type="application/json" id="page-data">${jsonText(data)}</script>`,
    ...recordings.map(
      (recording, place) => `<script type="text/plain" id="film-${place}">${pack(plainJson(recording))}</script>`,
    ),
    `<script>${assets.script}</script>`,
    '</body>',
    '</html>',
    '',
  ].join('\n')
}

/** JSON in which characters that change the direction of writing are escaped. */
function plainJson(value: unknown): string {
  return JSON.stringify(value).replaceAll(/[\p{Bidi_Control}\u2028\u2029]/gu, (character) =>
    JSON.stringify(visible(character)).slice(1, -1),
  )
}

function jsonText(value: unknown): string {
  return plainJson(value).replaceAll('<', '\\u003c')
}

/** Text of a user in HTML. */
function text(value: string): string {
  return visible(value)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;')
}

function bodyOf({ title, release, checks, campaign, stories }: PageData): string[] {
  const isMany = stories.length > 1
  return [
    `<header class="page"><h1>${text(title)}</h1></header>`,
    '<main>',
    ...checks.flatMap((check) => checkPart(check, stories)),
    ...(campaign === undefined ? [] : campaignPart(campaign, stories)),
    ...stories.flatMap((story, index) => storyPart(story, isMany ? index + 1 : undefined)),
    '</main>',
    `<footer>Seatrial ${text(release)}. Click or use ← → to move through a run, + and − to zoom, Ctrl and the wheel as well.</footer>`,
  ]
}

function checkPart(
  { subject, cluster, occasions, margins, untested, invariants = [], stories }: CheckPart,
  all: readonly Story[],
): string[] {
  const rows = occasions.map((occasion) => [
    text(occasion.title),
    `<span class="${occasion.verdict === 'failed' ? 'harm' : 'plain'}">${occasion.verdict === 'failed' ? '✕ failed' : occasion.verdict}</span>`,
    occasion.requests === 0 ? '' : lossesText(occasion),
    silenceText(occasion),
    text(occasion.remark ?? ''),
  ])
  const found = stories.flatMap((place) => all[place] ?? [])
  return [
    '<section class="summary">',
    `<h2>${headingOf(found)}</h2>`,
    ...findingList(found),
    `<p>${text(subject)}</p>`,
    `<p>Cluster: ${text(cluster)}</p>`,
    ...tableOf(['Occasion', 'Verdict', 'Requests lost', 'Longest silence', ''], rows),
    ...listOf('Invariants', invariants.map(text)),
    ...listOf(
      'Margins',
      margins.map((margin) => `${text(margin.object)}: ${text(margin.text)}`),
    ),
    ...listOf('Not tested', untested.map(text)),
    '</section>',
  ]
}

function headingOf(stories: readonly Story[]): string {
  const open = stories.filter(({ accepted }) => accepted === undefined).length
  if (open > 0) return counted(open, 'finding')
  return stories.length === 0 ? 'Nothing was found' : 'Only accepted findings'
}

function findingList(stories: readonly Story[]): string[] {
  if (stories.length === 0) return []
  return [
    '<ol class="findings">',
    ...stories.map(({ id, headline, accepted }) => {
      const remark = accepted === undefined ? '' : ` <span class="note">(accepted: ${text(accepted)})</span>`
      return `<li><a href="#${text(id)}">${text(headline)}</a>${remark}</li>`
    }),
    '</ol>',
  ]
}

function campaignPart(campaign: CampaignPart, all: readonly Story[]): string[] {
  const { name, trials, verdicts, virtualMicros, failures, faultsByPhase, phases, faults, curve } = campaign
  const counts = Object.entries(verdicts).flatMap(([verdict, count]) => (count === 0 ? [] : [`${count} ${verdict}`]))
  const kinds = faults.map(({ kind, injected, bit }) => [
    text(kind),
    `${bit} of ${injected}`,
    ...phases.map((phase) => {
      const cell = faultsByPhase.find((one) => one.kind === kind && one.phase === phase)
      return cell === undefined || cell.injected === 0 ? '' : `${cell.bit} of ${cell.injected}`
    }),
  ])
  return [
    '<section class="summary">',
    `<h2>${text(name)}: ${counted(trials, 'trial')}, ${duration(virtualMicros)} of virtual time</h2>`,
    `<p>${counts.join(', ')}</p>`,
    ...(failures.length === 0 ? [] : ['<h3>Failures by cause</h3>', '<ol class="findings">']),
    ...failures.map(({ signature, count, message, story }) => {
      const title = text(message === '' ? signature : message)
      const link = story === undefined ? title : `<a href="#${text(all[story]?.id ?? '')}">${title}</a>`
      return `<li>${link} <span class="note">(${counted(count, 'trial')}, ${text(signature)})</span></li>`
    }),
    ...(failures.length === 0 ? [] : ['</ol>']),
    ...(curve.length < 2 ? [] : ['<h3>States seen</h3>', '<div class="curve-place"></div>']),
    ...(kinds.length === 0
      ? []
      : [
          '<h3>Faults that had an effect, by phase of the cluster</h3>',
          ...tableOf(['Fault', 'All', ...phases.map(text)], kinds),
        ]),
    '</section>',
  ]
}

function storyPart(story: Story, number: number | undefined): string[] {
  const { id, headline, why, cluster, places, fix, lines, replay, example, film } = story
  const head = number === undefined ? '' : `${number}. `
  return [
    `<section class="story" id="${text(id)}" tabindex="-1">`,
    '<div class="top"><div>',
    `<h2>${head}${text(headline)}</h2>`,
    ...(why === '' ? [] : [`<p>${text(why)}</p>`]),
    ...(cluster === undefined ? [] : [`<p class="note">${text(cluster)}</p>`]),
    ...places.map(
      ({ file, line, object }) => `<p class="place"><code>${text(file)}:${line}</code> ${text(object)}</p>`,
    ),
    '</div>',
    ...(fix === undefined ? [] : fixPart(fix)),
    '</div>',
    '<div class="middle">',
    ...(film === undefined ? [] : ['<div class="picture-place"></div>']),
    ...linesPart(lines, film !== undefined),
    '</div>',
    ...(replay === undefined ? [] : [`<p class="note">See it again: <code>${text(replay)}</code></p>`]),
    ...(example === undefined ? [] : [`<p class="note"><a href="${text(example)}">Try it in the playground</a></p>`]),
    ...(film === undefined ? [] : ['<div class="travel-place"></div>']),
    '</section>',
  ]
}

function fixPart({ summary, trials, diff }: NonNullable<Story['fix']>): string[] {
  const tried = trials === 0 ? '' : ` <span class="note">(tried: ${counted(trials, 'trial')} without this harm)</span>`
  return [
    `<div class="fix"><h3>Fix: ${text(summary)}${tried}</h3>`,
    ...diff.flatMap(({ file, lines }) => [
      `<p><code>${text(file)}</code></p>`,
      `<pre class="diff">${lines.map(diffLine).join('')}</pre>`,
    ]),
    '</div>',
  ]
}

function diffLine(line: string): string {
  const tag = line.startsWith('+') ? 'ins' : line.startsWith('-') ? 'del' : 'span'
  return `<${tag}>${text(line)}</${tag}>`
}

function linesPart(lines: Story['lines'], hasPicture: boolean): string[] {
  if (lines.length === 0) return []
  return [
    '<aside><h3>How it came about</h3><ol class="lines">',
    ...lines.map(({ at, text: words }) => {
      const content = `${text(words)} <time>${moment(at)}</time>`
      return `<li>${hasPicture ? `<button type="button" data-at="${at}">${content}</button>` : content}</li>`
    }),
    '</ol></aside>',
  ]
}

/** Cells are HTML. */
function tableOf(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return []
  return [
    '<div class="scroll"><table>',
    `<thead><tr>${head.map((cell) => `<th scope="col">${cell}</th>`).join('')}</tr></thead><tbody>`,
    ...rows.map(
      ([first, ...cells]) =>
        `<tr><th scope="row">${first}</th>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`,
    ),
    '</tbody></table></div>',
  ]
}

/** Items are HTML. */
function listOf(title: string, items: readonly string[]): string[] {
  if (items.length === 0) return []
  return [`<h3>${title}</h3>`, '<ul>', ...items.map((item) => `<li>${item}</li>`), '</ul>']
}
