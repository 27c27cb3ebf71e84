/**
 * What people do with kubectl, as draws: each move makes one step or a few that belong together. Any verb may come upon any object
 * that the cluster was given, and upon those that its components make. Everyday moves come most often.
 */
import { stepResourceOf, type WorkloadStep } from '../../../cluster/workload.ts'
import { MILLISECOND, type Micros, SECOND } from '../../../kernel/time.ts'
import type { KubernetesRelease } from '../../../objects/base/releases.ts'
import {
  type AnyKind,
  type KubeObject,
  type Resource,
  resourceOfKind,
  type ServedKinds,
} from '../../../objects/index.ts'
import type { Dice } from '../dice.ts'
import { drawEdit, mayBecome } from './edits.ts'

type WithoutPlace<S> = S extends WorkloadStep ? Omit<S, 'id' | 'atMicros'> : never
/** A step and how long after the move's beginning it comes. */
export type MoveStep = WithoutPlace<WorkloadStep> & { readonly afterMicros?: Micros }

export interface Scene {
  readonly objects: readonly KubeObject[]
  readonly nodes: readonly string[]
  readonly served: ServedKinds
  /** What the API refuses depends on it. */
  readonly release?: KubernetesRelease
  readonly dice: Dice
  /** The form in which an object is applied at the end. */
  readonly finalOf?: (object: KubeObject) => KubeObject
  /** Draws another form of an object. */
  readonly vary?: ((object: KubeObject, dice: Dice) => KubeObject) | undefined
}

export interface Move {
  /** How often the move comes, beside the others. */
  readonly weight: number
  /** Undefined: the scene has nothing for it. */
  draw(scene: Scene): readonly MoveStep[] | undefined
}

export const CASCADES = ['Background', 'Background', 'Foreground', 'Orphan'] as const
export const GRACES = [0, 1, 1, 5, 30] as const
/** Objects of these kinds are made by components. People seldom touch them, and the components repair what they do. */
const MADE: readonly Resource[] = ['pods', 'pods', 'replicasets', 'endpointslices', 'controllerrevisions', 'jobs']
/**
 * Workloads whose pods follow a corrected template, however broken the one before it was. Of others, such as StatefulSets, a pod that
 * never worked has to be deleted by hand.
 */
const FOLLOWS_ITS_TEMPLATE: readonly Resource[] = ['deployments', 'daemonsets']
const TAINT = { key: 'example.com/maintenance', value: 'now' } as const

/** A short while, mostly shorter than a component needs to finish what it is doing. */
export function soon(dice: Dice): Micros {
  return dice.pick([20 * MILLISECOND, 200 * MILLISECOND, SECOND, 3 * SECOND, 8 * SECOND]) + dice.integer(0, SECOND)
}

export function kindOf(object: KubeObject): AnyKind | undefined {
  return resourceOfKind(object.apiVersion, object.kind)
}

/** True for the kinds that a finalizer protects while they are in use. A patch of the finalizers would replace it. */
export function isProtected({ resource }: AnyKind): boolean {
  return resource === 'persistentvolumeclaims' || resource === 'persistentvolumes'
}

/** False for the kinds whose objects take others with them when they go. */
export function isReplaceable({ resource }: AnyKind): boolean {
  return resource !== 'namespaces' && resource !== 'customresourcedefinitions'
}

/** One of the objects that `isMeant`, with its kind. */
function one(
  { objects, dice }: Scene,
  isMeant: (kind: AnyKind, object: KubeObject) => boolean,
): { readonly object: KubeObject; readonly kind: AnyKind } | undefined {
  const found = objects.flatMap((object) => {
    const kind = kindOf(object)
    return kind !== undefined && isMeant(kind, object) ? [{ object, kind }] : []
  })
  return found.length === 0 ? undefined : dice.pick(found)
}

type WorkloadVerb = Parameters<typeof stepResourceOf>[0]

/** A workload that the verb accepts, as steps name it. */
function workloadFor<K extends WorkloadVerb>(scene: Scene, verb: K) {
  const found = one(scene, ({ kind }) => stepResourceOf(verb, kind) !== undefined)
  if (found === undefined) return undefined
  const { name, namespace = 'default' } = found.object.metadata
  const resource = stepResourceOf(verb, found.object.kind)
  return { object: found.object, on: { namespace, deployment: name, ...(resource === undefined ? {} : { resource }) } }
}

