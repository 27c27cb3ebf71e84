/** Prints a line for each chosen or own property of a campaign. */
import type { PropertyRow } from '../trial/index.ts'
import { counted } from './names.ts'
import { textTable } from './text-table.ts'

export function printPropertyRows(rows: readonly PropertyRow[]): string {
  return textTable(
    ['PROPERTY', 'RESULT'],
    rows.map((row) => [row.property, resultOf(row)]),
  )
}

function resultOf({ checked, held, reached, failed, accepted }: PropertyRow): string {
  if (checked === 0) return 'NOT JUDGED: no trial checked it'
  const trials = counted(checked, 'trial')
  if (reached === 0 && accepted === 0) return `NOT JUDGED: never reached in ${trials}`
  const excused = accepted === 0 ? '' : `, violated and accepted in ${accepted}`
  const verdict = failed === 0 ? `held in ${held} of ${trials}` : `FAILED in ${failed} of ${trials}, held in ${held}`
  return `${verdict}${excused}, reached in ${reached}`
}
