/** Writes a Vitest file that replays a scenario and fails as the trial did. It passes once the cause is fixed. */
import { printScenario, type Scenario, type TrialResult } from '../trial/index.ts'
import { printStory, type StoryLine } from './story.ts'

export interface ReproductionOptions {
  /** The user's own modules, as the test imports them. */
  readonly modules?: readonly string[]
}

/** The file's text. It holds the scenario itself, so it needs no other file but the user's modules and manifests. */
export function vitestFile(
  scenario: Scenario,
  result: TrialResult,
  story: readonly StoryLine[],
  { modules = [] }: ReproductionOptions = {},
): string {
  const paths = scenario.manifests?.paths ?? []
  const property =
    result.violation?.property ?? (paths.length > 0 && result.error === undefined ? scenario.properties[0] : undefined)
  const title = property === undefined ? `ends as ${result.verdict}` : `${property} holds`
  const names = modules.map((_, index) => (index === 0 ? 'own' : `own${index + 1}`))
  const imports = modules.map((module, index) => `import * as ${names[index]} from ${quoted(module)}\n`).join('')
  const remark =
    paths.length === 0
      ? 'Remove "defects" to see it pass where a historical bug was switched on.'
      : `The test reads ${paths.join(' ')} again, and runs these steps on what it finds there.`
  return `${comment(printStory(story))}
import { trial } from 'seatrial/vitest'
${imports}
${comment(`Trace hash when it was found: ${result.traceHash}. ${remark}`)}
const scenario = ${printScenario(scenario).trimEnd()}

trial(${JSON.stringify(title)}, { scenario${names.length === 0 ? '' : `, modules: [${names.join(', ')}]`} })
`
}

function quoted(text: string): string {
  return `'${text.replaceAll(/['\\]/g, (character) => `\\${character}`)}'`
}

function comment(text: string): string {
  return text
    .split('\n')
    .map((line) => `// ${line}`.trimEnd())
    .join('\n')
}
