/** A set of manifests with its settings, as plain data: workers make their trials of it. */
import { LAST_APPLIED } from '../../cluster/apply.ts'
import type { Topology } from '../../cluster/index.ts'
import type { KubeObject } from '../../objects/index.ts'
import { type AcceptedViolation, canonicalText, hash64, type ManifestOrigin, type Scenario } from '../../trial/index.ts'
import { acceptancesInForce } from '../settings/accepted.ts'
import type { NodeLife, Settings } from '../settings.ts'
import { upgradesOf } from '../subject/node-life.ts'
import { type CheckSubject, objectId } from '../subject/subject.ts'
import { WORKLOAD_CLAIMS } from './claims/index.ts'

export type Programs = NonNullable<Scenario['programs']>

export interface Project {
  readonly origin: ManifestOrigin
  readonly objects: readonly KubeObject[]
  readonly topology: Topology
  /** The programs at the slow end of the user's ranges, and at the quick end if there are ranges. */
  readonly programs: readonly [Programs, ...Programs[]]
  /** Ids of workloads whose replicas a user does not set: an HPA does, or two pods at once are harmful. */
  readonly unscaled: readonly string[]
  /** The way in which nodes are upgraded, if that is known. */
  readonly upgrades?: NodeLife['upgrades']
  readonly accepted: readonly AcceptedViolation[]
}

export type Source = Omit<ManifestOrigin, 'objects' | 'objectsHash' | 'clusterHash'>

/** @param today - such as `2026-12-18`: acceptances expire */
export function projectOf(subject: CheckSubject, source: Source, settings: Settings, today: string): Project {
  const { objects, topology, programs, quickPrograms, autoscaled = [], single = [] } = subject
  return {
    origin: originOf(subject, source),
    objects: objects.map(withoutSecretValues),
    topology,
    programs: quickPrograms === undefined ? [programs] : [programs, quickPrograms],
    unscaled: [...autoscaled, ...single],
    upgrades: upgradesOf(subject),
    accepted: acceptancesInForce(settings, today).flatMap(({ finding, object }) => {
      const claims = WORKLOAD_CLAIMS.filter(({ findings }) => findings.includes(finding)).map(({ id }) => id)
      return [finding, ...claims].map((property) => ({ property, object }))
    }),
  }
}

export function originOf(
  subject: Pick<CheckSubject, 'objects' | 'topology' | 'programs'>,
  source: Source,
): ManifestOrigin {
  return {
    ...source,
    objects: subject.objects.map(objectId),
    objectsHash: hash64(canonicalText(subject.objects.map(withoutSecretValues))),
    clusterHash: clusterHashOf(subject),
  }
}

/** Leaves out the served kinds, which a scenario adds for its objects. */
export function clusterHashOf({ topology, programs = {} }: Pick<Scenario, 'topology' | 'programs'>): string {
  return hash64(canonicalText([{ ...topology, kinds: [] }, programs]))
}

/** Valid for every type of Secret, the JSON of a registry's login included. */
const STAND_IN = '{}'

/** Failures are kept in files that users commit and upload. No simulated program reads the value of a Secret. */
function withoutSecretValues(object: KubeObject): KubeObject {
  if (object.kind !== 'Secret') return object
  const secret = object as KubeObject & { readonly data?: object; readonly stringData?: object }
  const { data, stringData, metadata } = secret
  const replaced = (values: object, value: string) => Object.fromEntries(Object.keys(values).map((key) => [key, value]))
  const { [LAST_APPLIED]: applied, ...annotations } = metadata.annotations ?? {}
  return {
    ...secret,
    metadata: applied === undefined ? metadata : { ...metadata, annotations },
    ...(data && { data: replaced(data, btoa(STAND_IN)) }),
    ...(stringData && { stringData: replaced(stringData, STAND_IN) }),
  }
}
