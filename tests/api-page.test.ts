/** The page docs/api.md has every export of every entry of the package, and its example is one that runs. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const PAGE = readFileSync('docs/api.md', 'utf8')
const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly exports: Readonly<Record<string, string | { readonly default: string }>>
}
const ENTRIES = Object.entries(exports).flatMap(([path, target]) =>
  typeof target === 'string'
    ? []
    : [[path.replace('.', 'seatrial'), target.default.replace(/^\.\/dist\/(.*)\.js$/, '$1.ts')] as const],
)

/** The names of values and types that a file exports. */
function exportsOf(file: string): string[] {
  const text = readFileSync(file, 'utf8')
  expect(text, 'a star would hide names from this test').not.toMatch(/^export (type )?\*/m)
  const listed = [...text.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(([, names = '']) => names.split(','))
  const declared = [...text.matchAll(/^export (?:async )?\w+\*? (\w+)/gm)].map(([, name = '']) => name)
  return [...listed, ...declared].flatMap((name) => /\w+$/.exec(name.trim()) ?? [])
}

/** The names in the first column of the tables under an entry's heading. */
function documented(entry: string): string[] {
  const section = PAGE.split(/^## /m).find((part) => part.startsWith(`\`${entry}\`\n`)) ?? ''
  const cells = [...section.matchAll(/^\| (`.*?) \| \S.* \|$/gm)].map(([, cell = '']) => cell)
  return cells.flatMap((cell) => [...cell.matchAll(/`(\w+)[^`]*`/g)].map(([, name = '']) => name))
}

test.each(ENTRIES)('the page has the exports of %s, and no others', (entry, file) => {
  const names = exportsOf(file)
  expect(names.length).toBeGreaterThan(0)
  expect(documented(entry).toSorted()).toEqual(names.toSorted())
})

test('the example of scenarios is the one that is tested', () => {
  const tested = readFileSync('tests/own-scenarios.test.ts', 'utf8')
    .replace("'../src/index.ts'", "'seatrial'")
    .replace("'../src/manifests/index.ts'", "'seatrial/manifests'")
    .replace('fixtures/manifests/web.yaml', 'k8s')
  expect(PAGE).toContain(`\`\`\`ts\n${tested}\`\`\``)
})
