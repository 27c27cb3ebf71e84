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

/** The code of a template in that language. */
export async function inLanguage(ending: Ending, code: string): Promise<string> {
  if (ending === '.ts') return code
  const { transform } = await import('sucrase')
  return transform(code.replace(' type Pod,', ''), { transforms: ['typescript'], disableESTransforms: true }).code
}
