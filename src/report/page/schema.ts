/** The data of an HTML page as a JSON schema, for programs that read pages; `fixtures/page.schema.json` is this value written out. */
import type { Members, Schema } from '../../trial/scenario/shape.ts'
import {
  type CampaignPart,
  type CheckPart,
  type FirstDifference,
  type Gap,
  type InformerCachesData,
  type Lane,
  type Mark,
  PAGE_FORMAT,
  PAGE_VERSION,
  type PageData,
  type RecordingData,
  type Requests,
  type Span,
  type Story,
  type StoryPoint,
  type ToldFact,
} from './format.ts'

const text = { type: 'string' } as const
const whole = { type: 'integer', minimum: 0 } as const
const count = { ...whole, description: 'A number of things.' } as const
const moment = { ...whole, description: 'Microseconds of virtual time since the start of the run.' } as const
const flag = { type: 'boolean' } as const
const wholes = { type: 'array', items: { type: 'integer' } } as const
const texts = { type: 'array', items: text } as const

/** Further members are allowed. */
function shape<T>(members: Members<T>, description?: string): Schema {
  const entries = Object.entries<Schema>(members).map(([name, schema]) => [name.replace('?', ''), schema] as const)
  return {
    type: 'object',
    ...(description === undefined ? {} : { description }),
    required: Object.keys(members).filter((name) => !name.endsWith('?')),
    properties: Object.fromEntries(entries),
  }
}

const list = (items: Schema, description?: string): Schema => ({
  type: 'array',
  items,
  ...(description === undefined ? {} : { description }),
})
const columns = <T>(members: Members<T>, description: string) =>
  shape<T>(members, `${description} Columns: lists of equal length, times as the distance from the row before.`)

const check = shape<CheckPart>({
  subject: text,
  cluster: text,
  occasions: list(
    shape({
      title: text,
      verdict: text,
      'remark?': text,
      requests: count,
      lost: count,
      'expected?': count,
      silenceMicros: whole,
    }),
  ),
  margins: list(shape({ object: text, text })),
  untested: texts,
  'invariants?': texts,
  stories: list(whole, 'Places in the stories of the page.'),
})

const campaign = shape<CampaignPart>({
  name: text,
  trials: count,
  verdicts: { type: 'object', additionalProperties: count },
  virtualMicros: whole,
  faults: list(shape({ kind: text, injected: count, bit: count })),
  curve: list(shape({ trials: count, features: count }), 'States seen after so many trials.'),
  phases: texts,
  faultsByPhase: list(shape({ kind: text, phase: text, injected: count, bit: count })),
  failures: list(shape({ signature: text, count, message: text, 'story?': whole })),
})

const story = shape<Story>({
  id: text,
  headline: text,
  why: text,
  'cluster?': text,
  places: list(shape({ file: text, line: whole, object: text })),
  'fix?': shape({ summary: text, trials: count, diff: list(shape({ file: text, lines: texts })) }),
  'accepted?': text,
  lines: list(shape<StoryPoint>({ at: moment, text, 'lane?': text, 'step?': whole })),
  'replay?': text,
  'example?': { ...text, description: 'The address of an example in the playground.' },
  'film?': { ...whole, description: 'The recording is in the element film-<n>: JSON, gzip, base64.' },
  'view?': shape({ from: moment, to: moment }),
  'gap?': shape<Gap>(
    { service: text, from: moment, to: moment, nodes: count, requests: count, lost: count, lostInAll: count },
    'When nodes led clients to pods that did not listen.',
  ),
  'beside?': shape({
    title: text,
    film: whole,
    'firstDifference?': shape<FirstDifference>({ at: moment, text, isHere: flag }),
  }),
})

const film = shape<RecordingData>({
  scenario: text,
  seed: text,
  endedAt: moment,
  'violatedAt?': moment,
  lanes: list(
    shape<Lane>({
      id: text,
      group: { enum: ['steps', 'faults', 'programs', 'leaders', 'controllers', 'node', 'pod', 'rules', 'balancer'] },
      title: text,
      'under?': text,
      'namespace?': text,
      'object?': text,
      spans: list(shape<Span>({ from: moment, to: moment, look: text, text })),
      marks: list(shape<Mark>({ at: moment, text, 'look?': text })),
    }),
  ),
  requests: columns<Requests>(
    {
      clients: list(shape({ name: text, service: text, from: text, node: text })),
      outcomes: texts,
      backends: texts,
      ends: wholes,
      took: wholes,
      client: wholes,
      outcome: wholes,
      backend: wholes,
    },
    'Requests in the order in which they ended; outcome 0 is an answer.',
  ),
  objects: shape({
    keys: list(shape({ resource: text, key: text })),
    writers: texts,
    versions: list(
      { type: 'array', minItems: 5, maxItems: 6 },
      '[time since the change before, event, place in keys, revision, place in writers or -1, changes]. Changes are [path, value] or, where something is gone, [path]; without them the object was deleted.',
    ),
    'tables?': shape(
      {
        heads: list(shape({ resource: text, singular: text, namespaced: flag, header: texts })),
        rows: list(texts),
        cells: wholes,
      },
      'The tables of "kubectl get" without names and ages; cells: for each version its place in the rows, or -1.',
    ),
  }),
  beliefs: columns<InformerCachesData>(
    {
      informers: list(shape({ process: text, resource: text })),
      times: wholes,
      informer: wholes,
      object: wholes,
      revision: wholes,
    },
    'The versions of objects that each informer received; revision 0: the deletion.',
  ),
  told: list(shape<ToldFact>({ at: moment, step: whole, text })),
  trace: columns(
    {
      first: whole,
      processes: list(shape({ name: text, host: text })),
      names: texts,
      times: wholes,
      process: wholes,
      name: wholes,
      cause: wholes,
      links: list(wholes),
      begun: list(shape({ step: whole, title: text })),
      deeds: list(shape({ number: { type: 'integer' }, name: text, at: moment, afterStep: whole })),
      bites: list(shape({ step: whole, rules: texts, from: whole, to: whole, dropped: flag })),
    },
    'Every event from `first` on; cause: so many events back, below 0 the number of a deed.',
  ),
})

export const PAGE_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'The data of an HTML page that Seatrial wrote: the element page-data',
  ...shape<PageData>({
    format: { const: PAGE_FORMAT },
    version: { const: PAGE_VERSION },
    release: text,
    title: text,
    checks: list(check),
    'campaign?': campaign,
    stories: list(story),
  }),
  definitions: { film },
} as const
