/** The commands of npm that build, and the swap of dist, on a tiny project whose build has one step. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { TinyProject } from './testing.ts'

const STEP = `import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
const source = readFileSync('source.txt', 'utf8')
mkdirSync(process.argv[2] + '/src/cli', { recursive: true })
writeFileSync(process.argv[2] + '/src/cli/start.js', 'console.log("' + source + '")')
if (source === 'fails') process.exit(1)
if (source === 'hangs') { console.log('hanging'); setTimeout(() => {}, 60_000) }
`

function tinyProject(): TinyProject {
  const project = new TinyProject(
    { build: 'node .ci/dist.mjs step.mjs' },
    { bin: { tiny: 'tiny.mjs' }, files: ['dist'] },
  )
  project.write({
    'step.mjs': STEP,
    'tiny.mjs': "#!/usr/bin/env node\nimport './dist/src/cli/start.js'",
    'source.txt': 'first',
  })
  return project
}

const builds = ({ folder }: TinyProject) => readdirSync(folder).filter((name) => name.startsWith('dist'))

test('npx keeps a build, while npm ci, npm pack and an installation from git make a new one', () => {
  const project = tinyProject()
  const after = (source: string, line: string) => {
    project.write({ 'source.txt': source })
    const { status, output } = project.run(line)
    expect(status, output).toBe(0)
    return output.split('\n').at(-1)
  }
  expect(after('first', 'npx --no tiny')).toBe('first')
  expect(after('second', 'npx --no tiny')).toBe('first')
  expect(after('third', 'npm ci && node tiny.mjs')).toBe('third')
  expect(after('fourth', 'npm pack && node tiny.mjs')).toBe('fourth')
  project.commit()
  const install = `mkdir ../user && cd ../user && echo {} >package.json && npm install git+file://${project.folder}`
  expect(after('not committed', `rm -r dist && ${install} && npx --no tiny`)).toBe('fourth')
})

test.each(['SIGINT', 'SIGKILL'] as const)('a build that fails or gets %s leaves the old one', async (signal) => {
  const project = tinyProject()
  const build = (source: string) => {
    project.write({ 'source.txt': source })
    return [project.run('node .ci/dist.mjs step.mjs').status, project.run('node tiny.mjs').output, builds(project)]
  }
  expect(build('first')).toEqual([0, 'first', ['dist']])
  expect(build('fails')).toEqual([1, 'first', ['dist']])

  project.write({ 'source.txt': 'hangs' })
  const child = spawn(process.execPath, ['.ci/dist.mjs', 'step.mjs'], { cwd: project.folder, detached: true })
  await once(child.stdout, 'data')
  process.kill(-child.pid!, signal)
  await once(child, 'close')
  expect(project.run('node tiny.mjs').output).toBe('first')
  expect(builds(project)).toHaveLength(signal === 'SIGKILL' ? 2 : 1)

  expect(build('second')).toEqual([0, 'second', ['dist']])
})
