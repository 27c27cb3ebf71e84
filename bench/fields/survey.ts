/** Collects the fields and values that scenarios have, and finds the claim that fails when the components ignore a field. */
import { ignoring } from '../../properties/ignoring.ts'
import { type AnyKind, type KubeObject, resourceOfKind } from '../../src/objects/index.ts'
import { supportedValues } from '../../src/trial/draw/everyday/edits.ts'
import { type Registry, runScenario, type Scenario, type TrialResult } from '../../src/trial/index.ts'
import { type FieldName, fieldsOf, KINDS } from './modelled.ts'

/** The use of one field in the scenarios. */
export interface Use {
  /** The scenarios whose objects have the field. One that only patches it for a while is not among them. */
  readonly scenarios: Scenario[]
  readonly values: Set<unknown>
  /** All values that the API takes, if it has a list of them. */
  supported: readonly string[]
}

function* partsOf({ objects, workload }: Scenario): Generator<readonly [AnyKind | undefined, KubeObject, boolean]> {
  const applied = workload.flatMap((step) => (step.kind === 'apply' ? [step.object] : []))
  for (const object of [...objects, ...applied]) yield [resourceOfKind(object.apiVersion, object.kind), object, true]
  for (const step of workload)
    if ('patch' in step && step.expect !== 'refused')
      yield [KINDS.find(({ resource }) => resource === step.resource), step.patch as KubeObject, false]
}

export function survey(scenarios: Iterable<Scenario>): ReadonlyMap<FieldName, Use> {
  const uses = new Map<FieldName, Use>()
  for (const scenario of scenarios)
    for (const [kind, object, isWhole] of partsOf(scenario)) {
      if (kind === undefined) continue
      for (const { name, keys, value } of fieldsOf(kind, object)) {
        const use = uses.get(name) ?? { scenarios: [], values: new Set(), supported: [] }
        uses.set(name, use)
        if (typeof value === 'string') use.values.add(value)
        if (!isWhole || use.scenarios.at(-1) === scenario) continue
        if (use.scenarios.length === 0) use.supported = supportedValues(kind, object, keys, typeof value, undefined)
        use.scenarios.push(scenario)
      }
    }
  return uses
}

/** The number of steps that name an object with the field, and the values that these objects give it. */
function bearingOn(field: FieldName, scenario: Scenario): { readonly steps: number; readonly values: string } {
  const found = [...partsOf(scenario)].flatMap(([kind, object, isWhole]) =>
    kind === undefined || !isWhole
      ? []
      : fieldsOf(kind, object).flatMap(({ name, value }) => (name === field ? [{ object, value }] : [])),
  )
  const names = found.map(({ object }) => JSON.stringify(object.metadata.name))
  const steps = scenario.workload.filter((step) => names.some((name) => JSON.stringify(step).includes(name))).length
  return { steps, values: JSON.stringify(found[0]?.value) }
}

/** Scenarios of as many different suites and values as there are. Those in which most is done to objects with the field come first. */
function chosen(field: FieldName, scenarios: readonly Scenario[], most: number): readonly Scenario[] {
  const seen = new Map<string, number>()
  const rankIn = (group: string) => {
    const rank = seen.get(group) ?? 0
    seen.set(group, rank + 1)
    return rank
  }
  return scenarios
    .map((scenario) => ({ scenario, ...bearingOn(field, scenario) }))
    .toSorted((left, right) => right.steps - left.steps)
    .map(({ scenario, values }) => ({ scenario, rank: rankIn(`${scenario.name} ${values}`) }))
    .toSorted((left, right) => left.rank - right.rank)
    .slice(0, most)
    .map(({ scenario }) => scenario)
}

/** What follows when the components ignore a field. */
export interface Ignored {
  /** The first property that fails, and holds while they read the field. `error`: a component cannot run without the field. */
  readonly claim?: string
  /** False if each scenario ran event by event as it does otherwise. */
  readonly hasEffect: boolean
}

/** Many fields share their scenarios. */
const plainRuns = new WeakMap<Scenario, TrialResult>()

function plainRun(scenario: Scenario, registry: Registry): TrialResult {
  const result = plainRuns.get(scenario) ?? runScenario(scenario, registry)
  plainRuns.set(scenario, result)
  return result
}

/** Runs up to `most` of the scenarios while the components ignore the field. */
export function claimOn(field: FieldName, scenarios: readonly Scenario[], most: number, registry: Registry): Ignored {
  const [kind = '', path = ''] = field.split(' ')
  const id = `ignores-${registry.defects.size}`
  registry.defect({
    id,
    title: field,
    subsystem: 'planted',
    sources: [],
    decisions: ignoring([kind], path),
    suite: 'midway',
    caughtBy: [],
  })
  let hasEffect = false
  for (const scenario of chosen(field, scenarios, most)) {
    const { verdict, violation, traceHash } = runScenario({ ...scenario, defects: [id] }, registry)
    const isSound = verdict === 'passed' || verdict === 'vacuous'
    if (isSound) hasEffect ||= plainRun(scenario, registry).traceHash !== traceHash
    else if (plainRun(scenario, registry).verdict !== verdict)
      return { claim: violation?.property ?? verdict, hasEffect: true }
  }
  return { hasEffect }
}
