/** Tests the choice of properties by `--only`, `--except` and `--properties`. */
import { expect, test } from 'vitest'
import { APPLIED_OBJECTS_ARE_TAKEN } from '../trial/index.ts'
import { property, quiet } from '../trial/temporal/index.ts'
import { loadRegistry } from './registry.ts'
import { Selection } from './selection.ts'

const plain = await loadRegistry()
const withOwn = (await loadRegistry()).property(property({ id: 'mine', claim: 'c', formula: quiet }))
const LEADER = 'raft-one-leader-per-term'
const PHASE = 'pod-phase-is-final'

test('without flags and own invariants, a scenario keeps its list and no property gets a line', () => {
  const selection = new Selection(plain, {})
  expect([selection.appliedTo([]), selection.appliedTo([PHASE]), selection.listed]).toEqual([[], [PHASE], []])
})

test('--only narrows what a scenario names, and adds no built-in property to it', () => {
  const selection = new Selection(plain, { only: [`${LEADER},${PHASE}`] })
  expect(selection.appliedTo([]).toSorted()).toEqual([PHASE, LEADER])
  expect(selection.appliedTo([PHASE, 'proxy-modes-agree'])).toEqual([PHASE])
  expect(selection.appliedTo(['proxy-modes-agree'])).toEqual([APPLIED_OBJECTS_ARE_TAKEN])
  expect(selection.listed).toEqual([LEADER, PHASE])
})

test('--except takes a family out, and may not take all', () => {
  const ids = new Selection(plain, { except: ['raft'] }).appliedTo([])
  expect([ids.includes(PHASE), ids.includes(LEADER)]).toEqual([true, false])
  expect(() => new Selection(plain, { only: ['raft'], except: ['raft-*'] })).toThrow('no property is left')
})

test('own invariants are checked in every scenario, and alone unless a flag asks for the others', () => {
  expect(new Selection(withOwn, {}).appliedTo([])).toEqual(['mine'])
  expect(new Selection(withOwn, {}).appliedTo([PHASE])).toEqual(['mine'])
  expect(new Selection(withOwn, {}).appliedToOwn([PHASE])).toEqual([PHASE, 'mine'])
  for (const flags of [{ only: ['*'] }, { defects: ['rs-no-expectations'] }, { except: ['raft'] }])
    expect(new Selection(withOwn, flags).appliedTo([PHASE])).toEqual(['mine', PHASE])
})

test('manifests are held to own invariants and the claims about workloads', () => {
  const ids = new Selection(withOwn, { except: ['data-survives'] }, true).appliedTo([])
  expect(ids).toEqual(['mine', 'services-stay-available', 'no-request-is-lost', 'drains-finish', 'workloads-recover'])
  expect(new Selection(withOwn, { only: ['own'] }, true).appliedTo([])).toEqual(['mine'])
})
