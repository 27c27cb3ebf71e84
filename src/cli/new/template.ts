/** The shape of a template for a new invariant, and the pieces of code that templates share. */
import type { ReadName } from './name.ts'
import type { Workload } from './project.ts'

export interface Draft {
  readonly claim: string
  readonly except?: string
  /** A sentence for the terminal. */
  readonly note?: string
  /** Declarations that stand above the property. */
  readonly helpers?: readonly string[]
  /** Code, indented for its place in the property. */
  readonly formula: string
}

export interface Template {
  /** A name that selects it, for the list of templates. */
  readonly example: string
  /** Each of these must match a word of the name. */
  readonly needs: readonly RegExp[]
  /** The further words that the name may have. A name with any other word claims something else. */
  readonly allows: RegExp
  /** The number in a name that it has a use for. */
  readonly takes?: 'count' | 'seconds'
  /** The occasions of its test. */
  readonly when: readonly string[]
  /**
   * Undefined if the name does not fit after all. Without a workload the claim is about all Deployments or all pods.
   */
  draft(name: ReadName, workload: Workload | undefined): Draft | undefined
}

/** A string as code. */
export function literal(text: string): string {
  return `'${text.replaceAll(/['\\]/g, '\\$&')}'`
}

/** `a pod of web`, or `a pod`. */
export function aPod(workload: Workload | undefined, article = 'a'): string {
  return `${article} pod${workload === undefined ? '' : ` of ${workload.name}`}`
}

/**
 * A formula for each pod of the workload. `body` is an expression or a block, whose further lines are indented from
 * column 0.
 */
export function forPods(workload: Workload | undefined, body: string): Pick<Draft, 'helpers' | 'formula'> {
  const each = `(pod) =>${body.startsWith('{') ? ` ${body}` : indented(`\n${body}`, 2)}`
  if (workload === undefined) return { formula: `forEach('pods', ${indented(each, 2)})` }
  const tests = [
    `metadata.namespace === ${literal(workload.namespace)}`,
    ...Object.entries(workload.labels).map(
      ([key, value]) => `metadata.labels?.${/^[a-z]\w*$/i.test(key) ? key : `[${literal(key)}]`} === ${literal(value)}`,
    ),
  ]
  return {
    helpers: [`const isOurs = ({ metadata }: Pod) =>\n  ${tests.join(' &&\n  ')}`],
    formula: `forEach(\n    'pods',\n    ${indented(each, 4)},\n    { where: isOurs },\n  )`,
  }
}

/** A formula for the workload, or for each Deployment. `statements` end with a return. */
export function forWorkload(workload: Workload | undefined, statements: string): string {
  if (workload === undefined) return `forEach('deployments', (workload) => {\n    ${indented(statements, 4)}\n  })`
  const { resource, namespace, name } = workload
  const where = `({ metadata }) => metadata.namespace === ${literal(namespace)} && metadata.name === ${literal(name)}`
  return `forEach(\n    '${resource}',\n    (workload) => {\n      ${indented(statements, 6)}\n    },\n    { where: ${where} },\n  )`
}

function indented(code: string, columns: number): string {
  return code.replaceAll('\n', `\n${' '.repeat(columns)}`)
}
