import { parseDuration, parseInteger } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { CHECKER_NAMES } from '../../scenario/expectation.ts';
import {
  defineCommand,
  formatExamples,
  snapshotFlag,
  textFlag,
  textFlagWithDefault,
  variationFlags,
} from '../flags.ts';
import { parseSeed } from '../parse-number.ts';
import { parseVariation } from '../parse-set.ts';
import { claimRun } from '../product.ts';

const MAX_RUNS = 1_000_000;

/** The `shrink` command: reduces a failing run to the smallest scenario that fails in the same way. */
export const shrinkCommand = defineCommand({
  command: 'shrink [run]',
  describe: 'shrink a failing run to the smallest testcase that still fails',
  builder: (parser) =>
    parser
      .positional('run', { type: 'string', describe: 'folder of a run that failed, or a testcase file' })
      .option('seed', textFlag('random seed of the failing run', 'seed of the run or testcase'))
      .options(variationFlags)
      .option('out', textFlag('file to write', 'in testcases/regression/'))
      .option('checker', textFlag('checker that must keep failing', 'the first that fails'))
      .option('runs', textFlagWithDefault('maximum number of runs', '5000'))
      .option(
        'time',
        textFlagWithDefault('time limit, such as 90s or 1h; writes the best result so far', '5m'),
      )
      .option('snapshot', snapshotFlag)
      .epilogue(
        formatExamples(
          ['shrink out/storm/17', 'write a small testcase that fails as this run did'],
          ['shrink storm.yaml --seed 17 --out small.yaml', 'do the same for a testcase and a seed'],
        ),
      ),
  run: async ({ run, seed, out, checker, runs, time, ...others }, products) => {
    if (run === undefined) throw badUsage('missing argument: the folder of a run, or a testcase file');
    if (checker !== undefined && !CHECKER_NAMES.some((checkerName) => checkerName === checker))
      throw badUsage(`--checker is '${checker}'; allowed: ${CHECKER_NAMES.join(', ')}`);
    const options = {
      target: run,
      ...parseVariation(others),
      outFile: out,
      checker,
      seed: seed === undefined ? undefined : parseSeed(seed),
      maxRuns: parseInteger(runs, '--runs', 1, MAX_RUNS),
      timeLimitMs: parseDuration(time, '--time'),
    };
    const [opened, own] = await claimRun(products, options);
    return (own.shrink ?? (await import('../shrink/shrink.ts')).shrinkRun)(opened, options);
  },
});
