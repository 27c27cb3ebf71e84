/** Loads a user's modules, which add faults, defects, properties and suites to the built-in ones. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { register } from 'node:module'
import { relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WORKLOAD_CLAIMS } from '../check/fuzz/claims/index.ts'
import { standardRegistry } from '../standard-registry.ts'
import { familyOf } from '../trial/scenario/choose-properties.ts'
import type { Registry } from '../trial/scenario/registry.ts'
import { UserError } from '../trial/scenario/user-error.ts'
import { boundAdded, knownOf } from './bounded.ts'
import { type OwnModule, registerModule } from './register-module.ts'

/**
 * Returns the registry of a command: the built-in one with the additions of the modules. The claims about workloads are among
 * its properties, so that commands list and choose them.
 * @throws UserError
 */
export async function loadRegistry(files: readonly string[] = []): Promise<Registry> {
  const registry = standardRegistry()
  for (const claim of WORKLOAD_CLAIMS) registry.property(claim).families.set(claim.id, 'workloads')
  const known = knownOf(registry)
  for (const file of files) {
    assertModule(file)
    const path = resolve(file)
    const near = relative(process.cwd(), path)
    const shown = near.startsWith('..') ? file : near
    const module = await importModule(path, shown)
    try {
      registerModule(registry, module)
    } catch (error) {
      throw mistakeIn(path, shown, 'registering failed', error)
    }
  }
  boundAdded(registry, known)
  return registry
}

/** The ids of the properties that are not built in, in the order of registration. */
export function ownPropertiesOf(registry: Registry): string[] {
  return [...registry.properties.keys()].filter((id) => familyOf(registry, id) === 'own')
}

/** @throws UserError if there is no such file */
export function assertModule(file: string): void {
  if (existsSync(resolve(file))) return
  throw new UserError({
    what: 'there is no such file',
    where: `--properties ${file}`,
    mend: '"seatrial new invariant <name>" makes one',
  })
}

async function importModule(path: string, shown: string): Promise<OwnModule> {
  // Seatrial runs from its sources only where TypeScript is loaded already.
  if (!import.meta.url.endsWith('.ts') && /\.[cm]?ts$/.test(path)) await loadTypeScript()
  try {
    return await import(pathToFileURL(path).href)
  } catch (error) {
    throw mistakeIn(path, shown, 'the module cannot be loaded', error)
  }
}

let loadsTypeScript = false

async function loadTypeScript(): Promise<void> {
  if (loadsTypeScript) return
  loadsTypeScript = true
  // A user who has tsx may rely on its ways to find files: imports without an ending, paths of tsconfig.json.
  const tsx = await import('tsx/esm/api').catch(() => undefined)
  tsx?.register()
  register('./typescript-hooks.js', import.meta.url)
}

/** Turns an error of the user's module into a UserError with the line where it was thrown. */
function mistakeIn(path: string, shown: string, doing: string, error: unknown): UserError {
  const isUsers = error instanceof UserError
  const said = isUsers
    ? `${error.where === undefined ? '' : `${error.where}: `}${error.what}`
    : String((error as Error | undefined)?.message ?? error)
  const line = lineOf(path, error)
  return new UserError({
    what: `${doing}: ${said}`,
    where: line === undefined ? shown : `${shown}:${line}`,
    mend: (isUsers ? error.mend : undefined) ?? 'correct the module',
  })
}

/** The line (and column) of the user's module in a stack trace. For a syntax error, the line that `node --check` reports. */
function lineOf(path: string, error: unknown): string | undefined {
  const stack = (error as { readonly stack?: string } | undefined)?.stack ?? ''
  for (const name of [pathToFileURL(path).href, path]) {
    const [, rest] = stack.split(`${name}`)
    const found = /^(?:\?[^:\s]*)?:(\d+(?::\d+)?)/.exec(rest ?? '')
    if (found !== null) return found[1]
  }
  if (!(error instanceof SyntaxError) || /\.[cm]?ts$/.test(path)) return undefined
  const { stderr } = spawnSync(process.execPath, ['--check', path], { encoding: 'utf8' })
  return /^[^\n]*:(\d+)\n/.exec(stderr)?.[1]
}
