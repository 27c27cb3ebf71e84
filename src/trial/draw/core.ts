/**
 * Draws the hosts that a quiet phase heals, for scenarios in which some never recover: a majority of the members of etcd, masters
 * that between them run one of each component, and some nodes. At least one host is left out: it has no power, or stays half
 * alive. Shrinking gives hosts back, and takes power from those that are left out: a dead host is simpler.
 */
import fc, { type Arbitrary } from 'fast-check'
import { coreMistake, namesOf, type Topology } from '../../cluster/topology.ts'
import { longestCutOf, type UnhealedCondition, type UnhealedHosts } from '../../cluster/unhealed.ts'
import { SECOND } from '../../kernel/time.ts'
import type { Candidate } from '../scenario/candidate.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { even } from './arbitraries.ts'

/** The hosts that the quiet phase heals, and the condition of the others. Empty if it heals all. */
export type CoreOfScenario = Pick<Scenario, 'core' | 'unhealed'>

/** Keeps the rounds of a host that flaps out of step with retries: a request that is repeated every 20 s could meet every cut. */
const OFF_BEAT_MICROS = 700_000

/** All hosts that may be left out. */
export function hostsOf(topology: Topology): readonly string[] {
  const { etcdMembers, masters, nodes } = namesOf(topology)
  return [...etcdMembers, ...masters, ...nodes]
}

/** Empty if the cluster needs every host. */
export function coreArbitrary(topology: Topology): Arbitrary<CoreOfScenario> {
  const hosts = hostsOf(topology)
  const { etcdMembers, masters, nodes } = namesOf(topology)
  const spare = [Math.ceil(etcdMembers.length / 2) - 1, masters.length - 1, nodes.length - 1]
  const conditions = fc.tuple(...hosts.map(conditionArbitrary))
  return fc
    .tuple(fc.tuple(...spare.map((most) => even(0, most))), even(0, 0x7fff_ffff), conditions)
    .map(([counts, luck, drawn]): CoreOfScenario => {
      const lost = [etcdMembers, masters, nodes].flatMap((names, role) => chosen(names, counts[role] ?? 0, luck))
      if (lost.length === 0) lost.push(...nodes.slice(0, Math.min(1, spare[2] ?? 0)))
      const core = hosts.filter((host) => !lost.includes(host))
      if (lost.length === 0 || coreMistake(topology, core) !== undefined) return {}
      return { core, ...withUnhealed(lost.map((host) => [host, drawn[hosts.indexOf(host)]])) }
    })
}

/** Draws the condition of a host outside the core. Undefined: no power. */
function conditionArbitrary(host: string): Arbitrary<UnhealedCondition | undefined> {
  const seconds = (least: number, most: number) => even(least, most).map((count) => count * SECOND)
  return fc.oneof(
    { weight: 2, arbitrary: fc.constant(undefined) },
    {
      weight: 2,
      arbitrary: fc.constantFrom('isolated' as const, 'deaf' as const, 'mute' as const).map((kind) => ({ kind })),
    },
    {
      weight: 2,
      arbitrary: fc
        .tuple(seconds(1, longestCutOf(host) / SECOND), seconds(10, 30))
        .map(([cutMicros, whole]) => ({ kind: 'flapping', cutMicros, wholeMicros: whole + OFF_BEAT_MICROS }) as const),
    },
    { weight: 1, arbitrary: even(5, 30).map((percent) => ({ kind: 'lossy', lossPpm: percent * 10_000 }) as const) },
  )
}

/** The `unhealed` member of a scenario: the hosts that have a condition. Left out if none has. */
function withUnhealed(
  hosts: readonly (readonly [host: string, condition: UnhealedCondition | undefined])[],
): Pick<Scenario, 'unhealed'> {
  const alive = hosts.flatMap(([host, condition]) => (condition === undefined ? [] : [[host, condition] as const]))
  return alive.length === 0 ? {} : { unhealed: Object.fromEntries(alive) }
}

/** Takes `count` neighbours from the names, read as a ring. */
function chosen(names: readonly string[], count: number, luck: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => names[(luck + index) % names.length] as string)
}

/** How many hosts the quiet phase does not heal. */
export function lostHosts({ core, topology }: Scenario): number {
  return core === undefined ? 0 : hostsOf(topology).length - core.length
}

/** How many of these hosts keep power and stay half alive. */
export function halfAliveHosts({ unhealed = {} }: Scenario): number {
  return Object.keys(unhealed).length
}

/** Candidates that lose fewer hosts: none at all, or one less. */
export function* fullerCores(scenario: Scenario): Generator<Candidate> {
  const { core, unhealed, ...rest } = scenario
  if (core === undefined) return
  yield { key: 0, scenario: rest }
  const hosts = hostsOf(scenario.topology)
  for (const [index, host] of hosts.entries())
    if (!core.includes(host))
      yield {
        key: index + 1,
        scenario: {
          ...rest,
          core: hosts.filter((one) => one === host || core.includes(one)),
          ...without(unhealed, host),
        },
      }
}

/** Candidates in which more of the lost hosts are without power: all of them, or one more. */
export function* deaderHosts(scenario: Scenario): Generator<Candidate> {
  const { unhealed, ...rest } = scenario
  if (unhealed === undefined) return
  yield { key: 0, scenario: rest }
  for (const [index, host] of hostsOf(scenario.topology).entries())
    if (host in unhealed) yield { key: index + 1, scenario: { ...rest, ...without(unhealed, host) } }
}

function without(unhealed: UnhealedHosts | undefined, gone: string): Pick<Scenario, 'unhealed'> {
  return withUnhealed(Object.entries(unhealed ?? {}).filter(([host]) => host !== gone))
}

/** The core after hosts were renamed. A host that is now in the core is healed, so it loses its condition. */
export function renamedCore(scenario: Scenario, nameOf: (host: string) => string): CoreOfScenario {
  const { core, unhealed } = scenario
  if (core === undefined) return {}
  const kept = [...new Set(core.map(nameOf))]
  const left = Object.entries(unhealed ?? {}).map(([host, condition]) => [nameOf(host), condition] as const)
  return { core: kept, ...withUnhealed(left.filter(([host]) => !kept.includes(host))) }
}
