/** Turns places in the user's files into places in the repository, for SARIF and annotations. */
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { SourcePlace } from '../check/outcome.ts'
import { lenientText } from '../check/reading/decode.ts'
import { KUSTOMIZATION } from '../check/reading/kustomization.ts'
import { type FileText, filePlace } from '../check/report/index.ts'
import type { FilePlace } from '../report/sarif.ts'
import { readBytes } from '../runner/disk/files.ts'
import { pathFromRoot, repositoryRoot } from '../runner/disk/repository.ts'

/** Finds places of manifests in the repository. Each file is read once. */
export function locator(folder: string): (place: Pick<SourcePlace, 'file' | 'line' | 'column'>) => FilePlace {
  const root = repositoryRoot(folder)
  const files = new Map<string, SeenFile>()
  return ({ file, line, column }) => {
    let seen = files.get(file)
    if (seen === undefined) {
      seen = look(root, folder, file)
      files.set(file, seen)
    }
    return filePlace(seen.path, seen.isFolder ? { line: 1, column: 1 } : { line, column }, seen.text)
  }
}

interface SeenFile {
  readonly path: string
  /** Undefined if there is no such file: manifests may come from standard input. */
  readonly text: FileText | undefined
  /** An overlay: lines are those of the rendered text, which is in no file. */
  readonly isFolder: boolean
}

function look(root: string, folder: string, file: string): SeenFile {
  const kustomization = filesOf(resolve(folder, file)).find((name) => KUSTOMIZATION.test(name))
  const path = kustomization === undefined ? file : join(file, kustomization)
  try {
    const bytes = readBytes(resolve(folder, path))
    const text = { text: lenientText(bytes), asUtf8: new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes) }
    return { path: pathFromRoot(root, folder, path), text, isFolder: kustomization !== undefined }
  } catch {
    return { path: file.replaceAll('\\', '/'), text: undefined, isFolder: false }
  }
}

function filesOf(path: string): readonly string[] {
  try {
    return readdirSync(path)
  } catch {
    return []
  }
}
