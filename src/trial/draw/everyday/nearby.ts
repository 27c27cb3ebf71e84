/** Further moves for `midway`: changes that stay, and moves upon the things that components have made for an object. */
import { MILLISECOND, SECOND } from '../../../kernel/time.ts'
import { type Resource, sameValue } from '../../../objects/index.ts'
import { mayBecome } from './edits.ts'
import {
  CASCADES,
  GRACES,
  isProtected,
  isReplaceable,
  kindOf,
  type Move,
  type MoveStep,
  placeOf,
  type Scene,
  soon,
} from './moves.ts'

/** Controllers make objects of these resources, and make them again after a user has deleted one. */
const REMADE: readonly Resource[] = ['endpoints', 'persistentvolumeclaims', 'serviceaccounts', 'replicasets', 'jobs']
const HOLD = { metadata: { finalizers: ['example.com/hold'] } }

/** One of the objects of a resource in the namespace of the scene's object. */
function nth({ objects, dice }: Scene, resource: Resource) {
  return { resource, namespace: objects[0]?.metadata.namespace ?? 'default', index: dice.integer(0, 7) }
}

/** The object is applied in the form that it is to have in the end. Unlike an edit this is not taken back, so no second event follows. */
export const reconfigure: Move = {
  weight: 12,
  draw({ objects: [object], finalOf }) {
    const final = object && finalOf?.(object)
    return final === undefined || final === object ? undefined : [{ kind: 'apply', object: final, expect: 'either' }]
  },
}

/** The object gets other settings, and soon afterwards those that it is to have in the end. */
const tryOut: Move = {
  weight: 10,
  draw({ objects: [object], finalOf, vary, dice, release }) {
    const kind = object && kindOf(object)
    if (object === undefined || kind === undefined || vary === undefined) return undefined
    const final = finalOf?.(object) ?? object
    const other = vary(object, dice)
    const isReversible = mayBecome(kind, object, other, release) && mayBecome(kind, other, final, release)
    if (!isReversible || sameValue(other, final)) return undefined
    return [
      { kind: 'apply', object: other, expect: 'either' },
      { kind: 'apply', object: final, expect: 'either', afterMicros: soon(dice) },
    ]
  },
}

/** `kubectl replace --force`: the new object is there before a controller has looked at the end of the old one. */
const forceReplace: Move = {
  weight: 4,
  draw({ objects: [object], finalOf, dice }) {
    const kind = object && kindOf(object)
    if (object === undefined || kind === undefined || !isReplaceable(kind)) return undefined
    const afterMicros = dice.integer(5, 30) * MILLISECOND
    return [
      { kind: 'delete', ...placeOf(object, kind), propagationPolicy: 'Background' },
      { kind: 'apply', object: dice.pick([object, finalOf?.(object) ?? object]), expect: 'either', afterMicros },
    ]
  },
}

/** The object is deleted while the finalizer of an outside controller holds it, so that components see it go for seconds. */
const deleteHeld: Move = {
  weight: 4,
  draw({ objects: [object], dice }) {
    const kind = object && kindOf(object)
    if (object === undefined || kind === undefined || !isReplaceable(kind) || isProtected(kind)) return undefined
    const place = placeOf(object, kind)
    return [
      { kind: 'patch', ...place, patch: HOLD, undoAfterMicros: 3 * SECOND + soon(dice), expect: 'either' },
      { kind: 'delete', ...place, propagationPolicy: dice.pick(CASCADES), afterMicros: SECOND / 10 },
    ]
  },
}

/** A pod of a StatefulSet is deleted by force while its kubelet is ending it. Its successor has the same name. */
const rushSuccessor: Move = {
  weight: 8,
  draw({ objects: [object], dice }) {
    if (object?.kind !== 'StatefulSet') return undefined
    const { name: deployment, namespace = 'default' } = object.metadata
    const first = {
      kind: 'delete-pod',
      resource: 'statefulsets',
      namespace,
      deployment,
      index: dice.integer(0, 2),
    } as const
    const afterMicros = dice.integer(0, dice.pick([SECOND / 5, SECOND, 4 * SECOND]))
    return [first, { ...first, gracePeriodSeconds: 0, afterMicros }]
  },
}

