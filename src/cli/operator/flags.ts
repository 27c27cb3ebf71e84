/** The flags of `seatrial operator`. */
import { availableParallelism } from 'node:os'
import { parseBudget, parseCount, parseSeed } from '../../runner/parse-values.ts'
import type { OutputFlags } from '../campaign/outputs.ts'

export interface OperatorFlags extends OutputFlags {
  readonly budget?: string
  /** The start of a finding's hash. */
  readonly again?: string
  readonly all?: boolean
  readonly seed?: string
  readonly json?: boolean
  readonly workers?: string
  readonly watchdog?: string
  readonly dir?: string
  readonly properties?: readonly string[]
}

export interface OperatorOptions {
  readonly budgetMillis: number
  readonly seed: number
  readonly workers: number
  readonly watchdogMillis: number
}

const BUDGET = '5m'
const WATCHDOG = '2m'
const WORKERS_MAXIMUM = 64
/** Each worker has the operator's whole memory. */
const WORKERS_USUAL = 4

/** @throws UserError */
export function optionsOf({ budget = BUDGET, seed, workers, watchdog = WATCHDOG }: OperatorFlags): OperatorOptions {
  return {
    budgetMillis: parseBudget(budget, '--budget') / 1_000,
    seed: seed === undefined ? 1 : parseSeed(seed),
    workers:
      workers === undefined
        ? Math.min(availableParallelism(), WORKERS_USUAL)
        : parseCount(workers, '--workers', WORKERS_MAXIMUM),
    watchdogMillis: parseBudget(watchdog, '--watchdog') / 1_000,
  }
}
