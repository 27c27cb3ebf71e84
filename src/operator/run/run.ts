/** Plays one run of an operator: a cluster comes up, the operator starts in it, the user does one thing after another, and faults strike. */
import { EPOCH_UNIX_MICROS, MINUTE, type Micros, SECOND } from '../../kernel/index.ts'
import { hasKubernetesService, keepKubernetesService } from '../../serve/kubernetes-service.ts'
import { isReady } from '../../serve/serve.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { LiveRun, Registry } from '../../trial/index.ts'
import { Switchboard } from './calls.ts'
import { Deeds } from './deeds.ts'
import { Issuer } from './issuer.ts'
import { Observer } from './observer.ts'
import { Replicas } from './replicas.ts'
import { Reviews } from './reviews.ts'
import { scenarioOf } from './scenario.ts'
import { Strikes } from './strikes.ts'
import type { Deed, InstalledOperator, Observed, PlannedFault, RunOptions } from './trial.ts'
import { applyWebhooks } from './webhooks-last.ts'
import { World } from './world.ts'

const LOOK_MICROS: Micros = SECOND / 4
/** An operator whose pods do not start within this time cannot run. */
const START_MICROS_MAXIMUM: Micros = 5 * MINUTE

/** One at a time in a thread, since the clock and the chance of the whole thread belong to the run. */
export async function runOperator(
  operator: InstalledOperator,
  life: readonly Deed[],
  faults: readonly PlannedFault[],
  options: RunOptions,
): Promise<Observed> {
  const { registry = standardRegistry(), properties = [], own = [], onActivity } = options
  const checked = properties.length === 0 ? withOnly(own, registry) : registry
  const run = new LiveRun(scenarioOf(operator, options, registry), checked, EPOCH_UNIX_MICROS, { own, onActivity })
  const strikes: Strikes = new Strikes(faults, run, registry)
  const observer = new Observer(run, (change) => {
    strikes.onChange(change)
    issuer.onChange(change)
  })
  const switchboard = new Switchboard(run, strikes)
  const world: World = new World(
    run,
    (outgoing) => {
      if (outgoing.type === 'lost') replicas.onLost(run.cluster.kernel.nameOf(outgoing.server))
      else switchboard.deliver(outgoing)
    },
    (process) => replicas.afterTurn(process),
  )
  const issuer: Issuer = new Issuer(world, switchboard, operator.files)
  const replicas: Replicas = new Replicas(operator, world, switchboard, observer)
  try {
    const waitUntil = (isThere: () => boolean) => {
      while (!isThere() && run.now < START_MICROS_MAXIMUM) run.advance(run.now + LOOK_MICROS)
    }
    waitUntil(() => isReady(run))
    keepKubernetesService(run, (...call) => run.call(...call))
    waitUntil(() => hasKubernetesService(run) && replicas.pods().length >= operator.replicas)
    const reviews = new Reviews(world, () => replicas.processes, operator.madeFor)
    run.callWebhooks((call) => reviews.take(call))
    waitUntil(applyWebhooks(run, operator.objects))
    const startedAt = run.now
    strikes.begin({ world, switchboard, replicas })
    await replicas.startAll()
    const deeds = new Deeds(world, switchboard, {
      calmSince: () => strikes.overSince,
      isRunning: () => replicas.areRunning,
      waitsFor: () => replicas.waitsFor,
      lastNewsAt: () => observer.lastNewsAt,
      changes: () => observer.changes.length,
    })
    const states = []
    for (const [index, deed] of life.entries()) {
      const { isAtRest, refusal } = await deeds.carryOut(deed)
      states.push(observer.stateAfter(index, { isAtRest, refusal, waitsFor: replicas.waitsFor }))
    }
    replicas.end()
    if (states.at(-1)?.isAtRest === true) run.end(true)
    const { scenario, traceHash, ledger, violations, reached, seen } = run.result()
    return {
      states,
      changes: observer.changes.filter(({ atMicros }) => atMicros >= startedAt),
      requests: observer.requests,
      output: replicas.output,
      exits: replicas.exits,
      hasAskedPrograms:
        replicas.hasAskedPrograms || observer.requests.some(({ subresource }) => subresource === 'exec'),
      struck: strikes.struck,
      violations,
      reached,
      held: seen,
      ledger,
      scenario,
      traceHash,
    }
  } finally {
    replicas.end()
    await world.close()
  }
}

/** For a scenario, no property means all of them. */
function withOnly(own: readonly string[], { faults, defects, properties }: Registry): Registry {
  const registry = new Registry()
  for (const id of own) registry.properties.set(id, properties.get(id)!)
  for (const fault of faults.values()) registry.fault(fault)
  for (const defect of defects.values()) registry.defect(defect)
  return registry
}
