/**
 * Parses the text of `seatrial.yaml`. Everything in the file is optional. Mistakes have file, line, column and a fix; valid but
 * odd settings result in notes.
 */
import type { Node } from 'yaml'
import { suggest, type UserErrorParts } from '../../trial/index.ts'
import {
  type AcceptedFinding,
  type ClusterSettings,
  NO_SETTINGS,
  type NodeLife,
  type ProgramSettings,
  type Settings,
} from '../settings.ts'
import { PROGRAM_MEMBERS } from './members.ts'
import { parseNodes } from './nodes.ts'
import {
  ACCEPTED_MEMBERS,
  CLUSTER_MEMBERS,
  FILE_MEMBERS,
  KIND_AND_GROUP,
  KINDS_LIKE,
  PROGRAM_KEY,
  SETTINGS_VERSION,
} from './schema.ts'
import { dayOf, noticeOf, proxyModeOf, quoted, releaseOf, upgradesOf } from './values.ts'
import { type Entry, startOf, YamlReader } from './yaml-reader.ts'

export interface ParsedSettings {
  readonly settings: Settings
  readonly notes: readonly UserErrorParts[]
}

/**
 * Reads the user's file. `file` appears in messages only.
 * @param findings - ids that exist; an accepted finding of another id gets a note
 * @throws UserError for the first mistake; it names the lines of the others
 */
export function parseSettings(text: string, file: string, findings?: readonly string[]): ParsedSettings {
  const reader = new YamlReader(text, file)
  const { root } = reader
  if (root === null) return { settings: NO_SETTINGS, notes: reader.notes }
  const places: Record<string, string> = {}
  const entries = reader.entries(root, 'the file')
  const version = entries.find(({ key }) => key === 'version')
  checkVersion(version, reader, root)
  // In another version the members may mean something else, so there are no complaints about them.
  reader.finish()
  const members = reader.known(entries, 'the file', FILE_MEMBERS)
  const member = (name: string) => members.get(name)?.value ?? null
  const invariants = invariantsIn(member('invariants'), reader, places)
  const settings: Settings = {
    cluster: clusterOf(member('cluster'), reader),
    programs: programsIn(member('programs'), reader, places),
    podsLike: podsLikeOf(member('podsLike'), reader),
    // The ids of own invariants are known only once their modules are loaded.
    accepted: acceptedIn(member('accepted'), reader, places, invariants.length === 0 ? findings : undefined),
    ...(invariants.length === 0 ? {} : { invariants }),
    places,
  }
  reader.finish()
  return { settings, notes: reader.notes }
}

function checkVersion(entry: Entry | undefined, reader: YamlReader, root: Node): void {
  const text = entry?.value ? reader.text(entry.value, 'version') : undefined
  if (entry === undefined || entry.value === null) {
    reader.note(
      entry?.at ?? startOf(root),
      'the version of the format is missing; it is read as version 1',
      `add "version: ${SETTINGS_VERSION}"`,
    )
    return
  }
  if (text === undefined || Number(text) === SETTINGS_VERSION) return
  const isNewer = Number(text) > SETTINGS_VERSION
  reader.mistake(
    startOf(entry.value),
    isNewer
      ? `version ${text} of this file is newer than this release of Seatrial`
      : `there is no version ${quoted(text)} of this file`,
    isNewer
      ? `update Seatrial, or write the file as "version: ${SETTINGS_VERSION}"`
      : `write "version: ${SETTINGS_VERSION}"`,
  )
}

function clusterOf(node: Node | null, reader: YamlReader): ClusterSettings {
  const entries = reader.entries(node, 'cluster')
  // A comma ends a value in braces: { nodes: 3x4cpu,16Gi } has a second member, "16Gi", without a value.
  const cutOff = entries.filter(({ key, value }) => value === null && /^\d/.test(key))
  const whole = entries.filter((entry) => !cutOff.includes(entry))
  const members = reader.known(whole, 'cluster', CLUSTER_MEMBERS)
  const read = <T>(name: string, take: (texts: readonly string[]) => T): T | undefined => {
    const value = members.get(name)?.value
    if (!value) return undefined
    const texts = textsOf(value, name, reader)
    return texts === undefined ? undefined : reader.attempt(startOf(value), () => take(texts))
  }
  const kubernetes = read('kubernetes', ([text = '']) => releaseOf(text))
  const nodePools = read('nodes', (texts) => parseNodes(wholePools([...texts, ...cutOff.map(({ key }) => key)])))
  const proxyMode = read('proxyMode', ([text = '']) => proxyModeOf(text))
  const length = (name: string) => read(name, ([text = '']) => noticeOf(text))
  const said = Object.entries({
    upgrades: read('upgrades', ([text = '']) => upgradesOf(text)),
    shutdownGraceMicros: length('shutdownGracePeriod'),
    spotNoticeMicros: length('spotNotice'),
    outOfServiceMicros: length('outOfServiceAfter'),
  } satisfies NodeLife).filter(([, value]) => value !== undefined)
  return {
    ...(kubernetes === undefined ? {} : { kubernetes }),
    ...(nodePools === undefined ? {} : { nodePools }),
    ...(proxyMode === undefined ? {} : { proxyMode }),
    ...(said.length === 0 ? {} : { nodeLife: Object.fromEntries(said) }),
  }
}

