// The folder of findings in a user's repository, and which of its files git ignores.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { temporaryFolder } from '../testing.ts'
import { prepareFolder } from './findings-folder.ts'
import { headCommit } from './git.ts'

const folder = temporaryFolder({
  '.seatrial/old.test.ts': '',
  '.seatrial/corpus/a.scenario.json': '',
  '.seatrial/campaigns/1.jsonl': '',
  '.seatrial/.gitignore':
    '# Written by seatrial. Scenarios in corpus/ are worth committing; all else belongs to this machine.\n/*\n!/corpus/\n',
  'own/notes.md': '',
  'mine/.seatrial/.gitignore': 'mine\n',
})
afterAll(() => folder.remove())
const at = (path: string) => join(folder.path, path)

test('of .seatrial only the corpus and tests are offered to git, from an older release too', () => {
  execFileSync('git', ['init', '-q'], { cwd: folder.path })
  prepareFolder(at('.seatrial'))
  const untracked = execFileSync('git', ['status', '--porcelain', '-uall', '.seatrial'], { cwd: folder.path })
  expect(untracked.toString()).toBe('?? .seatrial/corpus/a.scenario.json\n?? .seatrial/old.test.ts\n')
})

test("a folder of the user's own, and a .gitignore that is there, stay as they are; a new folder gets one", () => {
  for (const name of ['own', 'mine/.seatrial', 'new/findings']) prepareFolder(at(name))
  expect(existsSync(at('own/.gitignore'))).toBe(false)
  expect(readFileSync(at('mine/.seatrial/.gitignore'), 'utf8')).toBe('mine\n')
  expect(readFileSync(at('new/findings/.gitignore'), 'utf8')).toMatch(/^!\/corpus\/$/m)
})

test("git's own advice is passed on", () => {
  writeFileSync(at('x'), '')
  process.env.GIT_TEST_ASSUME_DIFFERENT_OWNER = '1'
  try {
    expect(() => headCommit(folder.path, '--seed from-git')).toThrow(
      /^--seed from-git: there is no git commit here \(detected dubious ownership .* \(git config --global --add safe\.directory /,
    )
  } finally {
    delete process.env.GIT_TEST_ASSUME_DIFFERENT_OWNER
  }
})
