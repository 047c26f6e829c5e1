import { parseInteger } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { locateTestcase } from '../../runner/open/examples.ts';
import { DEFAULT_SEED } from '../../runner/open/parse/testcase.ts';
import { defineCommand, formatExamples, textFlag, variationFlags } from '../flags.ts';
import { parseSeed } from '../parse-number.ts';
import { parseVariation } from '../parse-set.ts';
import { openLoader } from '../product.ts';

/** The `verify` command: checks determinism by comparing the same run in two different processes. */
export const verifyCommand = defineCommand({
  command: 'verify [testcase]',
  describe: 'run a testcase in two processes, and show where the runs differ',
  builder: (parser) =>
    parser
      .positional('testcase', { type: 'string', describe: 'testcase file' })
      .option('seed', textFlag('random seed', `seed of the testcase, or ${DEFAULT_SEED}`))
      .options(variationFlags)
      .epilogue(
        formatExamples(['verify testcases/read.conf --seed 7', 'show that a run can be reproduced exactly']),
      ),
  run: async ({ testcase, seed, color, ...others }, products) => {
    if (testcase === undefined) throw badUsage('missing argument: a testcase file');
    const seedNumber = seed === undefined ? undefined : parseSeed(seed);
    const { verify } = await import('../verify/verify.ts');
    const [file, flags] = [locateTestcase(testcase), parseVariation(others)];
    return verify((await openLoader(products)).loadTestcase(file, flags), seedNumber, color);
  },
});

/**
 * Hidden command that `verify` spawns as its second process, to observe the same run. Prints the digests
 * (hashes) of the run, and optionally a range of its events.
 */
export const observeRunCommand = defineCommand({
  command: 'witness [testcase]',
  describe: false,
  builder: (parser) =>
    parser
      .positional('testcase', { type: 'string', describe: 'testcase file' })
      .option('seed', { type: 'string', demandOption: true, describe: 'random seed' })
      .options(variationFlags)
      .option('from', { type: 'string', describe: 'number of events to skip' })
      .option('to', { type: 'string', describe: 'number of the last event to show' })
      .epilogue(
        formatExamples(['witness testcases/read.conf --seed 7', 'print the digests of a run as JSON']),
      ),
  run: async ({ testcase, seed, from, to, ...others }, products) => {
    if (testcase === undefined) throw badUsage('missing argument: a testcase file');
    const { printObservedRun } = await import('../verify/observe-run.ts');
    const parseEventIndex = (text: string, flag: string) =>
      parseInteger(text, flag, 0, Number.MAX_SAFE_INTEGER);
    const eventRange =
      from === undefined || to === undefined
        ? undefined
        : { from: parseEventIndex(from, '--from'), to: parseEventIndex(to, '--to') };
    const { loadTestcase } = await openLoader(products);
    return printObservedRun(loadTestcase(testcase, parseVariation(others)), parseSeed(seed), eventRange);
  },
});
