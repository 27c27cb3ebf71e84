/**
 * Draws the steps of people who act upon something while it is still under way: two moves upon one object, or upon two that belong
 * together, the second before the first has run its course. At the end everything is applied again, so that what must be there is plain.
 */
import type { Arbitrary } from 'fast-check'
import { namesOf, servedBy, type Topology } from '../../../cluster/topology.ts'
import type { WorkloadStep } from '../../../cluster/workload.ts'
import { MILLISECOND, type Micros, SECOND } from '../../../kernel/time.ts'
import { type KubeObject, neededKinds, resourceOfKind, sameValue } from '../../../objects/index.ts'
import { even, inOrder } from '../arbitraries.ts'
import { Dice } from '../dice.ts'
import { mayBecome } from './edits.ts'
import type { EverydayOptions } from './everyday.ts'
import { DECLARING_MOVES, kindOf, MOVES, type Move, type MoveStep, pickMove, type Scene } from './moves.ts'
import { NEARBY_MOVES, reconfigure } from './nearby.ts'

/**
 * The time between the first move and the second: while requests are on their way, while controllers act, while containers start or
 * stop.
 */
const LAGS: readonly (readonly [least: Micros, most: Micros])[] = [
  [0, 30 * MILLISECOND],
  [30 * MILLISECOND, SECOND],
  [SECOND, 4 * SECOND],
  [4 * SECOND, 12 * SECOND],
]
/** Steps end so long before the window does, and then everything is applied again. */
const LAST_MICROS: Micros = 4 * SECOND
const BETWEEN_MICROS: Micros = 20 * MILLISECOND
const ATTEMPTS = 20

const ANY_MOVES = [...MOVES, ...NEARBY_MOVES]

export interface MidwayOptions extends EverydayOptions {
  /** Draws another form of an object. Half of the objects have such a form in the end. Default: all end as they began. */
  readonly vary?: ((object: KubeObject, dice: Dice) => KubeObject) | undefined
  /** Only moves whose result does not depend on how fast the components are. Default: false. */
  readonly isDeclared?: boolean
}

export function midwayArbitrary(topology: Topology, options: MidwayOptions): Arbitrary<readonly WorkloadStep[]> {
  const { objects, fromMicros, toMicros, least = 1, most = 3, vary, isDeclared = false } = options
  const moves = isDeclared ? [...DECLARING_MOVES, reconfigure] : ANY_MOVES
  const kinds = neededKinds(objects)
  const served = servedBy({ ...topology, kinds: [...(topology.kinds ?? []), ...kinds] })
  const { kubernetes: release } = topology
  const again = Math.max(fromMicros, toMicros - LAST_MICROS)
  return even(0, 0x7fff_ffff).map((seed) => {
    const dice = new Dice(seed, 'midway')
    const finals = new Map(
      objects.map((object) => {
        const kind = resourceOfKind(object.apiVersion, object.kind)
        const other = vary !== undefined && dice.chance(1, 2) ? vary(object, dice) : object
        const isOther = kind !== undefined && !sameValue(other, object) && mayBecome(kind, object, other, release)
        return [object, isOther ? other : object]
      }),
    )
    const finalOf = (object: KubeObject) => finals.get(object) ?? object
    const scene: Scene = {
      ...{ objects, nodes: namesOf(topology).nodes, served, dice, finalOf, vary },
      ...(release === undefined ? {} : { release }),
    }
    const steps: WorkloadStep[] = []
    for (let left = dice.integer(least, most); left > 0; left--) {
      const beginning = dice.integer(fromMicros, again)
      for (const { afterMicros = 0, ...step } of drawMeeting(scene, moves))
        steps.push({ id: '', atMicros: Math.min(again, beginning + afterMicros), ...step } as WorkloadStep)
    }
    const last = objects.map((object, index): WorkloadStep => {
      const atMicros = Math.min(toMicros, again + (index + 1) * BETWEEN_MICROS)
      return { id: '', atMicros, kind: 'apply', object: finalOf(object), expect: 'either', untilThere: true }
    })
    return inOrder([...steps, ...last]).map((step, index) => ({ ...step, id: `w${index + 1}` }))
  })
}

/** Two moves that meet. */
function drawMeeting(scene: Scene, moves: readonly Move[]): readonly MoveStep[] {
  const { dice, objects } = scene
  // Of two things people take the one that runs pods.
  const things = [dice.pick(objects), dice.pick(objects)] as const
  const thing = things.find((one) => kindOf(one)?.podSpec !== undefined) ?? things[0]
  const first = moveUpon(scene, moves, thing)
  const [least, most] = dice.pick(LAGS)
  const lag = dice.integer(least, most)
  const second = dice.chance(1, 4)
    ? // The same once more, with whatever other options it has.
      (first.move.draw({ ...scene, objects: [thing] }) ?? first.steps)
    : moveUpon(scene, moves, dice.chance(1, 2) ? thing : dice.pick(relativesOf(thing, objects))).steps
  return [...first.steps, ...second.map((step) => ({ ...step, afterMicros: (step.afterMicros ?? 0) + lag }))]
}

function moveUpon(
  scene: Scene,
  moves: readonly Move[],
  thing: KubeObject,
): { readonly move: Move; readonly steps: readonly MoveStep[] } {
  const near = { ...scene, objects: [thing] }
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const move = pickMove(scene.dice, moves)
    const steps = move.draw(near)
    if (steps !== undefined) return { move, steps }
  }
  const move = pickMove(scene.dice, moves)
  return { move, steps: move.draw(scene) ?? [] }
}

/** The objects that name this one or that it names, and those with the same name; all if there are none. */
function relativesOf(thing: KubeObject, objects: readonly KubeObject[]): readonly KubeObject[] {
  const text = JSON.stringify(thing)
  const found = objects.filter(
    (other) =>
      other !== thing &&
      (text.includes(`"${other.metadata.name}"`) || JSON.stringify(other).includes(`"${thing.metadata.name}"`)),
  )
  return found.length === 0 ? objects : found
}
