/** All commands, in the groups and the order in which --help lists them. */
import type { Command } from 'commander'
import { addBisect } from './bisect.ts'
import { addCheck } from './check.ts'
import { addCorpus } from './corpus.ts'
import { addCoverage } from './coverage.ts'
import { addDemo } from './demo.ts'
import { addExplain } from './explain.ts'
import { addFault } from './fault.ts'
import { addFuzz } from './fuzz.ts'
import { addHunt } from './hunt.ts'
import { addList } from './list.ts'
import { addNew } from './new.ts'
import { addOperator } from './operator.ts'
import { addPlay } from './play.ts'
import { addReplay } from './replay.ts'
import { addRun } from './run.ts'
import { addServe } from './serve.ts'
import type { Act } from './shared.ts'
import { addTriage } from './triage.ts'

type AddCommand = (program: Command, act: Act) => void

export const COMMAND_GROUPS: readonly (readonly [heading: string, commands: readonly AddCommand[]])[] = [
  ['Test properties:', [addRun, addReplay, addNew, addFuzz, addList, addDemo]],
  ['Check manifests:', [addCheck, addPlay]],
  ['Test real programs:', [addOperator, addServe, addFault]],
  ['Look into failures:', [addExplain, addTriage, addCorpus, addBisect]],
  ['Measure the search:', [addCoverage, addHunt]],
]
