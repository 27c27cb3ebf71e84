/**
 * Checks a scenario against the registry: every name exists, ids are unique, targets are in the topology, times lie in the active
 * phase. `schema.ts` checks its shape.
 */

import { upgradeMistakes } from '../../cluster/fleet/mistakes.ts'
import { poolMistake } from '../../cluster/machines.ts'
import { settingMistake } from '../../cluster/node-settings.ts'
import { staticPodMistake } from '../../cluster/static-manifests.ts'
import { coreMistake, namesOf } from '../../cluster/topology.ts'
import { unhealedMistake } from '../../cluster/unhealed.ts'
import type { WorkloadStep } from '../../cluster/workload.ts'
import { compileAdmission } from '../../objects/admission/expressions.ts'
import type { FaultKind, Registry } from './registry.ts'
import type { FaultStep, Scenario } from './scenario.ts'
import { suggest, UserError } from './user-error.ts'

export interface ScenarioMistake {
  /** JSON pointer. */
  readonly path: string
  readonly what: string
  readonly mend: string
}

/** @throws UserError that names the kind of fault whose check threw */
function validated(kind: FaultKind, fault: FaultStep, { topology }: Scenario): string | undefined {
  try {
    return kind.validate(fault, topology)
  } catch (error) {
    if (error instanceof UserError) throw error
    const message = error instanceof Error ? error.message : String(error)
    throw new UserError({
      what: `fault ${kind.id} threw when it checked its parameters: ${message}`,
      mend: 'correct the fault',
    })
  }
}

/**
 * Lists everything wrong with the scenario's names, targets and times; empty if it can run. `onActivity` is called with `fault
 * partition` before that fault's own check runs, and with an empty text after it.
 */
