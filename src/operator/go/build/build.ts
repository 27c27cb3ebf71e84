/**
 * Compiles an operator for js/wasm with the author's own Go. The result is kept in the folder of findings for as long as the sources stay the
 * same.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, posix } from 'node:path'
import { packageVersion } from '../../../runner/disk/version.ts'
import { UserError } from '../../../trial/index.ts'
import type { ProgramFiles } from '../../project/project.ts'
import { withSwitch } from '../read-your-writes.ts'
import { type Environment, findGo, type GoTool, lastWords } from './go-tool.ts'
import { placeOf } from './gopath.ts'
import { leanClient } from './lean-client.ts'
import { LinkedModules } from './module-cache.ts'
import { hashOfSources } from './source-hash.ts'
import { type GoPackage, StandIns } from './stand-ins.ts'
import { standardLibraryFor } from './standard-library.ts'

/** A main package. */
export interface GoSource {
  readonly name: string
  /** The folder of go.mod, absolute. */
  readonly module: string
  /** Relative to it: `./cmd/manager`. */
  readonly package: string
  /** Those of the author's own build. */
  readonly tags: readonly string[]
}

export interface BuildOptions {
  /** The folder of findings, absolute: `.seatrial`. */
  readonly keepIn: string
  readonly environment: Environment
  /** Called often: `312 of 670 packages, k8s.io/client-go/rest`. */
  readonly onProgress?: (text: string) => void
}

export interface BuiltProgram extends ProgramFiles {
  /** Libraries without files for js, which have got stand-ins. */
  readonly standIns: readonly string[]
}

/** Libraries of libraries come to light one after the other. */
const ROUNDS_MAXIMUM = 16
/**
 * Their calls succeed, and nothing comes of them. fsnotify refuses to work on this platform, and a manager with webhooks would end for that:
 * files do not change here. The others speak protocols of their own with the operator's programs, which are models and read HTTP alone.
 */
const SILENT_LIBRARIES = [
  'github.com/fsnotify/fsnotify',
  'github.com/samuel/go-zookeeper/zk',
  'github.com/go-zookeeper/zk',
]
/**
 * Large generated code that is seldom run. Without inlining it compiles in three quarters of the time. In sources without modules a vendored
 * path has another beginning.
 */
const GENERATED = [
  ...['k8s.io/api', 'k8s.io/client-go/kubernetes', 'k8s.io/client-go/informers', 'k8s.io/client-go/listers'],
  ...['k8s.io/client-go/applyconfigurations', 'google.golang.org', 'go.etcd.io', 'github.com/aws', 'github.com/Azure'],
].flatMap((path) => [`${path}/...`, `.../vendor/${path}/...`])
const RUNTIME_CLIENT = 'sigs.k8s.io/controller-runtime/pkg/client'
const KEPT_MAXIMUM = 3
const HASH = /^[0-9a-f]{16}$/

