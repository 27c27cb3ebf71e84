/** The author's own Go: where it is, and its commands for a program that runs under JavaScript. */
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../../trial/index.ts'
import { isBeneath, linkTo } from './link.ts'

export interface GoTool {
  /** `go1.26.3`, as the module asks for it. */
  readonly version: string
  readonly root: string
  /** The file that connects a compiled program with JavaScript. */
  readonly host: string
  /** GOMODCACHE */
  readonly moduleCache: string
  /** GOCACHE */
  readonly buildCache: string
  /** The go.mod of the main module. */
  readonly modFile: string
  /** The go.work, in a workspace. */
  readonly workFile: string | undefined
  run(words: readonly string[], options?: GoOptions): Promise<GoResult>
}
export interface GoOptions {
  /** Default: `js`. */
  readonly system?: 'js' | 'linux'
  /** Gets each line of standard error as it comes. */
  readonly onLine?: (line: string) => void
}
export interface GoResult {
  readonly isDone: boolean
  readonly output: string
  readonly errors: string
}
export type Environment = Readonly<Record<string, string | undefined>>

/** Files in memory at some point, Go's `-overlay`: since 1.16. */
const OLDEST_MINOR = 16
const TARGETS = { js: { GOOS: 'js', GOARCH: 'wasm' }, linux: { GOOS: 'linux', GOARCH: 'amd64' } }
/** The compiler is a Go program itself, and spends a quarter of its time on collecting garbage, unless it may use more memory. */
const COLLECTION = '400'
const BY_HAND = 'GOOS=js GOARCH=wasm CGO_ENABLED=0 go build -o operator.wasm'

/** @param folder - of the module: its go.mod may ask for another Go than the installed one @throws UserError */
export async function findGo(folder: string, environment: Environment): Promise<GoTool> {
  const names = ['GOVERSION', 'GOROOT', 'GOMODCACHE', 'GOCACHE', 'GOMOD', 'GOWORK']
  const found = await runGo('go', folder, environment, ['env', ...names], {})
  if (!found.isDone) throw versionError(found.errors)
  const [version = '', goRoot = '', moduleCache = '', buildCache = '', modFile = '', work = ''] =
    found.output.split('\n')
  const minor = Number(/^go1\.(\d+)/.exec(version)?.[1] ?? Number.POSITIVE_INFINITY)
  if (minor < OLDEST_MINOR)
    throw new UserError({
      what: `this Go is too old: ${version}`,
      where: folder,
      mend: `install 1.${OLDEST_MINOR} or a newer one from https://go.dev/dl`,
    })
  // A toolchain that Go has downloaded for a go.mod is in the module cache, and its standard library needs overlays.
  const isCached = isBeneath(goRoot, moduleCache)
  const root = isCached ? linkTo(goRoot, buildCache) : goRoot
  const program = isCached ? join(root, 'bin/go') : 'go'
  const own = isCached ? { ...environment, GOROOT: root, GOTOOLCHAIN: 'local' } : environment
  const run = (words: readonly string[], options: GoOptions = {}) => runGo(program, folder, own, words, options)
  const host = [join(root, 'lib/wasm/wasm_exec.js'), join(root, 'misc/wasm/wasm_exec.js')].find((file) =>
    existsSync(file),
  )
  if (host === undefined)
    throw new UserError({
      what: `${version} has no wasm_exec.js, with which its programs run under JavaScript`,
      where: root,
      mend: 'install Go from https://go.dev/dl; Debian has the file in golang-misc',
    })
  const workFile = work === '' || work === 'off' ? undefined : work
  return { version, root, host, moduleCache, buildCache, modFile, workFile, run }
}

function versionError(errors: string): UserError {
  const [, needed] = /requires go >= (\S+)/.exec(errors) ?? /download (go[\d.]+)/.exec(errors) ?? []
  const what = lastWords(errors)
  return new UserError({
    what,
    mend:
      needed === undefined
        ? 'see what "go env" prints'
        : `install Go ${needed.replace(/^go/, '')} from https://go.dev/dl`,
  })
}

/** The line that says most. */
export function lastWords(errors: string): string {
  const lines = errors.split('\n').map((line) => line.trim())
  return (
    lines.find((line) => /error|cannot|requires|not /.test(line)) ??
    lines.find((line) => line !== '') ??
    'go ended without a word'
  )
}

function runGo(
  program: string,
  folder: string,
  environment: Environment,
  words: readonly string[],
  { system = 'js', onLine }: GoOptions,
): Promise<GoResult> {
  const env = { GOGC: COLLECTION, ...environment, ...TARGETS[system], CGO_ENABLED: '0' }
  return new Promise((resolve, reject) => {
    const child = spawn(program, words, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] })
    let output = ''
    let errors = ''
    let rest = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text
    })
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors += text
      const lines = (rest + text).split('\n')
      rest = lines.pop()!
      if (onLine !== undefined) for (const line of lines) onLine(line)
    })
    child.on('error', (error: NodeJS.ErrnoException) =>
      reject(
        error.code === 'ENOENT'
          ? new UserError({
              what: 'there is no Go on the PATH to build the operator with',
              mend: `install it from https://go.dev/dl, or build elsewhere and name the file: ${BY_HAND}`,
            })
          : error,
      ),
    )
    child.on('close', (code) => resolve({ isDone: code === 0, output, errors }))
  })
}
