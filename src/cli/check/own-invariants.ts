/** The user's own invariants of a session, each with the place where it is written. */
import { relative } from 'node:path'
import { findingById } from '../../check/findings/index.ts'
import type { Invariant } from '../../check/invariants/tally.ts'
import type { SourcePlace } from '../../check/outcome.ts'
import { readText } from '../../runner/disk/files.ts'
import { propertiesFlags } from '../../runner/own-modules.ts'
import type { Session } from '../../runner/session.ts'
import { type CorpusEntry, UserError } from '../../trial/index.ts'

export interface OwnInvariant extends Invariant {
  readonly place: Omit<SourcePlace, 'object'>
}

/** @throws UserError for an id that a built-in finding has, since acceptances and reports could not tell them apart */
export function ownInvariantsOf(
  { io, registry, own, propertiesFiles }: Pick<Session, 'io' | 'registry' | 'own' | 'propertiesFiles'>,
  builtIn: (id: string) => unknown = findingById,
): OwnInvariant[] {
  const modules = propertiesFiles.map((path) => ({
    file: relative(io.folder, path).replaceAll('\\', '/'),
    lines: readText(path).split('\n'),
  }))
  return own.map((id) => {
    const { claim, mode } = registry.properties.get(id)!
    const places = modules.map(({ file, lines }) => {
      const line = lines.findIndex((text) => text.replaceAll(/["`]/g, "'").includes(`'${id}'`)) + 1
      return { file, line, column: 1 }
    })
    // A module may compute the id, or import the invariant.
    const place = places.find(({ line }) => line > 0) ?? { ...places[0]!, line: 1 }
    if (builtIn(id) === undefined) return { id, claim, mode, place }
    throw new UserError({
      what: `"${id}" is the id of a built-in finding`,
      where: `${place.file}:${place.line}`,
      mend: 'give the invariant another id',
    })
  })
}

/** The line for a kept violation whose invariant was not loaded. */
export function unloadedText(id: string, { about, file }: CorpusEntry): string {
  return `the kept violation of ${id}: add${propertiesFlags(about)}, or delete ${file}`
}
