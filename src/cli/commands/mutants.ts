import { parseInteger } from '../../base/os/parse-number.ts';
import { defineCommand, formatExamples, listArgument, switchFlag, textFlagWithDefault } from '../flags.ts';

const MAX_SEEDS = 1_000_000;

/**
 * The `mutants` command: injects known bugs (mutants) into the store, and lists which checkers catch each.
 */
export const mutantsCommand = defineCommand({
  command: 'mutants [names..]',
  describe: 'inject bugs into the store, and see whether the checkers find them',
  builder: (parser) =>
    parser
      .positional('names', listArgument('mutants to test; all by default'))
      .option(
        'seeds',
        textFlagWithDefault('number of seeds to try before a mutant counts as escaped', '1000'),
      )
      .option('sound', switchFlag('test only the unchanged store'))
      .option('shrink', switchFlag('shrink each failure, and print how long it took'))
      .option('json', switchFlag('print JSON'))
      .option('markdown', switchFlag('print the page test/mutants/reported.md'))
      .epilogue(
        formatExamples(
          ['mutants', 'test all mutants, and show which checker finds each'],
          ['mutants quorum-of-one --shrink', 'show how one of them fails'],
        ),
      ),
  run: async ({ names = [], seeds, sound, shrink, json, markdown, color }) => {
    const seedCount = parseInteger(seeds, '--seeds', 1, MAX_SEEDS);
    const { bundleAndTestMutants } = await import('../mutants.ts');
    return bundleAndTestMutants({ names, unmodifiedOnly: sound, seedCount, shrink, json, markdown, color });
  },
});
