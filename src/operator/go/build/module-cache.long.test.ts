// A module without a vendor folder takes libraries that need changes from the module cache. A folder is its GOPROXY.
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { buildGo } from './build.ts'

type Files = Readonly<Record<string, string>>

const hasGo = spawnSync('go', ['version']).status === 0
const goEnv = (name: string) => spawnSync('go', ['env', name], { encoding: 'utf8' }).stdout.trim()

/** These stand in for real libraries. The build knows fsnotify by its path, and makes its calls succeed. */
const LIBRARIES: Readonly<Record<string, Files>> = {
  'github.com/fsnotify/fsnotify': {
    'go.mod': 'module github.com/fsnotify/fsnotify\n\ngo 1.18\n',
    'watch.go': 'package fsnotify\n\nfunc Watch() error {\n\tpanic("not supported")\n}\n',
  },
  // It has no go.mod, and the compiler's errors show that it needs a stand-in.
  'example.com/fork': {
    'lock.go': 'package lock\n\nfunc Lock() error {\n\treturn flock()\n}\n',
    'lock_linux.go': 'package lock\n\nfunc flock() error {\n\tpanic("for Linux")\n}\n',
  },
}
const PROJECT: Files = {
  'go.mod': `module example.com/operator

go 1.18

require (
	example.com/lock v1.0.0
	github.com/fsnotify/fsnotify v1.0.0
)

replace example.com/lock => example.com/fork v1.0.0
`,
  'main.go': `package main

import (
	"example.com/lock"
	"github.com/fsnotify/fsnotify"
)

func main() { println("it runs:", fsnotify.Watch() == nil, lock.Lock() == nil) }
`,
}

function write(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
}

describe.skipIf(!hasGo)(`a module without a vendor folder${hasGo ? '' : ' (left out: there is no Go)'}`, () => {
  let top: string
  let environment: NodeJS.ProcessEnv
  const go = (cwd: string, ...words: string[]) => spawnSync('go', words, { cwd, env: environment, encoding: 'utf8' })

  beforeAll(() => {
    top = realpathSync(mkdtempSync(join(tmpdir(), 'module-cache-')))
    for (const [path, files] of Object.entries(LIBRARIES)) {
      const entries = Object.entries(files).map(([name, text]) => [`${path}@v1.0.0/${name}`, strToU8(text)])
      write(join(top, 'proxy', path, '@v'), {
        'v1.0.0.info': '{"Version":"v1.0.0"}',
        'v1.0.0.mod': files['go.mod'] ?? `module ${path}\n`,
        'v1.0.0.zip': zipSync(Object.fromEntries(entries)),
      })
    }
    environment = {
      ...process.env,
      GOPROXY: `file://${join(top, 'proxy')}`,
      GOPRIVATE: '',
      GONOPROXY: '',
      GOSUMDB: 'off',
      GOFLAGS: '-modcacherw',
      GOMODCACHE: join(top, 'cache'),
      GOCACHE: join(top, 'build'),
    }
  })
  afterAll(() => rmSync(top, { recursive: true, force: true }))

  function project(name: string, files: Files = {}): string {
    const module = join(top, name)
    write(module, PROJECT)
    expect(go(module, 'mod', 'tidy')).toMatchObject({ status: 0 })
    write(module, files)
    return module
  }

  async function buildAndRun(module: string, more: NodeJS.ProcessEnv = {}) {
    const compiled: string[] = []
    const { wasm, host, standIns } = await buildGo(
      { name: 'operator', module, package: '.', tags: [] },
      {
        keepIn: join(module, '.seatrial'),
        environment: { ...environment, ...more },
        onProgress: (line) => void compiled.push(line.replace(/.* /, '')),
      },
    )
    const start = `globalThis.fs = require('fs'); require(process.argv[1]); const go = new Go()
      WebAssembly.instantiate(fs.readFileSync(process.argv[2]), go.importObject).then((one) => go.run(one.instance))`
    const { stderr } = spawnSync(process.execPath, ['-e', start, host, wasm], { encoding: 'utf8' })
    expect([stderr, standIns]).toEqual(['it runs: true true\n', ['example.com/lock', 'github.com/fsnotify/fsnotify']])
    return compiled
  }

  test('is built with changed libraries, which a second project does not compile again', async () => {
    const module = project('first')
    const moduleFiles = () => ['go.mod', 'go.sum'].map((name) => readFileSync(join(module, name), 'utf8'))
    const before = moduleFiles()
    expect(await buildAndRun(module)).toContain('github.com/fsnotify/fsnotify')
    expect(moduleFiles()).toEqual(before)
    expect(go(module, 'mod', 'verify').stdout).toBe('all modules verified\n')
    expect(await buildAndRun(project('second'))).not.toContain('github.com/fsnotify/fsnotify')
  })

  test('is built in a workspace', async () => {
    await buildAndRun(project('workspace', { 'go.work': 'go 1.18\n\nuse .\n' }))
  })

  test('is built by a toolchain in the module cache', async () => {
    const module = project('toolchain')
    const GOROOT = join(top, 'cache/toolchain')
    symlinkSync(goEnv('GOROOT'), GOROOT)
    await buildAndRun(module, { GOROOT })
  })

  test('an error in its own code is reported, and not the refusal of the overlay', async () => {
    const module = project('broken', { 'broken.go': 'package main\n\nvar broken int = "text"\n' })
    await expect(buildAndRun(module)).rejects.toThrow(/cannot be compiled for js: \.\/broken\.go:3/)
  })
})
