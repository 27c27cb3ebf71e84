/**
 * The coverage of a campaign in a few lines: the curve of new states, what further trials would add, and which components were
 * struck in which phase.
 */
import type { CoverageSummary, Estimate, LedgerRow } from '../trial/index.ts'
import { counted } from './names.ts'
import { textTable } from './text-table.ts'

const BARS = '▁▂▃▄▅▆▇█'
const CURVE_WIDTH = 32
/** No fault struck here, or those that did had no effect. */
const HOLE = '.'

/** The curve and the estimates. `all`: the number of trials in the campaign, including those that were not drawn at random. */
export function printDiscovery(coverage: CoverageSummary, all = coverage.trials): string {
  const { trials, features, chanceOfNews, newFeaturesExpected, featuresThereAre, ways } = coverage
  const drawn = all > trials ? `, ${trials} of them drawn by chance` : ''
  const lines = [
    `states: ${features} distinct ones in ${counted(all, 'trial')}${drawn}  ${sparkline(coverage)}`.trimEnd(),
  ]
  if (trials > 0) {
    lines.push(
      `the next trial shows a new one with a chance of ${inWords(chanceOfNews)}, ${round(newFeaturesExpected)} on average`,
      `there are at least ${Math.round(featuresThereAre.value)} (${Math.round(featuresThereAre.low)} to ${Math.round(featuresThereAre.high)}) that these suites can show`,
      `transitions: ${ways.features} distinct state changes, event orders and fault targets; the next trial shows a new one with a chance of ${inWords(ways.chanceOfNews)}`,
    )
  }
  return lines.join('\n')
}

/** For each kind of fault how often it was injected, how often it had an effect, and in which phases of the cluster. */
export function printFaults(faults: readonly LedgerRow[], coverage: CoverageSummary | undefined): string {
  const header = ['FAULT', 'INJECTED', 'EFFECT', '']
  const rows = faults.map(({ kind, injected, bit }) => [
    kind,
    `${injected}`,
    `${bit}`,
    injected === 0 ? '' : percent(bit / injected),
  ])
  if (coverage === undefined || coverage.matrix.length === 0) return textTable(header, rows)
  const { phases, faultsByPhase } = coverage
  const effects = rows.map(([kind = '']) =>
    phases.map((phase) => faultsByPhase.find((cell) => cell.kind === kind && cell.phase === phase)?.bit ?? 0),
  )
  return [
    textTable(
      [...header, ...phases.map((phase) => phase.toUpperCase())],
      rows.map((row, index) => [...row, ...(effects[index] ?? []).map((count) => (count === 0 ? HOLE : `${count}`))]),
    ),
    holesInWords(coverage),
  ].join('\n')
}

/** A row for each kind of fault and component, a column for each phase: how many of the injections had an effect. */
export function printMatrix({ matrix, phases }: CoverageSummary): string {
  const rows = new Map<string, { kind: string; component: string; cells: string[] }>()
  for (const { kind, component, phase, injected, bit } of matrix) {
    const key = `${kind}\n${component}`
    const row = rows.get(key) ?? { kind, component, cells: phases.map(() => HOLE) }
    row.cells[phases.indexOf(phase)] = bit === injected ? `${bit}` : `${bit} of ${injected}`
    rows.set(key, row)
  }
  return textTable(
    ['FAULT', 'STRUCK', ...phases.map((phase) => phase.toUpperCase())],
    [...rows.values()].map(({ kind, component, cells }) => [kind, component, ...cells]),
  )
}

function holesInWords({ matrix, holes, phases }: CoverageSummary): string {
  const pairs = new Set(matrix.map(({ kind, component }) => `${kind}\n${component}`)).size
  const open = holes.reduce((sum, hole) => sum + hole.phases.length, 0)
  return `effects by phase of the cluster; ${open} of ${pairs * phases.length} combinations of fault, component and phase had no effect (--coverage shows them)`
}

/** One bar for each part of the campaign, first to last. The height is the number of states seen by then. */
function sparkline({ curve, features }: CoverageSummary): string {
  if (curve.length < 2 || features === 0) return ''
  const last = curve.at(-1)?.trials ?? 1
  const width = Math.min(CURVE_WIDTH, curve.length)
  return Array.from({ length: width }, (_, place) => {
    const upTo = (last * (place + 1)) / width
    const point = curve.findLast(({ trials }) => trials <= upTo) ?? curve[0]
    const height = Math.ceil(((point?.features ?? 0) * BARS.length) / features)
    return BARS[Math.max(0, height - 1)]
  }).join('')
}

function inWords({ value, low, high }: Estimate): string {
  return `${percent(value)} (${percent(low)} to ${percent(high)})`
}

/** "71 %", "0.4 %". */
export function percent(share: number): string {
  const hundredths = 100 * share
  return `${hundredths > 0 && hundredths < 1 ? round(hundredths) : Math.round(hundredths)} %`
}

function round(value: number): string {
  return `${value >= 10 ? Math.round(value) : Number(value.toFixed(value >= 1 ? 1 : 2))}`
}
