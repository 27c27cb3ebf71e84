/** A write in words: its author, its verb, its object, and the fields with their values before and after. */
import type { KubeObject } from '../../objects/index.ts'
import {
  type FieldSeen,
  fieldSeen,
  isChanged,
  type Kind,
  nameOfKind,
  printField,
  valueAt,
} from '../../trial/temporal/index.ts'
import { changesInWords } from '../life/changes.ts'
import { short } from '../names.ts'
import type { Request, Write } from './writes.ts'

const FIELDS_SHOWN = 3

const USERS: Readonly<Record<string, string>> = {
  operator: 'kubectl',
  'system:kube-scheduler': 'the scheduler',
  'system:csi': 'the CSI driver',
}

/** The sender of a request: `kubectl`, `the kubelet of node-1`, `the replicaset controller`. */
export function authorOf(request: Request | undefined): string {
  if (request === undefined) return 'a request without a response'
  const { user, controller } = request
  if (controller !== undefined)
    return /(collector|autoscaler|binder)$/.test(controller)
      ? `the ${controller.replaceAll('-', ' ')}`
      : `the ${controller.replace(/-controller$/, '')} controller`
  const node = /^system:node:(.+)$/.exec(user)?.[1]
  if (node !== undefined) return `the kubelet of ${node}`
  return USERS[user] ?? user.replace(/^system:serviceaccount:(.+):/, 'ServiceAccount $1/').replace(/^system:/, '')
}

/** `Pod shop/web-1` */
export function labelOf({ resource, key }: { readonly resource: string; readonly key: string }): string {
  return `${nameOfKind(resource as Kind)} ${short(key)}`
}

/** The fields among `paths` that an update changed. */
export function changedFields({ resource, previous, current }: Write, paths: readonly string[]): FieldSeen[] {
  if (previous === undefined || current === undefined) return []
  return [...new Set(paths)].map((path) => fieldSeen(resource, path, previous, current)).filter(isChanged)
}

/**
 * The write with the fields among `paths` that it changed. If it changed none of them, with everything that it changed.
 */
export function writeInWords(write: Write, paths: readonly string[]): string {
  const { resource, previous, current, request } = write
  const start = `${authorOf(request)} ${verbOf(write)} ${labelOf(write)}`
  if (previous === undefined || current === undefined) return start
  const fields = changedFields(write, paths).slice(0, FIELDS_SHOWN)
  if (fields.length > 0) return `${start}: ${fields.map((field) => withReason(field, current)).join(', ')}`
  const changes = resource === 'secrets' ? '' : changesInWords(previous, current)
  return changes === '' ? start : `${start}: ${changes}`
}

function verbOf({ previous, current, request }: Write): string {
  if (previous === undefined) return 'creates'
  if (request?.subresource === 'eviction') return 'evicts'
  if (current === undefined) return previous.metadata.deletionTimestamp === undefined ? 'deletes' : 'removes'
  if (request?.subresource === 'binding') return 'binds'
  return previous.metadata.deletionTimestamp === undefined && current.metadata.deletionTimestamp !== undefined
    ? 'deletes'
    : 'updates'
}

/** The field, and for the status of a condition that is not True its reason. */
function withReason(field: FieldSeen, object: KubeObject): string {
  const isCondition = /\.conditions\[\w+\]\.status$/.test(field.path) && field.after !== 'True'
  const reason = isCondition ? valueAt(object, field.path.replace(/status$/, 'reason')) : undefined
  const text = printField(field).replace(`${field.path}:`, field.path)
  return typeof reason === 'string' && reason !== '' ? `${text} (${reason})` : text
}
