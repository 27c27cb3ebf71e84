/** The ways through the trace from what the scenario did to the violation, and the messages on them. */
import type { Item, Past, Recording, Stop } from '../../trial/index.ts'
import { KEEP_CORE } from '../quiet.ts'
import type { Candidate } from './line.ts'
import { rankOfHop } from './rank.ts'

/** The cheapest way of each needed fault and step, and of the quiet phase if it leaves hosts unhealed. */
export function waysOf(recording: Recording, past: Past, needed: readonly Item[]): Stop[][] {
  return [...needed.map((item) => wayOf(recording, past, item)), past.wayFromIntervention(KEEP_CORE)]
}

function wayOf({ kernel }: Recording, past: Past, item: Item): Stop[] {
  if (item.list === 'faults') return past.wayFromIntervention(`inject ${item.id}`)
  const begun = kernel.trace.facts.find(({ fact }) => fact.type === 'step-started' && fact.id === item.id)
  return begun === undefined ? [] : past.wayFrom(begun.step)
}

/**
 * A line for each message on the way that goes from one process to another. `withEtcd`: also from and to members of
 * etcd.
 */
export function hopsOf({ kernel }: Recording, way: readonly Stop[], withEtcd: boolean): Candidate[] {
  const hops: Candidate[] = []
  for (let index = 1; index < way.length; index++) {
    const from = way[index - 1]!
    const row = kernel.trace.row(way[index]!.step)
    if (row === undefined || row.target === 0 || from.step <= 0) continue
    const sender = senderBefore(kernel, from.step)
    const { process, event } = kernel.eventOf(row)
    const message = /^(?:message|datagram) (.*)$/.exec(event)?.[1]
    if (message === undefined || sender === undefined || sender === process) continue
    if (!withEtcd && [sender, process].some((name) => name.includes('etcd'))) continue
    const words = message.replace(/^api-/, '').replaceAll('-', ' ')
    const text = `${nameOf(sender)}'s ${words} ${words.endsWith('s') ? 'reach' : 'reaches'} ${nameOf(process)}`
    hops.push({ atMicros: row.time, text, reason: 'so', step: row.step, rank: rankOfHop(index / way.length) })
  }
  return hops
}

/**
 * The process that carries out the user's steps is named `operator`, which readers would take for a Kubernetes
 * operator.
 */
function nameOf(process: string): string {
  return process === 'operator' ? 'kubectl' : process
}

/** The process of the event. For an event of the kernel itself, the process that caused it. */
function senderBefore(kernel: Recording['kernel'], step: number): string | undefined {
  const row = kernel.trace.causesOf(step, 100).find(({ target }) => target !== 0)
  return row === undefined ? undefined : kernel.eventOf(row).process
}
