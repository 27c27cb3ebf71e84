/** `seatrial new invariant`: writes an invariant that fits its name, and a Vitest test of it. */
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { PROPERTIES } from '../../../properties/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { UserError } from '../../trial/scenario/user-error.ts'
import { quoted } from '../scenario/quoted.ts'
import type { Io } from '../terminal/io.ts'
import { type Choice, chooseDraft, TEMPLATES } from './choose.ts'
import { endingIn, inLanguage } from './language.ts'
import { type Project, projectOf } from './project.ts'
import { invariantText, testText } from './texts.ts'

export interface NewFlags {
  readonly dir?: string
  readonly manifests?: string
  readonly json?: boolean
}

const NAME = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/

export async function newCommand(io: Io, what: string, name: string, flags: NewFlags): Promise<number> {
  if (what !== 'invariant')
    throw new UserError({ what: `there is no scaffold for "${what}"`, mend: 'seatrial new invariant <name>' })
  if (!NAME.test(name))
    throw new UserError({
      what: `"${name}" cannot be a name`,
      mend: 'use lower-case words joined by hyphens, such as pods-spread-evenly',
    })
  if (PROPERTIES.some(({ id }) => id === name))
    throw new UserError({
      what: `"${name}" is a built-in property`,
      mend: `choose another name; "seatrial list properties ${name}" shows its claim`,
    })
  const fileOf = (suffix: string) => relative(io.folder, resolve(io.folder, flags.dir ?? '.', `${name}${suffix}`))
  const ending = endingIn(resolve(io.folder, flags.dir ?? '.'))
  const [invariant, test] = [fileOf(ending), fileOf(`.test${ending}`)]
  // A module of the same name in the other language would be mistaken for this one.
  const taken = [invariant, test, fileOf('.js'), fileOf('.ts')].find((file) => existsSync(resolve(io.folder, file)))
  if (taken !== undefined)
    throw new UserError({ what: 'the file is there already', where: taken, mend: 'choose another name, or remove it' })
  const project = await projectOf(io, name, flags.manifests)
  const choice = chooseDraft(name, project?.workload)
  writeTextAtomically(resolve(io.folder, invariant), inLanguage(ending, invariantText(name, choice)))
  writeTextAtomically(resolve(io.folder, test), testText(name, choice, project))
  const { claim, isSkeleton: skeleton } = choice
  const line = { type: 'new', invariant, test, claim, skeleton, manifests: project?.path }
  io.out(flags.json === true ? `${JSON.stringify(line)}\n` : reportOf(io, invariant, test, choice, project))
  return 0
}

function reportOf(io: Io, invariant: string, test: string, choice: Choice, project: Project | undefined): string {
  const word = (path: string) => (/^[\w./\\-]+$/.test(path) ? path : quoted(path))
  const own = `--properties ${word(invariant)}`
  const commands = [
    ...(project === undefined
      ? [`npx seatrial run small --trials 20 ${own}`]
      : [
          `npx seatrial fuzz ${word(project.path)} ${own} --budget 1m`,
          `npx seatrial check ${word(project.path)} ${own}`,
        ]),
    ...(hasVitest(io.folder) ? [] : ['npm install --save-dev vitest']),
    `npx vitest run ${word(test)}`,
  ]
  const skeleton = [
    '',
    'No template fits this name. Write the predicate: until then every trial ends with an error.',
    'Names like these get a complete invariant:',
    ...TEMPLATES.map(({ example }) => `  ${example}`),
  ]
  return [
    `${invariant}: ${choice.isSkeleton ? 'a skeleton for ' : ''}"${choice.claim}"`,
    `${test}: its test, on ${project?.path ?? 'the built-in suite "small"; --manifests <path> names your own manifests'}`,
    ...(choice.note === undefined ? [] : ['', choice.note]),
    ...(choice.isSkeleton ? skeleton : []),
    '',
    ...commands.map((command) => `  ${command}`),
    '',
  ].join('\n')
}

function hasVitest(folder: string): boolean {
  return existsSync(join(folder, 'node_modules/vitest')) || (dirname(folder) !== folder && hasVitest(dirname(folder)))
}
