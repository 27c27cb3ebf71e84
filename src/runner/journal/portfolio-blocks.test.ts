/** Lanes follow what they find, and their order is the same with any number of workers and after an interruption. */
import { expect, test } from 'vitest'
import type { Block, TrialResult } from '../../trial/index.ts'
import { type LaneRecord, PortfolioBlocks } from './portfolio-blocks.ts'

/** A campaign in which every trial of `rich` and `wide` shows a new feature, and none of `poor`. `ahead`: lanes that are under way at once. */
function campaign(ahead: number, past: readonly LaneRecord[] = []) {
  const recorded: LaneRecord[] = []
  const portfolio = new PortfolioBlocks({
    ...{ suites: ['rich', 'poor', 'wide'], broad: ['wide'], defects: [], seed: 1, shard: { index: 1, count: 1 } },
    ...{ seedTrials: 4_096, most: 6_000, past: new Map(past.map((record) => [record.lane, record])) },
    isStopped: () => false,
    onLane: (record) => recorded.push(record),
  })
  let features = past.reduce((sum, record) => sum + record.features.length, 0)
  const running: Block[] = []
  const finishFirst = () => {
    const block = running.shift() as Block
    for (let number = block.from; number < block.from + block.count; number++) {
      const footprint = { features: block.suite === 'poor' ? [] : [features++] }
      const result = { verdict: 'passed', steps: 100, footprint } as unknown as TrialResult
      portfolio.onTrial({ record: { trialId: `${block.suite}:1:${number}`, result }, properties: [] })
    }
    portfolio.onBlock(block)
  }
  for (const block of portfolio.blocks()) {
    if (block instanceof Promise || running.push(block) >= ahead) finishFirst()
  }
  while (running.length > 0) finishFirst()
  return recorded
}

test('a suite that finds nothing gets half of the lanes of one that does', () => {
  const lanes = campaign(1).slice(-70)
  const count = (suite: string) => lanes.filter(({ lane }) => lane.startsWith(`${suite}~`)).length
  expect([count('poor'), count('rich'), count('wide')]).toEqual([10, 20, 40])
})

test.each([2, 16, 500])('%i workers run the lanes that one does', (workers) => {
  expect(campaign(workers)).toEqual(campaign(1))
})

test('a campaign that goes on runs the lanes that were left', () => {
  const whole = campaign(1)
  expect(campaign(4, whole.slice(0, 150))).toEqual(whole.slice(150))
})
