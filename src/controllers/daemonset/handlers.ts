/**
 * Events that concern DaemonSets otherwise than other owners: new revisions and changed nodes. Models the handlers of kubernetes
 * pkg/controller/daemon, v1.37. Simplified: a node is judged when it changes, without a queue.
 */
import type { Handler } from '../../client/index.ts'
import type { Out } from '../../kernel/index.ts'
import {
  type ControllerRevision,
  type DaemonSet,
  eligibilityOf,
  keyOf,
  type Node,
  type Pod,
  sameValue,
} from '../../objects/index.ts'
import type { ControllerContext } from '../context.ts'
import { BY_NODE } from '../indexes.ts'
import { changesReadiness, OwnedHandler } from '../owned/handlers.ts'
import type { Queue } from '../owned/owner-queue.ts'
import { controllerOf } from '../owners.ts'

/** True if a pod's change can affect its set. */
export function changesPod(before: Pod, after: Pod): boolean {
  return before.spec.nodeName !== after.spec.nodeName || changesReadiness(before, after)
}

/** A new revision that has an owner was made by the owner's own sync, so it enqueues nothing. */
export class RevisionHandler extends OwnedHandler<ControllerRevision, DaemonSet> {
  override onAdd(revision: ControllerRevision, isInitial: boolean, out: Out): void {
    const { deletionTimestamp } = revision.metadata
    if (deletionTimestamp !== undefined || controllerOf(revision) === undefined) super.onAdd(revision, isInitial, out)
  }
}

/** Enqueues the sets that need a pod on a node, have one there that may not stay, or count one there as out of place. */
export class NodeHandler implements Handler<Node> {
  readonly #queue: Queue
  readonly #context: ControllerContext

  constructor(queue: Queue, context: ControllerContext) {
    this.#queue = queue
    this.#context = context
  }

  /** A machine that takes the place of another of its name may find a pod there, and counts in the status all the same. */
  onAdd(node: Node, _isInitial: boolean, out: Out): void {
    this.#look(node, true, out)
  }

  #look(node: Node, isNew: boolean, out: Out): void {
    const { informers, decisions } = this.#context
    const owners = new Set(informers.pods.byIndex(BY_NODE, node.metadata.name).map((pod) => controllerOf(pod)?.uid))
    for (const set of informers.daemonsets.list()) {
      const { runs, stays } = eligibilityOf(set.spec.template.spec, node)
      const misscheduled = set.status?.numberMisscheduled ?? 0
      const hasPod = owners.has(set.metadata.uid)
      if ((isNew && runs) || decisions.daemonSetMindsNode({ runs, stays, hasPod, misscheduled }))
        this.#queue.enqueue(keyOf(set), out)
    }
  }

  onUpdate(before: Node, node: Node, out: Out): void {
    const isAlike =
      sameValue(before.metadata.labels ?? {}, node.metadata.labels ?? {}) &&
      sameValue(before.spec.taints ?? [], node.spec.taints ?? [])
    if (!isAlike) this.#look(node, false, out)
  }
}
