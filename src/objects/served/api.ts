/**
 * Requests to an API server and its responses: the REST verbs as data. Client and server share these types without importing each
 * other. Models apiserver's REST conventions (resourceVersion semantics, v1.33).
 */

import type { Message } from '../../kernel/machine.ts'
import type { OutsideReview, OutsideVerdict } from '../admission/reviews.ts'
import type { KubeObject, Status } from '../base/meta.ts'
import type { Caller } from '../rights/authorizer.ts'
import type { Resource } from './resources.ts'

export type Subresource = 'status' | 'scale' | 'binding' | 'eviction' | 'finalize' | 'resize' | 'ephemeralcontainers'

/** The writer in `metadata.managedFields`. Default: the user, or the program in the user agent. */
interface Written {
  readonly fieldManager?: string
}

interface Target {
  readonly resource: Resource
  readonly namespace?: string
  /** The caller whose rights count. Default: a component or an administrator, who may do everything. */
  readonly as?: Caller
}

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number
  readonly propagationPolicy?: 'Foreground' | 'Background' | 'Orphan'
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string }
}

interface ListPage {
  readonly resourceVersion?: string
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan'
  readonly limit?: number
  readonly continue?: string
}

export interface ListSelectors {
  /** In query form: `app=web,tier!=db`, `env in (a,b)`. */
  readonly labelSelector?: string
  /** In query form: `spec.nodeName=node-1`, `metadata.name=web`. */
  readonly fieldSelector?: string
}

export type ApiRequest =
  /** `resourceVersion` unset: the most recent (through etcd). "0": any, from the cache. */
  | (Target & {
      readonly verb: 'get'
      readonly name: string
      readonly resourceVersion?: string
      readonly subresource?: Subresource
    })
  | (Target & ListSelectors & ListPage & { readonly verb: 'list' })
  | (Target &
      ListSelectors & {
        readonly verb: 'watch'
        /** Events after this version. Unset or "0": first the current state as ADDED events. */
        readonly resourceVersion?: string
        readonly allowWatchBookmarks?: boolean
        /**
         * True: first the state, not older than the version, or than now without one; a bookmark marks its end. False: without a version
         * no initial events.
         */
        readonly sendInitialEvents?: boolean
        readonly resourceVersionMatch?: 'NotOlderThan'
        /** The server closes the watch after this time. */
        readonly timeoutSeconds?: number
      })
  | (Target &
      Written & {
        readonly verb: 'create'
        readonly name?: string
        readonly subresource?: Subresource
        readonly object: unknown
        readonly dryRun?: boolean
      })
  | (Target &
      Written & {
        readonly verb: 'update'
        readonly name: string
        readonly subresource?: Subresource
        readonly object: unknown
        readonly dryRun?: boolean
      })
  | (Target &
      Written & {
        readonly verb: 'patch'
        readonly name: string
        /** Default: a JSON merge patch (RFC 7386). `json`: a JSON patch (RFC 6902). `apply`: a configuration for server-side apply. */
        readonly type?: 'strategic' | 'json' | 'apply'
        /** With `apply`: take fields from their owners. */
        readonly force?: boolean
        readonly subresource?: Subresource
        readonly patch: unknown
        readonly dryRun?: boolean
      })
  | (Target & {
      readonly verb: 'delete'
      readonly name: string
      readonly options?: DeleteOptions
      readonly dryRun?: boolean
    })
  | (Target &
      ListSelectors &
      ListPage & {
        readonly verb: 'deletecollection'
        readonly options?: DeleteOptions
        readonly dryRun?: boolean
      })

export interface ObjectList<T extends KubeObject = KubeObject> {
  readonly kind: 'List'
  readonly metadata: {
    readonly resourceVersion: string
    readonly continue?: string
    readonly remainingItemCount?: number
  }
  readonly items: readonly T[]
}

/** `code` is the HTTP status. 0: there was no answer (time-out or broken connection): whether a write took effect is unknown. */
export interface ApiResponse {
  readonly code: number
  readonly body: KubeObject | ObjectList | Status
  /** For the person at the client. */
  readonly warnings?: readonly string[]
  /** The uids of the FlowSchema and the PriorityLevelConfiguration, from a server with priority and fairness. */
  readonly flow?: { readonly schema: string; readonly priority: string | undefined }
}

export type WatchEvent<T extends KubeObject = KubeObject> =
  | { readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'; readonly object: T }
  /** Only kind and metadata.resourceVersion are set. `initialEventsEnd` marks the end of the initial state. */
  | { readonly type: 'BOOKMARK'; readonly object: KubeObject; readonly initialEventsEnd?: boolean }
  | { readonly type: 'ERROR'; readonly object: Status }

/** Client to server, on a stream. The client chooses `id`, unique on its connection. */
export interface ApiCall extends Message {
  readonly type: 'api-call'
  readonly id: number
  readonly user: string
  /** The controller within kube-controller-manager, as in a User-Agent header. Only reports read it. */
  readonly controller?: string | undefined
  readonly request: ApiRequest
}
/** Client to server: the caller is no longer interested (a watch stopped, a call timed out). */
export interface ApiCancel extends Message {
  readonly type: 'api-cancel'
  readonly id: number
}
/** Server to client: the only reply to a call. For a watch: the watch is open (code 200) or refused. */
export interface ApiReply extends Message {
  readonly type: 'api-reply'
  readonly id: number
  readonly response: ApiResponse
}
/** Server to client: events of an open watch, in order. */
export interface ApiWatchEvents extends Message {
  readonly type: 'api-watch-events'
  readonly id: number
  readonly events: readonly WatchEvent[]
}
/** Server to client: the watch has ended normally (time-out of the watch, server closing). */
export interface ApiWatchEnd extends Message {
  readonly type: 'api-watch-end'
  readonly id: number
}
/** Server to the gateway: calls a webhook outside of the simulation. `call`: the gateway's own call that waits for it, if it is one. */
export interface ApiReviewCall extends Message {
  readonly type: 'api-review'
  readonly id: number
  readonly call: number | undefined
  readonly review: OutsideReview
}
export interface ApiReviewReply extends Message {
  readonly type: 'api-reviewed'
  readonly id: number
  readonly verdict: OutsideVerdict
}
export type ApiMessage = ApiCall | ApiCancel | ApiReply | ApiWatchEvents | ApiWatchEnd | ApiReviewCall | ApiReviewReply
