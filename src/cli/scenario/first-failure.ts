/** Finds the trial that a seed alone stands for: the first one that fails, in the order of `seatrial run`. */
import { counted } from '../../report/index.ts'
import { driveBlocks } from '../../runner/drive.ts'
import { failureOf } from '../../runner/journal/keeper.ts'
import { parseCount, parseSeed } from '../../runner/parse-values.ts'
import { UserError } from '../../trial/index.ts'
import { judgeOf } from '../campaign/notes.ts'
import { blocksOf, DEFAULT_TRIALS } from '../campaign/run.ts'
import type { Target } from '../campaign/target.ts'
import { startProgress } from '../terminal/progress.ts'

/** Returns a trial id. If no trial fails, it is that of the first trial. @throws UserError */
export async function firstFailureOf(
  target: Target,
  seedText: string,
  flags: { readonly trials?: string; readonly defects?: readonly string[] | undefined },
): Promise<string> {
  const { session, suites } = target
  const { io, pool, registry } = session
  const seed = parseSeed(seedText)
  const trials = flags.trials === undefined ? DEFAULT_TRIALS : parseCount(flags.trials, '--trials')
  const progress = startProgress(io, `seed ${seed}`)
  const ids: string[] = []
  let failed: string | undefined
  await driveBlocks(
    {
      registry,
      pool,
      sampleEvery: trials,
      judge: judgeOf(target),
      isStopped: () => failed !== undefined,
      onTrial({ record }) {
        progress.update(ids.push(record.trialId), suites.length * trials, 'looking for a trial that fails')
        if (failureOf(record.result) === undefined || failed !== undefined) return
        failed = record.trialId
        pool.stopSoon()
      },
    },
    blocksOf(suites, seed, trials, flags.defects ?? []),
  ).finally(() => progress.end())
  pool.goOn()
  const id = failed ?? ids[0]
  if (id === undefined) throw new UserError({ what: 'no trial was run', where: `--seed ${seed}` })
  io.err(
    failed === undefined
      ? `no failure in ${counted(ids.length, 'trial')} of seed ${seed} (--trials looks further); this is the first, ${id}\n`
      : `the first trial of seed ${seed} that fails is ${id}\n`,
  )
  return id
}
