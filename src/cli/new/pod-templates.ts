/** Templates of invariants about each pod or Job, and about events that must never happen. */
import type { Workload } from './project.ts'
import { aPod, forPods, type Template } from './template.ts'

const NO = /^(no|not|never|without)$/
const DISRUPTIONS = ['rollout', 'drain']
const IN_TIME = 'fast|quickly|soon|time|under|within'

const starts: Template = {
  example: 'ready-in-30s',
  needs: [/^(starts?|startup|ready)$/],
  allows: new RegExp(`^(${IN_TIME}|becomes?|gets?|up)$`),
  takes: 'seconds',
  when: DISRUPTIONS,
  draft: ({ seconds = 60 }, workload) => ({
    claim: `${aPod(workload)} is Ready within ${seconds} s of its creation`,
    except: 'if it ends or is deleted before',
    ...forPods(
      workload,
      `leadsTo(
  pod.created,
  within(
    ${seconds} * SECOND,
    or(
      pod.is('ready', isPodReady),
      pod.is('over', (it) => isPodTerminal(it) || it.metadata.deletionTimestamp !== undefined),
    ),
  ),
)`,
    ),
  }),
}

const terminates: Template = {
  example: 'pods-terminate-in-60s',
  needs: [/^(terminates?|terminating|termination|go|gone|stops?)$/],
  allows: new RegExp(`^(${IN_TIME}|away|deleted|leaving)$`),
  takes: 'seconds',
  when: DISRUPTIONS,
  draft: ({ seconds = 120 }, workload) => ({
    claim: `${aPod(workload)} that is being deleted is gone within ${seconds} s`,
    except: 'while a fault is at work',
    ...forPods(
      workload,
      `leadsTo(
  pod.is('terminating', ({ metadata }) => metadata.deletionTimestamp !== undefined),
  within(${seconds} * SECOND, or(pod.gone, disturbed)),
)`,
    ),
  }),
}

const deadNode: Template = {
  example: 'no-ready-pod-on-dead-node',
  needs: [NO, /^ready$/, /^nodes?$/, /^(dead|down|lost|notready|unready)$/],
  allows: /^(after|for)$/,
  takes: 'seconds',
  when: ['node-lost'],
  draft: ({ seconds = 10 }, workload) => ({
    claim: `${aPod(workload, 'no')} stays Ready on a NotReady node for ${seconds} s`,
    ...forPods(
      workload,
      `{
  const stale = pod.is('ready on a NotReady node', ['nodes'], (it, view) => {
    const conditions = view.get('nodes', it.spec.nodeName ?? '')?.status?.conditions ?? []
    return isPodReady(it) && conditions.some(({ type, status }) => type === 'Ready' && status !== 'True')
  })
  // Kubernetes marks the node first and its pods afterwards, so there is always a short gap.
  return leadsTo(stale, within(${seconds} * SECOND, not(stale)))
}`,
    ),
  }),
}

/** A template whose claim is that one of `events`, formulas about a pod, never holds. */
function neverOf(example: string, word: RegExp, allows: RegExp, claim: string, events: readonly string[]): Template {
  const body = events.length === 1 ? `never(${events[0]})` : `never(\n  or(\n    ${events.join(',\n    ')},\n  ),\n)`
  return {
    example,
    needs: [NO, word],
    allows,
    when: DISRUPTIONS,
    draft: (_name, workload: Workload | undefined) => ({
      claim: `${aPod(workload, 'no')} ${claim}`,
      ...forPods(workload, body),
    }),
  }
}

const NEEDS_MEMORY = 'It is judged only where the memory that programs need is known: needsMemory in seatrial.yaml.'

/** Programs use no memory unless the cluster knows how much, and a claim about memory would then hold for nothing. */
function withMemory(template: Template): Template {
  return {
    ...template,
    draft(name, workload) {
      const draft = template.draft(name, workload)
      const known = "reached(asked('memory is simulated', ({ topology }) => topology.nodeMemory !== undefined))"
      const formula = `[\n    ${draft?.formula.replaceAll('\n', '\n  ')},\n    // ${NEEDS_MEMORY}\n    ${known},\n  ]`
      return draft && { ...draft, formula, note: NEEDS_MEMORY }
    },
  }
}

const fact = (type: string, uid = 'podUid') => `pod.has('${type}', (fact) => fact.${uid})`

const NEVER: readonly Template[] = [
  neverOf('no-restarts', /^(restarts?|restarted)$/, /^containers?$/, 'has a container restarted', [
    "pod.is('restarted', ({ status }) => (status?.containerStatuses ?? []).some((one) => one.restartCount > 0))",
  ]),
  withMemory(
    neverOf('no-oom-kills', /^(oom|oomkills?|oomkilled)$/, /^(kills?|killed|containers?)$/, 'is OOMKilled', [
      fact('out-of-memory'),
    ]),
  ),
  withMemory(
    neverOf('never-evicted', /^(evicted|evictions?)$/, /^(node|pressure)$/, 'is evicted by its kubelet', [
      ...['memory', 'disk', 'pids'].map((cause) => fact(`pod-evicted-for-${cause}`)),
      fact('pod-above-storage-limit'),
    ]),
  ),
  neverOf('no-sigkill', /^(sigkill|sigkilled)$/, /^containers?$/, 'gets SIGKILL', [fact('kill-sent')]),
  neverOf('never-unschedulable', /^unschedulable$/, /^$/, 'is ever unschedulable', [fact('pod-unschedulable', 'uid')]),
]

const jobs: Template = {
  example: 'no-job-fails',
  needs: [NO, /^jobs?$/, /^(fails?|failed|failures?)$/],
  allows: /^$/,
  when: ['job-interrupted', 'cronjobs'],
  draft: () => ({
    claim: 'no Job fails',
    formula: `forEach('jobs', (job) =>
    never(job.is('failed', (it) => (it.status?.conditions ?? []).some((one) => one.type === 'Failed' && one.status === 'True'))),
  )`,
  }),
}

export const POD_TEMPLATES: readonly Template[] = [starts, terminates, deadNode, ...NEVER, jobs]
