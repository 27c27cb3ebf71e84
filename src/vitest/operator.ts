/**
 * For a user's Vitest files, `seatrial/operator`: an operator in TypeScript in a simulated cluster, under faults, in virtual time. Needs vitest
 * and @kubernetes/client-node beside it.
 */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { KubeConfig } from '@kubernetes/client-node'
import { type TestContext, test } from 'vitest'
import { invariantText, isUntested } from '../check/invariants/text.ts'
import type { KubeObject } from '../objects/index.ts'
import { definitionOf } from '../operator/life/definition.ts'
import { applied, type Life, lifeOf } from '../operator/life/life.ts'
import { inThread } from '../operator/program/in-thread.ts'
import { assertFaults } from '../operator/trials/chosen-plans.ts'
import type { OperatorCluster } from '../operator/trials/cluster-view.ts'
import { accountIn, type OperatorFailure, OperatorTrials } from '../operator/trials/operator-trials.ts'
import { counted, printStory } from '../report/index.ts'
import { ownPropertiesOf } from '../runner/registry.ts'
import { standardRegistry } from '../standard-registry.ts'
import {
  type PropertyDefinition,
  printScenario,
  type Scenario,
  scenarioIdOf,
  suggest,
  UserError,
} from '../trial/index.ts'
import { errorAt } from './evidence.ts'
import { namedInvariants } from './named-invariants.ts'
import { propertyIds } from './operator-properties.ts'
import { type Site, siteOf } from './site.ts'

export type { OperatorCluster } from '../operator/trials/cluster-view.ts'

export interface OperatorOptions {
  /** Starts the operator, each time that its container starts. What it does later, in timers and promises, belongs to it too. */
  readonly start: (kubeConfig: KubeConfig) => unknown
  /**
   * CustomResourceDefinitions, roles with their bindings, and custom resources. The user creates the first custom resource once the operator
   * runs, changes it and deletes it. Without a binding the operator may do everything.
   */
  readonly objects: readonly object[]
  /** The user's steps in place of that: objects to apply, one after the other. */
  readonly steps?: readonly object[]
  /**
   * Kinds of faults: `operator-crash`, `late-news`, `stale-server`, `refused-write`, `operator-pause`, or any of `seatrial list faults`.
   * `crash-process` and `stalled-watch` strike the operator too. Default: all plans of `seatrial operator`.
   */
  readonly faults?: readonly string[]
  /**
   * Called after each step, with the cluster at rest. It fails the test by returning false or by throwing, as `expect` does. Default: what
   * `seatrial operator` finds.
   */
  readonly holds?: (cluster: OperatorCluster) => unknown
  /** Properties that are checked at every moment: ids, or properties of your own. Those of seatrial.yaml count too. */
  readonly properties?: readonly (string | PropertyDefinition)[]
  /** Output of commands and responses to requests in pods, by `namespace/workload/container`. Default: all is well. */
  readonly answers?: Scenario['programs']
  /** Default: 1. */
  readonly replicas?: number
  /** Runs with faults. Default: 20. */
  readonly trials?: number
  /** Default: 1. */
  readonly seed?: number
  /** Milliseconds after which Vitest gives the test up. Default: 10 minutes. */
  readonly timeout?: number
}

const TIMEOUT_MILLIS = 600_000
const KNOWN: readonly string[] = [
  ...['start', 'objects', 'steps', 'faults', 'holds', 'properties', 'answers', 'replicas', 'trials', 'seed', 'timeout'],
]

/** A Vitest test of an operator: a run without faults, then runs with faults at the moments that matter. */
export function operator(title: string, options: OperatorOptions): void {
  const site = siteOf()
  test(title, { timeout: options?.timeout ?? TIMEOUT_MILLIS }, async (context) => {
    try {
      const trials = await trialsOf(options ?? {}, await namedInvariants([context.task.file.filepath]))
      const failure = await trials.run()
      for (const one of trials.tally.outcomes())
        await site.from(() => context.annotate(invariantText(one), isUntested(one) ? 'warning' : 'notice'))
      if (failure !== undefined) await report(failure, context, site)
    } catch (error) {
      throw error instanceof UserError ? errorAt(site.stack, error.name, error.message) : error
    }
  })
}

