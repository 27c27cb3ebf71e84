/** Reads the name of a new invariant: the workload, a count and a length of time in it, and the remaining words. */

export interface ReadName {
  /** The words that say what is claimed. */
  readonly words: readonly string[]
  readonly count: number | undefined
  readonly seconds: number | undefined
}

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']
const TIME = new RegExp(`-(\\d+|${NUMBERS.join('|')}|an?)-?(s|secs?|seconds?|(m|mins?|minutes?))(?=-)`)
const FILLERS = new Set(
  'a all always an any are at be every each has have in is its keep keeps must my new of on our pod pods should stay stays the to with'.split(
    ' ',
  ),
)

/** `workload`: a name that may stand in it, and that says nothing about the claim. */
export function readName(name: string, workload: string | undefined): ReadName {
  const text = workload === undefined ? `-${name}-` : `-${name}-`.replace(`-${workload}-`, '-')
  const [time = '', amount = '', , minutes] = TIME.exec(text) ?? []
  const words = text
    .replace(time, '')
    .split('-')
    .filter((word) => word !== '' && !FILLERS.has(word))
  const counted = words.findIndex((word) => numberOf(word) !== undefined)
  return {
    words: words.filter((_, index) => index !== counted),
    count: numberOf(words[counted] ?? ''),
    seconds: time === '' ? undefined : (numberOf(amount) ?? 1) * (minutes === undefined ? 1 : 60),
  }
}

function numberOf(word: string): number | undefined {
  if (/^\d+$/.test(word)) return Number(word)
  return NUMBERS.includes(word) ? NUMBERS.indexOf(word) : undefined
}