/** @throws UserError if there is no fitting Go, or the sources cannot be compiled */
export async function buildGo(source: GoSource, options: BuildOptions): Promise<BuiltProgram> {
  const work = mkdtempSync(join(tmpdir(), 'seatrial-go-'))
  try {
    const place = placeOf(source.module, work)
    const environment = { ...options.environment, ...place.environment }
    const go = await findGo(source.module, environment)
    const library = standardLibraryFor(go.root)
    const hash = hashOfSources(source.module, [
      packageVersion(),
      go.version,
      source.package,
      ...source.tags,
      ...SILENT_LIBRARIES,
      ...library.values(),
    ])
    const top = join(options.keepIn, 'operator')
    const folder = join(top, hash)
    const record = join(folder, 'built.json')
    const files = { name: source.name, wasm: join(folder, 'operator.wasm'), host: join(folder, 'wasm_exec.js') }
    if (existsSync(record))
      return { ...files, ...(JSON.parse(readFileSync(record, 'utf8')) as { readonly standIns: readonly string[] }) }
    const made = join(work, 'operator.wasm')
    const compiled =
      place.importPath === undefined ? source : { ...source, package: posix.join(place.importPath, source.package) }
    const standIns = await compile(go, compiled, library, { work, made, ...options, environment })
    mkdirSync(folder, { recursive: true })
    writeFileSync(files.host, readFileSync(go.host))
    writeFileSync(files.wasm, readFileSync(made))
    // Written last: with it, the others are whole.
    writeFileSync(`${record}.tmp`, JSON.stringify({ standIns }))
    renameSync(`${record}.tmp`, record)
    removeOld(top, hash)
    return { ...files, standIns }
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}

async function compile(
  go: GoTool,
  source: GoSource,
  library: ReadonlyMap<string, string>,
  { work, made, environment, onProgress }: BuildOptions & { readonly work: string; readonly made: string },
): Promise<readonly string[]> {
  let isVendored = existsSync(join(source.module, 'vendor/modules.txt')) && !/-mod=/.test(environment.GOFLAGS ?? '')
  let standIns: StandIns | undefined
  const silent = SILENT_LIBRARIES.filter((path) => usesModule(source.module, path))
  let packages = 0
  let total = ''
  const onLine = (line: string) => {
    if (!/^[\w.~-]+(?:\/[\w.~-]+)*$/.test(line)) return
    packages++
    onProgress?.(`${packages}${total} packages, ${line}`)
  }
  let lean: ReadonlyMap<string, string> = new Map()
  let switched: ReadonlyMap<string, string> = new Map()
  if (silent.length > 0 || usesModule(source.module, 'k8s.io/api')) {
    const all = await packagesOf(go, source, isVendored ? ['-mod=vendor'] : [])
    total = ` of ${all.length}`
    lean = leanClient(all)
    switched = switchedClient(all)
    standIns = new StandIns(all)
    for (const path of silent) standIns.silence(path)
  }
  const tags = source.tags.length === 0 ? [] : [`-tags=${source.tags.join(',')}`]
  let linked: LinkedModules | undefined
  for (let round = 0; ; round++) {
    const wanted = new Map([...library, ...lean, ...switched, ...(standIns?.files() ?? [])])
    const changed = (await linked?.overlayOf(wanted)) ?? wanted
    const flags = [
      `-overlay=${writeOverlay(work, changed)}`,
      ...(isVendored ? ['-mod=vendor'] : []),
      // The link to the sources has another place each time. Go's cache must not depend on it.
      ...(environment.GO111MODULE === 'off' ? ['-trimpath'] : []),
      ...tags,
    ]
    const { isDone, errors: written } = await go.run(
      [
        'build',
        '-v',
        ...flags,
        ...GENERATED.map((path) => `-gcflags=${path}=-l`),
        '-ldflags=-s -w',
        '-o',
        made,
        source.package,
      ],
      {
        onLine,
      },
    )
    if (isDone) return standIns?.libraries ?? []
    const places = [...changed.keys()]
    const placed = written.replaceAll(
      /\S*seatrial-go-\w+\/(\d+)\.go/g,
      (copy, number) => places[Number(number)] ?? copy,
    )
    const errors = linked?.unlinked(placed) ?? placed
    if (linked === undefined && errors.includes('beneath GOMODCACHE')) {
      linked = await LinkedModules.of(go, [...tags, source.package])
      continue
    }
    if ([...lean.keys()].some((path) => errors.includes(path))) {
      lean = new Map()
      continue
    }
    if ([...switched.keys()].some((path) => errors.includes(path))) {
      switched = new Map()
      continue
    }
    if (isVendored && errors.includes('inconsistent vendoring')) {
      isVendored = false
      continue
    }
    standIns ??= new StandIns(await packagesOf(go, source, flags))
    if (round >= ROUNDS_MAXIMUM || !standIns.learn(errors, source.module)) throw buildError(source, errors, environment)
  }
}

/** The client of controller-runtime with a switch for reading its own writes, by its path. Empty for releases before 0.25. */
function switchedClient(packages: readonly GoPackage[]): ReadonlyMap<string, string> {
  const client = packages.find(({ path, js }) => path === RUNTIME_CLIENT && js.includes('client.go'))
  if (client === undefined) return new Map()
  const path = join(client.folder, 'client.go')
  const text = withSwitch(readFileSync(path, 'utf8').replaceAll('\r\n', '\n'))
  return new Map(text === undefined ? [] : [[path, text]])
}

function usesModule(module: string, path: string): boolean {
  const list = join(module, 'go.mod')
  const isListed = existsSync(list) && readFileSync(list, 'utf8').includes(path.replace(/\/zk$/, ''))
  return isListed || existsSync(join(module, 'vendor', path))
}

/** Each file gets a number as its name. */
function writeOverlay(work: string, files: ReadonlyMap<string, string>): string {
  const Replace: Record<string, string> = {}
  for (const [path, text] of files) {
    const copy = join(work, `${Object.keys(Replace).length}.go`)
    writeFileSync(copy, text)
    Replace[path] = copy
  }
  const path = join(work, 'overlay.json')
  writeFileSync(path, JSON.stringify({ Replace }))
  return path
}

/** All packages that the program uses under Linux, with their files for both systems. */
async function packagesOf(go: GoTool, source: GoSource, flags: readonly string[]): Promise<readonly GoPackage[]> {
  const format =
    '{{.ImportPath}}\t{{.Dir}}\t{{join .GoFiles " "}}\t{{if .Module}}{{.Module.Main}}{{else}}{{not .Standard}}{{end}}'
  const list = async (system: 'linux' | 'js', words: readonly string[]) => {
    const { output } = await go.run(['list', '-e', `-f=${format}`, ...flags, ...words], { system })
    return output.split('\n').flatMap((line) => {
      const [path = '', folder = '', files = '', isMain = ''] = line.split('\t')
      return folder === '' ? [] : [{ path, folder, files: files.split(' ').filter((file) => file !== ''), isMain }]
    })
  }
  const forLinux = await list('linux', ['-deps', source.package])
  const js = new Map(
    (
      await list(
        'js',
        forLinux.map(({ path }) => path),
      )
    ).map(({ path, files }) => [path, files]),
  )
  return forLinux.map(({ path, folder, files, isMain }) => ({
    path,
    folder,
    linux: files,
    js: js.get(path) ?? [],
    isOwn: isMain === 'true' && !path.includes('/vendor/'),
  }))
}

function removeOld(top: string, newest: string): void {
  const others = readdirSync(top).filter((name) => HASH.test(name) && name !== newest)
  const ages = others.map((name) => ({ path: join(top, name), millis: statSync(join(top, name)).mtimeMs }))
  for (const { path } of ages.toSorted((a, b) => b.millis - a.millis).slice(KEPT_MAXIMUM - 1))
    rmSync(path, { recursive: true, force: true })
}

/** Errors of the go command, with their remedies. */
const HELP: readonly (readonly [pattern: RegExp, mend: string])[] = [
  [
    /dial tcp|no such host|missing go\.sum entry|no required module provides|cannot find module|module lookup disabled/,
    'fetch the modules first: go mod download',
  ],
  [
    /C source files not allowed|could not determine kind of name for C/,
    'it needs C code, which cannot run inside the simulation: try "seatrial serve", where it runs as it is',
  ],
]

function buildError({ module, package: name }: GoSource, errors: string, { GO111MODULE }: Environment): UserError {
  // The link that gives sources without modules their place is gone by now.
  const lines = errors.replaceAll(/\S*seatrial-go-\w+\/gopath\/src\//g, '').split('\n')
  const compiler = lines.find((line) => /^\S+\.go:\d+/.test(line.trim()))
  const place = GO111MODULE === 'off' ? 'with the sources in GOPATH, GO111MODULE=off' : `cd ${module} &&`
  const byHand = `${place} GOOS=js GOARCH=wasm CGO_ENABLED=0 go build -o operator.wasm ${name}`
  const [, mend = `all errors are shown by: ${byHand}`] = HELP.find(([pattern]) => pattern.test(errors)) ?? []
  return new UserError({
    what: `the operator cannot be compiled for js: ${compiler?.trim() ?? lastWords(errors)}`,
    where: name,
    mend,
  })
}