/** Joins texts that were cut at commas in brackets or braces: a pool begins with a number of nodes and an x. */
function wholePools(texts: readonly string[]): readonly string[] {
  const pools: string[] = []
  for (const text of texts) {
    if (pools.length === 0 || /^[\d.\s]+[x×*]/i.test(text)) pools.push(text)
    else pools.push(`${pools.pop()},${text}`)
  }
  return pools
}

function programsIn(node: Node | null, reader: YamlReader, places: Record<string, string>): Settings['programs'] {
  const programs: Record<string, ProgramSettings> = {}
  for (const { key, at, value } of reader.entries(node, 'programs')) {
    if (!PROGRAM_KEY.test(key)) {
      const mend = /^[\w.*-]+$/.test(key)
        ? `write default/${key}, or */${key} for all namespaces`
        : 'write namespace/workload, for example shop/web'
      reader.mistake(at, `${quoted(key)} does not name a program`, mend)
      continue
    }
    programs[key] = programIn(value, key, reader)
    places[`programs/${key}`] = reader.placeOf(at)
  }
  return programs
}

function programIn(node: Node | null, key: string, reader: YamlReader): ProgramSettings {
  const what = `the program ${quoted(key)}`
  const names = PROGRAM_MEMBERS.map(({ name }) => name)
  const members = reader.known(reader.entries(node, what), what, names)
  const parts = PROGRAM_MEMBERS.map((member) => {
    const value = members.get(member.name)?.value
    if (!value) return undefined
    const texts = textsOf(value, member.name, reader)
    return texts === undefined ? undefined : reader.attempt(startOf(value), () => member.read(texts))
  })
  return Object.assign({}, ...parts)
}

function podsLikeOf(node: Node | null, reader: YamlReader): Settings['podsLike'] {
  const kinds: Record<string, string> = {}
  for (const { key, at, value } of reader.entries(node, 'podsLike')) {
    if (!KIND_AND_GROUP.test(key)) {
      reader.mistake(at, `${quoted(key)} is not a kind with its group`, 'write for example Rollout.argoproj.io')
      continue
    }
    const text = value === null ? '' : reader.text(value, key)
    if (text === undefined) continue
    const kind = KINDS_LIKE.find((known) => known.toLowerCase() === text.toLowerCase())
    if (kind === undefined)
      reader.mistake(
        startOf(value) || at,
        `${quoted(text)} is no built-in kind that makes pods`,
        suggest(text.slice(0, 60), KINDS_LIKE),
      )
    else kinds[key] = kind
  }
  return kinds
}

function invariantsIn(node: Node | null, reader: YamlReader, places: Record<string, string>): readonly string[] {
  const files: string[] = []
  for (const item of reader.items(node)) {
    const file = reader.text(item, 'invariants')?.trim()
    if (file === undefined) continue
    if (!/\.[cm]?[jt]s$/.test(file)) {
      reader.mistake(startOf(item), `${quoted(file)} is no module`, 'write the path of a file, such as two-zones.ts')
      continue
    }
    places[`invariants/${files.length}`] = reader.placeOf(startOf(item))
    files.push(file)
  }
  return files
}

function acceptedIn(
  node: Node | null,
  reader: YamlReader,
  places: Record<string, string>,
  findings: readonly string[] | undefined,
): readonly AcceptedFinding[] {
  const accepted: AcceptedFinding[] = []
  for (const item of reader.items(node)) {
    const members = reader.known(reader.entries(item, 'an accepted finding'), 'an accepted finding', ACCEPTED_MEMBERS)
    const read = (name: string, isRequired: boolean): string | undefined => {
      const value = members.get(name)?.value
      const text = value ? reader.text(value, name)?.trim() : ''
      if (text === '' && isRequired)
        reader.mistake(startOf(value ?? item), `an accepted finding needs "${name}"`, MISSING[name] ?? '')
      return text === '' ? undefined : text
    }
    const finding = read('finding', true)
    const object = read('object', true)
    const reason = read('reason', true)
    const until = read('until', false)
    const lastDay =
      until === undefined ? undefined : reader.attempt(startOf(members.get('until')?.value ?? item), () => dayOf(until))
    if (finding === undefined || object === undefined || reason === undefined) continue
    if (findings !== undefined && !findings.includes(finding))
      reader.note(
        startOf(members.get('finding')?.value ?? item),
        `there is no finding ${quoted(finding)}`,
        suggest(finding.slice(0, 60), findings),
      )
    places[`accepted/${accepted.length}`] = reader.placeOf(startOf(item))
    accepted.push({ finding, object, reason, ...(lastDay === undefined ? {} : { until: lastDay }) })
  }
  return accepted
}

const MISSING: Readonly<Record<string, string>> = {
  finding: 'add its id, for example "finding: only-one-pod"',
  object: 'add namespace/name, for example "object: shop/web"',
  reason: 'say why it stays, for example "reason: internal tool"',
}

/** A plain value, or a list of them. Undefined, with a mistake, for anything else. */
function textsOf(node: Node, what: string, reader: YamlReader): readonly string[] | undefined {
  const texts = reader.items(node).map((item) => reader.text(item, what))
  return texts.includes(undefined) ? undefined : (texts as readonly string[])
}
