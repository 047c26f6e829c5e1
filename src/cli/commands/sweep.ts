import { parseDuration } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { parseSeedRange } from '../../runner/search/sweep/bounds.ts';
import {
  acceptedFlag,
  allowLostKeysFlag,
  coverageFlag,
  DEFAULT_OUT,
  DEFAULT_RUN_TIMEOUT,
  defineCommand,
  formatExamples,
  listArgument,
  lossFlag,
  protocolFlag,
  snapshotFlag,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../flags.ts';
import { parseWorkerCount } from '../parse-number.ts';
import { parseProtocolFlag, parseSetFlags } from '../parse-set.ts';
import { findOwnCommands, openLoader } from '../product.ts';

/** The `sweep` command: runs testcases under many seeds, on all cores or on several machines. */
export const sweepCommand = defineCommand({
  command: 'sweep [testcases..]',
  describe: 'run testcases under many seeds on all cores, and group the failures',
  builder: (parser) =>
    parser
      .positional('testcases', listArgument('testcase files, or folders of them'))
      .option(
        'seeds',
        textFlag('seed range such as 1..1000, or a count', '1..1000, or unlimited with --time'),
      )
      .option('workers', textFlag('number of worker processes', 'one per core'))
      .option('protocol', protocolFlag)
      .option('loss', lossFlag)
      .option('set', textFlag('compare values of a setting, nodes, loss or latency: NAME=VALUE,…'))
      .option('allow-lost-keys', allowLostKeysFlag)
      .option(
        'queue',
        textFlag('Redis URL, such as redis://host:6379, to share the runs among worker machines'),
      )
      .option('time', textFlag('time limit, such as 90s, 10m or 8h'))
      .option('patience', textFlagWithDefault('timeout of a single run', DEFAULT_RUN_TIMEOUT))
      .option('out', textFlagWithDefault('folder for the results, in sweep/<name>/', DEFAULT_OUT))
      .option('resume', switchFlag('continue an interrupted sweep from its saved results'))
      .option('shrink', {
        type: 'boolean',
        defaultDescription: 'with --queue only',
        describe: 'shrink one run of each kind of failure',
      })
      .option('snapshot', snapshotFlag)
      .option('coverage', coverageFlag)
      .option('accepted', acceptedFlag)
      .option('json', switchFlag('print JSON'))
      .option('csv', switchFlag('print the measurements of the store as CSV'))
      .option('junit', textFlag('file for a JUnit XML report'))
      .epilogue(
        formatExamples(
          ['sweep testcases --seeds 1..10000', 'run all testcases under many seeds'],
          [
            'sweep testcases/read.conf --seeds 50 --set loss=0,0.1,0.2',
            'print a table with a line for each value',
          ],
          ['sweep testcases/quorum --time 8h', 'run as many seeds as fit in eight hours'],
          ['sweep testcases/quorum --time 8h --resume', 'continue the next night'],
          [
            'sweep testcases --seeds 1000000 --queue redis://10.0.0.5',
            'share the runs among worker machines',
          ],
        ),
      ),
  run: async ({ testcases = [], seeds, queue, workers, time, patience, shrink, out, ...flags }, products) => {
    if (testcases.length === 0) throw badUsage('missing argument: testcase files, or folders of them');
    if (flags.csv && flags.json) throw badUsage('--csv and --json both print the result; give only one');
    const { checkQueueUrl } = await import('../sweep/redis.ts');
    const options = {
      ...flags,
      set: parseSetFlags(flags.set),
      protocol: parseProtocolFlag(flags.protocol),
      paths: testcases,
      seeds: seeds === undefined ? undefined : parseSeedRange(seeds),
      queueUrl: queue === undefined ? undefined : checkQueueUrl(queue),
      workers: parseWorkerCount(workers, queue),
      timeLimitMs: time === undefined ? undefined : parseDuration(time, '--time'),
      runTimeoutMs: parseDuration(patience, '--patience'),
      shrink: shrink ?? queue !== undefined,
      outFolder: out,
    };
    const { sweepTestcases } = await import('../sweep/sweep.ts');
    const runTimeoutMs = parseDuration(DEFAULT_RUN_TIMEOUT, '--patience');
    return sweepTestcases(
      options,
      { outFolder: DEFAULT_OUT, runTimeoutMs },
      await openLoader(products),
      async (scenario) => (await findOwnCommands(products, scenario)).sweep,
    );
  },
});
