/**
 * The JSON Schema of a scenario, as data. `fixtures/scenario.schema.json` is this value written out, for editors. It fixes shapes
 * only; `check.ts` looks names up in the registry.
 */
import { EDGE_CLASS_NAMES } from '../../cluster/edge/classes.ts'
import { ETCD_OPERATIONS, type EtcdClientSpec } from '../../cluster/etcd-load.ts'
import type { NameClient, Outside, OutsideAnswer, OutsideCall, OutsideCancel } from '../../cluster/index.ts'
import { STEP_RESOURCES, type TrafficClient, type WorkloadStep } from '../../cluster/workload.ts'
import { RESOURCES } from '../../objects/index.ts'
import type { About } from './about.ts'
import { type FaultStep, SCENARIO_FORMAT, SCENARIO_VERSION, type Scenario, type Schedule } from './scenario.ts'
import { CANARY } from './schema-canary.ts'
import { acceptedViolation, manifestOrigin, sequence } from './schema-manifests.ts'
import { micros, program, text } from './schema-program.ts'
import { strings, topology } from './schema-topology.ts'
import { type Members, type Schema, shape } from './shape.ts'
import type { Sign } from './sign.ts'

const kubeObject: Schema = {
  type: 'object',
  required: ['apiVersion', 'kind', 'metadata'],
  properties: {
    apiVersion: text,
    kind: text,
    metadata: { type: 'object', required: ['name'], properties: { name: text, namespace: { type: 'string' } } },
  },
}

const onDeployment = { namespace: text, deployment: text }
const onWorkload = (step: keyof typeof STEP_RESOURCES) => ({
  ...onDeployment,
  'resource?': { enum: [...STEP_RESOURCES[step]] },
})
const KINDS = Object.values(RESOURCES).filter(({ resource }) => resource !== 'events')
/** Of a custom kind: `widgets.example.com`. */
const customResource: Schema = { type: 'string', pattern: '^[a-z0-9-]+(\\.[a-z0-9-]+)+$' }
const resource: Schema = { anyOf: [{ enum: KINDS.map((kind) => kind.resource) }, customResource] }
const index: Schema = { type: 'integer', minimum: 0 }
const named = { resource, 'namespace?': text, name: text }
const nth = { resource, 'namespace?': text, index }
const deletion: Members<Pick<StepOf<'delete'>, 'propagationPolicy' | 'gracePeriodSeconds'>> = {
  'propagationPolicy?': { enum: ['Foreground', 'Background', 'Orphan'] },
  'gracePeriodSeconds?': { type: 'integer', minimum: 0 },
}
const change = { patch: {}, 'undoAfterMicros?': micros, 'subresource?': { const: 'resize' } }

type StepOf<K extends WorkloadStep['kind'], Step = WorkloadStep> = Step extends { readonly kind: infer Kind }
  ? K extends Kind
    ? Step
    : never
  : never

/** The members of each kind of step besides those that all steps have. */
const STEPS: {
  readonly [K in WorkloadStep['kind']]: Members<Omit<StepOf<K>, 'id' | 'atMicros' | 'kind' | 'expect' | 'pace'>>
} = {
  apply: { object: kubeObject, 'untilThere?': { const: true } },
  scale: { ...onWorkload('scale'), replicas: { type: 'integer', minimum: 0 }, 'undoAfterMicros?': micros },
  'set-image': { ...onWorkload('set-image'), image: text },
  'restart-rollout': { ...onWorkload('restart-rollout'), token: text },
  'pause-rollout': onDeployment,
  'resume-rollout': onDeployment,
  rollback: onWorkload('rollback'),
  'delete-pod': { ...onWorkload('delete-pod'), index, 'gracePeriodSeconds?': { type: 'integer', minimum: 0 } },
  delete: { ...named, ...deletion },
  'delete-nth': { ...nth, ...deletion },
  patch: { ...named, ...change },
  'patch-nth': { ...nth, ...change },
  'rolling-update': {
    ...onDeployment,
    resource: { const: 'replicationcontrollers' },
    image: text,
    'periodMicros?': micros,
  },
  canary: { ...onDeployment, ...CANARY },
  cordon: { node: text, 'undoAfterMicros?': micros },
  uncordon: { node: text },
  drain: { node: text, 'undoAfterMicros?': micros, 'timeoutMicros?': micros },
  'upgrade-nodes': {
    nodes: { type: 'array', items: text, minItems: 1, uniqueItems: true },
    'surge?': { type: 'array', items: text, uniqueItems: true },
    'patienceMicros?': micros,
    'force?': { type: 'boolean' },
  },
  'etcd-member-add': { member: text, learner: { type: 'boolean' } },
  'etcd-member-promote': { member: text },
  'etcd-member-remove': { member: text },
  'etcd-move-leader': { member: text },
  'etcd-defragment': { member: text },
  'etcd-compact': {},
}

