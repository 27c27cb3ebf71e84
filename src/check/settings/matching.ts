/** Names with `*`, which stands for any run of characters, as in the keys of `seatrial.yaml`. */
import { fitsPattern } from '../../trial/index.ts'

/**
 * Matches part by part: `shop/*` is all of the namespace shop. If the pattern has fewer parts than the path, the others may be
 * anything.
 */
export function pathMatches(pattern: string, path: readonly string[]): boolean {
  const parts = pattern.split('/')
  return parts.length <= path.length && parts.every((part, index) => fitsPattern(path[index] ?? '', part))
}
