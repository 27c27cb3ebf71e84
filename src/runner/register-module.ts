/** Adds the exports of a user's module to a registry. The command line and Vitest both use it. */
import type { PropertyDefinition, Registry } from '../trial/scenario/registry.ts'
import { UserError } from '../trial/scenario/user-error.ts'

/** The namespace of a module: `import * as own from './own.ts'`. */
export type OwnModule = Readonly<Record<string, unknown>>

/**
 * Calls the default export with the registry if it is a function, then registers every exported property that is still
 * missing.
 * @throws UserError if the module has nothing to register; anything that the module's code throws
 */
export function registerModule(registry: Registry, module: OwnModule): void {
  const exported = Object.values(module).flat().filter(isProperty)
  if (typeof module.default === 'function') assertDone(module.default(registry))
  else if (exported.length === 0)
    throw new UserError({
      what: 'the module exports no property, and has no default export that is a function',
      mend: 'export const mine = property({ … }), or: export default (registry) => { registry.property({ … }) }',
    })
  for (const property of exported)
    if (registry.properties.get(property.id)?.monitor !== property.monitor) registry.property(property)
}

/** A property with a missing field counts too, so that the registry can name the field. */
function isProperty(value: unknown): value is PropertyDefinition {
  return typeof value === 'object' && value !== null && 'id' in value && ('claim' in value || 'monitor' in value)
}

function assertDone(returned: unknown): void {
  if (!(returned instanceof Promise)) return
  // The promise is not awaited, so its rejection must not become an unhandled one.
  returned.catch(() => {})
  throw new UserError({
    what: 'the default export is an async function',
    mend: 'register at once: export default (registry) => { registry.property({ … }) }',
  })
}
