/**
 * What a test does to its manifests, in the words of kubectl: `{ at: '30s', scale: 'orders', replicas: 1 }`. Each short step becomes a
 * step of the scenario's workload, or several if it applies several objects.
 */
import { namesOf, type Topology, type WorkloadStep } from '../cluster/index.ts'
import type { KubeObject } from '../objects/index.ts'
import type { ManifestSource } from '../runner/input/subject.ts'
import { probably, UserError } from '../trial/index.ts'
import { identityOf } from './targets.ts'
import { momentOf, type Time } from './times.ts'
import { type Members, type Surroundings, VERBS } from './verbs.ts'

/**
 * Something that people do to a cluster, in the words of kubectl. A Deployment goes by its name, `orders`, or with its namespace,
 * `shop/orders`; an object of any kind by `service/web` or `service/shop/web`; a node by `node-0`.
 */
export type ShortStep = {
  /** After the cluster was switched on: `'30s'`, `'1m30s'`, or microseconds. Pods are usually up after 20 to 30 s. */
  readonly at: Time
  /** The API is expected to refuse the step. */
  readonly expect?: 'refused' | 'either'
} & (
  | { readonly scale: string; readonly replicas: number }
  /** kubectl rollout restart */
  | { readonly restart: string }
  /** A new image for the first container. */
  | { readonly setImage: string; readonly image: string }
  /** kubectl rollout undo */
  | { readonly undo: string }
  /** kubectl rollout pause */
  | { readonly pause: string }
  /** kubectl rollout resume */
  | { readonly resume: string }
  /** A pod of the Deployment: the first by name, or the one at `index`. `gracePeriodSeconds: 0` deletes it by force. */
  | { readonly deletePod: string; readonly index?: number; readonly gracePeriodSeconds?: number }
  | { readonly drain: string }
  | { readonly cordon: string }
  | { readonly uncordon: string }
  /** Manifests, as a path or as text; or one object, which is sent as it is. */
  | { readonly apply: ManifestSource | KubeObject }
  | { readonly delete: string; readonly propagationPolicy?: 'Foreground' | 'Background' | 'Orphan' }
  /** kubectl patch --type merge */
  | { readonly patch: string; readonly with: object }
)

type Word = keyof typeof VERBS
const WORDS = Object.keys(VERBS) as readonly Word[]
const TIMED: readonly string[] = ['at', 'expect']

/**
 * The workload of a scenario, ids w1, w2 … in the order given. Whole steps of a workload stay as they are.
 * @param folder - absolute, where paths of manifests begin
 * @throws UserError that names the step and what is wrong with it
 */
export function workloadOf(
  steps: readonly (ShortStep | WorkloadStep)[],
  objects: readonly KubeObject[],
  topology: Topology,
  folder: string,
): readonly WorkloadStep[] {
  if (!Array.isArray(steps) || steps.length === 0)
    throw new UserError({ what: '"steps" holds no step', mend: "write steps: [{ at: '30s', restart: 'web' }]" })
  const { nodes } = namesOf(topology)
  // What is applied again is still one object.
  const known = new Map(objects.map((object) => [identityOf(object), object]))
  const workload: WorkloadStep[] = []
  const taken = new Set(steps.flatMap((step) => (isWhole(step) ? [step.id] : [])))
  const nextId = () => {
    let number = workload.length + 1
    while (taken.has(`w${number}`)) number++
    taken.add(`w${number}`)
    return `w${number}`
  }
  for (const [index, step] of steps.entries()) {
    const around = { objects: [...known.values()], nodes, folder }
    const made = isWhole(step) ? [step] : madeOf(step as Members, around, `steps[${index}]`)
    for (const one of made) {
      const whole = isWhole(step) ? step : ({ id: nextId(), ...one } as WorkloadStep)
      if (whole.kind === 'apply') known.set(identityOf(whole.object), whole.object)
      workload.push(whole)
    }
  }
  return workload
}

function isWhole(step: unknown): step is WorkloadStep {
  return typeof step === 'object' && step !== null && 'kind' in step && 'atMicros' in step
}

/** The steps that a short one stands for, without ids. */
function madeOf(step: Members, around: Surroundings, where: string): readonly Members[] {
  const word = wordOf(step, where)
  const verb = VERBS[word]
  const members: Members = verb.members
  for (const name of Object.keys(step)) {
    const known = [word, ...TIMED, ...Object.keys(members)]
    if (!known.includes(name))
      throw new UserError({ what: `"${word}" has no member "${name}"`, where, mend: probably(name, known) })
  }
  const given: Record<string, unknown> = {}
  for (const [name, { isOptional, isRight, example }] of Object.entries(verb.members)) {
    const value = step[name]
    if (value === undefined && isOptional === true) continue
    if (!isRight(value)) {
      const what = value === undefined ? `"${name}" is missing` : `"${name}" is ${JSON.stringify(value)}`
      throw new UserError({ what, where, mend: `write for example ${example}` })
    }
    given[name] = value
  }
  const { at, expect } = step
  if (expect !== undefined && expect !== 'refused' && expect !== 'either')
    throw new UserError({
      what: `"expect" is ${JSON.stringify(expect)}`,
      where,
      mend: "write 'refused' or 'either', or leave it out",
    })
  const atMicros = momentOf(at, `${where}.at`)
  const timed = { atMicros, ...(expect === undefined ? {} : { expect }) }
  return verb.steps(step[word], given, around, `${where}.${word}`).map((parts) => ({ ...timed, ...parts }))
}

/** The verb of the step. @throws UserError if there is not exactly one */
function wordOf(step: Members, where: string): Word {
  if (typeof step !== 'object' || step === null)
    throw new UserError({
      what: `${JSON.stringify(step)} is no step`,
      where,
      mend: "write { at: '30s', restart: 'web' }",
    })
  const [word, other] = WORDS.filter((name) => step[name] !== undefined)
  if (word !== undefined && other === undefined) return word
  if (word !== undefined)
    throw new UserError({ what: `"${word}" and "${other}" stand in one step`, where, mend: 'make two steps of them' })
  const [unknown] = Object.keys(step).filter((name) => !TIMED.includes(name))
  throw new UserError({
    what: unknown === undefined ? 'nothing says what is done' : `"${unknown}" is nothing that can be done`,
    where,
    mend: probably(unknown ?? '', WORDS),
  })
}
