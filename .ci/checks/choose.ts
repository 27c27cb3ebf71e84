/** Chooses the long tests for a change: all that it touches, or as many as fit into the time. */
import { createHash } from 'node:crypto'
import { distancesFrom, isLong, type Users } from './graph.ts'

export interface Change {
  readonly files: readonly string[]
  /** Decides the share of distant tests, so that the next commit runs others. */
  readonly commit: string
}

export interface Choice {
  readonly chosen: readonly string[]
  /** Touched by the change, but beyond the time. */
  readonly leftOut: readonly string[]
}

export interface Limits {
  /** Wall time on `CORES` idle cores. */
  readonly seconds: number
  /** Undefined: the file is no test, or was deleted. */
  readonly secondsOf: (file: string) => number | undefined
}

export const CORES = 2
/** The closest tests get this part of the time. */
const CLOSEST_SHARE = 2 / 3

/** `src/cli` for a file in `src/cli/tests`, `properties` for one in `properties/kubelet`. */
const roomOf = (file: string) => file.split('/', file.startsWith('src/') ? 2 : 1).join('/')

export function choose({ files, commit }: Change, users: Users, { seconds, secondsOf }: Limits): Choice {
  const distances = distancesFrom(files, users)
  const rooms = new Set(files.map(roomOf))
  const touched = [...distances]
    .filter(([file]) => isLong(file) && secondsOf(file) !== undefined)
    .map(([file, distance]) => ({
      file,
      distance,
      // Index files put most tests a few steps from any change, so the room counts before the distance.
      rank: distance === 0 ? 0 : rooms.has(roomOf(file)) ? 1 : 2,
      cost: secondsOf(file)!,
      lot: createHash('sha256').update(`${commit} ${file}`).digest().readUInt32BE(),
    }))
  const closest = touched.toSorted((a, b) => a.rank - b.rank || a.distance - b.distance || a.lot - b.lot)
  const chosen = new Set<string>()
  let spent = 0
  const take = (tests: typeof touched, share: number) => {
    for (const { file, cost } of tests) {
      // One file runs on one core.
      if (chosen.has(file) || cost > seconds || spent + cost > seconds * CORES * share) continue
      chosen.add(file)
      spent += cost
    }
  }
  const edited = closest.filter(({ distance }) => distance === 0)
  const drawn = touched.toSorted((a, b) => a.lot - b.lot)
  take(edited, 1)
  take(closest, CLOSEST_SHARE)
  take(drawn, 1)
  return { chosen: [...chosen], leftOut: closest.map(({ file }) => file).filter((file) => !chosen.has(file)) }
}
