/**
 * Writes SARIF 2.1.0 (OASIS), limited to what GitHub's code scanning shows. A campaign has a rule for each property and a result
 * for each failure, with its story as a code flow. Code scanning treats two results as the same alert if rule, path and
 * `primaryLocationLineHash` are equal.
 */
import { APPLIED_OBJECTS_ARE_TAKEN, hash64 } from '../trial/index.ts'
import { counted } from './names.ts'
import type { ReportedCampaign, ReportedFailure } from './reported.ts'

const SCHEMA = 'https://json.schemastore.org/sarif-2.1.0.json'
/** The rule for failures that belong to no property. */
const HARNESS_RULE = 'seatrial-harness'
const FINDINGS_FOLDER = '.seatrial'

/** A stretch of one line. */
export interface FilePlace {
  /** From the root of the repository with forward slashes; from the root of the file system for files outside of it. */
  readonly path: string
  readonly line: number
  readonly column: number
  /** The column behind the last character. */
  readonly endColumn: number
  /** GitHub's fingerprint of the line. Undefined if the file cannot be read. */
  readonly lineHash?: string
}

export interface SarifRule {
  readonly id: string
  readonly title: string
  readonly help: string
  readonly helpMarkdown?: string
}

/** The JSON text. A result's `ruleId` is that of a rule. */
export function sarifLog(
  release: string,
  rules: readonly SarifRule[],
  results: readonly { readonly ruleId: string }[],
): string {
  const indexes = new Map(rules.map(({ id }, index) => [id, index]))
  const log = {
    $schema: SCHEMA,
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: { name: 'Seatrial', version: release, semanticVersion: release, rules: rules.map(descriptorOf) },
        },
        columnKind: 'utf16CodeUnits',
        invocations: [{ executionSuccessful: true }],
        results: results.map(({ ruleId, ...result }) => ({ ruleId, ruleIndex: indexes.get(ruleId), ...result })),
      },
    ],
  }
  return `${JSON.stringify(log, null, 2)}\n`
}

function descriptorOf({ id, title, help, helpMarkdown }: SarifRule): object {
  return {
    id,
    name: id,
    shortDescription: { text: title },
    fullDescription: { text: title },
    help: { text: help, ...(helpMarkdown === undefined ? {} : { markdown: helpMarkdown }) },
    defaultConfiguration: { level: 'error' },
    properties: { tags: ['reliability'] },
  }
}

/** `text` describes what is at this place. */
export function sarifLocation({ path, line, column, endColumn }: FilePlace, text?: string, id?: number): object {
  return {
    ...(id === undefined ? {} : { id }),
    physicalLocation: {
      artifactLocation: artifactLocation(path),
      region: { startLine: line, startColumn: column, endLine: line, endColumn },
    },
    ...(text === undefined ? {} : { message: { text } }),
  }
}

export function artifactLocation(path: string): object {
  const parts = path.replaceAll(/\p{Cs}/gu, '\ufffd').split('/')
  const uri = parts.map(encodeURIComponent).join('/')
  if (path.startsWith('/')) return { uri: `file://${uri}` }
  const drive = /^([a-z])%3A\//i
  return drive.test(uri) ? { uri: `file:///${uri.replace(drive, '$1:/')}` } : { uri, uriBaseId: '%SRCROOT%' }
}

/** The story as steps that all have the same location. */
export function codeFlows(story: readonly string[], place: FilePlace): object {
  if (story.length === 0) return {}
  const locations = story.map((text) => ({ location: sarifLocation(place, text) }))
  return { codeFlows: [{ message: { text: 'what happened' }, threadFlows: [{ locations }] }] }
}

/** Text for a message, where `[a](b)` would be a link. */
export function sarifText(text: string): string {
  return text.includes('](') ? text.replaceAll(/[[\]\\]/g, (character) => `\\${character}`) : text
}

/** Checks and causes of failure that are not properties. */
const WITHOUT_PROPERTY: Readonly<Record<string, string>> = {
  [APPLIED_OBJECTS_ARE_TAKEN]:
    'The API takes every object that a scenario applies, unless the scenario says otherwise.',
}

/** The SARIF file of a campaign. */
export function sarifJson({ release, failures, properties }: ReportedCampaign): string {
  const claims = new Map(properties.map((property) => [property.id, property]))
  const rules = [...new Set(failures.map(ruleOf))].map((id): SarifRule => {
    const property = claims.get(id)
    const title = property?.claim ?? WITHOUT_PROPERTY[id] ?? 'The run comes to its end, and a second run is the same.'
    if (property === undefined) return { id, title, help: title }
    const except = property.except === undefined ? '' : `, except ${property.except}`
    return { id, title, help: `${title.replace(/\.$/, '')}${except}. Source: ${property.source}` }
  })
  return sarifLog(release, rules, failures.map(resultOf))
}

function ruleOf({ property }: ReportedFailure): string {
  return property ?? HARNESS_RULE
}

function resultOf(failure: ReportedFailure) {
  const { signature, message, count, trial, replay, story, file } = failure
  // A failure of a built-in suite has no line in the user's files, so it is reported at the folder of its scenario. The file's
  // name contains a hash, which changes.
  const path = file?.slice(0, Math.max(0, file.lastIndexOf('/'))) || FINDINGS_FOLDER
  const place: FilePlace = failure.place ?? { path, line: 1, column: 1, endColumn: 1 }
  const primaryLocationLineHash = place.lineHash ?? `${hash64(signature)}:1`
  return {
    ruleId: ruleOf(failure),
    level: 'error',
    message: { text: `${sarifText(message)} (${counted(count, 'trial')}; replay: ${replay})` },
    locations: [sarifLocation(place)],
    partialFingerprints: { primaryLocationLineHash, 'seatrialSignature/v1': signature },
    ...codeFlows(story, place),
    properties: { trial, count, signature, scenario: file },
  }
}
