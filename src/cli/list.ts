/** `seatrial list`: the ids and titles of everything that is registered. On a terminal, titles are wrapped between words. */
import { listed } from '../report/names.ts'
import { textTable } from '../report/text-table.ts'
import { openSession } from '../runner/session.ts'
import { PORTFOLIO, RETIRED_STRATEGIES, STRATEGIES } from '../trial/index.ts'
import { UserError } from '../trial/scenario/user-error.ts'
import { PORTFOLIO_STRATEGY } from './campaign/fuzz-plan.ts'
import type { Io } from './terminal/io.ts'

export interface ListFlags {
  readonly json?: boolean
  readonly properties?: readonly string[]
  readonly verbose?: boolean
}

const SECTIONS = ['properties', 'faults', 'defects', 'suites', 'strategies'] as const

export async function listCommand(io: Io, which: string | undefined, flags: ListFlags): Promise<number> {
  if (which !== undefined && !SECTIONS.some((section) => section === which)) {
    throw new UserError({ what: `there is no list of "${which}"`, mend: `choose one of ${SECTIONS.join(', ')}` })
  }
  const session = await openSession(io, { ...flags, workers: '1' })
  await session.close()
  const { registry } = session
  const rows: Readonly<Record<(typeof SECTIONS)[number], readonly (readonly string[])[]>> = {
    properties: [...registry.properties.values()].map(({ id, mode, claim, except }) => [
      id,
      mode,
      flags.verbose === true && except !== undefined ? `${claim}, except ${except}` : claim,
    ]),
    faults: [...registry.faults.values()].map(({ id, title }) => [id, title]),
    defects: [...registry.defects.values()].map(({ id, subsystem, title }) => [id, subsystem, title]),
    suites: [...registry.suites.values()].map(({ id, title }) => [id, title]),
    strategies: [
      [
        PORTFOLIO_STRATEGY,
        'ours',
        `${listed([...new Set(PORTFOLIO)])} in turn, and mostly random in broad suites; the default`,
      ],
      ...STRATEGIES.map(({ id, title, source }) => [id, source, title]),
      ...RETIRED_STRATEGIES.map((id) => [id, 'of earlier releases', `runs ${PORTFOLIO_STRATEGY}`]),
    ],
  }
  for (const section of SECTIONS) {
    if (which !== undefined && which !== section) continue
    if (flags.json === true) {
      for (const row of rows[section]) io.out(`${JSON.stringify({ type: section, id: row[0], title: row.at(-1) })}\n`)
      continue
    }
    // Titles of papers are long: a column of their own would leave no room for what a strategy does.
    const shown =
      section === 'strategies'
        ? rows[section].map(([id = '', source, title]) => [id, `${title} (${source})`])
        : rows[section]
    const header = [section.toUpperCase(), ...(shown[0]?.slice(1).map(() => '') ?? [])]
    io.out(`${textTable(header, shown, io.columns)}\n\n`)
  }
  return 0
}
