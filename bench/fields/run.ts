/** `npm run fields`: the modelled fields and values that no scenario has, and the claim that fails when the components ignore a field. */
import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { parseCount, parseSeed } from '../../src/runner/parse-values.ts'
import { standardRegistry } from '../../src/standard-registry.ts'
import { scenariosFrom, suiteArbitrary } from '../../src/trial/index.ts'
import { type FieldName, modelledFields } from './modelled.ts'
import { claimOn, survey } from './survey.ts'

const HELP = `usage: npm run fields -- [options]

  --seed <number>      of the scenarios; default 1
  --scenarios <count>  drawn from each suite, and ten times as many from a broad one; default 40
  --trials <count>     also runs up to so many scenarios for each field, while the components ignore it; default 0
  --only <text>        only the fields whose name has this text, such as "Job spec"; may be repeated
  --write              puts the tables into bench/results/fields.md`
const PAGE = 'bench/results/fields.md'
const BEGIN = '<!-- fields: written by npm run fields -- --write -->'

function options() {
  try {
    const { values } = parseArgs({
      options: {
        seed: { type: 'string', default: '1' },
        scenarios: { type: 'string', default: '40' },
        trials: { type: 'string', default: '0' },
        only: { type: 'string', multiple: true, default: [''] },
        write: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    })
    const trials = values.trials === '0' ? 0 : parseCount(values.trials, '--trials')
    return {
      ...values,
      trials,
      seed: parseSeed(values.seed, '--seed'),
      scenarios: parseCount(values.scenarios, '--scenarios'),
    }
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${HELP}`)
    return process.exit(2)
  }
}

/** A table with a row for each kind. */
function byKind(heading: string, entries: readonly FieldName[]): readonly string[] {
  const kinds = [...new Set(entries.map((entry) => entry.split(' ')[0]))]
  const cell = (kind: string | undefined) =>
    entries.flatMap((entry) => (entry.startsWith(`${kind} `) ? [`\`${entry.slice(entry.indexOf(' ') + 1)}\``] : []))
  return [
    '',
    `## ${heading}`,
    '',
    '| kind | fields |',
    '| --- | --- |',
    ...kinds.map((kind) => `| ${kind} | ${cell(kind).join(', ')} |`),
  ]
}

const { seed, scenarios, trials, only, write, help } = options()
if (help) {
  console.log(HELP)
  process.exit(0)
}
const registry = standardRegistry()
const uses = survey(
  [...registry.suites.values()].flatMap(({ id, isBroad }) =>
    scenariosFrom(suiteArbitrary(registry, id), seed, 0, scenarios * (isBroad === true ? 10 : 1)),
  ),
)
const fields = modelledFields().filter((field) => only.some((text) => field.includes(text)))
const unused = fields.filter((field) => !uses.has(field))
const values = fields.flatMap((field) => {
  const { supported = [], values: seen } = uses.get(field) ?? {}
  return supported.filter((value) => value !== '' && seen?.has(value) !== true).map((value) => `${field}=${value}`)
})
const lasting = fields.filter((field) => (uses.get(field)?.scenarios.length ?? 0) > 0)
const claims = (trials === 0 ? [] : lasting).map((field, place) => {
  const ignored = claimOn(field, uses.get(field)?.scenarios ?? [], trials, registry)
  const outcome = ignored.claim ?? (ignored.hasEffect ? 'unnoticed' : 'no effect')
  console.error(`${place + 1} of ${lasting.length}: ${field}: ${outcome}`)
  return { field, ...ignored }
})
const claimed = claims.filter(({ claim }) => claim !== undefined)
const unnoticed = claims.filter(({ claim, hasEffect }) => claim === undefined && hasEffect).map(({ field }) => field)
const idle = claims.filter(({ hasEffect }) => !hasEffect).map(({ field }) => field)
const text = [
  `\`npm run fields -- --seed ${seed} --scenarios ${scenarios} --trials ${trials}\`: scenarios have ${fields.length - unused.length} of ${fields.length} modelled fields, ${lasting.length} of them in their objects and the others in edits that are taken back.`,
  ...(trials === 0
    ? []
    : [
        `When the components ignore one of these ${lasting.length}, a trial fails for ${claimed.length}, runs otherwise and passes for ${unnoticed.length}, and runs as before for ${idle.length}.`,
      ]),
  ...byKind('Fields that no scenario has', unused),
  ...byKind('Values that no scenario names', values),
  ...(trials === 0
    ? []
    : [
        ...byKind('Fields that the components may ignore unnoticed', unnoticed),
        ...byKind('Fields that had no effect in these trials', idle),
        ...['', '## Fields and their claims', '', '| field | fails when it is ignored |', '| --- | --- |'],
        ...claimed.map(({ field, claim }) => `| \`${field}\` | ${claim} |`),
      ]),
].join('\n')
console.log(text)
if (write) writeFileSync(PAGE, `${readFileSync(PAGE, 'utf8').split(BEGIN)[0]}${BEGIN}\n${text}\n`)
