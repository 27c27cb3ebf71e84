/** Finds the example files of the demo, in a checkout and in an installed package. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { UserError } from '../../trial/index.ts'

export const MANIFEST = 'fixtures/manifests/web-without-prestop.yaml'

/** The folder of this package: the nearest above that has the manifests. */
export function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url))
  while (!existsSync(join(folder, MANIFEST))) {
    const parent = dirname(folder)
    if (parent === folder)
      throw new UserError({ what: 'it is missing from the package', where: MANIFEST, mend: 'install seatrial again' })
    folder = parent
  }
  return folder
}
