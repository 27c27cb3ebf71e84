/** Collects the fields and values that scenarios have, and finds the claim that fails when the components ignore a field. */
import { ignoring } from '../../properties/ignoring.ts'
import { type AnyKind, type KubeObject, resourceOfKind } from '../../src/objects/index.ts'
import { supportedValues } from '../../src/trial/draw/everyday/edits.ts'
import { type Registry, runScenario, type Scenario } from '../../src/trial/index.ts'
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

/** Scenarios of as many different suites as there are, the short ones first. */
function chosen(scenarios: readonly Scenario[], most: number): readonly Scenario[] {
  const seen = new Map<string, number>()
  const ranked = scenarios
    .toSorted((left, right) => left.durationMicros - right.durationMicros)
    .map((scenario) => {
      const rank = seen.get(scenario.name) ?? 0
      seen.set(scenario.name, rank + 1)
      return { scenario, rank }
    })
  return ranked
    .toSorted((left, right) => left.rank - right.rank)
    .slice(0, most)
    .map(({ scenario }) => scenario)
}

/**
 * The first property that fails in one of the scenarios while the components ignore the field, and holds while they read it. `error`: a
 * component cannot run without the field.
 */
export function claimOn(
  field: FieldName,
  scenarios: readonly Scenario[],
  most: number,
  registry: Registry,
): string | undefined {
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
  for (const scenario of chosen(scenarios, most)) {
    const { verdict, violation } = runScenario({ ...scenario, defects: [id] }, registry)
    if (verdict === 'passed' || verdict === 'vacuous') continue
    if (runScenario(scenario, registry).verdict !== verdict) return violation?.property ?? verdict
  }
  return undefined
}
