/** Builds the command line once for a run of tests, if one of them starts it. Vitest calls this (vitest.config.ts). */
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { TestProject } from 'vitest/node'
import { BUILT, buildCommandLine } from './testing.ts'

const HERE = dirname(fileURLToPath(import.meta.url))

/** A test starts the command line through the helpers in this folder: `testing.ts`, and others that build on it. */
export function startsCommandLine(path: string): boolean {
  const helpers = [...readFileSync(path, 'utf8').matchAll(/ from '(\.[^']*\/testing[^/']*\.ts)'/g)]
  return helpers.some(([, helper]) => dirname(resolve(dirname(path), helper!)) === HERE)
}

export default function setup({ vitest }: TestProject): (() => void) | undefined {
  // In watch mode this runs once, and later runs may have other files.
  if (!vitest.config.watch && !vitest.state.getPaths().some(startsCommandLine)) return undefined
  const { file, remove } = buildCommandLine()
  process.env[BUILT] = file
  return remove
}