export function placeOf({ metadata: { name, namespace } }: KubeObject, { resource, namespaced }: AnyKind) {
  return { resource, name, ...(namespaced ? { namespace: namespace || 'default' } : {}) }
}

function firstImage(object: KubeObject): string {
  const { spec } = object as {
    readonly spec?: { readonly template?: { readonly spec?: { readonly containers?: unknown } } }
  }
  const [container] = (spec?.template?.spec?.containers ?? []) as readonly { readonly image?: string }[]
  return container?.image ?? 'app:v1'
}

const scale: Move = {
  weight: 4,
  draw(scene) {
    const target = workloadFor(scene, 'scale')
    if (target === undefined) return undefined
    const { dice } = scene
    const first: MoveStep = { kind: 'scale', ...target.on, replicas: dice.integer(0, 5) }
    // To zero and back is how people restart what they do not trust.
    if (!dice.chance(1, 3)) return [first]
    return [
      { ...first, replicas: 0 },
      { ...first, replicas: dice.integer(1, 4), afterMicros: soon(dice) },
    ]
  },
}

const release: Move = {
  weight: 5,
  draw(scene) {
    const target = workloadFor(scene, 'set-image')
    if (target === undefined) return undefined
    const { dice } = scene
    const image = firstImage(target.object).replace(/:[^:/]*$/, '')
    const set = (): MoveStep => ({ kind: 'set-image', ...target.on, image: `${image}:v${dice.integer(2, 6)}` })
    const resource = target.on.resource
    const canUndo = resource !== 'replicationcontrollers'
    if (!canUndo || dice.chance(1, 2)) return [set()]
    return dice.chance(1, 2)
      ? [set(), { kind: 'rollback', ...target.on, resource, afterMicros: soon(dice) } as MoveStep]
      : [set(), { ...set(), afterMicros: soon(dice) }]
  },
}

const restart: Move = {
  weight: 2,
  draw(scene) {
    const target = workloadFor(scene, 'restart-rollout')
    return target && [{ kind: 'restart-rollout', ...target.on, token: `restart-${scene.dice.integer(1, 9)}` }]
  },
}

const pause: Move = {
  weight: 1,
  draw(scene) {
    const found = one(scene, ({ resource }) => resource === 'deployments')
    if (found === undefined) return undefined
    const { name: deployment, namespace = 'default' } = found.object.metadata
    return [
      { kind: 'pause-rollout', namespace, deployment },
      { kind: 'resume-rollout', namespace, deployment, afterMicros: soon(scene.dice) },
    ]
  },
}

const deletePod: Move = {
  weight: 4,
  draw(scene) {
    const target = workloadFor(scene, 'delete-pod')
    if (target === undefined) return undefined
    const { dice } = scene
    const first: MoveStep = { kind: 'delete-pod', ...target.on, index: dice.integer(0, 4) }
    // Who does not want to wait deletes the same pod again, with less patience.
    return dice.chance(1, 2)
      ? [first]
      : [first, { ...first, gracePeriodSeconds: dice.pick(GRACES), afterMicros: soon(dice) }]
  },
}

const maintain: Move = {
  weight: 3,
  draw({ nodes, dice }) {
    const node = dice.pick(nodes)
    const afterMicros = soon(dice)
    const effect = dice.pick(['NoSchedule', 'NoExecute', 'PreferNoSchedule'] as const)
    return dice.pick<readonly MoveStep[]>([
      [{ kind: 'drain', node }],
      [
        { kind: 'drain', node },
        { kind: 'uncordon', node, afterMicros },
      ],
      [
        { kind: 'cordon', node },
        { kind: 'uncordon', node, afterMicros },
      ],
      [
        {
          kind: 'patch',
          resource: 'nodes',
          name: node,
          patch: { spec: { taints: [{ ...TAINT, effect }] } },
          undoAfterMicros: afterMicros,
        },
      ],
      [
        {
          kind: 'patch',
          resource: 'nodes',
          name: node,
          patch: { metadata: { labels: { tier: dice.pick(['blue', 'green']) } } },
          undoAfterMicros: afterMicros,
        },
      ],
    ])
  },
}

