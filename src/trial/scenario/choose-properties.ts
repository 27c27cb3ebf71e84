/** Selects properties by id, family or pattern, for the flags and lists that take them. */
import { FAMILIES, type Registry } from './registry.ts'
import { nearest, UserError } from './user-error.ts'

/** The family of a property: `raft`, `kubelet` and so on, or `own` for one that is not built in. */
export function familyOf(registry: Registry, id: string): string {
  return registry.families.get(id) ?? 'own'
}

/**
 * The ids that the words select, in the order of the registry. A word is an id, a family, a pattern in which `*` stands
 * for any text, or several of these with commas between them. `where` names the flag or file, for the error.
 *
 * @throws UserError for a word that selects nothing
 */
export function chooseProperties(registry: Registry, words: readonly string[], where: string): string[] {
  const ids = [...registry.properties.keys()]
  const chosen = new Set<string>()
  for (const given of words) {
    const parts = given.split(',').flatMap((part) => part.trim() || [])
    if (parts.length === 0) throw new UserError({ what: 'no property is named', where, mend: SEE_LIST })
    for (const word of parts) {
      const found = ids.filter((id) => fitsPattern(id, word) || familyOf(registry, id) === word)
      if (found.length === 0) throw nothingSelected(word, ids, where)
      for (const id of found) chosen.add(id)
    }
  }
  return ids.filter((id) => chosen.has(id))
}

/** True if the text equals the pattern, in which `*` stands for any text. */
export function fitsPattern(text: string, pattern: string): boolean {
  const [first = '', ...rest] = pattern.split('*')
  const last = rest.pop()
  if (last === undefined) return text === first
  if (!text.startsWith(first)) return false
  let from = first.length
  for (const part of rest) {
    const at = text.indexOf(part, from)
    if (at < 0) return false
    from = at + part.length
  }
  return text.length - last.length >= from && text.endsWith(last)
}

const SEE_LIST = 'see "seatrial list properties"'

function nothingSelected(word: string, ids: readonly string[], where: string): UserError {
  if (word === 'own')
    return new UserError({
      what: 'no property of your own is loaded',
      where,
      mend: 'name its module with --properties <file>',
    })
  const bare = word.replaceAll('*', '')
  const holders = bare.length > 2 ? ids.filter((id) => id.includes(bare)) : []
  const near = holders.length > 3 ? [`*${bare}*`] : nearest(bare.toLowerCase(), [...FAMILIES, ...ids])
  return new UserError({
    what: word.includes('*') ? `no property matches "${word}"` : `there is no property or family "${word}"`,
    where,
    mend:
      near.length > 0
        ? `did you mean ${near.map((name) => `"${name}"`).join(' or ')}?`
        : `the families are ${FAMILIES.join(', ')}; ${SEE_LIST}`,
  })
}
