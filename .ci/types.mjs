/**
 * Writes the declarations of the package: those that `tsc` emits and that an entry of `exports` reaches.
 *
 * Usage: node .ci/types.mjs [folder], by default dist
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

process.chdir(join(dirname(fileURLToPath(import.meta.url)), '..'))

const COMMENT = /^\s*\/?\*.*?(?:\*\/|$)/gm
/** Matches `from './a.ts'`, `import './a.ts'`, `import("./a.ts")` and `declare module './a.ts'`. */
const SPECIFIER = /\b(?:from|import|module)\s*\(?["'](\.[^"']*)\.[jt]s["']/g

const folder = process.argv[2] ?? 'dist'
const { exports } = JSON.parse(readFileSync('package.json', 'utf8'))
const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc')

const all = mkdtempSync(join(tmpdir(), 'seatrial-types-'))
try {
  execFileSync(process.execPath, [tsc, '-p', 'tsconfig.build.json', '--outDir', all], { stdio: 'inherit' })
  const reached = new Set(Object.values(exports).flatMap(({ types }) => types?.replace('./dist/', '') ?? []))
  for (const file of reached) {
    const code = readFileSync(join(all, file), 'utf8').replaceAll(COMMENT, '')
    for (const [, path] of code.matchAll(SPECIFIER)) reached.add(join(dirname(file), `${path}.d.ts`))
    cpSync(join(all, file), join(folder, file))
  }
} finally {
  rmSync(all, { recursive: true, force: true })
}
