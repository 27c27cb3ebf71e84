/** `seatrial serve`: a cluster for real clients, until a command ends or the user interrupts. */

import { existsSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { acceptedViolations } from '../../check/settings/index.ts'
import { writeTextAtomically } from '../../runner/disk/files.ts'
import { todaysDate } from '../../runner/input/projects.ts'
import { readManifestSets } from '../../runner/input/sets.ts'
import { readSettings, readSettingsFile, type SettingsFlags } from '../../runner/input/settings.ts'
import { ownModuleOf, propertiesFlags } from '../../runner/own-modules.ts'
import { parseCount, parseSeed } from '../../runner/parse-values.ts'
import { openSession, type Session } from '../../runner/session.ts'
import { writeFolder } from '../../serve/folder.ts'
import { COMPONENTS, type Component, type StartOptions, scenarioOfSets, served } from '../../serve/scenario.ts'
import { type ServedCluster, serveCluster } from '../../serve/serve.ts'
import { assertRunnable, type Registry, type Scenario, suggest, UserError } from '../../trial/index.ts'
import { assertOutputs } from '../campaign/outputs.ts'
import { readScenarioFile } from '../scenario/find-scenario.ts'
import type { Io } from '../terminal/io.ts'
import { runCommand } from './command.ts'
import { ServedInvariants } from './invariants.ts'
import { lastWords } from './last-words.ts'
import { writeServedPage } from './page.ts'
import { rightsWords } from './rights-words.ts'

export interface ServeFlags extends SettingsFlags {
  readonly speed?: string
  readonly without?: readonly string[]
  readonly serviceAccount?: string
  readonly seats?: string
  readonly faults?: boolean
  readonly seed?: string
  readonly port?: string
  readonly record?: string
  readonly html?: string
  readonly dir?: string
}

const SPEED_MAXIMUM = 1_000
const PORT_MAXIMUM = 65_535
const SEATS_MAXIMUM = 100_000
/** Hours with busy clients take long to play again, for a page or a story. */
const WATCHDOG = '15m'

/** `command`: what stands after `--`. */
export async function serveCommand(
  io: Io,
  what: readonly string[],
  flags: ServeFlags,
  command: readonly string[],
): Promise<number> {
  const { properties, dir } = flags
  const session = await openSession(io, { properties, dir, workers: '1', watchdog: WATCHDOG }, { manifests: what })
  try {
    return await serve(session, what, flags, command)
  } finally {
    await session.close()
  }
}

async function serve(
  session: Session,
  what: readonly string[],
  flags: ServeFlags,
  command: readonly string[],
): Promise<number> {
  const { io, registry, dir } = session
  const speed = speedOf(flags.speed)
  const port = flags.port === undefined ? undefined : parseCount(flags.port, '--port', PORT_MAXIMUM)
  assertOutputs(io, flags.html === undefined ? {} : { html: flags.html })
  const accepted = acceptedViolations(readSettingsFile(io.folder, what).settings, session.own, todaysDate())
  const scenario = { ...(await scenarioOf(io, what, flags, registry)), ...(accepted.length === 0 ? {} : { accepted }) }
  const account = flags.serviceAccount === undefined ? undefined : accountIn(scenario, flags.serviceAccount)
  const invariants = new ServedInvariants(session)
  let failure: unknown
  let onEnd = () => {}
  const ended = new Promise<void>((settle) => {
    onEnd = settle
  })
  const onFailure = (error: unknown) => {
    failure = error
    onEnd()
  }
  const cluster = await listening(scenario, registry, {
    speed,
    onFailure,
    invariants: invariants.options,
    ...(port === undefined ? {} : { port }),
    ...(account === undefined ? {} : { account }),
  })
  const folder = writeFolder(dir, cluster)
  try {
    const environment = { KUBECONFIG: folder.kubeconfig, KUBECACHEDIR: folder.cache }
    let status = 0
    if (command.length > 0) status = await runCommand(io, command, environment, ended)
    else {
      const shown = relative(io.folder, folder.kubeconfig)
      io.out(`A cluster with ${nodesIn(cluster)} is ready. In another terminal:\n\n`)
      io.out(
        `    export KUBECONFIG=${shown.startsWith('..') ? folder.kubeconfig : `$PWD/${shown}`}\n    kubectl get nodes\n`,
      )
      io.out('    npx seatrial fault lost-node node=node-1 20s\n\nCtrl-C ends it.\n')
      const stop = io.onInterrupt(onEnd)
      await ended
      stop()
    }
    if (failure !== undefined) throw failure
    cluster.close()
    const isViolated = await report(session, cluster, invariants, flags)
    return status === 0 && isViolated ? 1 : status
  } finally {
    cluster.close()
    folder.remove()
  }
}

/** Writes the recording and the page, and prints the report. @returns true if an own invariant was violated */
async function report(
  session: Session,
  cluster: ServedCluster,
  invariants: ServedInvariants,
  { record, html }: ServeFlags,
): Promise<boolean> {
  const { io, dir, own } = session
  const { run, front, audits } = cluster
  const result = run.result()
  const recording = invariants.recordingOf(result)
  const file = record === undefined ? join(dir, 'serve', 'last.scenario.json') : resolve(io.folder, record)
  if (result.isRecorded) writeTextAtomically(file, `${JSON.stringify(recording)}\n`)
  const replay = `npx seatrial replay ${relative(io.folder, file)}${propertiesFlags(ownModuleOf(session))}`
  const lines = invariants.lines(result, run.end(false))
  await invariants.printStories(result)
  io.err(lastWords(result, { requests: front.requests, audits: audits.values(), replay, own, invariants: lines }))
  io.err(front.rights.reports(front.roles).map(rightsWords).join(''))
  if (html !== undefined && result.isRecorded) await writeServedPage(session, html, recording, replay)
  return invariants.violationsIn(result).length > 0
}

async function listening(...given: Parameters<typeof serveCluster>): Promise<ServedCluster> {
  try {
    return await serveCluster(...given)
  } catch (error) {
    if ((error as { readonly code?: string }).code !== 'EADDRINUSE') throw error
    throw new UserError({
      what: 'another program listens on this port',
      where: `--port ${given[2].port}`,
      mend: 'choose another one, or leave the flag out',
    })
  }
}

function nodesIn({ run }: ServedCluster): string {
  const { nodes, kubernetes } = run.cluster.topology
  return `${nodes} ${nodes === 1 ? 'node' : 'nodes'} (Kubernetes ${kubernetes})`
}

async function scenarioOf(io: Io, what: readonly string[], flags: ServeFlags, registry: Registry): Promise<Scenario> {
  const options: StartOptions = {
    seed: flags.seed === undefined ? 1 : parseSeed(flags.seed),
    without: (flags.without ?? []).flatMap((word) => word.split(',')).map(componentOf),
    faults: flags.faults === true,
    ...(flags.seats === undefined ? {} : { seats: parseCount(flags.seats, '--seats', SEATS_MAXIMUM) }),
  }
  const [first, ...others] = what
  if (first !== undefined && others.length === 0 && isScenarioFile(io, first)) {
    const kept = readScenarioFile(io, first)
    if (kept !== undefined) {
      refuseClusterFlags(flags)
      assertRunnable(kept.scenario, registry, first)
      return served(kept.scenario, registry, options)
    }
  }
  const { settings, upgrade } = readSettings(io.folder, what, flags, todaysDate())
  if (upgrade !== undefined)
    throw new UserError({
      what: 'a served cluster has one release',
      where: '--kubernetes',
      mend: `write ${upgrade.to}`,
    })
  const { cluster, podsLike } = settings
  const sets = what.length === 0 ? [] : await readManifestSets(io, what, { release: cluster.kubernetes, podsLike })
  const [mistake] = sets.flatMap(({ complaints }) => complaints).filter(({ severity }) => severity === 'error')
  if (mistake !== undefined) {
    const { file, line, what: why, mend } = mistake
    throw new UserError({ what: why, where: `${file}:${line}`, ...(mend === undefined ? {} : { mend }) })
  }
  return scenarioOfSets(sets, settings, registry, options)
}

/** With a scenario file, `--seed` draws only the faults of `--faults`. @throws UserError */
function refuseClusterFlags({ nodes, kubernetes, seed, faults }: ServeFlags): void {
  const [name] =
    Object.entries({ nodes, kubernetes, seed: faults === true ? undefined : seed }).find(
      ([, value]) => value !== undefined,
    ) ?? []
  if (name === undefined) return
  throw new UserError({
    what: 'a scenario file has its own cluster and seed',
    where: `--${name}`,
    mend: 'leave it out',
  })
}

function isScenarioFile(io: Io, path: string): boolean {
  const full = resolve(io.folder, path)
  return path.endsWith('.scenario.json') && existsSync(full) && statSync(full).isFile()
}

function componentOf(word: string): Component {
  const found = COMPONENTS.find((one) => one === word || one === word.replace(/^kube-/, ''))
  if (found !== undefined) return found
  throw new UserError({ what: `"${word}" cannot be left out`, where: '--without', mend: suggest(word, COMPONENTS) })
}

/** The ServiceAccount, which the manifests must have if there are any: otherwise the command creates it. @throws UserError */
function accountIn({ objects }: Scenario, account: string): string {
  const where = '--service-account'
  if (!/^[a-z0-9.-]+\/[a-z0-9.-]+$/.test(account))
    throw new UserError({
      what: `"${account}" is no ServiceAccount`,
      where,
      mend: 'write its namespace and name: shop/operator',
    })
  const accounts = objects.flatMap(({ kind, metadata: { namespace, name } }) =>
    kind === 'ServiceAccount' ? [`${namespace ?? 'default'}/${name}`] : [],
  )
  if (objects.length === 0 || accounts.includes(account) || account.endsWith('/default')) return account
  const mend =
    accounts.length === 0
      ? 'pass the manifests that have it with its roles: seatrial serve config/rbac'
      : suggest(account, accounts)
  throw new UserError({ what: `the manifests have no ServiceAccount ${account}`, where, mend })
}

function speedOf(text = '1'): number {
  const speed = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0
  if (speed > 0 && speed <= SPEED_MAXIMUM) return speed
  throw new UserError({
    what: `"${text}" is not a number above 0 and up to ${SPEED_MAXIMUM}`,
    where: '--speed',
    mend: 'write for example --speed 20: a minute of the cluster then takes 3 s',
  })
}
