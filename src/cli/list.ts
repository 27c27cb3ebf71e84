/**
 * `seatrial list`: the ids and titles of everything that can be named. On a terminal, titles are wrapped between words.
 */
import { listed } from '../report/names.ts'
import { textTable } from '../report/text-table.ts'
import { openSession } from '../runner/session.ts'
import { chooseProperties, familyOf, PORTFOLIO, RETIRED_STRATEGIES, type Registry, STRATEGIES } from '../trial/index.ts'
import { fitsPattern } from '../trial/scenario/choose-properties.ts'
import { FAMILIES } from '../trial/scenario/registry.ts'
import { nearest, UserError } from '../trial/scenario/user-error.ts'
import { FACT_GROUPS, READABLE_KINDS } from '../trial/temporal/index.ts'
import { PORTFOLIO_STRATEGY } from './campaign/fuzz-plan.ts'
import type { Io } from './terminal/io.ts'

export interface ListFlags {
  readonly json?: boolean
  readonly properties?: readonly string[]
  readonly verbose?: boolean
}

interface Entry {
  readonly id: string
  readonly title: string
  /** The heading under which it is printed, and which selects it. */
  readonly group?: string
  /** The columns after the id. Default: the title. */
  readonly columns?: readonly string[]
  /** A second line under the title. */
  readonly below?: string
  /** Further fields of its JSON line. */
  readonly json?: object
}

const SECTIONS: Readonly<Record<string, (registry: Registry, isVerbose: boolean) => Entry[]>> = {
  properties: (registry, isVerbose) =>
    [...registry.properties.values()].map(({ id, mode, claim, except }) => {
      const title = isVerbose && except !== undefined ? `${claim}, except ${except}` : claim
      const family = familyOf(registry, id)
      return { id, title, group: family, columns: [mode, title], json: { family, mode } }
    }),
  faults: ({ faults }, isVerbose) =>
    [...faults.values()].map(({ id, title, parameters }) => {
      const texts = Object.entries(parameters).map(([name, meaning]) => `${name}: ${meaning}`)
      return { id, title, below: isVerbose ? texts.join('; ') : '', json: { parameters } }
    }),
  defects: ({ defects }) =>
    [...defects.values()].map(({ id, subsystem, title }) => ({ id, title, columns: [subsystem, title] })),
  suites: ({ suites }) => [...suites.values()].map(({ id, title }) => ({ id, title })),
  strategies: () =>
    [
      {
        id: PORTFOLIO_STRATEGY,
        source: 'ours',
        title: `${listed([...new Set(PORTFOLIO)])} in turn, and mostly random in broad suites; the default`,
      },
      ...STRATEGIES,
      ...RETIRED_STRATEGIES.map((id) => ({ id, source: 'of earlier releases', title: `runs ${PORTFOLIO_STRATEGY}` })),
      // Titles of papers are long: a column of their own would leave no room for what a strategy does.
    ].map(({ id, source, title }) => ({ id, title, columns: [`${title} (${source})`] })),
  facts: () =>
    Object.entries(FACT_GROUPS).flatMap(([group, facts]) =>
      Object.entries(facts).map(([id, [title, ...fields]]) => {
        return { id, title, group, below: `{ ${fields.join(', ')} }`, json: { group, fields } }
      }),
    ),
  kinds: () =>
    READABLE_KINDS.map(({ resource: id, kind, apiVersion }) => ({
      id,
      title: kind,
      columns: [apiVersion, kind],
      json: { apiVersion },
    })).toSorted((a, b) => (a.id < b.id ? -1 : 1)),
}

/** Lists for the authors of formulas, which are printed only by name. */
const FOR_FORMULAS: readonly string[] = ['facts', 'kinds']
const CUSTOM_KINDS = 'A custom resource has the name of its CustomResourceDefinition, such as widgets.example.com.'

export async function listCommand(
  io: Io,
  which: string | undefined,
  words: readonly string[],
  flags: ListFlags,
): Promise<number> {
  const names = Object.keys(SECTIONS)
  if (which !== undefined && !names.includes(which))
    throw new UserError({ what: `there is no list of "${which}"`, mend: `choose one of ${names.join(', ')}` })
  const session = await openSession(io, { ...flags, workers: '1' })
  await session.close()
  const { registry } = session
  for (const [section, entriesOf] of Object.entries(SECTIONS)) {
    if (which === undefined ? FOR_FORMULAS.includes(section) : which !== section) continue
    const entries = selected(entriesOf(registry, flags.verbose === true), words, section, registry)
    if (flags.json === true)
      for (const { id, title, json } of entries) io.out(`${JSON.stringify({ type: section, id, title, ...json })}\n`)
    else printSection(io, section, entries)
  }
  if (flags.json !== true && which === 'kinds') io.out(`${CUSTOM_KINDS}\n`)
  if (flags.json !== true && which === undefined)
    io.out('"seatrial list facts" and "seatrial list kinds" show what a formula can read.\n')
  return 0
}

/**
 * A word is an id, a group, a pattern, or else a part of ids or titles. @throws UserError for a word that selects
 * nothing
 */
function selected(entries: Entry[], words: readonly string[], section: string, registry: Registry): Entry[] {
  const chosen = words
    .flatMap((word) => word.split(','))
    .filter((word) => word !== '')
    .flatMap((word) => {
      const exact = entries.filter(({ id, group }) => group === word || fitsPattern(id, word))
      const found = exact.length > 0 || word === 'own' ? exact : entries.filter(({ id }) => id.includes(word))
      if (found.length > 0) return found
      const described = entries.filter(({ title }) => title.toLowerCase().includes(word.toLowerCase()))
      if (described.length > 0 && word !== 'own') return described
      // It throws the error that the flags which choose properties give.
      if (section === 'properties') chooseProperties(registry, [word], 'list properties')
      const near = nearest(word, new Set(entries.flatMap(({ id, group }) => [id, group ?? id])))
      throw new UserError({
        what: `none of the ${section} matches "${word}"`,
        mend: near.length > 0 ? `did you mean "${near.join('" or "')}"?` : `"seatrial list ${section}" shows all`,
      })
    })
  return chosen.length === 0 ? entries : entries.filter((entry) => chosen.includes(entry))
}

function printSection(io: Io, section: string, entries: readonly Entry[]): void {
  const groups = section === 'properties' ? FAMILIES : new Set(entries.map(({ group }) => group))
  for (const group of groups) {
    const rows = entries
      .filter((entry) => entry.group === group)
      .flatMap(({ id, title, columns = [title], below }) => [[id, ...columns], ...(below ? [['', below]] : [])])
    const heading = `${section.toUpperCase()}${group === undefined ? '' : `: ${group}`}`
    const [first] = rows
    if (first !== undefined) io.out(`${textTable([heading, ...first.slice(1).map(() => '')], rows, io.columns)}\n\n`)
  }
}
