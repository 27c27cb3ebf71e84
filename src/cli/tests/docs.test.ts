/**
 * Checks the documentation against the code: links, paths, commands with their flags, imports, the example of seatrial.yaml, the
 * findings of `check`, the changes between releases of Kubernetes, figures. docs.long.test.ts runs the commands.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, normalize } from 'node:path'
import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { FINDINGS, findingById } from '../../check/findings/index.ts'
import { WORKLOAD_CLAIMS } from '../../check/fuzz/claims/index.ts'
import { OPERATION_IDS } from '../../check/fuzz/operations.ts'
import { USUAL_FAULTS } from '../../check/fuzz/suite.ts'
import { OCCASIONS } from '../../check/occasions/index.ts'
import { templateFor } from '../../check/settings/template.ts'
import { RELEASE_CHANGES } from '../../objects/base/releases.ts'
import { exampleAddress } from '../../report/playground-link.ts'
import { playgroundAddress } from '../../runner/disk/version.ts'
import { runMain } from './testing.ts'
import { BLOCKS, COMMANDS, commandIn, PAGES } from './testing-docs.ts'

/** The anchors that GitHub derives from headings. */
function anchorsOf(file: string): string[] {
  return [...readFileSync(file, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  )
}

/** Links of a page to files of the repository, as paths from its root. */
function linksOf({ file, text }: (typeof PAGES)[number]): { readonly target: string; readonly anchor: string }[] {
  return [...text.matchAll(/\]\((?!\w+:)([^)#]*)#?([^)]*)\)/g)].map(([, path = '', anchor = '']) => ({
    target: path === '' ? file : normalize(join(dirname(file), path)),
    anchor,
  }))
}

test('every link leads somewhere, and every page is linked', () => {
  const broken = PAGES.flatMap((page) =>
    linksOf(page)
      .filter(({ target, anchor }) => !existsSync(target) || (anchor !== '' && !anchorsOf(target).includes(anchor)))
      .map(({ target, anchor }) => `${page.file} -> ${target}#${anchor}`),
  )
  expect(broken).toEqual([])
  const linked = new Set(PAGES.flatMap((page) => linksOf(page).map(({ target }) => target)))
  expect(PAGES.filter(({ file }) => file.startsWith('docs/') && !linked.has(file)).map(({ file }) => file)).toEqual([])
})

test('files that pages name are there', () => {
  const named = PAGES.flatMap(({ file, text }) =>
    [...text.matchAll(/`((?:src|properties|chaos|fixtures|bench|oracle|docs|\.ci)\/[\w./-]+)`/g)].map(
      ([, path = '']) => ({
        file,
        path,
      }),
    ),
  )
  expect(named.length).toBeGreaterThan(100)
  const missing = named.filter(({ path }) => !existsSync(path) && !existsSync(path.replace(/(?<=\/)[\w-]+$/, '')))
  expect(missing).toEqual([])
})

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly scripts: Readonly<Record<string, string>>
}

test('scripts of npm that pages name are there', () => {
  const named = PAGES.flatMap(({ text }) =>
    [...text.matchAll(/\bnpm run (?:--silent )?([\w:-]+)/g)].map(([, name = '']) => name),
  )
  expect(named.length).toBeGreaterThan(10)
  expect(named.filter((name) => scripts[name] === undefined)).toEqual([])
})

const helps = new Map<string, string>()
/** `corpus list` has a help of its own, `list suites` has not. */
async function helpOf(words: readonly string[]): Promise<string> {
  const [first = '', second = ''] = words
  const command = first === 'corpus' ? [first, second] : [first]
  const key = command.join(' ')
  const known = helps.get(key) ?? (await runMain([...command, '--help'], '.')).out
  helps.set(key, known)
  return known
}

test('commands that pages show exist, with all their flags', async () => {
  const inline = PAGES.flatMap(({ file, text }) =>
    [...text.matchAll(/`([^`\n]*\bseatrial [a-z][^`\n]*)`/g)].flatMap(([, line = '']) => {
      const command = commandIn(line)
      return command === undefined ? [] : [{ file, ...command }]
    }),
  )
  const workflows = [...BLOCKS.filter(({ language }) => language === 'yaml'), ...ciFiles()].flatMap(({ file, text }) =>
    text.split('\n').flatMap((line, index, lines) => {
      const begins = line.includes('npx seatrial ')
      if (!begins) return []
      // A command may go on in lines that begin with a flag.
      let whole = line.slice(line.indexOf('npx '))
      for (let next = index + 1; /^\s+--/.test(lines[next] ?? ''); next++) whole += ` ${lines[next]!.trim()}`
      const command = commandIn(whole.replaceAll(/\$\{\{.*?\}\}/g, '1'))
      return command === undefined ? [] : [{ file, ...command }]
    }),
  )
  const all = [...COMMANDS, ...inline, ...workflows]
  expect(workflows.length).toBeGreaterThan(2)
  expect(COMMANDS.length).toBeGreaterThan(30)
  const wrong: string[] = []
  for (const { file, words } of all) {
    const help = await helpOf(words)
    if (
      !/^Usage: seatrial (\S+)/
        .exec(help)?.[1]
        ?.split('|')
        .includes(words[0] ?? '')
    )
      wrong.push(`${file}: there is no "${words.join(' ')}"`)
    for (const flag of ownWords(words).filter((word) => /^--\w/.test(word)))
      if (!hasFlag(help, flag)) wrong.push(`${file}: "${words.join(' ')}" has no ${flag}`)
  }
  expect(wrong).toEqual([])
})

