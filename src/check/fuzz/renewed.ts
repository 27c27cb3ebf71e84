/** Brings a kept scenario up to date with the manifests and settings that it was made of. */
import { type ManifestOrigin, type Scenario, withKinds, withMoreTime } from '../../trial/index.ts'
import { scenarioWith } from '../subject/part.ts'
import { objectId } from '../subject/subject.ts'
import { fitted } from './fitted.ts'
import { clusterHashOf, type Project } from './project.ts'

export function hasChanged(origin: ManifestOrigin, { origin: today }: Project): boolean {
  return origin.objectsHash !== today.objectsHash || origin.clusterHash !== today.clusterHash
}

/**
 * Returns the scenario with today's objects, cluster, programs and acceptances. Objects and a cluster that a test or an occasion
 * has added to the manifests stay. With unchanged files the run is the same, event by event.
 */
export function renewed(kept: Scenario, origin: ManifestOrigin, project: Project): Scenario {
  const { accepted: _, ...bare } = kept
  const accepted = project.accepted.filter(({ property }) => kept.properties.includes(property))
  const scenario: Scenario = accepted.length === 0 ? bare : { ...bare, accepted }
  if (!hasChanged(origin, project)) return scenario
  const [programs] = project.programs
  if (kept.sequence !== undefined) {
    const drawn = { programs, steps: kept.workload, isHighlyAvailable: kept.topology.etcdMembers > 1 }
    const { accepted: _all, traffic, ...today } = fitted(project, drawn)
    // A failure that needed no client is not given one.
    return withKinds({ ...scenario, ...today, traffic: kept.traffic.length === 0 ? [] : traffic })
  }
  const known = new Set([...origin.objects, ...project.origin.objects])
  const added = kept.objects.filter((object) => !known.has(objectId(object)))
  const cluster = clusterHashOf(kept) === origin.clusterHash ? { topology: project.topology, programs } : {}
  // Changed manifests may need longer for the same steps.
  const today = scenarioWith(withMoreTime(scenario), [...project.objects, ...added])
  return withKinds({ ...today, ...cluster, manifests: project.origin })
}
