/** The folder of findings, `.seatrial`: of all that is in it, only the corpus and tests are worth a place in the user's repository. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { readText, writeTextAtomically } from './files.ts'

const USUAL_NAME = '.seatrial'

const IGNORED = `# Written by seatrial. Scenarios in corpus/ and tests are worth committing; all else belongs to this machine.
/*
!/corpus/
!/*.test.ts
`

/** The file of earlier releases, which hid the tests from git. */
const IGNORED_BEFORE = `# Written by seatrial. Scenarios in corpus/ are worth committing; all else belongs to this machine.
/*
!/corpus/
`

/**
 * Writes the folder's .gitignore before anything else comes into it. A folder of another name that holds files already is
 * the user's own and stays as it is, and so does a .gitignore that the user wrote. @throws UserError if it cannot be written
 */
export function prepareFolder(dir: string): void {
  const file = join(dir, '.gitignore')
  const isOurs = existsSync(file) ? readText(file) === IGNORED_BEFORE : basename(dir) === USUAL_NAME || isEmpty(dir)
  if (isOurs) writeTextAtomically(file, IGNORED)
}

function isEmpty(dir: string): boolean {
  try {
    return readdirSync(dir).length === 0
  } catch {
    return !existsSync(dir)
  }
}
