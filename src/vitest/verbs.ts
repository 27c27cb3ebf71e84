/** The verbs of short steps, one row each: which members they take, and the steps of a workload that they become. */
import { STEP_RESOURCES, stepResourceOf, type WorkloadStep } from '../cluster/index.ts'
import { type KubeObject, RESOURCES, type Resource } from '../objects/index.ts'
import { assertAccepted, type ManifestSource, readObjects } from '../runner/input/subject.ts'
import { UserError } from '../trial/index.ts'
import { anyNamed, identityOf, namespaceOf, nodeNamed, objectNamed, oneNamed } from './targets.ts'

export type Members = Readonly<Record<string, unknown>>

export interface Surroundings {
  /** The objects of the manifests, and those that earlier steps have applied. */
  readonly objects: readonly KubeObject[]
  readonly nodes: readonly string[]
  /** Absolute: where paths of manifests begin. */
  readonly folder: string
}

/** What a member must be. */
interface Member {
  readonly isOptional?: boolean
  readonly isRight: (value: unknown) => boolean
  readonly example: string
}

interface Verb {
  /** The members that the verb takes besides its target. */
  readonly members: Readonly<Record<string, Member>>
  /**
   * Steps of a workload, without id and time.
   * @param target - the value that stands beside the verb
   * @param where - of the verb, for messages: `steps[2].scale`
   */
  steps(target: unknown, members: Members, around: Surroundings, where: string): readonly Members[]
}

const isText = (value: unknown) => typeof value === 'string' && value !== ''
const isCount = (value: unknown) => Number.isInteger(value) && (value as number) >= 0
const isObject = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value)
const POLICIES: readonly unknown[] = ['Foreground', 'Background', 'Orphan']

function onDeployment(kind: WorkloadStep['kind']): Verb {
  return {
    members: {},
    steps(target, _given, { objects }, where) {
      const found = objectNamed(target, 'Deployment', objects, where)
      return [{ kind, namespace: namespaceOf(found), deployment: found.metadata.name }]
    },
  }
}

/** A verb for every kind of workload for which kubectl has it. */
function onWorkload(kind: keyof typeof STEP_RESOURCES, members: Verb['members'] = {}, always: Members = {}): Verb {
  return {
    members,
    steps(target, given, { objects }, where) {
      const others = STEP_RESOURCES[kind].slice(1).map((resource) => RESOURCES[resource as Resource].kind)
      const found = oneNamed(target, ['Deployment', ...others], objects, where)
      const resource = stepResourceOf(kind, found.kind)
      const on = {
        namespace: namespaceOf(found),
        deployment: found.metadata.name,
        ...(resource === 'deployments' ? {} : { resource }),
      }
      return [{ kind, ...on, ...always, ...given }]
    },
  }
}

function onNode(kind: 'drain' | 'cordon' | 'uncordon'): Verb {
  return { members: {}, steps: (target, _given, { nodes }, where) => [{ kind, node: nodeNamed(target, nodes, where) }] }
}

export const VERBS = {
  scale: onWorkload('scale', { replicas: { isRight: isCount, example: 'replicas: 3' } }),
  restart: {
    members: {},
    // Another value of the annotation each time, or the second restart would change nothing.
    steps: (target, given, around, where) =>
      onWorkload('restart-rollout', {}, { token: where }).steps(target, given, around, where),
  },
  setImage: onWorkload('set-image', { image: { isRight: isText, example: "image: 'shop/web:2'" } }),
  undo: onWorkload('rollback'),
  pause: onDeployment('pause-rollout'),
  resume: onDeployment('resume-rollout'),
  deletePod: onWorkload(
    'delete-pod',
    {
      index: { isOptional: true, isRight: isCount, example: 'index: 0' },
      gracePeriodSeconds: { isOptional: true, isRight: isCount, example: 'gracePeriodSeconds: 30' },
    },
    { index: 0 },
  ),
  drain: onNode('drain'),
  cordon: onNode('cordon'),
  uncordon: onNode('uncordon'),
  apply: {
    members: {},
    steps: (target, _given, around, where) =>
      objectsOf(target, around, where).map((object) => ({ kind: 'apply', object })),
  },
  delete: {
    members: {
      propagationPolicy: {
        isOptional: true,
        isRight: (value) => POLICIES.includes(value),
        example: "propagationPolicy: 'Orphan'",
      },
    },
    steps: (target, given, { objects }, where) => [{ kind: 'delete', ...anyNamed(target, objects, where), ...given }],
  },
  patch: {
    members: { with: { isRight: isObject, example: 'with: { spec: { replicas: 3 } }' } },
    steps: (target, given, { objects }, where) => [
      { kind: 'patch', ...anyNamed(target, objects, where), patch: given.with },
    ],
  },
} as const satisfies Readonly<Record<string, Verb>>

/** An object is taken as it is, so that what an API server refuses can be tried. Anything else is read like manifests. */
function objectsOf(target: unknown, around: Surroundings, where: string): readonly KubeObject[] {
  const { kind, apiVersion, metadata } = Object(target) as Partial<KubeObject>
  if (typeof kind === 'string' && typeof apiVersion === 'string' && typeof metadata?.name === 'string')
    return [target as KubeObject]
  if (typeof target !== 'string' && !ArrayBuffer.isView(target))
    throw new UserError({
      what: 'this is neither a manifest nor the path of one',
      where,
      mend: "write apply: 'web-v2.yaml', or give an object with apiVersion, kind and metadata.name",
    })
  const objects = placed(where, () => {
    const read = readObjects(target as ManifestSource, around.folder)
    assertAccepted(read.complaints)
    const written = new Set(read.manifests.map(({ object }) => identityOf(object)))
    // Reading adds the namespaces that manifests take for granted; most of them are there already.
    const isThere = ({ kind, metadata }: KubeObject) =>
      kind === 'Namespace' && around.objects.some((object) => object.metadata.namespace === metadata.name)
    return read.objects.filter((object) => written.has(identityOf(object)) || !isThere(object))
  })
  if (objects.length > 0) return objects
  throw new UserError({ what: 'there is nothing here that is simulated', where, mend: 'name other manifests' })
}

/** Returns what `body` returns. Adds the step's place to a mistake that it throws. */
function placed<T>(where: string, body: () => T): T {
  try {
    return body()
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    const { what, mend } = error
    const place = error.where === undefined ? where : `${where}: ${error.where}`
    throw new UserError({ what, where: place, ...(mend === undefined ? {} : { mend }) })
  }
}
