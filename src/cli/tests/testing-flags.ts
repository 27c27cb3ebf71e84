/**
 * The table of `flags.long.test.ts`: the forms of all commands, and the effects of their flags. A flag that refuses a
 * senseless value needs no entry. Any other goes into a run of each form that takes it, with a sign of its effect.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Ran } from './testing.ts'
import { invariantModule, type Project } from './testing-project.ts'

export interface Seen extends Ran {
  /** Both streams. */
  readonly text: string
  readonly folder: string
}

/** By the words of a flag, such as `--junit a.xml`: true if a run shows its effect. */
type Effects = Readonly<Record<string, (seen: Seen) => boolean>>

export interface Run {
  readonly flags: Effects
  /** Flags that the run needs besides. */
  readonly also?: readonly string[]
  readonly environment?: Readonly<Record<string, string>>
}

export interface Form {
  /** The command, its arguments, and flags that keep it short. */
  readonly words: string
  /** The words behind the flags. */
  readonly rest?: readonly string[]
  /** Files stay, so the run that writes one must not be the first. */
  readonly runs?: readonly Run[]
  /** Flags whose effect needs much preparation, each with the file of tests that shows it. */
  readonly testedIn?: Readonly<Record<string, string>>
  /** Flags that another form of the command shows. */
  readonly except?: readonly string[]
  /** The form has only the flags of its runs, for the `except` of another form. */
  readonly isPartial?: true
  /** The command runs until it is interrupted. */
  readonly isInterrupted?: true
  readonly isSkipped?: boolean
  prepare?(project: Project): Promise<unknown> | unknown
}

const NO_PODS = "s.never(s.some('pods', 'exists', () => true))"
const SIX = [1, 2, 3, 4, 5, 6].map((number) => `s.property({ id: 'none-${number}', claim: 'c', formula: ${NO_PODS} })`)
const WEB = readFileSync('fixtures/manifests/web.yaml', 'utf8')
const SCENARIO = 'kept/corpus/one.scenario.json'

export const FILES: Readonly<Record<string, string>> = {
  'k8s/web.yaml': WEB,
  'bare/web.yaml': readFileSync('fixtures/manifests/web-without-prestop.yaml', 'utf8').replace(
    'replicas: 3',
    'replicas: 1',
  ),
  'old/web.yaml': WEB,
  'false.js': invariantModule('no-pods', NO_PODS),
  'idle.js': invariantModule('no-jobs', "s.forEach('jobs', (job) => s.never(job.created))"),
  'six.js': `import * as s from 'seatrial'\nexport const six = [${SIX.join(', ')}]`,
}

const prints = (pattern: RegExp) => (seen: Seen) => pattern.test(seen.text)
const lacks = (pattern: RegExp) => (seen: Seen) => !pattern.test(seen.text)
const writes = (path: string) => (seen: Seen) => existsSync(join(seen.folder, path))
const has = (path: string, pattern: RegExp) => (seen: Seen) =>
  writes(path)(seen) && pattern.test(readFileSync(join(seen.folder, path), 'utf8'))
