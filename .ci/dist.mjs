/**
 * Runs the steps of the build into a new folder beside dist, then swaps the two. A build that fails or is interrupted
 * leaves the old dist. The new folder has the depth of dist, because source maps hold relative paths.
 *
 * Usage: node .ci/dist.mjs <script>...; each script gets the folder as its argument
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

process.chdir(join(dirname(fileURLToPath(import.meta.url)), '..'))

const remove = (folder) => rmSync(folder, { recursive: true, force: true })

function isRunning(pid) {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return error.code === 'EPERM'
  }
}

// A build that got SIGKILL could not clean up.
for (const name of readdirSync('.')) {
  const pid = /^dist\.(?:new|old)-(\d+)$/.exec(name)?.[1]
  if (pid !== undefined && (Number(pid) === process.pid || !isRunning(Number(pid)))) remove(name)
}

const [next, old] = ['new', 'old'].map((age) => `dist.${age}-${process.pid}`)
let step
let isStopped = false
// With these handlers a signal cannot end the process between the two renames.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => {
    isStopped = true
    step?.kill(signal)
  })

async function build() {
  mkdirSync(next)
  for (const script of process.argv.slice(2)) {
    step = spawn(process.execPath, [script, next], { stdio: 'inherit' })
    const [status] = await once(step, 'exit')
    if (status !== 0 || isStopped) {
      console.error(`${script} ${isStopped ? 'was interrupted' : 'failed'}: dist is unchanged`)
      return 1
    }
  }
  if (existsSync('dist')) renameSync('dist', old)
  renameSync(next, 'dist')
  remove(old)
  return 0
}

try {
  process.exitCode = await build()
} finally {
  remove(next)
}
