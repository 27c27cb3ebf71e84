/** Plays one run that a check has ordered, and keeps what is judged of it. */
import type { Registry } from '../../trial/index.ts'
import type { Answer, Ask } from '../check/ask.ts'
import { seenIn } from '../judge/seen.ts'
import { runOperator } from '../run/run.ts'
import type { InstalledOperator, RunOptions } from '../run/trial.ts'

export async function playAsk(
  operator: InstalledOperator,
  { deeds, faults, seed, replicas = operator.replicas, environment, keep, definitions }: Ask,
  registry: Registry,
  { own = [], onActivity }: Pick<RunOptions, 'own' | 'onActivity'> = {},
): Promise<Answer> {
  const installed = { ...operator, replicas, environment: { ...operator.environment, ...environment } }
  const observed = await runOperator(installed, deeds, faults, { seed, registry, own, onActivity })
  const { states, changes, scenario, violations, reached, held } = observed
  const made = states.at(-1)?.objects.get('customresourcedefinitions')
  return {
    seen: seenIn(observed, deeds),
    ...(own.length === 0 ? {} : { own: { violations, reached, seen: held } }),
    ...(keep === undefined ? {} : { kept: { states, changes, scenario } }),
    ...(definitions === undefined ? {} : { definitions: [...(made?.values() ?? [])] }),
  }
}
