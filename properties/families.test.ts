/** Properties are selected by id, family and pattern, and the family of a built-in property is its folder. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { chooseProperties, familyOf, Registry } from '../src/trial/index.ts'
import { property, quiet } from '../src/trial/temporal/index.ts'
import { registerProperties } from './index.ts'

const builtIn = new Registry()
registerProperties(builtIn)
const registry = new Registry().property(property({ id: 'raft-of-mine', claim: 'c', formula: quiet }))
registerProperties(registry)
const choose = (...words: string[]) => chooseProperties(registry, words, '--only')

test('a family is the folder that the property is imported from', () => {
  const text = readFileSync(new URL('index.ts', import.meta.url), 'utf8')
  const folders = new Map(
    [...text.matchAll(/import \{([^}]*)\} from '\.\/(\w+)\//g)].flatMap(([, names = '', folder]) =>
      names.split(',').map((name) => [name.trim(), folder === 'statuses' ? 'controllers' : folder] as const),
    ),
  )
  const listed = [...text.matchAll(/^ {2}\['(\w+)', (\w+)\],$/gm)]
  expect(listed.length).toBeGreaterThan(140)
  expect(listed.filter(([, family, name = '']) => folders.get(name) !== family).map(([line]) => line)).toEqual([])
})

test('only a property that is not built in has the family own', () => {
  expect(familyOf(registry, 'proxy-modes-agree')).toBe('network')
  expect(choose('own')).toEqual(['raft-of-mine'])
  expect(choose('raft')).toContain('raft-one-leader-per-term')
  expect(choose('raft')).not.toContain('raft-of-mine')
})

test('words add up, without repeats and in the order of the registry', () => {
  expect(choose('proxy-modes-agree, raft-one-leader-per-term,', 'raft-one-*-term', '*-of-mine')).toEqual([
    'raft-of-mine',
    'raft-one-leader-per-term',
    'raft-one-vote-per-term',
    'proxy-modes-agree',
  ])
})

test.each([
  [
    'raft,proxy-mode-agree',
    '--only: there is no property or family "proxy-mode-agree" (did you mean "proxy-modes-agree"?)',
  ],
  ['kublet', 'did you mean "kubelet"?'],
  ['leader', 'did you mean "*leader*"?'],
  ['raft.*', 'no property matches "raft.*"'],
  ['raft-of-mine*mine', 'no property matches'],
  ['zzzzzzzz', 'the families are raft, etcd'],
  [',', 'no property is named'],
])('%s is refused', (word, message) => {
  expect(() => choose(word)).toThrow(message)
})

test('the family own is refused when no module is loaded', () => {
  expect(() => chooseProperties(builtIn, ['own'], '--only')).toThrow('no property of your own is loaded')
})
