/**
 * Since 1.25 Go refuses overlays for files beneath GOMODCACHE. It compares paths as text, so a symbolic link gives such
 * files a second path for which overlays are allowed.
 */
import { createHash } from 'node:crypto'
import { mkdirSync, symlinkSync } from 'node:fs'
import { join, sep } from 'node:path'

export function isBeneath(path: string, folder: string): boolean {
  return folder !== '' && path.startsWith(join(folder, sep))
}

/**
 * Returns the path of a link to `target`. Go's build cache keys a package by its folder, so the link has a fixed place,
 * and all projects share it.
 * @param buildCache - GOCACHE, which Go needs to be writable
 */
export function linkTo(target: string, buildCache: string): string {
  const link = join(buildCache, `seatrial-link-${createHash('sha256').update(target).digest('hex').slice(0, 12)}`)
  mkdirSync(buildCache, { recursive: true })
  try {
    symlinkSync(target, link, 'junction')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  }
  return link
}
