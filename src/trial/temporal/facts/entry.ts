/** The shape of the catalogue of facts. */
import type { FactOf, FactType } from '../../../kernel/index.ts'

/** The meaning of a fact in one line, then its fields. */
export type FactEntry<Field = string> = readonly [meaning: string, ...fields: Field[]]

/** Entries by group and type. An entry can name only fields that its fact has. */
export type FactGroups = Readonly<Record<string, { readonly [T in FactType]?: FactEntry<keyof FactOf<T>> }>>
