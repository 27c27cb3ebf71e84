/** A cluster that real clients can use: the run, the pace of its time, and the HTTP server in front of it. */
import { randomBytes } from 'node:crypto'
import { namesOf } from '../cluster/index.ts'
import { MINUTE, type Micros, SECOND } from '../kernel/index.ts'
import { isConditionTrue } from '../objects/index.ts'
import { type LiveOptions, LiveRun, type Registry, type Scenario } from '../trial/index.ts'
import { type AuditEntry, followAudits } from './audit-book.ts'
import { makeCertificate } from './certificate.ts'
import { strike } from './control.ts'
import { Front } from './front.ts'
import { type Access, type Account, kubeconfigOf } from './kubeconfig.ts'
import { hasKubernetesService, keepKubernetesService, RECONCILE_MICROS } from './kubernetes-service.ts'
import { Listener } from './listener.ts'
import { Pace } from './pace.ts'
import { callWebhook } from './webhook-calls.ts'

export interface ServeOptions {
  /** Virtual seconds in a second. */
  readonly speed: number
  /** Default: any free one. */
  readonly port?: number
  /** The ServiceAccount that the kubeconfig is for: `shop/operator`. Default: the administrator. */
  readonly account?: string
  readonly invariants?: LiveOptions
  /** Called when the simulation throws. The cluster answers nothing after that. */
  readonly onFailure: (error: unknown) => void
}

export interface ServedCluster {
  readonly run: LiveRun
  readonly front: Front
  readonly port: number
  readonly kubeconfig: string
  /** Writes that policies have noted. */
  readonly audits: ReadonlyMap<string, AuditEntry>
  /** For `seatrial fault`. */
  readonly control: Access
  /** Ends it: connections are closed, and time stands still. */
  close(): void
}

/** Clients see objects of the start-up as somewhat older than the cluster, and none as younger than now. */
const START_UP_MICROS: Micros = 5 * SECOND
const READY_MICROS_MAXIMUM: Micros = 2 * MINUTE
/** Its token lasts as long as any cluster, at any speed. */
const ACCOUNT_SECONDS = 100 * 365 * 24 * 3_600
const LOOK_MICROS: Micros = SECOND / 10

export async function serveCluster(
  scenario: Scenario,
  registry: Registry,
  { speed, port, account, invariants, onFailure }: ServeOptions,
): Promise<ServedCluster> {
  const run = new LiveRun(scenario, registry, Date.now() * 1_000 - START_UP_MICROS, invariants)
  const tokens = { client: newToken(), control: newToken() }
  const pace: Pace = new Pace(run, speed, { onLost: (server) => front.onLost(server), onFailure })
  const front = new Front(run, pace, tokens.client)
  const audits = followAudits(run.cluster)
  const advanceUntil = (isThere: (run: LiveRun) => boolean) => {
    while (!isThere(run) && run.now < READY_MICROS_MAXIMUM) run.advance(run.now + LOOK_MICROS)
  }
  advanceUntil(isReady)
  keepKubernetesService(run, (...call) => run.call(...call))
  advanceUntil(hasKubernetesService)
  const certificate = makeCertificate(new Date())
  const onFault = (wanted: unknown) => pace.act(() => strike(run, registry, wanted)) ?? OVER
  const listener = new Listener(front, { token: tokens.control, onFault }, certificate)
  const listening = await listener.listen(port)
  run.callWebhooks((call) => pace.review(call, callWebhook))
  pace.start()
  const keep = () => keepKubernetesService(run, (...call) => pace.call(...call, { onReply() {} }))
  const keeping = setInterval(keep, RECONCILE_MICROS / 1_000 / speed)
  return {
    run,
    front,
    audits,
    port: listening,
    kubeconfig: kubeconfigOf(
      { port: listening, token: tokens.client, certificate: certificate.certificate },
      account === undefined ? undefined : accountFor(front, account),
    ),
    control: { port: listening, token: tokens.control, certificate: certificate.certificate },
    close() {
      clearInterval(keeping)
      pace.stop()
      listener.close()
    },
  }
}

/** The account may be created later: its token names no uid. */
function accountFor(front: Front, path: string): Account {
  const [namespace = '', name = ''] = path.split('/')
  const from = Math.floor(front.run.wallMicros / 1e6)
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } }
  return { namespace, name, token: front.tokenFor({ account, from, to: from + ACCOUNT_SECONDS }) }
}

const OVER = { ok: false, what: 'the cluster has ended', mend: 'start it again with "seatrial serve"' } as const

function newToken(): string {
  return randomBytes(24).toString('base64url')
}

/** All nodes that run from the beginning are ready, the other components lead, and the objects have been applied. */
export function isReady({ cluster }: LiveRun): boolean {
  const { truth, topology } = cluster
  const { nodes, schedulers, controllerManagers } = namesOf(topology)
  const leases = [
    ...(schedulers.length > 0 ? ['kube-scheduler'] : []),
    ...(controllerManagers.length > 0 ? ['kube-controller-manager'] : []),
  ]
  const isUp = (node: string) => isConditionTrue(truth.get('nodes', node)?.status?.conditions, 'Ready')
  return (
    cluster.booted &&
    (controllerManagers.length === 0 || truth.get('serviceaccounts', 'default/default') !== undefined) &&
    leases.every((lease) => truth.get('leases', `kube-system/${lease}`)?.spec.holderIdentity) &&
    nodes.every((node) => isUp(node) || !cluster.hasStarted(node))
  )
}
