/** The language in which a project gets its new invariant. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readText } from '../../runner/disk/files.ts'

export type Ending = '.js' | '.ts'

/** JavaScript in a package of ES modules without a `tsconfig.json`. Elsewhere TypeScript, which loads without any setup. */
export function endingIn(folder: string): Ending {
  if (existsSync(join(folder, 'tsconfig.json'))) return '.ts'
  const file = join(folder, 'package.json')
  if (existsSync(file)) return /"type"\s*:\s*"module"/.test(readText(file)) ? '.js' : '.ts'
  return dirname(folder) === folder ? '.ts' : endingIn(dirname(folder))
}

/** The annotations that templates have. A test compiles each template without them. */
const TYPES =
  / type Pod,|(?<=new Map)<[^>]+>|\??: (?:Iterable<Pod>|Pod(?:\[\])?|string|Record<string, string>)(?=[,)]| [={])/g

/** The code of a template in that language. */
export function inLanguage(ending: Ending, code: string): string {
  return ending === '.ts' ? code : code.replaceAll(TYPES, '')
}
