/**
 * The everyday check: static checks, quick tests, and the long tests that the change touches.
 *
 * Usage: npm run verify [-- --since <revision>] [--minutes <number>] [--list]
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { readTree } from './change.ts'
import { type Choice, choose } from './choose.ts'
import { readDurations, secondsIn } from './durations.ts'
import { isLong, usersOf } from './graph.ts'
import { RESULTS } from './results.ts'

/** The part of the time that static checks, quick tests and the start of Vitest take, with a reserve. */
const OTHER_SECONDS = 180
const FOLDER = '.cache/results'
const [QUICK, LONG] = [`${FOLDER}/quick.json`, `${FOLDER}/long.json`]

interface Plan extends Choice {
  /** All long test files that are not chosen. */
  readonly others: readonly string[]
  readonly isList: boolean
}

function plan(): Plan {
  const { values } = parseArgs({
    options: { since: { type: 'string' }, minutes: { type: 'string', default: '10' }, list: { type: 'boolean' } },
  })
  const minutes = Number(values.minutes)
  if (!(minutes > 0)) throw new Error(`--minutes ${values.minutes}: expected a number above 0`)
  const tree = readTree('.', values.since)
  const users = usersOf(tree.all, (file) => (existsSync(file) ? readFileSync(file, 'utf8') : ''))
  const durations = readDurations()
  const { chosen, leftOut } = choose(tree, users, {
    seconds: minutes * 60 - OTHER_SECONDS,
    secondsOf: (file) => (existsSync(file) ? secondsIn(durations, file) : undefined),
  })
  const touched = chosen.length + leftOut.length
  console.log(`${tree.files.length} files differ from ${tree.base.slice(0, 8)} and touch ${touched} long test files`)
  const others = tree.all.filter((file) => isLong(file) && !chosen.includes(file))
  return { chosen, leftOut, others, isList: values.list === true }
}

const failures: string[] = []

/** @param isHeld - prints the output at the end, because another command runs at the same time */
async function check(name: string, line: readonly string[], { isHeld = false, results = '' } = {}): Promise<void> {
  if (!isHeld) console.log(`--- ${name}`)
  const env = results === '' ? process.env : { ...process.env, [RESULTS]: results }
  const child = spawn(line[0]!, line.slice(1), { env, stdio: isHeld ? 'pipe' : 'inherit' })
  const output: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data: Buffer) => output.push(data))
  const [status] = await once(child, 'close')
  if (isHeld) process.stdout.write(`--- ${name}\n${Buffer.concat(output)}`)
  if (status !== 0) failures.push(name)
}

const script = (name: string, ...words: readonly string[]) => ['npm', 'run', '--silent', name, '--', ...words]
const judge = (...words: string[]) => [process.execPath, '--import', 'tsx', '.ci/checks/judge.ts', ...words]

async function verify({ chosen, others }: Plan): Promise<void> {
  const waiting = ['floors', 'deadcode', 'typecheck', 'lint']
  const work = async () => {
    while (waiting.length > 0) {
      const name = waiting.shift()!
      await check(name, script(name), { isHeld: true })
    }
  }
  await Promise.all([work(), work()])
  rmSync(FOLDER, { recursive: true, force: true })
  mkdirSync(FOLDER, { recursive: true })
  const reporters = ['--reporter=minimal', '--reporter=./.ci/checks/reporter.ts']
  await check('quick tests', script('test', ...reporters), { results: QUICK })
  await check('the budget of each quick file', judge('budget', QUICK))
  // A path as a filter would also select files whose paths end in it, so the other files are excluded instead.
  const excluded = others.map((file) => `--exclude=${file}`)
  if (chosen.length > 0) await check('long tests', script('test:long', ...excluded, ...reporters), { results: LONG })
  await check('skipped tests', judge('skips', QUICK, LONG))
}

function printFiles(title: string, files: readonly string[]): void {
  if (files.length > 0) console.log([`--- ${title}`, ...files].join('\n'))
}

let planned: Plan
try {
  planned = plan()
} catch (error) {
  console.error(`verify: ${(error as Error).message}`)
  process.exit(2)
}
const { chosen, leftOut, isList } = planned
printFiles('long tests to run', chosen)
if (!isList) await verify(planned)
printFiles('touched by the change, but left out for time; a larger --minutes or .ci/run runs them', leftOut)
if (!isList) {
  const verdict = failures.length === 0 ? 'passed' : `FAILED (${failures.join(', ')})`
  const scope = `${chosen.length} of ${chosen.length + leftOut.length} touched long test files ran`
  const rest = leftOut.length === 0 ? '' : `, ${leftOut.length} were NOT judged`
  console.log(`${verdict} in ${Math.round(process.uptime())} s: ${scope}${rest}`)
  process.exitCode = failures.length === 0 ? 0 : 1
}
