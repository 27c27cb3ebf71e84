/**
 * Scenarios of all other suites in which hosts are lost while people work, and never return: a minority of etcd, up to half of the
 * control plane, some nodes.
 */
import fc, { type Arbitrary } from 'fast-check'
import type { Deployment, KubeObject } from '../../src/objects/index.ts'
import { coreArbitrary, hostsOf, type Registry, type Scenario, type Suite } from '../../src/trial/index.ts'
import { SECOND, type SuiteList } from './recipes.ts'

/** A cluster is up by then. */
const UP_MICROS = 12 * SECOND

/** The scenario with hosts that lose power in its first half. Some of them are half alive at the end. The same scenario if it loses hosts already. */
function losing(scenario: Scenario): Arbitrary<Scenario> {
  const { core: given, topology, durationMicros, objects } = scenario
  if (given !== undefined || objects.some(needsItsNodes)) return fc.constant(scenario)
  const from = Math.min(UP_MICROS, durationMicros)
  const moment = fc.integer({ min: from, max: Math.max(from, Math.floor(durationMicros / 2)) })
  return fc.tuple(coreArbitrary(topology), moment).map(([drawn, atMicros]) => {
    const { core } = drawn
    if (core === undefined) return scenario
    const lost = hostsOf(topology).filter((host) => !core.includes(host))
    const losses = lost.map((host, index) => ({
      id: `l${index + 1}`,
      kind: 'crash-node',
      atMicros,
      durationMicros: durationMicros - atMicros,
      parameters: { host },
    }))
    const faults = [...scenario.faults, ...losses].toSorted((left, right) => left.atMicros - right.atMicros)
    return { ...scenario, ...drawn, faults, scarce: true }
  })
}

/** True for pods that may run on certain nodes only: without these they wait for ever. */
function needsItsNodes(object: KubeObject): boolean {
  const { affinity, nodeSelector } = (object as Partial<Deployment>).spec?.template?.spec ?? {}
  return (
    nodeSelector !== undefined || affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  )
}

/** A suite that draws from these. */
export function lostHosts(others: SuiteList): SuiteList {
  return [
    (registry: Registry): Suite => {
      const suites = others.map((make) => make(registry))
      return {
        id: 'lost-hosts',
        title: 'scenarios of all other suites, in which hosts are lost while people work, and never return',
        isBroad: true,
        keepsSteps: true,
        arbitrary: (options) =>
          fc
            .constantFrom(...suites)
            .chain((suite) => suite.arbitrary(options))
            .chain(losing),
      }
    },
  ]
}
