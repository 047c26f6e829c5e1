import type { Argv } from 'yargs';
import { DEFAULT_SEED } from '../../scenario/read.ts';
import { parseInteger, parseSeed } from '../parse-number.ts';
import { locateTestcase } from '../testcase/examples.ts';
import { badUsage } from '../user-error.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand, formatExamples, textFlag } from './flags.ts';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('testcase', { type: 'string', describe: 'testcase file' })
    .option('seed', textFlag('random seed', `seed of the testcase, or ${DEFAULT_SEED}`))
    .epilogue(
      formatExamples(['verify testcases/read.conf --seed 7', 'show that a run can be reproduced exactly']),
    );

/**
 * The `verify` command: checks determinism by comparing the same run in two processes with different
 * environments.
 */
export const verifyCommand = defineCommand({
  command: 'verify [testcase]',
  describe: 'run a testcase in two processes, and show the first event that differs',
  builder: declareFlags,
  run: async ({ testcase, seed, color }) => {
    if (testcase === undefined) throw badUsage('no testcase is named; allowed: a testcase file');
    const seedNumber = seed === undefined ? undefined : parseSeed(seed);
    const { verify } = await import('../verify/verify.ts');
    return verify(locateTestcase(testcase), seedNumber, color);
  },
});

const declareWitnessFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('testcase', { type: 'string', describe: 'testcase file' })
    .option('seed', { type: 'string', demandOption: true, describe: 'random seed' })
    .option('from', { type: 'string', describe: 'event before the first one to show' })
    .option('to', { type: 'string', describe: 'last event to show' })
    .epilogue(
      formatExamples(['witness testcases/read.conf --seed 7', 'print digest and checkpoints as JSON']),
    );

/**
 * Hidden command that `verify` spawns as its second process. Prints the digest of the run, and optionally a
 * window of its events.
 */
export const witnessCommand = defineCommand({
  command: 'witness [testcase]',
  describe: false,
  builder: declareWitnessFlags,
  run: async ({ testcase, seed, from, to }) => {
    if (testcase === undefined) throw badUsage('no testcase is named; allowed: a testcase file');
    const { printObservedRun } = await import('../verify/observe-run.ts');
    const parseEventIndex = (text: string, flag: string) =>
      parseInteger(text, flag, 0, Number.MAX_SAFE_INTEGER);
    const window =
      from === undefined || to === undefined
        ? undefined
        : { from: parseEventIndex(from, '--from'), to: parseEventIndex(to, '--to') };
    return printObservedRun(testcase, parseSeed(seed), window);
  },
});
