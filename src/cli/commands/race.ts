import { parseDuration } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import type { RaceDepth } from '../../runner/search/race/strategies/strategy.ts';
import {
  acceptedFlag,
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  snapshotFlag,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../flags.ts';
import { parseSeed, parseWorkerCount } from '../parse-number.ts';

export const raceCommand = defineCommand({
  command: 'race [testcase]',
  describe: 'find races and crash bugs in an application, with no assertion',
  builder: (parser) =>
    parser
      .positional('testcase', {
        type: 'string',
        default: 'orrery.yaml',
        describe: 'scenario whose client plays a flow of requests',
      })
      .option('quick', switchFlag('try only the likeliest schedules, as for CI'))
      .option('thorough', switchFlag('try repeated requests and unrelated pairs too'))
      .option('time', textFlagWithDefault('time limit, such as 90s, 10m or 8h', '10m'))
      .option('workers', textFlag('number of worker processes', 'one per core'))
      .option('queue', textFlag('URL of Redis, to search on the machines that run worker'))
      .option('accepted', acceptedFlag)
      .option('seed', textFlag('random seed', 'seed of the testcase'))
      .option('out', textFlagWithDefault('folder for the results, in race/', DEFAULT_OUT))
      .option('snapshot', snapshotFlag)
      .option('json', switchFlag('print JSON'))
      .option('junit', textFlag('file for a JUnit XML report'))
      .option('sarif', textFlag('file for a SARIF report, which puts findings at their lines'))
      .epilogue(
        formatExamples(
          ['race orrery.yaml', 'race the requests of the flow, and cut them off'],
          ['race --quick --junit race.xml', 'a shorter search, for CI'],
        ),
      ),
  run: async ({ testcase, quick, thorough, time, workers, seed, out, ...flags }) => {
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
    const { raceFile } = await import('../race/race.ts');
    return raceFile(testcase, options);
  },
});
