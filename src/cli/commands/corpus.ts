/** Declares `seatrial corpus` with its four commands. */
import type { Command } from 'commander'
import { type Act, withTrials } from './shared.ts'

export function addCorpus(program: Command, act: Act): void {
  const corpus = program.command('corpus').description('the scenarios that are kept: list, merge, prune, tell')
  const load = () => import('../corpus/corpus.ts')
  corpus
    .command('list')
    .argument('[folders...]', 'default: .seatrial/corpus and fixtures/corpus')
    .description('every entry with its failure, size and explanation')
    .option('--json', 'a JSON line for each entry')
    .option('--dir <folder>', 'where findings are; default .seatrial')
    .action(act(async () => (await load()).corpusListCommand))
  corpus
    .command('merge')
    .argument('<sources...>', 'folders of a CI run, other corpora, or single scenario files')
    .description('adds new scenarios to the corpus, and of each group of failures the smallest example')
    .option('--into <folder>', 'the corpus; default .seatrial/corpus')
    .option('--dir <folder>', 'where findings are; default .seatrial')
    .option('--dry-run', 'only list the changes')
    .option('--json', 'JSON lines')
    .action(act(async () => (await load()).corpusMergeCommand))
  withTrials(corpus.command('prune').argument('[folder]', 'default .seatrial/corpus'))
    .description('runs every entry and removes those that no longer fail as recorded, or have a smaller twin')
    .option('--dry-run', 'only list the entries to remove')
    .action(act(async () => (await load()).corpusPruneCommand))
  corpus
    .command('tell')
    .alias('annotate')
    .argument('<entry>', 'its name, as "corpus list" prints it')
    .argument('<words...>', 'what the scenario shows, in a sentence or two')
    .description(
      'adds an explanation to an entry, and a name if you want; an entry with an explanation is never pruned',
    )
    .option('--name <name>', 'a new name')
    .option('--into <folder>', 'the corpus; default .seatrial/corpus, then fixtures/corpus')
    .option('--dir <folder>', 'where findings are; default .seatrial')
    .option('--json', 'a JSON line')
    .action(act(async () => (await load()).corpusTellCommand))
}
