/**
 * Node's module hooks that load a user's TypeScript files as ES modules, on every Node release and whatever `type` the
 * user's package.json has. Node runs this file in a thread of its own.
 */
import { readFile } from 'node:fs/promises'
import type { LoadHook } from 'node:module'
import { fileURLToPath } from 'node:url'
import { transform } from 'sucrase'

export const load: LoadHook = async (url, context, next) => {
  if (!/^file:[^?]*\.m?ts(\?|$)/.test(url)) return next(url, context)
  const filePath = fileURLToPath(url)
  // Lines stay where they are, so errors and formulas name the right ones.
  const { code } = transform(await readFile(filePath, 'utf8'), {
    transforms: ['typescript'],
    disableESTransforms: true,
    filePath,
  })
  return { format: 'module', source: code, shortCircuit: true }
}
