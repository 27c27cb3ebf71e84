/** Asks git for the files of the repository, and for those of the current change. */
import { spawnSync } from 'node:child_process'
import type { Change } from './choose.ts'

/** Without an upstream, a branch is compared with the first of these that exists. */
const BASES = ['@{upstream}', 'origin/HEAD', 'main', 'master']

export interface Tree extends Change {
  /** The commit with which the working tree is compared. */
  readonly base: string
  /** Tracked, new and deleted files. */
  readonly all: readonly string[]
}

/** @param since - a revision; by default the merge base, or the parent of HEAD if nothing differs from the merge base */
export function readTree(folder: string, since?: string): Tree {
  const ask = (...words: string[]) => {
    const { status, stdout } = spawnSync('git', words, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 })
    return status === 0 ? stdout : undefined
  }
  const list = (...words: string[]) => {
    const output = ask(...words)
    if (output === undefined) throw new Error(`git ${words.join(' ')} failed`)
    return output.split('\0').filter((file) => file !== '')
  }
  const commitOf = (revision: string) => ask('rev-parse', '--verify', '--quiet', `${revision}^{commit}`)?.trim()
  const commit = commitOf('HEAD')
  if (commit === undefined) throw new Error('this folder is no git checkout with a commit')
  const untracked = list('ls-files', '-z', '--others', '--exclude-standard')
  const from = (base: string): Tree => {
    const files = [...list('diff', '-z', '--name-only', '--no-renames', base, '--'), ...untracked]
    return { commit, base, files, all: [...new Set([...list('ls-files', '-z'), ...files])] }
  }
  if (since !== undefined) {
    const base = commitOf(since)
    if (base === undefined) throw new Error(`--since ${since}: git has no such revision`)
    return from(base)
  }
  const mergeBase = BASES.map((name) => ask('merge-base', 'HEAD', name)?.trim()).find((one) => one !== undefined)
  const tree = from(mergeBase ?? commit)
  return tree.files.length > 0 ? tree : from(commitOf('HEAD~1') ?? commit)
}
