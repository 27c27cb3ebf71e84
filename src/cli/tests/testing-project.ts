/** For tests of commands: a user's project in a temporary folder, with the built package installed. */
import { copyFileSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { temporaryFolder } from '../../runner/testing.ts'
import { type Ran, startProcess } from './testing.ts'

export interface Project {
  readonly path: string
  seatrial(...words: readonly string[]): Promise<Ran>
  remove(): void
}

/** @param built - the file that starts the built command line */
export function projectWith(built: string, files: Readonly<Record<string, string>>): Project {
  const { path, remove } = temporaryFolder({ 'package.json': '{ "type": "module" }', ...files })
  const modules = join(path, 'node_modules')
  mkdirSync(join(modules, 'seatrial'), { recursive: true })
  for (const name of readdirSync('node_modules').filter((name) => !name.startsWith('.')))
    symlinkSync(resolve('node_modules', name), join(modules, name))
  copyFileSync('package.json', join(modules, 'seatrial/package.json'))
  symlinkSync(dirname(dirname(dirname(built))), join(modules, 'seatrial/dist'))
  return { path, remove, seatrial: (...words) => startProcess(built, words, path) }
}

/** The text of a module with one invariant. `formula` may use all that `seatrial` exports as `s`. */
export function invariantModule(id: string, formula: string): string {
  return [
    "import * as s from 'seatrial'",
    `export const invariant = s.property({ id: '${id}', claim: 'the claim of ${id}', formula: ${formula} })`,
  ].join('\n')
}
