/** `seatrial fault`: breaks something in a cluster that `seatrial serve` runs in this folder. */
import { request } from 'node:https'
import { relative, resolve } from 'node:path'
import { parseDuration } from '../../runner/parse-values.ts'
import { CONTROL_PATH, type NotStruck, type Struck, type WantedFault } from '../../serve/control.ts'
import { type Control, runningIn } from '../../serve/folder.ts'
import { UserError } from '../../trial/index.ts'
import type { Io } from '../terminal/io.ts'

export interface FaultFlags {
  readonly port?: string
  readonly dir?: string
}

const DEFAULT_LENGTH = '30s'

export async function faultCommand(
  io: Io,
  kind: string,
  words: readonly string[],
  { port, dir = '.seatrial' }: FaultFlags,
): Promise<number> {
  const lengths = words.filter((word) => !word.includes('='))
  if (lengths.length > 1)
    throw new UserError({
      what: `"${lengths[1]}" is no parameter`,
      where: `fault ${kind}`,
      mend: 'write parameters as name=value, and one length of time: node=node-1 20s',
    })
  const durationMicros = parseDuration(lengths[0] ?? DEFAULT_LENGTH, `fault ${kind}`)
  const parameters = Object.fromEntries(
    words
      .filter((word) => word.includes('='))
      .map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]),
  )
  const answer = await send(clusterIn(resolve(io.folder, dir), io, port), { kind, parameters, durationMicros })
  if (!answer.ok) throw new UserError({ what: answer.what, where: `fault ${kind}`, mend: answer.mend })
  io.out(`${answer.what}\n`)
  return 0
}

/** The only cluster that runs there, or the one at the port. @throws UserError */
function clusterIn(dir: string, io: Io, port: string | undefined): Control {
  const running = runningIn(dir)
  const meant = port === undefined ? running : running.filter((one) => String(one.port) === port)
  const [first, ...others] = meant
  if (first !== undefined && others.length === 0) return first
  const ports = running.map((one) => one.port).join(', ')
  throw new UserError({
    what: first === undefined ? 'no cluster is running' : 'several clusters are running',
    where: port === undefined ? relative(io.folder, dir) || '.' : `--port ${port}`,
    mend:
      running.length > 0
        ? `name the port: --port ${ports}`
        : 'start one with "seatrial serve", or name its folder with --dir',
  })
}

function send({ port, token, certificate: ca }: Control, fault: WantedFault): Promise<Struck | NotStruck> {
  const gone = new UserError({ what: 'the cluster does not answer', where: `port ${port}`, mend: 'start it again' })
  return new Promise((settle, reject) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const options = { host: '127.0.0.1', port, path: CONTROL_PATH, method: 'POST', ca, headers, timeout: 30_000 }
    const sent = request(options, (response) => {
      const chunks: Buffer[] = []
      response.on('data', (chunk: Buffer) => chunks.push(chunk))
      response.on('end', () => {
        try {
          settle(JSON.parse(Buffer.concat(chunks).toString()) as Struck | NotStruck)
        } catch {
          reject(gone)
        }
      })
    })
    sent.on('timeout', () => sent.destroy())
    sent.on('error', () => reject(gone))
    sent.end(JSON.stringify(fault))
  })
}
