/** For tests of the scripts: a tiny project in a temporary folder, with a copy of `.ci` and the real npm scripts. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { onTestFinished } from 'vitest'

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly scripts: object }

/** The variables of the surrounding npm, Vitest, git and CI. With CI=true, `.ci/run` would install Chromium. */
const INHERITED = /^(?:npm_|VITEST|GIT_|GITHUB_|SEATRIAL_|CI$|FORCE_COLOR$|NODE_ENV$)/

export class TinyProject {
  readonly folder: string
  readonly environment: NodeJS.ProcessEnv

  constructor(ownScripts: Readonly<Record<string, string>>, more: object = {}) {
    const top = realpathSync(mkdtempSync(join(tmpdir(), 'seatrial-tiny-')))
    onTestFinished(() => rmSync(top, { recursive: true, force: true }))
    // One folder up, the tools are found, and `npm ci` does not delete them.
    symlinkSync(resolve('node_modules'), join(top, 'node_modules'))
    this.folder = join(top, 'project')
    cpSync('.ci', join(this.folder, '.ci'), { recursive: true, filter: (path) => !path.endsWith('.test.ts') })
    const own = { name: 'tiny', version: '1.0.0' }
    this.write({
      'package.json': JSON.stringify({ ...own, type: 'module', scripts: { ...scripts, ...ownScripts }, ...more }),
      'package-lock.json': JSON.stringify({ ...own, lockfileVersion: 3, packages: { '': own } }),
      '.gitignore': readFileSync('.gitignore', 'utf8'),
    })
    this.environment = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !INHERITED.test(name))),
      NO_COLOR: '1',
      npm_config_cache: join(top, 'npm'),
      npm_config_offline: 'true',
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
    }
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true })
      writeFileSync(join(this.folder, name), text)
    }
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8')
  }

  /** Runs a line of the shell. The output has standard error in it. */
  run(line: string): { readonly status: number | null; readonly output: string } {
    const options = { cwd: this.folder, env: this.environment, encoding: 'utf8' } as const
    const { status, stdout } = spawnSync('sh', ['-c', `exec 2>&1; ${line}`], options)
    return { status, output: stdout.trimEnd() }
  }

  commit(): void {
    const git = 'git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false'
    const { status, output } = this.run(`git init -q -b main; git add -A && ${git} commit -q -m change`)
    if (status !== 0) throw new Error(output)
  }
}
