/** `seatrial play`: the playground for a folder of the user's own. It watches the files, and writes changes from the page into them. */
import { spawn } from 'node:child_process'
import { parseCount } from '../../runner/parse-values.ts'
import type { Io } from '../terminal/io.ts'
import { PlayFolder } from './folder.ts'
import { playPage } from './page.ts'
import { startServer } from './server.ts'
import { watchFolder } from './watch.ts'

export interface PlayFlags {
  readonly port?: string
  readonly open?: boolean
  readonly values?: readonly string[]
}

export async function playCommand(io: Io, named: string, flags: PlayFlags): Promise<number> {
  const port = flags.port === undefined ? 0 : parseCount(flags.port, '--port', 65_535)
  const folder = new PlayFolder(io, named, flags.values)
  const page = playPage(folder.name)
  const state = await folder.read()
  const server = await startServer({ port, page, state, write: (change) => folder.write(change) })
  const stop = watchFolder(folder, state, (next) => server.send(next))
  const over = new Promise<void>((settle) => io.onInterrupt(settle))
  io.out(`${server.address}\n`)
  io.err(`The playground for ${folder.name}. The address is for this machine and this run only. Ctrl-C ends it.\n`)
  if (flags.open === true) openBrowser(io, server.address)
  await over
  stop()
  await server.close()
  return 0
}

const OPENERS: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

function openBrowser(io: Io, address: string): void {
  const [program, ...words] = OPENERS[process.platform] ?? ['xdg-open']
  const child = spawn(program, [...words, address], { detached: true, stdio: 'ignore', env: io.environment })
  child.on('error', () => io.err(`note: ${program} is not there to open a browser; open the address yourself\n`))
  child.unref()
}