/** What stands after `--` is the command line of another program, with flags of its own. */
function ownWords(words: readonly string[]): readonly string[] {
  const end = words.indexOf('--')
  return end < 0 ? words : words.slice(0, end)
}

function ciFiles() {
  return readdirSync('fixtures/ci').map((name) => {
    const file = `fixtures/ci/${name}`
    return { file, text: readFileSync(file, 'utf8') }
  })
}

function hasFlag(help: string, flag: string): boolean {
  return new RegExp(`^  (-\\w, )?${flag}\\b(?!-)`, 'm').test(help)
}

test('every command has a row on the page of commands', async () => {
  const { out } = await runMain(['--help'], '.')
  const names = [...out.matchAll(/^ {2}([a-z]+) /gm)].flatMap(([, name = '']) => (name === 'help' ? [] : [name]))
  expect(names.length).toBeGreaterThan(10)
  const rows: readonly string[] = readFileSync('docs/commands.md', 'utf8').match(/^\| `seatrial [a-z]+/gm) ?? []
  expect(names.filter((name) => !rows.includes(`| \`seatrial ${name}`))).toEqual([])
})

test('tables of flags name those that their command has', async () => {
  const wrong: string[] = []
  let tables = 0
  for (const { file, text } of PAGES)
    for (const [, command = '', rows = ''] of text.matchAll(/^\| flag of `([^`]+)` .*\n\|.*\n((?:\|.*\n)+)/gm)) {
      tables++
      const help = await helpOf([command])
      for (const [, cell = ''] of rows.matchAll(/^\| (.*?) \|/gm))
        for (const [flag] of cell.matchAll(/--[a-z-]+/g))
          if (!hasFlag(help, flag)) wrong.push(`${file}: ${command} ${flag}`)
    }
  expect(tables).toBeGreaterThan(3)
  expect(wrong).toEqual([])
})

test('what examples import is exported', async () => {
  const doors: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
    seatrial: await import('../../index.ts'),
  }
  const imported = BLOCKS.filter(({ language }) => language === 'ts').flatMap(({ text }) =>
    [...text.matchAll(/^import \{ (.*) \} from '(seatrial[\w/]*)'$/gm)].flatMap(([, names = '', from = '']) =>
      names.split(', ').flatMap((name) => (name.startsWith('type ') ? [] : [{ name, from }])),
    ),
  )
  expect(imported.length).toBeGreaterThan(5)
  expect(imported.filter(({ name, from }) => doors[from] !== undefined && doors[from][name] === undefined)).toEqual([])
  const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly exports: object }
  expect(imported.filter(({ from }) => !(from.replace('seatrial', '.') in exports))).toEqual([])
})

test('the example of a controller is the one that is tested', () => {
  const tested = readFileSync('tests/own-controller.test.ts', 'utf8').replace("'../src/index.ts'", "'seatrial'")
  expect(BLOCKS.findLast(({ file }) => file === 'docs/operators.md')?.text).toBe(tested)
})

test('the invariant of the README is the one that the demo runs', () => {
  const shown = BLOCKS.find(({ file, language }) => file === 'README.md' && language === 'ts')
  expect(shown?.text).toBe(`// two-zones.ts\n${readFileSync('fixtures/invariants/two-zones.ts', 'utf8')}`)
})

test('the page on fuzzing names every claim, operation and usual fault', () => {
  const page = readFileSync('docs/fuzz.md', 'utf8')
  const ids = [...WORKLOAD_CLAIMS.map(({ id }) => id), ...OPERATION_IDS, ...USUAL_FAULTS]
  expect(ids.filter((id) => !page.includes(`\`${id}\``))).toEqual([])
  expect(WORKLOAD_CLAIMS.flatMap(({ findings }) => findings).filter((id) => findingById(id) === undefined)).toEqual([])
})

test('--help groups the commands, and begins with the four uses', async () => {
  const { out } = await runMain(['--help'], '.')
  expect(out).toMatch(
    /Test properties:\n {2}run .*\n {2}replay .*\n {2}new .*\n {2}fuzz .*Check manifests:\n {2}check /s,
  )
})

