import { parseDuration } from '../../../base/os/parse-number.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import {
  acceptedFlag,
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  snapshotFlag,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../../../cli/flags.ts';
import { parseSeed, parseWorkerCount } from '../../../cli/parse-number.ts';
import { openLoader } from '../../../cli/product.ts';
import { locateTestcase } from '../../../runner/open/examples.ts';
import type { RaceDepth } from '../../race/strategies/strategy.ts';

export const raceCommand = defineCommand({
  command: 'race [testcase]',
  follows: 'flow',
  describe: 'find races and crash bugs in an application, without assertions',
  builder: (parser) =>
    parser
      .positional('testcase', {
        type: 'string',
        default: 'orrery.yaml',
        describe: 'scenario whose client sends the requests to test',
      })
      .option('quick', switchFlag('try only the likeliest schedules, as for CI'))
      .option('thorough', switchFlag('try repeated requests and unrelated pairs too'))
      .option('time', textFlagWithDefault('time limit, such as 90s, 10m or 8h', '10m'))
      .option('workers', textFlag('number of worker processes', 'one per core'))
      .option('queue', textFlag('Redis URL, to share the search among worker machines'))
      .option('accepted', acceptedFlag)
      .option('seed', textFlag('random seed', 'seed of the testcase'))
      .option('out', textFlagWithDefault('folder for the results, in race/', DEFAULT_OUT))
      .option('snapshot', snapshotFlag)
      .option('json', switchFlag('print JSON'))
      .option('junit', textFlag('file for a JUnit XML report'))
      .option('sarif', textFlag('file for a SARIF report, with the source line of each finding'))
      .epilogue(
        formatExamples(
          ['race orrery.yaml', 'overlap the requests of the flow, and interrupt them with crashes'],
          ['race --quick --junit race.xml', 'run a shorter search, for CI'],
        ),
      ),
  run: async ({ testcase, quick, thorough, time, workers, seed, out, ...flags }, products) => {
    if (quick && thorough) throw badUsage('give either --quick or --thorough');
    const depth: RaceDepth = thorough ? 'thorough' : 'default';
    const options = {
      ...flags,
      depth: quick ? ('quick' as const) : depth,
      timeLimitMs: parseDuration(time, '--time'),
      workers: parseWorkerCount(workers, flags.queue),
      seed: seed === undefined ? undefined : parseSeed(seed),
      outFolder: out,
    };
    const { race } = await import('../race/race.ts');
    return race((await openLoader(products)).loadTestcase(locateTestcase(testcase)), options);
  },
});
