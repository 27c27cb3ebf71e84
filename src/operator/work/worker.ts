/** The worker of `players.ts`: a thread that plays runs of one operator, one after another. */
import { parentPort, workerData } from 'node:worker_threads'
import { CELL_SPEAKER, type Order, type Report } from '../../runner/jobs.ts'
import { loadRegistry, ownPropertiesOf } from '../../runner/registry.ts'
import { UserError } from '../../trial/scenario/user-error.ts'
import { openProject } from '../project/open-project.ts'
import { playAsk } from './play-ask.ts'
import type { OperatorJob, OperatorSetup } from './players.ts'

const { setup, cells: shared } = workerData as { readonly setup: OperatorSetup; readonly cells: SharedArrayBuffer }
const cells = new Int32Array(shared)
const say = (report: Report) => parentPort?.postMessage(report)

async function start(): Promise<void> {
  const registry = await loadRegistry(setup.propertiesFiles)
  const own = setup.propertiesFiles === undefined ? [] : ownPropertiesOf(registry)
  // The pool reads this cell to name an invariant that hangs.
  const onActivity = (id: string) => void Atomics.store(cells, CELL_SPEAKER, own.indexOf(id) + 1)
  const operator = await openProject(setup.project, setup.compiled)
  parentPort?.on('message', ({ id, job }: Order<OperatorJob>) => {
    playAsk(operator, job.ask, registry, { own, onActivity }).then(
      (answer) => say({ kind: 'done', id, answer }),
      (error: unknown) => refuse(id, error),
    )
  })
  say({ kind: 'ready', speakers: own })
}

function refuse(id: number, error: unknown): void {
  const { message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  const { what = message, where, mend } = error instanceof UserError ? error : {}
  say({
    kind: 'refused',
    id,
    error: {
      ...{ isUserError: error instanceof UserError, what, stack },
      ...(where === undefined ? {} : { where }),
      ...(mend === undefined ? {} : { mend }),
    },
  })
}

start().catch((error: unknown) => refuse(0, error))
