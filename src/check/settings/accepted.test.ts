/** Accepted findings: which entry covers a finding, and how `--accept-all` adds new entries to a file that people maintain. */
import { expect, test } from 'vitest'
import { fitsPattern } from '../../trial/index.ts'
import { acceptedBy, endedAcceptances } from './accepted.ts'
import { pathMatches } from './matching.ts'
import { parseSettings } from './parse.ts'
import { withAccepted } from './with-accepted.ts'

test.each([
  ['shop/web', 'shop/web', true],
  ['shop/*', 'shop/web', true],
  ['*/web', 'shop/web', true],
  ['*', 'shop/web', true],
  ['shop/w*b', 'shop/web', true],
  ['shop/we', 'shop/web', false],
  ['a*a', 'a', false],
  ['a*b*c', 'a-c-b', false],
  ['*b*b*', 'ab', false],
  ['**', '', true],
])('%s covers %s: %s', (pattern, name, expected) => {
  expect(fitsPattern(name, pattern)).toBe(expected)
})

test('paths match part by part', () => {
  expect(pathMatches('shop/*', ['shop', 'web', 'nginx'])).toBe(true)
  expect(pathMatches('*/web/nginx', ['shop', 'web', 'nginx'])).toBe(true)
  expect(pathMatches('*/nginx', ['shop', 'web', 'nginx'])).toBe(false)
})

test('an acceptance has an object and may have an end', () => {
  const { settings } = parseSettings(
    `version: 1
accepted:
  - { finding: only-one-pod, object: shop/*, reason: a, until: 2027-03-01 }
  - { finding: start-killed, object: Deployment shop/web, reason: b }
`,
    's.yaml',
  )
  const reasonOf = (finding: string, object: string, today: string) =>
    acceptedBy(settings, finding, object, today)?.reason
  expect(reasonOf('only-one-pod', 'shop/web', '2027-03-01')).toBe('a')
  expect(reasonOf('only-one-pod', 'Deployment shop/web', '2027-03-01')).toBe('a')
  expect(reasonOf('only-one-pod', 'shop/web', '2027-03-02')).toBeUndefined()
  expect(reasonOf('only-one-pod', 'blog/web', '2027-03-01')).toBeUndefined()
  expect(reasonOf('start-killed', 'Deployment shop/web', '2099-01-01')).toBe('b')
  expect(reasonOf('start-killed', 'StatefulSet shop/web', '2099-01-01')).toBeUndefined()
  expect(endedAcceptances(settings, '2027-03-01')).toEqual([])
  expect(endedAcceptances(settings, '2027-03-02')).toEqual([
    {
      what: 'only-one-pod of shop/* was accepted until 2027-03-01',
      where: 's.yaml:3:5',
      mend: 'fix it, write a later day, or take the entry out',
    },
  ])
})

const today = '2026-12-18'
const web = { finding: 'only-one-pod', object: 'shop/web' }
const db = { finding: 'only-one-pod', object: 'shop/db' }
const webLine = '- { finding: only-one-pod, object: shop/web, reason: accepted on 2026-12-18 by --accept-all }'

test.each([
  [
    undefined,
    `# Findings that stay as they are. Say why for each, or fix it and take the entry out.\nversion: 1\n\naccepted:\n  ${webLine}\n`,
  ],
  ['# mine\n', `# mine\nversion: 1\n\naccepted:\n  ${webLine}\n`],
  ['version: 1', `version: 1\n\naccepted:\n  ${webLine}\n`],
  [
    'version: 1\naccepted:   # why\n\nprograms:   {}\n',
    `version: 1\naccepted:   # why\n  ${webLine}\n\nprograms:   {}\n`,
  ],
  ['version: 1\naccepted: [] # none\nprograms: {}\n', `version: 1\naccepted: # none\n  ${webLine}\nprograms: {}\n`],
  [
    'version:   1 # v\naccepted:\n- finding: x  # y\n  object: a/b\n  reason: >\n    two\n    lines\n\n# next\nprograms: {}\n',
    `version:   1 # v\naccepted:\n- finding: x  # y\n  object: a/b\n  reason: >\n    two\n    lines\n${webLine}\n\n# next\nprograms: {}\n`,
  ],
  [
    'version: 1\r\naccepted:\r\n    - { finding: x, object: a/b, reason: c }   # d\r\n',
    `version: 1\r\naccepted:\r\n    - { finding: x, object: a/b, reason: c }   # d\r\n    ${webLine}\r\n`,
  ],
  [
    'version: 1\n# list\naccepted: [{ finding: x, object: a/b, reason: c }]\n',
    'version: 1\n# list\naccepted: [ { finding: x, object: a/b, reason: c }, { finding: only-one-pod, object: shop/web, reason: accepted on 2026-12-18 by --accept-all } ]\n',
  ],
])('written into %j', (before, after) => {
  expect(withAccepted(before, [web, web], today)).toBe(after)
  expect(withAccepted(after, [web], today)).toBe(after)
})

test.each([
  '{version: 1}',
  'version: 1\n...\n',
  'version: 1\nprograms: &a {}\naccepted: { finding: x, object: a/b, reason: c }\n',
])('odd layouts are read back right: %j', (before) => {
  const after = withAccepted(before, [web, db], today)
  const { accepted } = parseSettings(after, 's.yaml').settings
  expect(accepted.slice(-2)).toEqual(
    [web, db].map((entry) => ({ ...entry, reason: 'accepted on 2026-12-18 by --accept-all' })),
  )
  expect(accepted.slice(0, -2)).toEqual(parseSettings(before, 's.yaml').settings.accepted)
})

test('what is accepted already is not written; what has ended is', () => {
  const wide = 'version: 1\naccepted: [{ finding: only-one-pod, object: shop/*, reason: a, until: 2026-12-18 }]\n'
  expect(withAccepted(wide, [web, db], today)).toBe(wide)
  expect(parseSettings(withAccepted(wide, [web], '2026-12-19'), 's.yaml').settings.accepted).toHaveLength(2)
  expect(() => withAccepted('version: 1\naccept: []\n', [web], today)).toThrow('there is no member "accept"')
})
