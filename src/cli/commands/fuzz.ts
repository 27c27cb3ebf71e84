/** Declares `seatrial fuzz`. */
import type { Command } from 'commander'
import { type Act, FAULT_TABLE, STRICT, WRITE_TEST, withDrawing, withReports, withTrials } from './shared.ts'

export function addFuzz(program: Command, act: Act): void {
  const what = 'manifests as "check" reads them, or suites; default: all suites'
  const command = withReports(withTrials(program.command('fuzz').argument('[what...]', what)))
    .summary('new trials until a budget is used up, for CI')
    .description('the corpus, then new trials of your manifests or of suites until the budget is used up')
    .option('--budget <time>', 'real time, such as 10m')
    .option('--trials <count>', 'trials in all; with --budget, whichever is used up first')
    .option(
      '--until-new-state-rate <share>',
      'ends when, with 95 % confidence, less than this share of trials (0.05, 5%) would still show a new state',
    )
    .option('--seed <number>', 'a number, or from-git: a number made of the commit; default: drawn and printed')
    .option(
      '--shard <i/n>',
      'part i of n: the parts of one seed have no trial in common; from-job/n in a pod of an Indexed Job',
    )
    .option(
      '--strategy <name>',
      'for suites: portfolio (default: all in turn), random, swarm or targeted: see "list strategies"',
    )
    .option('--resume', 'go on with the last campaign that these flags fit; nothing is run twice')
    .option('--suites <ids...>', 'the same as naming them as arguments')
    .option('--defects <ids...>', 'historical bugs to switch on')
    .option('--no-shrink', 'keep failures as they were drawn')
    .option('--test', WRITE_TEST)
    .option('--strict', STRICT)
    .option('--verbose', 'the whole summary: each property, each kind of fault, each strategy')
    .option('--coverage', FAULT_TABLE)
    .option('--checks', 'also replay the findings of "check" in the corpus')
  withDrawing(command).action(act(async () => (await import('../campaign/fuzz.ts')).fuzzCommand))
}
