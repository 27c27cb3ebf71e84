/** Decides which properties a campaign checks: by `--only` and `--except`, and by the user's own invariants. */
import { WORKLOAD_CLAIMS } from '../check/fuzz/claims/index.ts'
import { APPLIED_OBJECTS_ARE_TAKEN, chooseProperties, type Registry, UserError } from '../trial/index.ts'
import { ownPropertiesOf } from './registry.ts'

export interface SelectionFlags {
  readonly only?: readonly string[] | undefined
  readonly except?: readonly string[] | undefined
  /** Historical bugs are there for the built-in properties to catch, so those stay on beside own invariants. */
  readonly defects?: readonly string[] | undefined
}

export class Selection {
  /** The properties that get a line of their own at the end of a campaign. */
  readonly listed: readonly string[]
  /** True if built-in properties are left out only because the user has invariants of their own. */
  readonly isOwnOnly: boolean
  readonly #registry: Registry
  readonly #chosen: ReadonlySet<string>
  /** Properties that are checked whether a scenario names them or not. */
  readonly #added: readonly string[]

  /** @param isOfManifests - the campaign is about manifests, not about suites @throws UserError */
  constructor(registry: Registry, { only, except, defects = [] }: SelectionFlags, isOfManifests = false) {
    this.#registry = registry
    const isGeneral = (id: string) => registry.properties.get(id)?.onlyByName !== true
    const own = ownPropertiesOf(registry).filter(isGeneral)
    const claims = isOfManifests ? WORKLOAD_CLAIMS.map(({ id }) => id) : []
    const words = only?.flatMap((word) => word.split(',').map((part) => part.trim())) ?? []
    const hasDefects = defects.length > 0
    this.isOwnOnly = !isOfManifests && own.length > 0 && only === undefined && except === undefined && !hasDefects
    const usual = isOfManifests && !hasDefects ? [...own, ...claims] : this.isOwnOnly ? own : registry.properties.keys()
    const wanted = only === undefined ? [...usual] : chooseProperties(registry, only, '--only')
    const excepted = except === undefined ? [] : chooseProperties(registry, except, '--except')
    const chosen = wanted.filter((id) => !excepted.includes(id))
    this.#chosen = new Set(chosen)
    this.#added = chosen.filter(
      (id) => own.includes(id) || claims.includes(id) || (!isGeneral(id) && words.includes(id)),
    )
    this.listed = only === undefined ? this.#added : chosen.filter((id) => isGeneral(id) || this.#added.includes(id))
    if (chosen.length === 0)
      throw new UserError({ what: 'no property is left to check', where: '--except', mend: 'leave out fewer' })
  }

  has(id: string): boolean {
    return this.#chosen.has(id)
  }

  /**
   * The properties to check in a scenario that names `named`. A suite names only the built-in properties that hold in its
   * scenarios, so none of these is added.
   */
  appliedTo(named: readonly string[]): readonly string[] {
    const before = this.#registry.propertiesFor(named).map(({ id }) => id)
    const isKept = (id: string) => this.#chosen.has(id) || !this.#registry.properties.has(id)
    const ids = [...new Set([...this.#added, ...before.filter(isKept)])]
    if (ids.length === before.length && before.every(isKept)) return named
    return ids.length === 0 ? [APPLIED_OBJECTS_ARE_TAKEN] : ids
  }

  /** As `appliedTo`, for a suite of the user's: the built-in properties that it names are the user's choice too. */
  appliedToOwn(named: readonly string[]): readonly string[] {
    return this.isOwnOnly && named.length > 0 ? [...new Set([...named, ...this.#added])] : this.appliedTo(named)
  }
}
