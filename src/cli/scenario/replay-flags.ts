/** The flags of `seatrial replay`, and the plan that they make. */
import { EXPORT_FORMATS, type ExportFormat, type ObjectName, parseObjectName } from '../../report/index.ts'
import { parseMoment } from '../../runner/parse-values.ts'
import { suggest, UserError } from '../../trial/index.ts'
import type { ScenarioFlags } from './open-scenario.ts'

export interface ReplayFlags extends ScenarioFlags {
  readonly trace?: boolean
  readonly at?: string
  /** The only object to print: `pod/web-1`. */
  readonly about?: string
  readonly twice?: boolean
  /** The format, and the file if it is not to go to standard output. */
  readonly export?: readonly string[]
  readonly contents?: boolean
  readonly svg?: string
  readonly html?: string
}

interface ExportWish {
  readonly format: ExportFormat
  /** Default: standard output. */
  readonly file?: string
}

export interface ReplayPlan {
  /** Names the scenario. */
  readonly what: string
  /** The only object to print. */
  readonly subject: ObjectName | undefined
  /** The moment of `--at`, with its text. */
  readonly stop: { readonly micros: number; readonly text: string } | undefined
  readonly wish: ExportWish | undefined
}

/** @throws UserError for flags that do not go together */
export function readPlan(named: string | undefined, given: ReplayFlags): { plan: ReplayPlan; flags: ReplayFlags } {
  // In "replay --test a.json" the word after the flag is the scenario.
  const taken = named === undefined && typeof given.test === 'string' ? given.test : undefined
  const flags = taken === undefined ? given : { ...given, test: true }
  const { what, wish } = readWish(named ?? taken, flags)
  const subject = readSubject(flags, wish)
  const stop = flags.at === undefined ? undefined : { micros: parseMoment(flags.at, '--at'), text: flags.at }
  if (flags.twice === true && stop !== undefined)
    throw new UserError({
      what: 'a run that is stopped on its way is not compared',
      where: '--twice',
      mend: 'leave out --at',
    })
  return { plan: { what, subject, stop, wish }, flags }
}

/** Reads `--about`. @throws UserError */
function readSubject({ about, trace }: ReplayFlags, wish: ExportWish | undefined): ObjectName | undefined {
  if (about === undefined) return undefined
  if (trace === true)
    throw new UserError({
      what: 'every event is more than what concerns one object',
      where: '--about',
      mend: 'leave out --trace',
    })
  if (wish !== undefined && wish.format !== 'jsonl')
    throw new UserError({
      what: `only JSON lines can be written for one object, not ${wish.format}`,
      where: '--about',
      mend: 'write --export jsonl, or leave out --about for the whole trace',
    })
  return parseObjectName(about, '--about')
}

/** Reads the words after `--export`. The flag takes them all, so the last one may be the scenario to replay. @throws UserError */
function readWish(
  named: string | undefined,
  flags: ReplayFlags,
): { readonly what: string; readonly wish: ExportWish | undefined } {
  const [format, ...words] = flags.export ?? []
  const what = named ?? words.pop()
  if (what === undefined)
    throw new UserError({
      what: 'there is nothing to replay',
      mend:
        flags.seed === undefined
          ? 'name a scenario file, a trial id (suite:seed:path) or an entry of the corpus'
          : `name the suite or the manifests of the seed: seatrial replay small --seed ${flags.seed}`,
    })
  if (flags.contents === true && format !== 'jsonl')
    throw new UserError({
      what: 'only a trace in JSON lines holds contents',
      where: '--contents',
      mend: 'add --export jsonl <file>',
    })
  if (format === undefined) return { what, wish: undefined }
  const known = EXPORT_FORMATS.find((name) => name === format)
  if (known === undefined)
    throw new UserError({
      what: `there is no format "${format}"`,
      where: '--export',
      mend: suggest(format, EXPORT_FORMATS),
    })
  if (words.length > 1)
    throw new UserError({
      what: `one file is written, not ${words.length}: ${words.join(', ')}`,
      where: '--export',
      mend: 'seatrial replay <what> --export <format> <file>',
    })
  if (flags.twice === true || flags.trace === true)
    throw new UserError({
      what: 'a trace is exported from one run',
      where: '--export',
      mend: 'leave out --twice and --trace',
    })
  return { what, wish: { format: known, ...(words[0] === undefined ? {} : { file: words[0] }) } }
}
