// Each finding shows in a small operator with that mistake, with the first plan of a family where it needs a fault, and never in the right one.
import { expect, test } from 'vitest'
import type { Mistake } from '../../../fixtures/operators/apps/operator.ts'
import type { StoreMistake } from '../../../fixtures/operators/stores/operator.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { askFor, type Play } from '../check/ask.ts'
import { fieldTrial } from '../check/field-trial.ts'
import { referenceOf } from '../judge/reference.ts'
import { definitionOf } from '../life/definition.ts'
import { fieldChanges } from '../life/field-change.ts'
import { type Life, livesOf } from '../life/life.ts'
import { plannedFrom } from '../plans/index.ts'
import { inRounds } from '../plans/together.ts'
import type { InstalledOperator } from '../run/trial.ts'
import { APP, appOperator, STORE, storeOperator } from '../testing.ts'
import { playAsk } from '../work/play-ask.ts'
import { foundIn } from './index.ts'

const registry = standardRegistry()
const SEED = '1'

function playOf(operator: InstalledOperator): Play {
  return (ask) => playAsk(operator, ask, registry)
}

function subjectOf(operator: InstalledOperator) {
  const sample = operator.name === 'app-operator' ? APP : STORE
  const definition = definitionOf(sample, operator.objects)
  const lives = livesOf(sample, definition)
  return { sample, definition, lives }
}

/** The findings of a run without faults, and of one with the first plan of the family. */
async function shownBy(operator: InstalledOperator, steps: number, family?: string): Promise<readonly string[]> {
  const play = playOf(operator)
  const [whole] = subjectOf(operator).lives
  const life: Life = { ...whole, steps: whole.steps.slice(0, steps) }
  const { seen } = await play(askFor(life, SEED))
  const reference = referenceOf([seen])
  const ids = foundIn({ seen, reference, life }).map(({ finding }) => finding.id)
  if (family === undefined) return ids
  const plan = inRounds(plannedFrom(seen, life)).find((one) => one.family === family)
  if (plan === undefined) throw new Error(`no plan of ${family}`)
  const struck = await play(askFor(life, SEED, plan))
  expect(struck.seen.struck.length).toBeGreaterThan(0)
  return [...ids, ...foundIn({ seen: struck.seen, reference, life, plan }).map(({ finding }) => finding.id)]
}

const right = new Map<string, Promise<readonly string[]>>()

function rightOne(operator: InstalledOperator, steps: number, family?: string): Promise<readonly string[]> {
  const id = `${operator.name} ${operator.replicas} ${steps} ${family}`
  const known = right.get(id) ?? shownBy(operator, steps, family)
  right.set(id, known)
  return known
}

test.each<[StoreMistake, string, number, string?, number?]>([
  ['trusts-its-cache', 'deletes-what-is-in-use', 3, 'stale'],
  ['job-in-status', 'does-it-twice', 1, 'crash'],
  ['password-in-memory', 'does-it-twice', 1, 'crash'],
  ['errors-uncaught', 'operator-panics', 1, 'refused'],
  ['leads-for-ever', 'two-replicas-act', 3, 'leader', 2],
  ['no-owner', 'leaves-objects-behind', 2],
  ['reads-nodes', 'right-missing', 1],
])('%s: %s', async (mistake, finding, steps, family, replicas = 1) => {
  expect(await shownBy(storeOperator([mistake], replicas), steps, family)).toEqual([finding])
  expect(await rightOne(storeOperator([], replicas), steps, family)).toEqual([])
})

test.each<[Mistake, string, number, string?]>([
  ['status-before-secret', 'ends-differently', 1, 'crash'],
  ['generated-name', 'ends-differently', 1, 'late'],
  ['finalizer-stays', 'deletion-never-ends', 2],
  ['never-rests', 'never-stops-writing', 1],
])('%s: %s', async (mistake, finding, steps, family) => {
  expect(await shownBy(appOperator([mistake]), steps, family)).toEqual([finding])
  expect(await rightOne(appOperator(), steps, family)).toEqual([])
})

test.each<[Mistake | StoreMistake, string, string]>([
  ['field-ignored', 'change-not-applied', 'spec.text'],
  ['field-stays', 'change-not-undone', 'spec.host'],
  ['image-unread', 'field-without-effect', 'spec.image'],
])('%s: %s', async (mistake, finding, field) => {
  const shown = async (mistakes: readonly (Mistake | StoreMistake)[]) => {
    const operator =
      mistake === 'image-unread'
        ? storeOperator(mistakes as readonly StoreMistake[])
        : appOperator(mistakes as readonly Mistake[])
    const play = playOf(operator)
    const { sample, definition, lives } = subjectOf(operator)
    const change = fieldChanges(lives[0], sample, definition).find((one) => one.field.name === field)
    if (change === undefined) throw new Error(`no change of ${field}`)
    const life: Life = { ...lives[0], steps: lives[0].steps.slice(0, 1) }
    const { seen } = await play(askFor(life, SEED))
    const found = await fieldTrial(change, { life, reference: referenceOf([seen]), left: [] }, { play, seed: SEED })
    return found?.found.finding.id
  }
  expect(await shown([mistake])).toBe(finding)
  expect(await shown([])).toBeUndefined()
})
