/** Workers that play the runs of one operator. Each is replaced after some runs: the memory of a program in WebAssembly only grows. */
import { builtFile } from '../../runner/disk/built-file.ts'
import type { WorkerSetup } from '../../runner/jobs.ts'
import { Pool } from '../../runner/pool.ts'
import type { Answer, Ask } from '../check/ask.ts'
import { compileGo } from '../go/program.ts'
import type { WasmModule } from '../go/wasm.ts'
import type { ProjectFiles } from '../project/project.ts'

export interface OperatorSetup extends WorkerSetup {
  readonly project: ProjectFiles
  /** Threads share the machine code of a module, most of which is made while the program runs for the first time. */
  readonly compiled: WasmModule
}

export interface OperatorJob {
  readonly kind: 'operator'
  readonly ask: Ask
}

export type Players = Pool<OperatorJob, { readonly operator: Answer }>

const RUNS_PER_WORKER = 10

/** When run from source, a small file registers tsx before it loads the worker. */
function workerFile(): URL {
  return import.meta.url.endsWith('.ts')
    ? new URL('../../../bin/operator-from-source.mjs', import.meta.url)
    : builtFile('src/operator/work/worker.js', 'build')
}

export async function openPlayers(
  project: ProjectFiles,
  size: number,
  watchdogMillis: number,
  propertiesFiles: readonly string[] = [],
): Promise<Players> {
  const setup: OperatorSetup = {
    project,
    compiled: await compileGo(project.program),
    ...(propertiesFiles.length === 0 ? {} : { propertiesFiles }),
  }
  return new Pool({ size, setup, watchdogMillis, program: workerFile(), jobsPerWorker: RUNS_PER_WORKER })
}
