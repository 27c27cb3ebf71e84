/** The report floor: everything that the command line and the package's entry points use. */
export { assertScenario, assertSurvives, type SurvivalOptions, searchFor, TrialFailure } from './assertions.ts'
export { causalSignature } from './causal-signature.ts'
export type { ChainLine } from './chain/line.ts'
export { CHAIN_LINES_MAXIMUM, chainOf } from './chain.ts'
export { percent, printDiscovery, printFaults, printMatrix } from './coverage.ts'
export { type Differences, type ExplainOptions, type Explanation, explainFailure } from './explain.ts'
export { EXPORT_FORMATS, type ExportFormat, exportItems, exportTrace } from './export/index.ts'
export { TRACE_LINE_SCHEMA } from './export/schema.ts'
export { githubAnnotations, markdownSummary } from './github.ts'
export { summaryLine, trialLine } from './json.ts'
export { junitXml } from './junit.ts'
export { printLedger } from './ledger.ts'
export { type Life, type LifeLine, lifeOf, type ObjectName, parseObjectName, printLife } from './life/index.ts'
export { lossesText, silenceText } from './losses.ts'
export { counted, listed, memorySize, short, thousands } from './names.ts'
export { KEEPS_NODE, phraseOf, STORY_FACT_TYPES } from './phrases.ts'
export { explanationLine, neighbourWords, printExplanation } from './print-explanation.ts'
export { printPropertyRows } from './property-rows.ts'
export type { ReportedCampaign, ReportedFailure } from './reported.ts'
export { type ReproductionOptions, vitestFile } from './reproduction.ts'
export { sarifJson } from './sarif.ts'
export { commandOf } from './steps.ts'
export {
  printDrawing,
  printStory,
  STORY_LINES_MAXIMUM,
  type StoryLine,
  sizeInWords,
  storyOf,
} from './story.ts'
export { printSummary } from './summary.ts'
export { objectTables } from './table.ts'
export { type Told, tell, whyOf } from './tell.ts'
export { textTable } from './text-table.ts'
export { age, duration, moment, rateText } from './time.ts'