/** A Job or a CronJob is suspended for a while. */
const suspend: Move = {
  weight: 6,
  draw({ objects: [object], dice }) {
    const kind = object && kindOf(object)
    if (object === undefined || (kind?.resource !== 'jobs' && kind?.resource !== 'cronjobs')) return undefined
    const patch = { spec: { suspend: true } }
    return [{ kind: 'patch', ...placeOf(object, kind), patch, undoAfterMicros: soon(dice), expect: 'either' }]
  },
}

const endPod: Move = {
  weight: 6,
  draw(scene) {
    const { dice } = scene
    const pod = nth(scene, 'pods')
    const deletion: MoveStep = { kind: 'delete-nth', ...pod, gracePeriodSeconds: dice.pick(GRACES) }
    return dice.pick<readonly MoveStep[]>([
      [deletion],
      [
        { kind: 'delete-nth', ...pod, gracePeriodSeconds: 30 },
        { ...deletion, afterMicros: soon(dice) },
      ],
      [
        { kind: 'patch-nth', ...pod, patch: HOLD, undoAfterMicros: SECOND + soon(dice) },
        { kind: 'delete-nth', ...pod, afterMicros: SECOND / 10 },
      ],
      // The kubelet fails such a pod, and it stays in the store.
      [{ kind: 'patch-nth', ...pod, patch: { spec: { activeDeadlineSeconds: 1 } }, expect: 'either' }],
    ])
  },
}

const deleteMade: Move = {
  weight: 2,
  draw(scene) {
    const { dice, served } = scene
    const resource = dice.pick(REMADE.filter((made) => served.find(made) !== undefined))
    return [{ kind: 'delete-nth', ...nth(scene, resource), propagationPolicy: dice.pick(CASCADES) }]
  },
}

/** Deletes a namespace or a definition with all its objects. The end of the scenario applies them again. */
const deleteContainer: Move = {
  weight: 6,
  draw({ objects: [object], dice }) {
    const { name = '', namespace = 'default' } = object?.metadata ?? {}
    const isDefinition = object?.kind === 'CustomResourceDefinition'
    if (isDefinition) return [{ kind: 'delete', resource: 'customresourcedefinitions', name }]
    if (namespace === 'default' || !dice.chance(1, 2)) return undefined
    return [{ kind: 'delete', resource: 'namespaces', name: namespace }]
  },
}

const labelNode: Move = {
  weight: 2,
  draw({ nodes, dice }) {
    const patch = { metadata: { labels: { tier: dice.pick(['blue', 'green', null]) } } }
    return [{ kind: 'patch', resource: 'nodes', name: dice.pick(nodes), patch }]
  },
}

/** A node gets two taints, and loses them one after the other. */
const taintTwice: Move = {
  weight: 2,
  draw({ nodes, dice }) {
    const taints = ['example.com/dedicated', 'example.com/maintenance'].map((key) => ({ key, effect: 'NoExecute' }))
    const on = { kind: 'patch', resource: 'nodes', name: dice.pick(nodes) } as const
    const undoAfterMicros = 15 * SECOND
    return [
      { ...on, patch: { spec: { taints } }, undoAfterMicros },
      { ...on, patch: { spec: { taints: [dice.pick(taints)] } }, undoAfterMicros, afterMicros: soon(dice) },
    ]
  },
}

export const NEARBY_MOVES: readonly Move[] = [
  reconfigure,
  tryOut,
  forceReplace,
  deleteHeld,
  rushSuccessor,
  suspend,
  endPod,
  deleteMade,
  deleteContainer,
  labelNode,
  taintTwice,
]
