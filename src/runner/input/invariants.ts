/** Finds the modules with the user's own invariants: those of `--properties`, and those that `seatrial.yaml` names. */
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { UserError } from '../../trial/index.ts'
import { readSettingsFile } from './settings.ts'

export interface InvariantFlags {
  readonly properties?: readonly string[] | undefined
}

/**
 * Returns absolute paths, each once. Flags add to the file and do not replace it, so that no invariant is dropped.
 * @param manifests - the paths beside which `seatrial.yaml` is looked for; undefined: it is not read
 * @throws UserError
 */
export function invariantFiles(
  folder: string,
  manifests: readonly string[] | undefined,
  { properties = [] }: InvariantFlags,
): string[] {
  const named = manifests === undefined ? [] : namedInSettings(folder, manifests)
  return [...new Set([...properties.map((file) => moduleAt(resolve(folder, file))), ...named])]
}

function namedInSettings(folder: string, manifests: readonly string[]): string[] {
  const { settings, file } = readSettingsFile(folder, manifests)
  return (settings.invariants ?? []).map((name, index) => {
    const path = resolve(dirname(file), name)
    if (existsSync(path)) return path
    throw new UserError({
      what: `there is no file "${name}"`,
      where: settings.places?.[`invariants/${index}`] ?? file,
      mend: 'write the path from the folder of this file; "seatrial new invariant <name>" makes one',
    })
  })
}

/** As in an import of TypeScript, the ending need not be the file's own: `two-zones.js` finds `two-zones.ts`, and the reverse. */
function moduleAt(path: string): string {
  const siblings = ['.ts', '.js'].map((ending) => path.replace(/\.(?:m?js|ts)$/, ending))
  return [path, ...siblings].find((one) => existsSync(one)) ?? path
}
