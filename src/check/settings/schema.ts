/**
 * The JSON Schema of `seatrial.yaml`, for editors; `fixtures/seatrial.schema.json` is this value written out. It knows the
 * canonical spelling only. `parse.ts` accepts more.
 */
import { KUBERNETES_RELEASES } from '../../cluster/index.ts'
import { KINDS_WITH_PODS } from '../../objects/index.ts'
import { PROGRAM_MEMBERS } from './members.ts'
import { DAY_SCHEMA, PROXY_MODES, UPGRADES } from './values.ts'

export const SETTINGS_VERSION = 1
/** Built-in kinds that a custom resource may behave like. Those of the core group are none: a Pod, and a ReplicationController, whose selector has another form. */
export const KINDS_LIKE = KINDS_WITH_PODS.filter(({ group }) => group !== '').map(({ kind }) => kind)

/** A glob of names: `shop`, `web-*`. */
const NAME = '[a-z0-9.*-]+'
export const PROGRAM_KEY = new RegExp(`^${NAME}/${NAME}(/${NAME})?$`)
export const KIND_AND_GROUP = /^[A-Z][A-Za-z0-9]*\.[a-z0-9-]+(\.[a-z0-9-]+)*$/

const text = { type: 'string', minLength: 1 }

function shape(description: string, properties: Readonly<Record<string, object>>, required: readonly string[] = []) {
  return { type: 'object', description, additionalProperties: false, required, properties }
}

const cluster = {
  kubernetes: { enum: [...KUBERNETES_RELEASES], description: 'Its release, in quotes.' },
  nodes: {
    anyOf: [text, { type: 'array', items: text }],
    description: 'Its nodes: 3x4cpu,16Gi; with an autoscaler 3..10x4cpu,16Gi; pools are joined by +.',
  },
  proxyMode: { enum: [...PROXY_MODES], description: 'The mode of kube-proxy.' },
  upgrades: {
    enum: [...UPGRADES],
    description: 'How its nodes are upgraded: each by a new one that joins first, or in place.',
  },
  shutdownGracePeriod: { ...text, description: 'The time that ordinary pods have when a node shuts down: 30s.' },
  spotNotice: { ...text, description: 'Its nodes are spot instances that are drained with this notice: 2m.' },
  outOfServiceAfter: { ...text, description: 'A lost node is tainted out-of-service after this time: 2m.' },
}

const accepted = {
  finding: { ...text, description: 'Its id, such as only-one-pod, or the id of an invariant.' },
  object: { ...text, description: 'namespace/name; * stands for any characters.' },
  reason: { ...text, description: 'Why it stays.' },
  until: { ...DAY_SCHEMA, description: 'The last day on which it is accepted.' },
}

const program = Object.fromEntries(
  PROGRAM_MEMBERS.map(({ name, about, schema }) => [name, { description: about, ...schema }]),
)

const members = {
  version: { const: SETTINGS_VERSION, description: 'Version of this format.' },
  cluster: shape('The cluster that the manifests are meant for.', cluster),
  programs: {
    type: 'object',
    description:
      'How programs behave, by namespace/workload or namespace/workload/container; * stands for any characters. Later rows win.',
    propertyNames: { pattern: PROGRAM_KEY.source },
    additionalProperties: shape('How a program behaves.', program),
  },
  podsLike: {
    type: 'object',
    description: 'Custom resources that make pods, and the built-in kind that each behaves like.',
    propertyNames: { pattern: KIND_AND_GROUP.source },
    additionalProperties: { enum: KINDS_LIKE },
  },
  invariants: {
    type: 'array',
    description: 'Modules with your own invariants, by their paths from the folder of this file.',
    items: { type: 'string', pattern: '\\.[cm]?[jt]s$' },
  },
  accepted: {
    type: 'array',
    description: 'Findings that stay as they are.',
    items: shape('An accepted finding.', accepted, ['finding', 'object', 'reason']),
  },
}

/** Names of the members, for the reader. */
export const FILE_MEMBERS = Object.keys(members)
export const CLUSTER_MEMBERS = Object.keys(cluster)
export const ACCEPTED_MEMBERS = Object.keys(accepted)

export const SETTINGS_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'seatrial.yaml',
  ...shape(
    'Settings that Seatrial cannot read from manifests: the cluster, how programs behave, which findings are accepted.',
    members,
    ['version'],
  ),
}