test('blocks of YAML can be read, and the one of seatrial.yaml has all that may stand there', () => {
  const blocks = BLOCKS.filter(({ language }) => language === 'yaml')
  expect(blocks.flatMap(({ text }) => parseAllDocuments(text).flatMap(({ errors }) => errors))).toEqual([])
  const shown = blocks.find(({ file }) => file === 'docs/settings.md')
  expect(shown?.text).toBe(templateFor({ schema: 'node_modules/seatrial/fixtures/seatrial.schema.json' }))
})

/** The cells of all rows of tables in a text. */
function rowsOf(text: string): readonly (readonly string[])[] {
  return [...text.matchAll(/^\| (.+) \|$/gm)].map(([, row = '']) => row.split(' | '))
}

test('the pages on check and Vitest name every occasion', () => {
  const [, table = ''] = readFileSync('docs/check.md', 'utf8').split('\n## Occasions\n')
  const listed = rowsOf(table.split('\n## ')[0] ?? '').map(([cell = '']) => cell.replaceAll('`', ''))
  expect(listed).toEqual(expect.arrayContaining(OCCASIONS.map(({ id }) => id)))
  const when = rowsOf(readFileSync('docs/vitest.md', 'utf8')).find(([option]) => option === '`when`')?.[1]
  // An upgrade needs the manifests that run now, which only `check` takes.
  const missing = OCCASIONS.filter(({ id }) => id !== 'upgrade' && !when?.includes(`\`${id}\``))
  expect(missing.map(({ id }) => id)).toEqual([])
})

test('the README repeats the page of figures, which repeats what the benchmarks wrote', () => {
  const [, headline = ''] = readFileSync('README.md', 'utf8').split('## Headline figures')
  const [, ...repeated] = rowsOf(headline.split('\n## ')[0] ?? '').filter(([cell]) => cell !== '---')
  const figures = rowsOf(readFileSync('docs/figures.md', 'utf8'))
  expect(repeated.length).toBeGreaterThan(3)
  expect(figures.map(([what, figure]) => [what, figure])).toEqual(expect.arrayContaining(repeated))

  const written = rowsOf(readFileSync('bench/results/speed.md', 'utf8'))
  const measured = figures.flatMap(([, figure = '', command = '']) => {
    const [, benchmark] = /`npm run bench -- (\w+)`/.exec(command) ?? []
    return benchmark === undefined ? [] : figure.split(', ').map((value) => [benchmark, value])
  })
  expect(measured.length).toBeGreaterThan(3)
  expect(written.map(([benchmark, , value]) => [benchmark, value])).toEqual(expect.arrayContaining(measured))
})

/** A link to the example of a finding, if package.json names a playground. */
function tryIt(id: string): readonly string[] {
  const address = exampleAddress(playgroundAddress(), id)
  return address === undefined ? [] : ['', `[Try it](${address})`]
}

test('the page of findings is made from their texts (renew it with -u)', async () => {
  const reported = FINDINGS.filter(({ inManifests, inRun }) => (inManifests ?? inRun) !== undefined)
  expect(reported.length).toBeGreaterThan(20)
  const page = [
    '# Findings',
    '',
    'What `seatrial check` can report. What keeps pods from running comes first. `npx seatrial explain <id>` prints an entry, and',
    '[seatrial.yaml](settings.md#accepted-findings) accepts findings by their id.',
    '',
    '| finding | in a sentence |',
    '| --- | --- |',
    ...reported.map(({ id, title }) => `| [${id}](#${id}) | ${title} |`),
    ...reported.flatMap(({ id, title, why, whatToDo, example }) => [
      '',
      `## ${id}`,
      '',
      `${title}. ${why}`,
      '',
      `**What to do:** ${whatToDo}`,
      ...(example === undefined ? [] : ['', '```yaml', example, '```']),
      ...tryIt(id),
    ]),
    '',
  ].join('\n')
  await expect(page).toMatchFileSnapshot('../../../docs/findings.md')
})

test('the page of releases is made from their changes (renew it with -u)', async () => {
  const sorted = RELEASE_CHANGES.toSorted((a, b) => a.since.localeCompare(b.since, 'en', { numeric: true }))
  expect(new Set(RELEASE_CHANGES.map(({ id }) => id)).size).toBe(RELEASE_CHANGES.length)
  const page = [
    '# Changes between releases',
    '',
    'Where releases of Kubernetes differ, the simulation behaves like the one that the topology names (`"kubernetes": "1.36"`). `seatrial check` always names',
    'one, and `--kubernetes 1.34..1.37` says what an upgrade changes for your manifests. A topology without a release behaves as before each of these changes,',
    'unless the page of the component says otherwise. [All components](README.md)',
    '',
    '| since | change | upstream source |',
    '| --- | --- | --- |',
    ...sorted.map(({ since, title, source }) => `| ${since} | ${title} | ${source} |`),
    '',
  ].join('\n')
  await expect(page).toMatchFileSnapshot('../../../docs/fidelity/releases.md')
})
