/**
 * The user's modules as stored files name them. Version 1 of scenarios and journals has a field for one module, so
 * further ones stand in a second field.
 */
import { relative } from 'node:path'
import type { About } from '../trial/index.ts'
import type { Session } from './session.ts'

export type OwnModules = Pick<About, 'propertiesFile' | 'morePropertiesFiles'>

/** The modules of a session, by their paths from the current folder. */
export function ownModuleOf({ io, propertiesFiles }: Pick<Session, 'io' | 'propertiesFiles'>): OwnModules {
  const [first, ...more] = propertiesFiles.map((file) => relative(io.folder, file).replaceAll('\\', '/'))
  if (first === undefined) return {}
  return more.length === 0 ? { propertiesFile: first } : { propertiesFile: first, morePropertiesFiles: more }
}

export function modulesIn({ propertiesFile, morePropertiesFiles = [] }: OwnModules = {}): readonly string[] {
  return propertiesFile === undefined ? [] : [propertiesFile, ...morePropertiesFiles]
}

/** The flags that load the modules, each with a space before it. */
export function propertiesFlags(modules: OwnModules | undefined): string {
  return modulesIn(modules)
    .map((file) => ` --properties ${file}`)
    .join('')
}
