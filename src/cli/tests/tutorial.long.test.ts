/**
 * Follows docs/tutorial.md in an empty folder, in a shell, and runs the action and the workflow of shards in the project that it
 * leaves. Only the installation is replaced, by links to the build.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { builtBefore } from './testing.ts'
import { BLOCKS } from './testing-docs.ts'
import { type Project, projectWith } from './testing-project.ts'

vi.setConfig({ testTimeout: 600_000 })

const built = builtBefore(beforeAll)
let project: Project
beforeAll(() => {
  project = projectWith(built.file, {})
  const modules = join(project.path, 'node_modules')
  rmSync(join(project.path, 'package.json'))
  cpSync('bin', join(modules, 'seatrial/bin'), { recursive: true })
  mkdirSync(join(modules, '.bin'))
  symlinkSync(join(modules, 'seatrial/bin/seatrial.mjs'), join(modules, '.bin/seatrial'))
  symlinkSync(resolve('node_modules/vitest/vitest.mjs'), join(modules, '.bin/vitest'))
})
afterAll(() => project.remove())

function shell(script: string, environment: Readonly<Record<string, string>> = {}) {
  const { PATH, HOME } = process.env
  const env = { PATH, HOME, NO_COLOR: '1', SEATRIAL_REPEAT_HERE: '1', npm_config_offline: 'true', ...environment }
  const { status, stdout, stderr } = spawnSync('bash', ['-eo', 'pipefail', '-c', script], {
    cwd: project.path,
    env,
    encoding: 'utf8',
  })
  return { status, text: `${stdout}${stderr}` }
}

function save(file: string, text: string): void {
  mkdirSync(dirname(join(project.path, file)), { recursive: true })
  writeFileSync(join(project.path, file), text)
}

const ACTION = parse(readFileSync('action.yml', 'utf8'))

/** Runs the first step of the action as GitHub does, with the inputs of the tutorial's workflow and few trials. */
function job(): ReturnType<typeof shell> {
  const workflow = parse(readFileSync(join(project.path, '.github/workflows/seatrial.yml'), 'utf8'))
  const { uses, with: given } = workflow.jobs.fuzz.steps.at(-1)
  const inputs = { ...given, args: '--trials 2 --seed 1 --workers 1' }
  const [{ env, run }] = ACTION.runs.steps
  const values = Object.entries<string>(env).map(([name, text]) => {
    const [, input = ''] = /inputs\.(\w+)/.exec(text) ?? []
    return [name, inputs[input] ?? ACTION.inputs[input].default]
  })
  const github = {
    GITHUB_ACTIONS: 'true',
    GITHUB_EVENT_NAME: 'push',
    GITHUB_OUTPUT: 'output',
    GITHUB_ACTION_PATH: uses,
  }
  return shell(run, { ...Object.fromEntries(values), ...github })
}

test('the tutorial leads to a red job, and then to a green one', () => {
  let printed = ''
  for (const { language, text } of BLOCKS.filter(({ file }) => file === 'docs/tutorial.md')) {
    const [, file] = /^# (\S+)\n/.exec(text) ?? []
    if (file === 'k8s/budget.yaml')
      expect(job()).toMatchObject({ status: 1, text: expect.stringContaining('::error file=k8s/web.yaml,line=2,') })
    if (file !== undefined) save(file, text)
    else if (language !== 'sh') for (const line of text.split('\n')) expect(printed).toContain(line)
    else
      for (const line of text.split('\n').filter((one) => one !== '' && !one.startsWith('npm install'))) {
        const ran = shell(line)
        expect(ran.status, `${line}\n${ran.text}`).toBe(line.includes('# exit status 1') ? 1 : 0)
        if (line.includes('vitest') && ran.status === 1) expect(ran.text).toContain('BROKEN at-least-2-ready')
        printed = ran.text
      }
  }
  expect(shell('git ls-files').text).toMatch(
    /\.seatrial\/corpus\/at-least-2-ready-.*tests\/at-least-2-ready-.*\.test\.ts/s,
  )
  expect(job()).toMatchObject({ status: 0, text: expect.stringContaining('passes now') })
  const uploaded: readonly string[] = ACTION.runs.steps[1].with.path.trim().split('\n')
  expect(readdirSync(project.path)).toEqual(expect.arrayContaining([...uploaded]))
  expect(readFileSync(join(project.path, 'output'), 'utf8')).toContain('artifact=seatrial-1-of-1')
  expect(JSON.parse(readFileSync('package.json', 'utf8')).files).toContain('action.yml')
})

test('the workflow of shards merges what they found, and passes when they found nothing', () => {
  const { jobs } = parse(readFileSync('fixtures/ci/github-fuzz.yml', 'utf8'))
  const commandsOf = (name: string): string[] =>
    jobs[name].steps.flatMap(({ run }: { readonly run?: string }) => (run?.startsWith('npx') ? [run] : []))
  const campaign = (flags: string) => {
    shell('rm -rf downloads failures')
    const statuses = [1, 2].map((shard) => {
      const [fuzz = ''] = commandsOf('fuzz')
      const line = fuzz.replace(/\$\{\{ matrix.shard \}\}/, `${shard}`).replace(/\$\{\{.*?\}\}/, '1')
      const { status } = shell(`rm -rf .seatrial; ${line} --workers 1 ${flags}`)
      shell(`mkdir -p downloads/shard-${shard}; cp -r .seatrial seatrial.xml downloads/shard-${shard}`)
      return status
    })
    const merged = shell(commandsOf('merge').join('\n'))
    expect(merged.status, merged.text).toBe(0)
    return { statuses, text: merged.text }
  }
  expect(campaign('--trials 1')).toMatchObject({
    statuses: [0, 0],
    text: expect.stringContaining('no failure is kept'),
  })
  shell("rm k8s/budget.yaml; sed -i.old 's/replicas: 3/replicas: 2/' k8s/web.yaml; rm k8s/web.yaml.old")
  const red = campaign('--trials 1 --operations delete-pod --faults none')
  expect(red).toMatchObject({ statuses: [1, 1], text: expect.stringContaining('1 group of 2 entries') })
  expect(readdirSync(join(project.path, 'failures'))).toHaveLength(1)
})