export function mistakesOf(
  scenario: Scenario,
  registry: Registry,
  onActivity?: (speaking: string) => void,
): readonly ScenarioMistake[] {
  const mistakes: ScenarioMistake[] = []
  const complain = (path: string, what: string, mend: string) => mistakes.push({ path, what, mend })
  const wrongPool =
    poolMistake(scenario.topology) ?? settingMistake(scenario.topology) ?? staticPodMistake(scenario.topology)
  if (wrongPool !== undefined) complain(`/topology${wrongPool.path}`, wrongPool.what, wrongPool.mend)
  else mistakes.push(...upgradeMistakes(scenario.topology, scenario.workload))
  const names = namesOf(scenario.topology)
  const nodes = new Set(names.nodes)
  const members = new Set([...names.etcdMembers, ...names.spareEtcdMembers])

  scenario.faults.forEach((fault, index) => {
    const kind = registry.faults.get(fault.kind)
    if (kind === undefined) {
      complain(
        `/faults/${index}/kind`,
        `there is no fault "${fault.kind}"`,
        suggest(fault.kind, registry.faults.keys()),
      )
      return
    }
    onActivity?.(`fault ${kind.id}`)
    const wrong = validated(kind, fault, scenario)
    onActivity?.('')
    if (wrong !== undefined) {
      const known = Object.entries(kind.parameters).map(([name, meaning]) => `${name}: ${meaning}`)
      complain(
        `/faults/${index}/parameters`,
        `${fault.kind}: ${wrong}`,
        known.length > 0 ? known.join('; ') : 'it takes no parameters',
      )
    }
    if (fault.atMicros > scenario.durationMicros) complain(`/faults/${index}/atMicros`, ...late(scenario))
  })
  scenario.workload.forEach((step, index) => {
    if (step.atMicros > scenario.durationMicros) complain(`/workload/${index}/atMicros`, ...late(scenario))
    if (step.pace !== undefined && scenario.sequence === undefined)
      complain(`/workload/${index}/pace`, 'only the steps of a sequence have a pace', 'add "sequence", or take it out')
    const node = nodeOf(step)
    if (node !== undefined && !nodes.has(node))
      complain(`/workload/${index}/node`, `there is no node "${node}"`, suggest(node, nodes))
    if ('member' in step && !members.has(step.member))
      complain(
        `/workload/${index}/member`,
        `there is no member of etcd "${step.member}"`,
        suggest(step.member, members),
      )
  })
  for (const table of ['apps', 'programs'] as const)
    for (const [name, { reviews = [] }] of Object.entries(scenario[table] ?? {}))
      reviews.forEach(({ when }, index) => {
        const compiled = when === undefined ? undefined : compileAdmission(when, { hasParams: false }, 'bool')
        const path = `/${table}/${name.replaceAll('/', '~1')}/reviews/${index}/when`
        if (typeof compiled === 'string') complain(path, `this is no condition in CEL: ${compiled}`, CONDITION)
      })
  scenario.traffic.forEach((client, index) => {
    if (!nodes.has(client.node))
      complain(`/traffic/${index}/node`, `there is no node "${client.node}"`, suggest(client.node, nodes))
    if (client.from !== 'route' && client.route === undefined) return
    if (client.from !== 'route' && client.protocol === 'UDP')
      complain(`/traffic/${index}/protocol`, 'routes are for requests over TCP', 'write "TCP", or take "route" out')
    const { edges = [] } = scenario.topology
    if (client.route === undefined)
      complain(`/traffic/${index}`, 'a client of a route needs a request', 'add "route" with an edge and a request')
    else if (!edges.includes(client.route.edge))
      complain(
        `/traffic/${index}/route/edge`,
        `the topology has no edge "${client.route.edge}"`,
        edges.length === 0 ? 'add it to "edges" of the topology' : suggest(client.route.edge, edges),
      )
  })
  scenario.nameClients?.forEach((client, index) => {
    if (!nodes.has(client.node))
      complain(`/nameClients/${index}/node`, `there is no node "${client.node}"`, suggest(client.node, nodes))
  })
  if ((scenario.nameClients ?? []).length > 0 && scenario.topology.dns === undefined)
    complain('/nameClients', 'there are no DNS pods that could answer', 'add "dns": "pods" to the topology')
  if ((scenario.topology.conntrackRace ?? 0) > 0 && scenario.topology.dns === undefined)
    complain('/topology/conntrackRace', 'no query passes a node without DNS pods', 'add "dns": "pods" to the topology')
  const wrongCore = scenario.core === undefined ? undefined : coreMistake(scenario.topology, scenario.core)
  if (wrongCore !== undefined)
    complain(
      '/core',
      `the core cannot work: ${wrongCore}`,
      'name a majority of the etcd members, the masters that are needed and at least one node',
    )
  const wrongUnhealed =
    scenario.unhealed === undefined ? undefined : unhealedMistake(scenario.topology, scenario.core, scenario.unhealed)
  if (wrongUnhealed !== undefined)
    complain(
      '/unhealed',
      `the hosts outside the core cannot be so: ${wrongUnhealed}`,
      'name hosts that the core has not, and bounds within which Kubernetes promises anything',
    )
  scenario.schedule?.changes.forEach(({ atMicros }, index, changes) => {
    if (atMicros < (changes[index - 1]?.atMicros ?? 0))
      complain(
        `/schedule/changes/${index}/atMicros`,
        'this is before the change point above it',
        'put them in order of time',
      )
  })
  for (const list of ['faults', 'workload', 'traffic', 'nameClients', 'etcdClients'] as const) {
    const seen = new Set<string>()
    scenario[list]?.forEach((item, index) => {
      if (seen.has(item.id))
        complain(`/${list}/${index}/id`, `the id "${item.id}" is used twice`, 'give every entry its own id')
      seen.add(item.id)
    })
  }
  scenario.properties.forEach((id, index) => {
    if (registry.propertyNamed(id) === undefined)
      complain(`/properties/${index}`, `there is no property "${id}"`, suggest(id, registry.properties.keys()))
  })
  scenario.defects.forEach((id, index) => {
    if (!registry.defects.has(id))
      complain(`/defects/${index}`, `there is no defect "${id}"`, suggest(id, registry.defects.keys()))
  })
  return mistakes
}

const CONDITION = "write one as in a webhook's matchConditions: object.metadata.name == 'web'"

/** @throws UserError naming the first mistake, if there is one. */
export function assertRunnable(
  scenario: Scenario,
  registry: Registry,
  where = scenario.name,
  onActivity?: (speaking: string) => void,
): void {
  const [first, ...others] = mistakesOf(scenario, registry, onActivity)
  if (first === undefined) return
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`
  throw new UserError({ what: `${first.what}${more}`, where: `${where} ${first.path}`, mend: first.mend })
}

function nodeOf(step: WorkloadStep): string | undefined {
  return step.kind === 'cordon' || step.kind === 'uncordon' || step.kind === 'drain' ? step.node : undefined
}

function late(scenario: Scenario): [what: string, mend: string] {
  return [
    'this lies after the end of the active phase',
    `choose a time up to durationMicros (${scenario.durationMicros})`,
  ]
}