/** Any field of any object, for a while. What the API would refuse is tried as well. */
const edit: Move = {
  weight: 8,
  draw(scene) {
    const { dice } = scene
    const found = one(scene, isReplaceable)
    if (found === undefined) return undefined
    const { object, kind } = found
    const drawn = drawEdit(kind, object, dice, scene.release)
    // A volume that loses its claimRef is recycled, which no later edit takes back.
    if (drawn === undefined || drawn.field.startsWith('spec.claimRef')) return undefined
    if (drawn.field === 'metadata.finalizers' && isProtected(kind)) return undefined
    const step: MoveStep = { kind: 'patch', ...placeOf(object, kind), patch: drawn.patch }
    if (drawn.errors.length > 0) return isWrongByItself(drawn) ? [{ ...step, expect: 'refused' }] : undefined
    const isInTemplate = kind.podSpec !== undefined && drawn.field.startsWith(kind.podSpec.slice(0, -1).join('.'))
    if (isInTemplate && !FOLLOWS_ITS_TEMPLATE.includes(kind.resource)) return undefined
    // Some fields can be set once, and such a change could not be taken back.
    if (!mayBecome(kind, drawn.after, object, scene.release)) return undefined
    return [{ ...step, undoAfterMicros: soon(dice) }]
  },
}

/** Whether the value is wrong whatever else the object has, so that earlier steps cannot make it right. */
function isWrongByItself({ field, errors }: NonNullable<ReturnType<typeof drawEdit>>): boolean {
  return errors.some((error) => error.field === field && error.reason === 'FieldValueNotSupported')
}

const replace: Move = {
  weight: 4,
  draw(scene) {
    const { dice } = scene
    const found = one(scene, isReplaceable)
    if (found === undefined) return undefined
    const { object, kind } = found
    const deletion: MoveStep = { kind: 'delete', ...placeOf(object, kind), propagationPolicy: dice.pick(CASCADES) }
    // What is applied while the old object is still going away may be refused, or go with it.
    const again: MoveStep = { kind: 'apply', object, expect: 'either', afterMicros: soon(dice) }
    return dice.chance(1, 6) ? [deletion] : [deletion, again]
  },
}

const applyAgain: Move = {
  weight: 1,
  draw(scene) {
    const found = one(scene, () => true)
    return found && [{ kind: 'apply', object: found.object, expect: 'either' }]
  },
}

const meddle: Move = {
  weight: 3,
  draw({ served, dice }) {
    const resource = dice.pick(MADE.filter((made) => served.find(made) !== undefined))
    const index = dice.integer(0, 7)
    if (dice.chance(1, 2)) return [{ kind: 'delete-nth', resource, index, propagationPolicy: dice.pick(CASCADES) }]
    // A pod whose label is changed leaves its ReplicaSet and its Service: people look at a sick pod in this way.
    const patch = { metadata: { labels: { app: dice.pick(['blue', 'green']) } } }
    return [{ kind: 'patch-nth', resource, index, patch, undoAfterMicros: soon(dice) }]
  },
}

export const MOVES: readonly Move[] = [
  scale,
  release,
  restart,
  pause,
  deletePod,
  maintain,
  edit,
  replace,
  applyAgain,
  meddle,
]

/** The pod of a Job may have finished already, or counts as failed. */
const deleteServingPod: Move = {
  weight: deletePod.weight,
  draw: (scene) => deletePod.draw({ ...scene, objects: scene.objects.filter(({ kind }) => kind !== 'Job') }),
}

/** The moves whose result does not depend on how fast the components are. */
export const DECLARING_MOVES: readonly Move[] = [scale, restart, pause, deleteServingPod]

/** The steps of one move, at least one of them. */
export function drawMove(scene: Scene): readonly MoveStep[] {
  for (;;) {
    const steps = pickMove(scene.dice, MOVES).draw(scene)
    if (steps !== undefined) return steps
  }
}

/** One of the moves, each as often as its weight says. */
export function pickMove(dice: Dice, moves: readonly Move[]): Move {
  let left = dice.integer(
    1,
    moves.reduce((sum, { weight }) => sum + weight, 0),
  )
  return moves.find(({ weight }) => {
    left -= weight
    return left <= 0
  }) as Move
}
