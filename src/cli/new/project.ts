/** Finds the manifests of a project, and the workload in them that a new invariant is about. */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Deployment, KubeObject } from '../../objects/index.ts'
import { readManifestSets } from '../../runner/input/sets.ts'
import { UserError } from '../../trial/scenario/user-error.ts'
import type { Io } from '../terminal/io.ts'

export interface Workload {
  readonly resource: 'deployments' | 'statefulsets'
  readonly name: string
  readonly namespace: string
  /** The labels that select its pods. */
  readonly labels: Readonly<Record<string, string>>
}

export interface Project {
  /** As the user would type it. */
  readonly path: string
  /** The program and arguments that render an overlay or a chart. Undefined for plain files. */
  readonly render: readonly [program: string, ...words: string[]] | undefined
  readonly workload: Workload | undefined
}

const USUAL_FOLDERS = ['k8s', 'kubernetes', 'manifests', 'deploy', 'kube', 'chart']

/**
 * The manifests at `given`, or else in the first of the usual folders that has any. The workload is the one in the
 * invariant's name, or else the one with the most replicas.
 *
 * @throws UserError if `given` has no manifests
 */
export async function projectOf(io: Io, name: string, given: string | undefined): Promise<Project | undefined> {
  for (const path of given === undefined ? USUAL_FOLDERS : [given]) {
    if (given === undefined && !existsSync(resolve(io.folder, path))) continue
    const sets = await readManifestSets(io, [path]).catch((error: unknown) => {
      if (given === undefined && error instanceof UserError) return []
      throw error
    })
    const set = sets.find(({ objects }) => objects.length > 0)
    if (set === undefined) continue
    const isChart = existsSync(join(resolve(io.folder, set.title), 'Chart.yaml'))
    const render = isChart ? (['helm', 'template', set.title] as const) : (['kubectl', 'kustomize', set.title] as const)
    return { path, render: set.rendered === 'as is' ? undefined : render, workload: workloadOf(set.objects, name) }
  }
  if (given === undefined) return undefined
  throw new UserError({
    what: 'there is no object that a cluster would accept',
    where: `--manifests ${given}`,
    mend: `"seatrial check ${given}" says what is wrong`,
  })
}

function workloadOf(objects: readonly KubeObject[], invariant: string): Workload | undefined {
  const named = ({ metadata }: KubeObject) =>
    `-${invariant}-`.includes(`-${metadata.name}-`) ? metadata.name.length : 0
  const [chosen] = (
    objects.filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet') as Deployment[]
  ).toSorted((a, b) => named(b) - named(a) || (b.spec.replicas ?? 1) - (a.spec.replicas ?? 1))
  if (chosen === undefined) return undefined
  const { kind, metadata, spec } = chosen
  return {
    resource: kind === 'Deployment' ? 'deployments' : 'statefulsets',
    name: metadata.name,
    namespace: metadata.namespace ?? 'default',
    labels: spec.selector.matchLabels ?? spec.template.metadata?.labels ?? {},
  }
}