const workloadStep: Schema = {
  type: 'object',
  required: ['id', 'atMicros', 'kind'],
  discriminator: { propertyName: 'kind' },
  oneOf: Object.entries(STEPS).map(([kind, members]) =>
    shape({
      id: text,
      atMicros: micros,
      kind: { const: kind },
      'expect?': { enum: ['refused', 'either'] },
      'pace?': { enum: ['settled', 'next', 'during'] },
      ...members,
    }),
  ),
}

const trafficClient = shape<TrafficClient>({
  id: text,
  from: { enum: ['pod', 'node', 'outside', 'load-balancer', 'route'] },
  'route?': shape({
    edge: { enum: [...EDGE_CLASS_NAMES] },
    request: shape({
      host: { type: 'string' },
      path: text,
      'method?': text,
      'headers?': { type: 'object', additionalProperties: { type: 'string' } },
    }),
  }),
  node: text,
  namespace: text,
  service: text,
  'pod?': text,
  port: { type: 'integer', minimum: 1, maximum: 65_535 },
  protocol: { enum: ['TCP', 'UDP'] },
  everyMicros: { ...micros, minimum: 1_000 },
  'rates?': {
    type: 'array',
    items: shape({ atMicros: micros, everyMicros: { ...micros, minimum: 1_000 } }),
    minItems: 1,
  },
  keepAlive: { type: 'boolean' },
  startMicros: micros,
  timeoutMicros: { ...micros, minimum: 1 },
  'requestMicros?': micros,
  'labels?': strings,
  'clientNamespace?': text,
  'pool?': shape<NonNullable<TrafficClient['pool']>>({
    'connections?': { type: 'integer', minimum: 1, maximum: 1_000 },
    'isShared?': { type: 'boolean' },
    'ageMicros?': { ...micros, minimum: 1_000 },
  }),
  'looksUp?': { const: 'once' },
  'sourcePorts?': { type: 'integer', minimum: 1, maximum: 28_232 },
})

const nameClient = shape<NameClient>({
  id: text,
  node: text,
  namespace: text,
  name: text,
  'ndots?': { type: 'integer', minimum: 0, maximum: 15 },
  everyMicros: { ...micros, minimum: 1_000 },
  startMicros: micros,
})

const etcdClient = shape<EtcdClientSpec>({
  id: text,
  keys: { type: 'integer', minimum: 1, maximum: 10_000 },
  everyMicros: { ...micros, minimum: 1_000 },
  startMicros: micros,
  timeoutMicros: { ...micros, minimum: 1 },
  valueBytes: { type: 'integer', minimum: 1, maximum: 1_000_000 },
  watches: { type: 'integer', minimum: 0, maximum: 100 },
  operations: shape(
    Object.fromEntries(
      ETCD_OPERATIONS.map((kind) => [`${kind}?`, { type: 'integer', minimum: 0, maximum: 1_000_000 }]),
    ),
  ),
})

const faultStep = shape<FaultStep>({
  id: text,
  kind: text,
  atMicros: micros,
  durationMicros: micros,
  parameters: { type: 'object' },
})

/** The condition of a host outside the core. */
const unhealedCondition: Schema = {
  type: 'object',
  required: ['kind'],
  discriminator: { propertyName: 'kind' },
  oneOf: [
    shape({ kind: { const: 'isolated' } }),
    shape({ kind: { const: 'deaf' } }),
    shape({ kind: { const: 'mute' } }),
    shape({
      kind: { const: 'flapping' },
      cutMicros: { ...micros, minimum: 1_000 },
      wholeMicros: { ...micros, minimum: 1_000 },
    }),
    shape({ kind: { const: 'lossy' }, lossPpm: { type: 'integer', minimum: 1, maximum: 1_000_000 } }),
  ],
}

