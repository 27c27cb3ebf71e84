/**
 * No flag is taken and then ignored. Each flag that commander knows for a form of a command must either be refused, by
 * itself or for a senseless value, or show its effect in a run of `testing-flags.ts`. An effect counts only if another
 * run of the same form lacks both the flag and the effect.
 */
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command, type Option } from 'commander'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { COMMAND_GROUPS } from '../commands/index.ts'
import { builtBefore, runMain } from './testing.ts'
import { FILES, FORMS, type Form, type Run, type Seen } from './testing-flags.ts'
import { type Project, projectWith } from './testing-project.ts'

vi.setConfig({ testTimeout: 600_000 })

const SENSELESS = '?senseless?'

function commands(): ReadonlyMap<string, readonly Option[]> {
  const program = new Command()
  for (const add of COMMAND_GROUPS.flatMap(([, adds]) => adds)) add(program, () => async () => {})
  const leaves = program.commands.flatMap((outer): [string, readonly Option[]][] =>
    outer.commands.length === 0
      ? [[outer.name(), outer.options]]
      : outer.commands.map((inner) => [`${outer.name()} ${inner.name()}`, inner.options]),
  )
  return new Map(leaves)
}

const COMMANDS = commands()
const commandOf = ({ words }: Form) => [...COMMANDS.keys()].find((name) => `${words} `.startsWith(`${name} `)) ?? ''
const flagsShownBy = ({ runs = [] }: Form) =>
  runs.flatMap(({ flags }) => Object.keys(flags).map((words) => words.split(' ')[0]))

const built = builtBefore(beforeAll)
let project: Project
beforeAll(() => {
  project = projectWith(built.file, FILES)
  cpSync('fixtures/operators/websites', join(project.path, 'websites'), { recursive: true })
})
afterAll(() => project.remove())

function onInterrupt(interrupt: () => void): () => void {
  // The delay lets the command hear of a program that it could not start.
  const timer = setTimeout(interrupt, 100)
  return () => clearTimeout(timer)
}

async function seen(
  { words, rest = [], isInterrupted }: Form,
  flags: readonly string[],
  environment = {},
): Promise<Seen> {
  const argv = [...[words, ...flags].flatMap((text) => text.split(' ')), ...rest]
  const ran = await runMain(argv, project.path, {
    ...(isInterrupted ? { onInterrupt } : {}),
    environment: {
      ...process.env,
      GITHUB_ACTIONS: '',
      GITHUB_STEP_SUMMARY: '',
      SEATRIAL_REPEAT_HERE: '1',
      ...environment,
    },
  })
  return { ...ran, text: `${ran.out}${ran.err}`, folder: project.path }
}

/** The flags of the runs whose effect is missing, or shows in every run. */
async function withoutEffect(form: Form, runs: readonly Run[]): Promise<string[]> {
  const effects = runs.flatMap(({ flags }) => Object.entries(flags))
  const lacking = new Set<string>()
  const missing: string[] = []
  for (const { flags, also = [], environment } of runs) {
    const one = await seen(form, [...Object.keys(flags), ...also], environment)
    for (const [words, shows] of effects) {
      if (!(words in flags)) {
        if (!shows(one)) lacking.add(words)
      } else if (!shows(one)) missing.push(`${words} has no effect in: ${one.text.slice(0, 2_000)}`)
    }
  }
  return [...missing, ...effects.flatMap(([words]) => (lacking.has(words) ? [] : `${words} shows in every run`))]
}

test('every command has a form', () => {
  // `voyage` is another name for `demo`.
  expect(new Set([...FORMS.map(commandOf), 'voyage'])).toEqual(new Set(COMMANDS.keys()))
})

for (const form of FORMS)
  test.skipIf(form.isSkipped)(`${form.words}: every flag has an effect, or is refused`, async () => {
    const { runs = [], testedIn = {}, except = [], isPartial, prepare } = form
    await prepare?.(project)
    const ignored = await withoutEffect(form, runs)
    const ofOthers = FORMS.filter((other) => commandOf(other) === commandOf(form)).flatMap(flagsShownBy)
    const shown = [...flagsShownBy(form), ...except.filter((flag) => ofOthers.includes(flag))]
    for (const { long: flag = '', required, optional } of (isPartial ? [] : COMMANDS.get(commandOf(form))) ?? []) {
      if (shown.includes(flag)) continue
      const file = testedIn[flag]
      if (file !== undefined) {
        if (!readFileSync(file, 'utf8').includes(flag)) ignored.push(`${flag} is not in ${file}`)
        continue
      }
      const { status, err } = await seen(form, [required || optional ? `${flag} ${SENSELESS}` : flag])
      const [, refusal = ''] = /^seatrial: (.*)/m.exec(err) ?? []
      if (status !== 2 || !(refusal.includes(flag) || refusal.includes(SENSELESS)))
        ignored.push(`${flag} is not refused, and no run shows its effect: status ${status} ${refusal}`)
    }
    expect(ignored).toEqual([])
  })
