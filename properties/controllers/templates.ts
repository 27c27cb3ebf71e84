/** Objects made from a template have all fields of the template. Admission and controllers add more. */
import { servedBy } from '../../src/cluster/index.ts'
import { daemonTolerations, type KubeObject, keyOf, type PodTemplateSpec } from '../../src/objects/index.ts'
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { contains, hasAll, isMembers } from '../system/contains.ts'

/** The members that admission, defaults and controllers may add to any pod. */
const ADDED =
  /^(tolerations|volumes|volumeMounts|resources|env|priority|preemptionPolicy|serviceAccount(Name)?|hostPort)$/

interface Templated extends KubeObject {
  readonly spec?: { readonly template?: PodTemplateSpec }
}

export const templatesAreFollowed: PropertyDefinition = {
  id: 'templates-are-followed',
  mode: 'always',
  claim:
    'a pod has every label and setting in one template of its workload and none of another, and so has each ReplicaSet of a Deployment',
  source: 'documentation "Pods", "Pod templates"; kubernetes pkg/controller/controller_utils.go (GetPodFromTemplate)',
  trigger: 'a controller made an object from a template',
  catches: ['planted-poor-templates'],
  monitor(cluster, report) {
    const { truth } = cluster
    /** By uid: every template that the owner has had. A controller may act on an older one. */
    const templates = new Map<string, PodTemplateSpec[]>()
    for (const { resource, podSpec } of servedBy(cluster.topology).all) {
      if (podSpec === undefined) continue
      truth.onChange(resource, ({ previous, current }) => {
        const { uid = '', ownerReferences = [] } = current?.metadata ?? {}
        const own = (current as Templated | undefined)?.spec?.template
        if (own !== undefined && own !== (previous as Templated | undefined)?.spec?.template) {
          const known = templates.get(uid)
          if (known === undefined) templates.set(uid, [own])
          else known.push(own)
        }
        if (current === undefined || previous !== undefined) return
        const owner = ownerReferences.find(({ controller }) => controller === true)
        const given = templates.get(owner?.uid ?? '')
        if (owner === undefined || given === undefined) return
        report.reached()
        const made = own ?? (current as unknown as PodTemplateSpec)
        const asked = owner.kind === 'DaemonSet' ? given.map(asDaemon) : given
        const sources = asked.filter((template) => isFrom(template, made))
        if (sources.some((template) => !asked.some((other) => borrows(made, template, other)))) return
        const subject = `${current.kind.toLowerCase()} ${keyOf(current)}`
        if (sources.length > 0) {
          report.fail({
            subject,
            shape: 'mixed',
            message: `${subject} mixes two templates of ${owner.kind} ${owner.name}`,
          })
          return
        }
        const lacking = Object.entries(asked.at(-1)?.spec ?? {}).find(
          ([name, value]) => !hasAll(made.spec[name as keyof typeof made.spec], value),
        )
        report.fail({
          subject,
          shape: lacking?.[0] ?? 'labels',
          message: `${subject} was made without all ${lacking?.[0] ?? 'labels'} in the template of ${owner.kind} ${owner.name}`,
        })
      })
    }
    return {}
  },
}

/** The pods of a DaemonSet are bound to their node by an affinity of their own, and tolerate some taints for ever. */
function asDaemon({ spec: { affinity: _replaced, ...spec }, ...template }: PodTemplateSpec): PodTemplateSpec {
  return { ...template, spec: { ...spec, tolerations: daemonTolerations(spec) } }
}

function isFrom(template: PodTemplateSpec, made: PodTemplateSpec): boolean {
  // `serviceAccount` is the old name of `serviceAccountName`, which overrules it.
  const { serviceAccount: _overruled, ...spec } = template.spec
  const { labels = {}, annotations = {} } = template.metadata ?? {}
  return (
    contains(made.metadata?.labels, labels) &&
    contains(made.metadata?.annotations, annotations) &&
    Object.entries(spec).every(([name, value]) => hasAll(made.spec[name as keyof typeof made.spec], value))
  )
}

/** True if `made` has a member that its own template lacks, with the value that another template has. */
function borrows(made: unknown, own: unknown, other: unknown): boolean {
  if (!isMembers(made) || !isMembers(other) || own === other) return false
  return Object.entries(other).some(([name, value]) => {
    const mine = isMembers(own) ? own[name] : undefined
    if (ADDED.test(name)) return false
    return mine === undefined && !isMembers(value) ? made[name] === value : borrows(made[name], mine, value)
  })
}