/** Priorities of processes (PCT): a moment of a change point, and how many events later it is. */
const schedule = shape<Schedule>({
  kind: { const: 'pct' },
  seed: { type: 'string' },
  changes: {
    type: 'array',
    maxItems: 16,
    items: shape({ atMicros: micros, events: { type: 'integer', minimum: 0, maximum: 1_000_000 } }),
  },
  delayMicros: { ...micros, maximum: 1_000_000 },
})

const request: Schema = { type: 'object', required: ['verb', 'resource'] }
const outside = shape<Outside>({
  wallMicros: micros,
  'reviewsFromMicros?': micros,
  'endsAtRest?': { type: 'boolean' },
  calls: {
    type: 'array',
    items: {
      oneOf: [
        shape<OutsideCall>({ atMicros: micros, id: index, server: text, user: text, request }),
        shape<OutsideCancel>({ atMicros: micros, cancels: index }),
        shape<OutsideAnswer>({ atMicros: micros, answers: index, server: text, verdict: { type: 'object' } }),
      ],
    },
  },
})

const sign = shape<Sign>({
  finding: text,
  subject: { type: 'string' },
  message: { type: 'string' },
  shape: { type: 'string' },
  resource: text,
  key: { type: 'string' },
  shows: {
    oneOf: [
      shape<{ readonly objects: number }>({ objects: index }),
      shape<{ readonly writes: number }>({ writes: index }),
      shape<{ readonly path: readonly (string | number)[]; readonly value: unknown }>({
        path: { type: 'array', items: { oneOf: [{ type: 'string' }, index] } },
        value: {},
      }),
    ],
  },
})

/** Notes for people and for the corpus, without effect on a run. Members that a later release adds are accepted. */
const about: Schema = {
  type: 'object',
  required: ['verdict'],
  properties: {
    verdict: { enum: ['passed', 'failed', 'vacuous', 'diverged', 'exhausted', 'error'] },
    signature: text,
    cause: text,
    message: { type: 'string' },
    trial: text,
    shrunk: { type: 'boolean' },
    failed: { type: 'integer', minimum: 0 },
    of: { type: 'integer', minimum: 0 },
    tells: text,
    propertiesFile: text,
    morePropertiesFiles: { type: 'array', items: text },
    check: { type: 'object', properties: { manifests: { type: 'array', items: text }, origin: manifestOrigin } },
  },
}

export const SCENARIO_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'Seatrial scenario',
  ...shape<Scenario & { readonly about?: About }>({
    format: { const: SCENARIO_FORMAT },
    version: { const: SCENARIO_VERSION },
    name: text,
    seed: { type: 'string' },
    topology,
    apps: {
      ...{ type: 'object', additionalProperties: program },
      description: 'Behaviour of programs by image, with or without its tag.',
    },
    'programs?': {
      ...{ type: 'object', additionalProperties: program },
      description: 'Behaviour of programs by namespace/workload/container. Wins over apps, member by member.',
    },
    objects: { type: 'array', items: kubeObject },
    'manifests?': manifestOrigin,
    workload: { type: 'array', items: workloadStep },
    'sequence?': sequence,
    traffic: { type: 'array', items: trafficClient },
    'nameClients?': { type: 'array', items: nameClient },
    'etcdClients?': { type: 'array', items: etcdClient },
    'outside?': outside,
    'sign?': sign,
    faults: { type: 'array', items: faultStep },
    durationMicros: micros,
    settleMicros: micros,
    'core?': { type: 'array', items: text, minItems: 1, uniqueItems: true },
    'unhealed?': { type: 'object', minProperties: 1, additionalProperties: unhealedCondition },
    'scarce?': { const: true },
    'twin?': { const: true },
    'jitter?': { enum: ['drawn', 'mean'] },
    'schedule?': schedule,
    properties: { type: 'array', items: text },
    'notes?': { const: true },
    'accepted?': { type: 'array', items: acceptedViolation },
    defects: { type: 'array', items: text },
    'about?': about,
  }),
} as const