const fails = ({ status }: Seen) => status === 1
const JSON_LINES: Effects = { '--json': ({ out }) => /^\{"/m.test(out) }
const FALSE = '--properties false.js'
const IN_ACTIONS = { GITHUB_ACTIONS: 'true' }

function files(name: string, ...flags: readonly string[]): Effects {
  return Object.fromEntries(flags.map((flag) => [`--${flag} ${name}.${flag}`, writes(`${name}.${flag}`)]))
}

/** For a run that fails in GitHub Actions. */
const NO_GITHUB: Effects = { '--no-github': lacks(/::error/) }
/** The other flags of `withReports`, for a run that fails. */
const reports = (name: string): Effects => ({
  ...files(name, 'junit', 'sarif', 'summary', 'html', 'dir'),
  ...JSON_LINES,
  '--github': prints(/::error/),
})

function campaign(command: string, what: string, testedIn: Form['testedIn'] = {}): Form {
  const name = `${command}-${what}`
  return {
    words: `${command} ${what} --trials 1 --seed 1 --workers 1`,
    runs: [
      {
        flags: { '--strict': fails, '--verbose': prints(/was never triggered/) },
        also: ['--properties idle.js', `--dir ${name}-idle`],
      },
      {
        flags: {
          ...NO_GITHUB,
          '--no-shrink': prints(/\(1 trial\)$/m),
          '--test': prints(/test: /),
          '--coverage': prints(/STRUCK/),
        },
        also: [FALSE, `--dir ${name}-false`],
        environment: IN_ACTIONS,
      },
      { flags: reports(name), also: [FALSE, '--no-shrink'] },
      { flags: {}, also: ['--properties idle.js', `--dir ${name}-idle`] },
    ],
    testedIn,
  }
}

/** Leaves a failure of `false.js` at `SCENARIO`, whose manifests have changed since. */
async function keepFailure({ path, seatrial }: Project): Promise<void> {
  if (existsSync(join(path, SCENARIO))) return
  await seatrial(...`run old --trials 1 --workers 1 ${FALSE} --dir kept`.split(' '))
  const [entry = ''] = readdirSync(join(path, 'kept/corpus'))
  await seatrial('corpus', 'tell', entry.replace('.scenario.json', ''), 'kept', '--name', 'one', '--dir', 'kept')
  writeFileSync(join(path, 'old/web.yaml'), WEB.replace('replicas: 3', 'replicas: 2'))
}

function commitTwice({ path }: Project): void {
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=x', '-c', 'user.email=x@x', ...words], { cwd: path })
  git('init', '--quiet')
  git('commit', '--quiet', '--allow-empty', '--message', 'good')
  git('add', 'false.js')
  git('commit', '--quiet', '--message', 'bad')
}

const TESTS = 'src/cli/tests'
const OF_FUZZ = { '--resume': `${TESTS}/keeping.long.test.ts`, '--checks': `${TESTS}/trials.long.test.ts` }
const AS_KEPT: Effects = { '--as-kept': lacks(/today's manifests/) }
const OF_REPLAY: Effects = {
  '--twice': prints(/both runs are equal/),
  '--trace': ({ out }) => out.split('\n').length > 100,
  '--svg a.svg': prints(/picture.*a\.svg/),
}
const ALL: Effects = { '--all': prints(/^6\. .*\n +cluster: /m) }
const SIX_FALSE = ['--properties six.js']
const succeeds = ({ status }: Seen) => status === 0

export const FORMS: readonly Form[] = [
  campaign('run', 'termination'),
  campaign('run', 'k8s'),
  campaign('fuzz', 'termination', OF_FUZZ),
  campaign('fuzz', 'k8s', OF_FUZZ),
  {
    words: 'run large --nodes 1 --workers 1',
    runs: [{ flags: {}, also: ['--seed none'] }, { flags: { ...JSON_LINES, ...files('large', 'dir') } }],
  },
  {
    words: 'check k8s --occasions comes-up --workers 1',
    runs: [
      { flags: { '--strict': fails }, also: ['--properties idle.js'] },
      { flags: {}, also: ['--properties idle.js'] },
      { flags: { ...NO_GITHUB, ...ALL }, also: SIX_FALSE, environment: IN_ACTIONS },
      { flags: {}, also: SIX_FALSE },
      { flags: { ...reports('check'), ...files('check', 'gitlab') }, also: [FALSE] },
    ],
    testedIn: { '--accept-all': `${TESTS}/check-invariants.long.test.ts` },
    except: ['--fix', '--no-advice'],
  },
  {
    words: 'check bare --occasions rollout --trials 1 --workers 1',
    runs: [{ flags: { '--no-advice': lacks(/FIX: /) } }, { flags: { '--fix': has('bare/web.yaml', /preStop:/) } }],
    isPartial: true,
  },
  {
    words: `replay ${SCENARIO} ${FALSE}`,
    prepare: keepFailure,
    runs: [
      { flags: { ...OF_REPLAY, ...AS_KEPT } },
      {
        flags: {
          ...JSON_LINES,
          ...files('replay', 'html'),
          '--dir replayed': writes('replayed'),
          '--test': prints(/test: /),
        },
      },
    ],
  },
  {
    words: `replay termination --seed 1 --trials 1 --workers 1 ${FALSE}`,
    runs: [
      { flags: OF_REPLAY },
      {
        flags: {
          ...JSON_LINES,
          ...files('seed', 'html'),
          '--dir seeded': writes('seeded'),
          '--test': prints(/test: /),
        },
      },
    ],
  },
  {
    words: `explain ${SCENARIO} ${FALSE}`,
    prepare: keepFailure,
    runs: [
      { flags: { '--no-certainty': lacks(/certain/i), ...AS_KEPT } },
      { flags: { ...JSON_LINES, ...files('explain', 'html') }, also: ['--branches 1'] },
    ],
    except: ['--dir'],
  },
  {
    words: `explain one ${FALSE} --no-certainty`,
    prepare: keepFailure,
    runs: [{ flags: {} }, { flags: { '--dir kept': fails } }],
    isPartial: true,
  },
  { words: 'explain only-one-pod', runs: [{ flags: {} }, { flags: JSON_LINES }] },
  {
    words: 'hunt etcd-compaction-revision-goes-back --workers 1',
    runs: [
      { flags: { '--no-story': lacks(/BROKEN/) } },
      { flags: { ...JSON_LINES, ...files('hunt', 'dir'), '--test': prints(/test: /) } },
    ],
  },
  {
    words: 'demo --workers 1 --budget 1s --defect etcd-compaction-revision-goes-back',
    runs: [
      { flags: {}, also: ['--budget none'] },
      { flags: { ...JSON_LINES, ...files('demo', 'dir'), '--test': prints(/\.test\.ts/) } },
    ],
  },
  {
    words: 'serve k8s --speed 1000',
    rest: ['--', process.execPath, '-e', ''],
    runs: [
      { flags: {} },
      { flags: { ...files('serve', 'record', 'html', 'dir'), '--faults': has('serve.record', /"etcdMembers":3/) } },
    ],
  },
  {
    words: `serve ${SCENARIO} ${FALSE}`,
    rest: ['--', process.execPath, '-e', ''],
    prepare: keepFailure,
    runs: [{ flags: {} }, { flags: files('served', 'record', 'html', 'dir') }],
    except: ['--faults'],
  },
  { words: 'fault lost-node node=node-1' },
  {
    words: 'operator websites --budget 1s --workers 1',
    isSkipped: spawnSync('go', ['version']).status !== 0,
    runs: [
      { flags: { ...NO_GITHUB, ...ALL }, also: SIX_FALSE, environment: IN_ACTIONS },
      { flags: reports('operator'), also: SIX_FALSE },
      { flags: {}, also: SIX_FALSE },
    ],
  },
  {
    words: 'play k8s',
    isInterrupted: true,
    prepare: ({ path }) =>
      execFileSync(process.execPath, ['.ci/playground.mjs', join(path, 'node_modules/seatrial/dist')]),
    // Without a PATH there is no program to open a browser with, and the command says so.
    runs: [{ flags: {} }, { flags: { '--open': prints(/to open a browser/) }, environment: { PATH: 'nowhere' } }],
  },
  { words: 'list properties', runs: [{ flags: { '--verbose': prints(/except /) } }, { flags: JSON_LINES }] },
  {
    words: 'new invariant two-zones',
    runs: [{ flags: {}, also: ['--dir first'] }, { flags: { ...JSON_LINES, ...files('new', 'dir') } }],
  },
  {
    words: 'coverage --dir covered',
    prepare: ({ seatrial }) => seatrial(...'fuzz termination --trials 1 --seed 1 --workers 1 --dir covered'.split(' ')),
    runs: [{ flags: { '--coverage': prints(/STRUCK/) } }, { flags: JSON_LINES }],
  },
  { words: 'triage kept', prepare: keepFailure, runs: [{ flags: {} }, { flags: JSON_LINES }] },
  {
    words: 'corpus list',
    prepare: keepFailure,
    runs: [{ flags: {} }, { flags: { ...JSON_LINES, '--dir kept': prints(/"id":"one"/) } }],
  },
  {
    words: 'corpus merge kept',
    prepare: keepFailure,
    runs: [
      { flags: { '--dry-run': (seen) => !writes('merged')(seen) }, also: ['--into merged'] },
      { flags: { ...JSON_LINES, '--into merged': writes('merged') } },
      { flags: files('merge', 'dir') },
    ],
  },
  {
    words: `corpus prune --dir kept ${FALSE}`,
    prepare: keepFailure,
    runs: [{ flags: { '--dry-run': prints(/would go/) } }, { flags: JSON_LINES }],
  },
  {
    words: 'corpus tell one told',
    prepare: keepFailure,
    runs: [
      { flags: {} },
      { flags: { ...JSON_LINES, '--dir kept': succeeds } },
      { flags: { '--into kept/corpus': succeeds } },
    ],
    testedIn: { '--name': `${TESTS}/corpus.long.test.ts` },
  },
  {
    words: `bisect ${SCENARIO} --bad HEAD --good HEAD~1 --build true --run false`,
    prepare: (project) => keepFailure(project).then(() => commitTwice(project)),
    runs: [
      { flags: { '--build false': prints(/cannot be built/) } },
      { flags: { ...JSON_LINES, '--run true': prints(/"passes"/) } },
    ],
  },
]