/** @throws UserError */
async function trialsOf(options: OperatorOptions, named: readonly PropertyDefinition[]): Promise<OperatorTrials> {
  for (const name of Object.keys(options))
    if (!KNOWN.includes(name)) throw new UserError({ what: `there is no option "${name}"`, mend: suggest(name, KNOWN) })
  const { start, faults, holds, answers, replicas = 1, trials = 20, seed = 1 } = options
  if (typeof start !== 'function')
    throw new UserError({
      what: '"start" is missing',
      mend: 'write "start: (kubeConfig) => startOperator(kubeConfig)"',
    })
  const registry = standardRegistry()
  assertFaults(faults ?? [], registry)
  const given = options.properties ?? []
  const others = named.filter(({ id }) => !given.some((one) => typeof one !== 'string' && one.id === id))
  const ids = propertyIds([...others, ...given], registry)
  const own = ownPropertiesOf(registry)
  const properties = ids.filter((id) => !own.includes(id))
  const invariants = own.map((id) => registry.properties.get(id)!)
  const objects = (options.objects ?? []) as readonly KubeObject[]
  const samples = customIn(objects)
  const { namespace, name, binding } = accountIn(objects)
  const { KubeConfig: Config } = await clientNode()
  const program = inThread(name, (kubeconfig) => {
    const config = new Config()
    config.loadFromString(kubeconfig)
    return start(config)
  })
  const installed = {
    ...{ name, program, namespace, serviceAccount: name, replicas, arguments: [], environment: {}, files: {} },
    ...{ podLabels: {}, objects: [...objects.filter((object) => !samples.includes(object)), ...binding] },
  }
  const life = lifeFor(samples, objects, options.steps as readonly KubeObject[] | undefined)
  return new OperatorTrials(installed, life, { registry, faults, holds, properties, invariants, answers, seed, trials })
}

async function clientNode(): Promise<typeof import('@kubernetes/client-node')> {
  try {
    return await import('@kubernetes/client-node')
  } catch (error) {
    const what = `@kubernetes/client-node cannot be loaded: ${error instanceof Error ? error.message : String(error)}`
    throw new UserError({ what, mend: 'install it with "npm install @kubernetes/client-node"' })
  }
}

/** Objects of the kinds that CustomResourceDefinitions beside them define. */
function customIn(objects: readonly KubeObject[]): readonly KubeObject[] {
  const kinds = objects.flatMap((object) => {
    const { group, names } = (object as { readonly spec?: { group?: string; names?: { kind: string } } }).spec ?? {}
    return object.kind === 'CustomResourceDefinition' ? [`${group} ${names?.kind}`] : []
  })
  return objects.filter(({ apiVersion = '', kind }) => kinds.includes(`${apiVersion.split('/')[0]} ${kind}`))
}

/** @throws UserError */
function lifeFor(
  samples: readonly KubeObject[],
  objects: readonly KubeObject[],
  steps: readonly KubeObject[] | undefined,
): Life {
  const sample = samples[0] ?? steps?.[0]
  if (sample === undefined)
    throw new UserError({
      what: 'the operator has nothing to do: "objects" has no custom resource',
      mend: 'add one, with its CustomResourceDefinition',
    })
  const life = lifeOf(sample, definitionOf(sample, objects))
  const others = samples.slice(1)
  if (steps === undefined && others.length === 0) return life
  const given = [...samples, ...(steps ?? [])].map((object, index) => ({
    ...applied(`step-${index + 1}`, `step ${index + 1}`, object),
    ...(index === 0 ? { isNeeded: true as const } : {}),
  }))
  return { ...life, steps: steps === undefined ? [...given.slice(1), ...life.steps] : given }
}

/** @throws Error with the story */
async function report(failure: OperatorFailure, context: TestContext, site: Site): Promise<never> {
  const { title, story, traceHash, faults, trial, executions } = failure
  // `seatrial replay` does not have the test's own properties.
  const builtIn = standardRegistry()
  const properties = failure.scenario.properties.filter((id) => builtIn.propertyNamed(id) !== undefined)
  const scenario = { ...failure.scenario, properties }
  const text = printScenario(scenario)
  const file = join(resolve('.seatrial'), 'operator', `${scenarioIdOf(scenario)}.scenario.json`)
  mkdirSync(join(file, '..'), { recursive: true })
  writeFileSync(file, text)
  const origin =
    faults.length === 0
      ? 'without any fault:'
      : `trial ${trial}, shrunk in ${counted(executions, 'run')} to ${counted(faults.length, 'fault')}:`
  const shown = relative(resolve(), file)
  const told = printStory(story)
  const lines = [
    title,
    '',
    origin,
    told,
    `    without the operator: npx seatrial replay ${shown} --html run.html`,
    `    trace hash: ${traceHash}`,
  ]
  await site.from(() =>
    context.annotate(title, 'seatrial', { contentType: 'text/plain', body: new TextEncoder().encode(told) }),
  )
  throw errorAt(site.stack, 'OperatorFailure', `${lines.join('\n')}\n`)
}
