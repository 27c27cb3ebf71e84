/**
 * Builds the playground: one HTML file that holds the page, the engine and the licences of both.
 *
 * Usage: node .ci/playground.mjs [folder], by default dist
 */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import zstd from '@bokuweb/zstd-wasm'
import { minify } from '@swc/core'
import { build } from 'rolldown'
import { notices } from './notices.mjs'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
process.chdir(root)

const folder = process.argv[2] ?? 'dist'

/**
 * Nothing is drawn at random in the playground, so it gets no fast-check. The modules that draw scenarios are loaded with
 * the rest and need these names.
 */
const WITHOUT_DRAWING = {
  name: 'without-drawing',
  resolveId: (id) => (id === 'fast-check' ? '\0without-drawing' : undefined),
  load: (id) =>
    id === '\0without-drawing'
      ? 'export default {}; export class Arbitrary {} export class Value {} export class Stream {} export const sample = undefined; export const stream = undefined'
      : undefined,
}

/** The coverage of trials steers campaigns only. No run of the playground asks for it. */
const WITHOUT_COVERAGE = {
  name: 'without-coverage',
  load: (id) =>
    id.endsWith('/src/trial/coverage/collector.ts')
      ? "export class FootprintCollector { constructor() { throw new Error('the playground collects no coverage') } }"
      : undefined,
}

/** Modules that only requests of clients outside of the simulation need, as those of `seatrial serve`, and what stands for them here. */
const FOR_CLIENTS = {
  'src/apiserver/admission/mutating-admission-policy.ts':
    "export const mutatingAdmissionPolicy = { name: 'MutatingAdmissionPolicy' }",
  'src/objects/admission/mutating-policy.ts':
    'const none = () => {}; export { none as defaultMutatingPolicy, none as validateMutatingPolicy }',
  'src/apiserver/admission/role-escalation.ts': "export const roleEscalation = { name: 'RBAC' }",
  'src/apiserver/authorization.ts':
    'const none = () => {}; export { none as decideFor, none as rightFor, none as rolesIn, none as unauthorized }',
  'src/apiserver/flow-control/index.ts':
    'export class FlowControl {}; export const DEFAULT_LEVELS = []; export const DEFAULT_SCHEMAS = []',
  'src/controllers/clusterroleaggregation/controller.ts': 'export class ClusterRoleAggregation {}',
  'src/objects/rights/default-roles.ts': 'export const DEFAULT_RIGHTS = {}',
}

const WITHOUT_CLIENTS = {
  name: 'without-clients',
  load: (id) => FOR_CLIENTS[relative(root, id)],
}

/** Modules that only users' own invariants need. The playground loads none. */
const FOR_OWN_INVARIANTS = {
  'src/report/writes/chain.ts': 'const none = () => {}; export { none as chainOfWrites, none as ownFindingOf }',
  'src/trial/temporal/facts/index.ts': 'export const FACT_GROUPS = {}; export const assertFact = () => {}',
}

const WITHOUT_OWN_INVARIANTS = {
  name: 'without-own-invariants',
  load: (id) => FOR_OWN_INVARIANTS[relative(root, id)],
}

/** Texts that only lists and manuals show: each property has a paragraph of them, each finding, and each change of a release. */
const WITHOUT_MANUAL = {
  name: 'without-manual',
  transform: (code, id) =>
    /\/(?:properties|src\/check\/findings)\//.test(id)
      ? code.replaceAll(/^ {2}(except|source|trigger|why):\s*'(?:[^'\\\n]|\\.)*',$/gm, "  $1: '-',")
      : id.endsWith('/src/objects/base/releases.ts')
        ? code.replaceAll(/^ {4}(source|title):\s*'(?:[^'\\\n]|\\.)*',$/gm, "    $1: '-',")
        : undefined,
}

const minutesOf = (year) => Date.UTC(year, 0) / 60_000

/** The clocks of trials begin in 2025: of each time zone only the next years count. The format is that of `src/objects/cron/zones.ts`. */
const WITH_FEW_YEARS = {
  name: 'with-few-years',
  transform: (code, id) =>
    id.endsWith('/src/objects/cron/zone-data.ts')
      ? code.replaceAll(/(?<=\|)-?\d+(?: -?\d+@\w+)*$/gm, (history) => {
          const offsets = history.split(' ')
          const since = (offset) => Number.parseInt(offset.split('@')[1] ?? '0', 36)
          const first = offsets.findLast((offset) => since(offset) <= minutesOf(2025))
          const later = offsets.filter((offset) => since(offset) > minutesOf(2025) && since(offset) < minutesOf(2031))
          return [first.split('@')[0], ...later].join(' ')
        })
      : undefined,
}

async function bundle(input) {
  const { output } = await build({
    input,
    platform: 'browser',
    // Files of the simulator only define things: those that nothing uses can be dropped.
    treeshake: { moduleSideEffects: (id) => id === join(root, input) },
    plugins: [
      WITHOUT_DRAWING,
      WITHOUT_COVERAGE,
      WITHOUT_CLIENTS,
      WITHOUT_OWN_INVARIANTS,
      WITHOUT_MANUAL,
      WITH_FEW_YEARS,
      notices(),
    ],
    write: false,
    output: { format: 'iife', minify: true, comments: { legal: false, annotation: false, jsdoc: false } },
  })
  const licences = output.find(({ fileName }) => fileName.endsWith('.txt'))?.source ?? ''
  return { code: output[0].code, licences }
}

const engine = await bundle('page/playground/engine/worker.ts')
const page = await bundle('page/playground/main.tsx')

const SEPARATOR = `\n${'-'.repeat(80)}\n\n`
const licences = [...new Set([engine, page].flatMap((one) => one.licences.split(SEPARATOR)))].sort().join(SEPARATOR)
// The end tag must not come before the end.
const script = page.code.replaceAll(/<\/(?=script)/gi, '<\\/')
const style = ['page/style.css', 'page/playground/style.css']
  .map((file) => readFileSync(file, 'utf8'))
  .join('\n')
  .replaceAll('</', '<\\/')
const hashOf = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
const policy = [
  "default-src 'none'",
  `script-src ${hashOf(script)}`,
  `style-src ${hashOf(style)}`,
  'worker-src blob:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')
// A second minifier saves 6 KB of what a server sends.
const { code: small } = await minify(engine.code, { compress: { passes: 3 }, mangle: true })
// A sixth smaller than gzip, which counts here: servers cannot pack it any further.
await zstd.init()
const packed = Buffer.from(zstd.compress(Buffer.from(small), 19)).toString('base64')

const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>Seatrial playground</title>
<style>${style}</style>
</head>
<body>
<div id="app"><noscript>The simulator is a script: this page needs JavaScript.</noscript></div>
<script type="text/plain" id="engine">${packed}</script>
<script>${script}</script>
<script type="text/plain" id="licences">
${licences.replaceAll(/<(?=\/script|!--)/gi, '&lt;')}</script>
</body>
</html>
`

mkdirSync(folder, { recursive: true })
writeFileSync(join(folder, 'playground.html'), html)

// The build of the package has it too, and says nothing.
if (process.env.npm_lifecycle_event === 'playground') {
  const kilobytes = (text) => `${Math.round(text.length / 1_000)} KB`
  console.log(
    `${join(folder, 'playground.html')}: ${kilobytes(html)}, ${kilobytes(gzipSync(html))} when packed by a server`,
  )
}
