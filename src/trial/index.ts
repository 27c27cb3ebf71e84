/**
 * Trials: a scenario is run and judged, and a failure is made small. This file lists what the floors above may use. Each folder
 * imports only from those before it, so they are best read in this order:
 *
 *   scenario    the input (`scenario.ts`), the result (`result.ts`), the names that both may use (`registry.ts`), reading files
 *   temporal    properties made of formulas: `always`, `eventually`, `within`
 *   coverage    what a trial showed: states of the cluster, and what its faults struck
 *   run         one trial from beginning to end (`execute.ts`)
 *   draw        random scenarios
 *   strategies  how a campaign chooses the next scenario
 *   shrink      the smallest scenario that still fails in the same way
 *   explain     which faults and steps a failure needs, and why
 *   campaign    many trials: their names, order, summary, and the corpus of those that failed
 */

export {
  Campaign,
  type CampaignSummary,
  exitStatusOf,
  type FailureGroup,
  type LedgerRow,
  omissionsOf,
  type TrialRecord,
} from './campaign/campaign.ts'
export {
  type CorpusContents,
  type CorpusEntry,
  type CorpusFolder,
  type CorpusName,
  compareKept,
  fileStemOf,
  isExample,
  keepScenario,
  openCorpus,
  planMerge,
  readCorpus,
  readEntry,
  SCENARIO_FILE_ENDING,
} from './campaign/corpus.ts'
export {
  type Block,
  type BlockPlan,
  blocksOf,
  DoneTrials,
  printShard,
  type Shard,
  seedAt,
  seedsOf,
} from './campaign/plan.ts'
export type { PropertyRow } from './campaign/property-tally.ts'
export { type Judgement, judgeCorpus, type Rerun, withMoreTime } from './campaign/prune.ts'
export { type Found, type SearchOptions, type SearchOutcome, search } from './campaign/search.ts'
export {
  isDrawn,
  parseTrialId,
  printTrialId,
  scenarioOfTrial,
  scenariosFrom,
  shrinkable,
  strategyOf,
  suiteArbitrary,
  type TrialId,
} from './campaign/trial-id.ts'
export { CoverageBook, type CoverageSummary } from './coverage/book.ts'
export type { Estimate } from './coverage/discovery.ts'
export {
  DRAWN_STEP_KINDS,
  type DrawnStepKind,
  even,
  swarm,
  topologyArbitrary,
  trafficArbitrary,
  workloadArbitrary,
} from './draw/arbitraries.ts'
export { coreArbitrary, hostsOf } from './draw/core.ts'
export { Dice } from './draw/dice.ts'
export { type EtcdClientOptions, etcdClientsArbitrary } from './draw/etcd-clients.ts'
export { faultsArbitrary } from './draw/faults.ts'
export { type Recipe, scenarioArbitrary } from './draw/recipe.ts'
export { type Ablation, ablate, type Needed } from './explain/ablation.ts'
export { type Certainty, type CertaintyOptions, type CertaintyPoint, findCertainty } from './explain/certainty.ts'
export { type DetailedRecording, recordInDetail, TAIL_MICROS } from './explain/detailed-recording.ts'
export { irrelevantItems } from './explain/irrelevant.ts'
export { type Neighbour, nearestPassing } from './explain/neighbour.ts'
export { Past, type Stop } from './explain/past.ts'
export { type ObjectVersion, type PropertyChange, type Recording, type RunTrial, record } from './explain/recording.ts'
export { APPLIED_OBJECTS_ARE_TAKEN } from './run/applied.ts'
export type { TrialOptions } from './run/execute.ts'
export { type LiveOptions, type LiveResult, LiveRun } from './run/live.ts'
export {
  type ActivityListener,
  type Branch,
  type CreateCluster,
  type Played,
  type PlayOptions,
  play,
  type Watcher,
} from './run/play.ts'
export { runScenario } from './run/run.ts'
export { type About, aboutOf, groupOf, shapeOf } from './scenario/about.ts'
export { coversObject, isAccepted } from './scenario/accepted.ts'
export { canonicalText, hash64 } from './scenario/canonical.ts'
export { assertRunnable, mistakesOf, type ScenarioMistake } from './scenario/check.ts'
export { chooseProperties, familyOf, fitsPattern } from './scenario/choose-properties.ts'
export type { Footprint, Strike } from './scenario/footprint.ts'
export { asBegun, beginOfStep, type Item, itemsOf, withItems } from './scenario/items.ts'
export { withKinds } from './scenario/kinds.ts'
export { namesIn } from './scenario/names-in.ts'
export type { ManifestFlags, ManifestOrigin } from './scenario/origin.ts'
export { parseKept, parseScenario, printScenario, scenarioIdOf } from './scenario/parse.ts'
export {
  type ActiveFault,
  type Defect,
  type DrawnFault,
  type Evidence,
  type FaultKind,
  type Monitor,
  type PropertyDefinition,
  Registry,
  type Reporter,
  type Suite,
  type Surroundings,
  type Violation,
} from './scenario/registry.ts'
export type { FoundViolation, LedgerEntry, TimedFact, TrialError, TrialResult, Verdict } from './scenario/result.ts'
export {
  type AcceptedViolation,
  type FaultStep,
  SCENARIO_FORMAT,
  SCENARIO_VERSION,
  type Scenario,
  type Sequence,
} from './scenario/scenario.ts'
export { SCENARIO_SCHEMA } from './scenario/schema.ts'
export { signatureOf, subjectKind } from './scenario/signature.ts'
export { nearest, nearestByLastPart, probably, suggest, UserError, type UserErrorParts } from './scenario/user-error.ts'
export { CLUSTER, violatedObject } from './scenario/violated-object.ts'
export { ScenarioArbitrary } from './shrink/arbitrary.ts'
export { compareSize, SHRINK_PASSES, sizeOf } from './shrink/passes.ts'
export {
  asValue,
  MAXIMUM_SHRINK_EXECUTIONS,
  type ShrinkOptions,
  type ShrinkOutcome,
  type ShrinkProgress,
  shrinkFailure,
} from './shrink/shrink.ts'
export {
  BROAD_PORTFOLIO,
  broadTurns,
  featuresOf,
  type LearningStrategy,
  laneOf,
  laneTrials,
  laneTrialsOf,
  PORTFOLIO,
  RETIRED_STRATEGIES,
  STRATEGIES,
  turnsOf,
  type Yield,
  Yields,
} from './strategies/index.ts'
