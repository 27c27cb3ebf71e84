/** The code of a new invariant and of its test. */
import type { Choice } from './choose.ts'
import type { Project } from './project.ts'
import { literal } from './template.ts'

/** The exports of `seatrial` that templates use, in the order of an import. */
const IMPORTS =
  'always asked disturbed forEach implies isPodReady isPodTerminal isReconciled leadsTo never not or Pod property quiet reached SECOND stable state unless within'.split(
    ' ',
  )

/** The name of the export: `twoZones`. A single word gets a suffix, because it may be a keyword or an import. */
export function exportOf(name: string): string {
  const camel = name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase())
  const isTaken = !name.includes('-') || [...IMPORTS, 'isOurs', 'readyPods', 'execFileSync'].includes(camel)
  return isTaken ? `${camel}Invariant` : camel
}

export function invariantText(name: string, { claim, except, helpers = [], formula }: Choice): string {
  const definition = [
    `export const ${exportOf(name)} = property({`,
    `  id: '${name}',`,
    `  claim: ${literal(claim)},`,
    ...(except === undefined ? [] : [`  except: ${literal(except)},`]),
    `  formula: ${formula},`,
    '})',
  ].join('\n')
  const body = [...helpers, definition].join('\n\n')
  const code = body.replaceAll(/\/\/.*|\/\*\*.*|'(?:[^'\\\n]|\\.)*'|`[^`]*`/g, '')
  const used = IMPORTS.filter((word) => new RegExp(`\\b${word}\\b`).test(code))
  return `// Formulas are described in node_modules/seatrial/docs/invariants.md. "npx seatrial list kinds" and
// "npx seatrial list facts" show what they can read.
import { ${used.map((word) => (word === 'Pod' ? 'type Pod' : word)).join(', ')} } from 'seatrial'

${body}
`
}

export function testText(name: string, { when }: Choice, project: Project | undefined): string {
  const own = exportOf(name)
  const [program, ...words] = project?.render ?? []
  const manifests =
    program === undefined
      ? literal(project?.path ?? '')
      : `execFileSync(${literal(program)}, [${words.map(literal).join(', ')}])`
  const source =
    project === undefined
      ? ["suite: 'small'", 'trials: 20']
      : [`manifests: ${manifests}`, `when: [${when.map(literal).join(', ')}]`]
  return `${program === undefined ? '' : "import { execFileSync } from 'node:child_process'\n"}import { trial } from 'seatrial/vitest'
import { ${own} } from './${name}.js'

trial(${own}.claim, {
${[...source, `properties: [${own}]`].map((line) => `  ${line},\n`).join('')}})
`
}
