/** Paths as kept scenarios have them. */
import { relative, resolve } from 'node:path'
import { STANDARD_INPUT } from './gather.ts'

/** The paths from `folder`, with forward slashes, so that `k8s/` equals `./k8s`. None if one is standard input. */
export function storedPaths(folder: string, paths: readonly string[]): string[] {
  if (paths.includes(STANDARD_INPUT)) return []
  return paths.map((path) => relative(folder, resolve(folder, path)).replaceAll('\\', '/') || '.')
}
