import { availableParallelism } from 'node:os';
import type { Argv } from 'yargs';
import { parseDuration, parseInteger, parseSeeds } from '../parse-number.ts';
import { badUsage } from '../user-error.ts';
import type { GlobalFlags } from './flags.ts';
import {
  DEFAULT_OUT,
  DEFAULT_RUN_TIMEOUT,
  defineCommand,
  formatExamples,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from './flags.ts';

const MAX_WORKERS = 1024;

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('testcases', { type: 'string', array: true, describe: 'testcase files, or folders of them' })
    .option(
      'seeds',
      textFlag('range of seeds like 1..1000, or their number', '1..1000, or unlimited with --time'),
    )
    .option('workers', textFlag('number of worker processes', 'one per core'))
    .option('queue', textFlag('URL of Redis, redis://host:6379, to share the work with other machines'))
    .option('time', textFlag('time limit, such as 90s, 10m or 8h'))
    .option('patience', textFlagWithDefault('timeout of a single run', DEFAULT_RUN_TIMEOUT))
    .option('out', textFlagWithDefault('folder for the journal, in sweep/<name>/', DEFAULT_OUT))
    .option('resume', switchFlag('continue an interrupted sweep from its journal'))
    .option('shrink', {
      type: 'boolean',
      defaultDescription: 'with --queue only',
      describe: 'shrink one run of each kind of failure',
    })
    .option('json', switchFlag('print JSON'))
    .option('junit', textFlag('file for a JUnit XML report'))
    .epilogue(
      formatExamples(
        ['sweep testcases --seeds 1..10000', 'run all testcases under many seeds'],
        ['sweep testcases/quorum --time 8h', 'run as many seeds as fit in eight hours'],
        ['sweep testcases/quorum --time 8h --resume', 'continue the next night'],
        ['sweep testcases --seeds 1000000 --queue redis://10.0.0.5', 'run on all machines that run worker'],
      ),
    );

/**
 * The `sweep` command: runs testcases under many seeds, on all cores or, with `--queue`, on several machines.
 */
export const sweepCommand = defineCommand({
  command: 'sweep [testcases..]',
  describe: 'run testcases under many seeds on all cores, and group the failures',
  builder: declareFlags,
  run: async ({ testcases = [], seeds, queue, workers, time, patience, color, ...flags }) => {
    if (testcases.length === 0)
      throw badUsage('no testcase is named; allowed: testcase files, or folders of them');
    if (queue !== undefined && workers !== undefined)
      throw badUsage('--workers is for this machine; with --queue, the command worker takes it');
    const { checkQueueUrl } = await import('../sweep/redis.ts');
    const options = {
      paths: testcases,
      seeds: seeds === undefined ? undefined : parseSeeds(seeds),
      queue: queue === undefined ? undefined : checkQueueUrl(queue),
      workers:
        workers === undefined ? availableParallelism() : parseInteger(workers, '--workers', 1, MAX_WORKERS),
      timeMs: time === undefined ? undefined : parseDuration(time, '--time'),
      runTimeoutMs: parseDuration(patience, '--patience'),
      shrink: flags.shrink ?? queue !== undefined,
      out: flags.out,
      resume: flags.resume,
      json: flags.json,
      junit: flags.junit,
      colour: color,
    };
    const { sweepTestcases } = await import('../sweep/sweep.ts');
    return sweepTestcases(options);
  },
});

/** Hidden command that `sweep` spawns for each of its worker processes. */
export const sweepWorkerCommand = defineCommand({
  command: 'sweep-worker',
  describe: false,
  run: async () => {
    const { sweepWorker } = await import('../sweep/worker-main.ts');
    return sweepWorker();
  },
});
