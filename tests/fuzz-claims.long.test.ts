/** Trials of manifests: each claim fails on a manifest with its mistake, and a kept failure follows the files. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { WORKLOAD_CLAIMS } from '../src/check/fuzz/claims/index.ts'
import { type Project, projectOf } from '../src/check/fuzz/project.ts'
import { renewed } from '../src/check/fuzz/renewed.ts'
import type { AcceptedFinding } from '../src/check/settings.ts'
import { always, disturbed, implies, isPodReady, property, stable, state, unless } from '../src/index.ts'
import { readSubject } from '../src/runner/input/subject.ts'
import { prepare } from '../src/runner/setup.ts'
import {
  parseScenario,
  printScenario,
  type Registry,
  runScenario,
  type Scenario,
  scenariosFrom,
  search,
  suiteArbitrary,
} from '../src/trial/index.ts'

const fixture = (name: string) => readFileSync(`fixtures/manifests/${name}.yaml`, 'utf8')
const WEB = fixture('web')

function projectFrom(text: string, accepted: readonly AcceptedFinding[] = []): Project {
  const { subject, source, settings } = readSubject(text, '/')
  return projectOf(subject, source, { ...settings, accepted }, '2026-01-01')
}

async function suiteOf(project: Project, operations?: string, faults = 'none') {
  const manifests = { projects: { manifests: project }, operations: operations?.split(' '), faults: [faults] }
  const { registry } = await prepare({ selection: {}, manifests })
  return { registry, scenarios: suiteArbitrary(registry, 'manifests') }
}

async function firstFailure(project: Project, operations: string) {
  const { registry, scenarios } = await suiteOf(project, operations)
  const { found } = search(scenarios, registry, { seed: 1, trials: 20 })
  if (found === undefined) throw new Error('no trial failed')
  return { registry, ...found.shrunk }
}

const WITHOUT_ROOM = `${WEB}---
apiVersion: v1
kind: ResourceQuota
metadata: { name: pods, namespace: shop }
spec: { hard: { pods: '3' } }
`

const MISTAKES = [
  ['services-stay-available', fixture('radio-recreate'), 'rollout', 'Deployment default/radio'],
  ['no-request-is-lost', fixture('web-without-prestop'), 'rollout', 'Deployment default/web'],
  ['no-request-is-lost', fixture('tax-no-readiness'), 'scale', 'Deployment default/tax'],
  ['drains-finish', fixture('bank-budget'), 'drain', 'Deployment bank/transfers'],
  ['drains-finish', fixture('bank-budget'), 'replace-node', 'Deployment bank/transfers'],
  ['workloads-recover', WITHOUT_ROOM, 'rollout', 'Deployment shop/web'],
  ['data-survives', fixture('harvest-lost'), 'delete-pod', expect.stringMatching(/ farm\//)],
] as const

test.each(MISTAKES)('%s fails, case %#', async (property, text, operation, subject) => {
  const project = projectFrom(text)
  const { scenario, result } = await firstFailure(project, operation)
  expect(result.violation).toMatchObject({ property, subject })
  expect(scenario.workload).toHaveLength(1)
  expect(scenario.objects).toEqual(project.objects)
})

test('every claim has a case', () => {
  expect(new Set(MISTAKES.map(([id]) => id))).toEqual(new Set(WORKLOAD_CLAIMS.map(({ id }) => id)))
})

describe('a sound manifest', () => {
  test('passes, with at most one node out of service and never fewer replicas than it asks for', async () => {
    const { registry, scenarios } = await suiteOf(projectFrom(WEB))
    const kinds = new Set<string>()
    const reached = new Set<string>()
    let [mostCordoned, leastReplicas] = [0, 3]
    for (const scenario of scenariosFrom(scenarios, 1, 0, 12)) {
      const result = runScenario(parseScenario(printScenario(scenario), 'drawn'), registry, {
        prepare({ truth }) {
          truth.onChange('nodes', () => {
            const cordoned = [...truth.list('nodes')].filter(({ spec }) => spec.unschedulable === true)
            mostCordoned = Math.max(mostCordoned, cordoned.length)
          })
          truth.onChange('deployments', ({ current }) => {
            leastReplicas = Math.min(leastReplicas, current?.spec.replicas ?? 0)
          })
        },
      })
      expect(result).toMatchObject({ verdict: 'passed' })
      expect(result.notes).toBeUndefined()
      expect(Object.keys(result.stepsBeganAt ?? {})).toEqual(scenario.workload.map(({ id }) => id))
      expect(result.virtualMicros).toBeLessThan(scenario.durationMicros / 4)
      for (const { kind } of scenario.workload) kinds.add(kind)
      for (const id of result.reached) reached.add(id)
    }
    expect([mostCordoned, leastReplicas]).toEqual([1, 3])
    expect([...kinds]).toEqual(expect.arrayContaining(['drain', 'restart-rollout', 'upgrade-nodes']))
    expect(reached.size).toBe(4)
  })

  test('is not blamed for what faults do', async () => {
    const { registry, scenarios } = await suiteOf(projectFrom(WEB), 'none', 'lost-contact')
    const results = scenariosFrom(scenarios, 1, 0, 3).map((scenario) => runScenario(scenario, registry))
    expect(results.map(({ verdict }) => verdict)).toEqual(['passed', 'passed', 'passed'])
    expect(results.every(({ ledger }) => ledger.some(({ bit }) => bit))).toBe(true)
  })
})

test.each(['container-crash', 'probe-flap'])('"disturbed" excuses the fault %s', async (kind) => {
  const { registry, scenarios } = await suiteOf(projectFrom(WEB), 'none', kind)
  const allReady = state('all ready', ['pods'], ({ list }) => [...list('pods')].filter(isPodReady).length === 3)
  registry.property(property({ id: 'strict', claim: 'c', formula: stable(allReady) }))
  registry.property(
    property({ id: 'excused', claim: 'c', formula: always(implies(allReady, unless(allReady, disturbed))) }),
  )
  const verdictsOf = (id: string) =>
    scenariosFrom(scenarios, 1, 0, 3).map(
      (scenario) => runScenario({ ...scenario, properties: [id] }, registry).verdict,
    )
  expect(verdictsOf('strict')).toContain('failed')
  expect(verdictsOf('excused')).not.toContain('failed')
})

describe('a kept failure', () => {
  const BARE = fixture('web-without-prestop')
  const HOOK = '          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n'
  const again = (kept: Scenario, registry: Registry, project: Project) =>
    runScenario(renewed(kept, kept.manifests!, project), registry)

  test('is the same run with unchanged files, and passes with the fix or an acceptance', async () => {
    const { registry, scenario, result } = await firstFailure(projectFrom(BARE), 'rollout')
    expect(again(scenario, registry, projectFrom(BARE)).traceHash).toBe(result.traceHash)
    const fixed = BARE.replace(/^ {10}ports:\n/m, (line) => `${HOOK}${line}`)
    expect(again(scenario, registry, projectFrom(fixed))).toMatchObject({
      verdict: 'passed',
      reached: expect.arrayContaining(['no-request-is-lost']),
    })

    const accepting = (finding: string, object: string, until?: string) =>
      again(scenario, registry, projectFrom(BARE, [{ finding, object, reason: 'known', until }]))
    for (const finding of ['no-request-is-lost', 'rollout-loses-requests'])
      expect(accepting(finding, 'default/web')).toMatchObject({
        verdict: 'passed',
        accepted: [{ property: 'no-request-is-lost' }],
        // The trial went on to its end.
        reached: expect.arrayContaining(['workloads-recover']),
      })
    expect(accepting('no-request-is-lost', 'default/api').verdict).toBe('failed')
    expect(accepting('no-request-is-lost', 'default/web', '2025-12-31').verdict).toBe('failed')
  })

  test('scales from the replicas of today, and drops the steps of workloads that are gone', async () => {
    const { scenarios } = await suiteOf(projectFrom(WEB), 'scale')
    const [kept] = scenariosFrom(scenarios, 1, 0, 1) as [Scenario]
    const stepsWith = (text: string) => renewed(kept, kept.manifests!, projectFrom(text)).workload
    expect(stepsWith(WEB.replace('replicas: 3', 'replicas: 7'))[0]).toMatchObject({ kind: 'scale', replicas: 8 })
    expect(stepsWith(WEB.replaceAll('web', 'api'))).toEqual([])
  })

  test('holds no value of a Secret', async () => {
    const secret = `apiVersion: v1
kind: Secret
metadata:
  name: login
  annotations: { kubectl.kubernetes.io/last-applied-configuration: hunter2 }
stringData: { password: hunter2 }
data: { token: ${btoa('hunter2')} }`
    const { scenarios } = await suiteOf(projectFrom(`${WEB}---\n${secret}\n`))
    const text = printScenario(scenariosFrom(scenarios, 1, 0, 1)[0] as Scenario)
    expect(text).toMatch(/"token".*"password"|"password".*"token"/s)
    expect(text).not.toMatch(new RegExp(`hunter2|${btoa('hunter2')}`))
  })
})

test('a built-in property is only a note, and the trial goes on', async () => {
  const { registry, scenarios } = await suiteOf(projectFrom(WEB), 'rollout')
  const [drawn] = scenariosFrom(scenarios, 1, 0, 1) as [Scenario]
  const properties = ['workloads-recover']
  const result = runScenario(
    { ...drawn, properties, notes: true, defects: ['endpointslice-keeps-terminating-pods'] },
    registry,
  )
  expect(result).toMatchObject({ verdict: 'passed', reached: properties })
  expect(result.notes?.map(({ property }) => property)).toContain('endpoints-only-ready-pods')
})
