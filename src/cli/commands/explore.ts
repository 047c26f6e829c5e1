import { parseDuration, parseInteger } from '../../base/os/parse-number.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import { badUsage } from '../../base/os/user-error.ts';
import {
  acceptedFlag,
  coverageFlag,
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  snapshotFlag,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../flags.ts';
import { parseSeed, parseWorkerCount } from '../parse-number.ts';
import { findOwnCommands, openLoader } from '../product.ts';
import type { RunFlags } from '../run/run-testcases.ts';

const MAX_DEVIATIONS = 10;
const MAX_TICKS = 100_000_000;
const MAX_RUNS = 100_000_000;

/** The defaults of the search of packets. Any of these flags chooses that search for services too. */
const PACKET_DEFAULTS = { deviations: '2', late: '100', from: '0' };

function packetFlag(describe: string, name: keyof typeof PACKET_DEFAULTS) {
  return textFlag(describe, JSON.stringify(PACKET_DEFAULTS[name]));
}

export const exploreCommand = defineCommand({
  command: 'explore [testcase]',
  describe: 'search for failures by injecting faults at single messages',
  builder: (parser) =>
    parser
      .positional('testcase', { type: 'string', describe: 'scenario file' })
      .option('time', textFlagWithDefault('services: time limit, such as 90s or 10m', '5m'))
      .option('workers', textFlag('services: number of worker processes', 'one per core'))
      .option('queue', textFlag('services: Redis URL, to share the search among worker machines'))
      .option('near', textFlag('services: saved finding to try to reproduce first, after a fix'))
      .option('ignore-status', switchFlag('services: allow a client to exit with any status after a fault'))
      .option(
        'deviations',
        packetFlag('maximum number of lost, late or reordered packets per run', 'deviations'),
      )
      .option('late', packetFlag('maximum additional delay of a packet, in ticks', 'late'))
      .option('from', packetFlag('first tick at which packets may be lost, late or reordered', 'from'))
      .option('runs', textFlagWithDefault('maximum number of runs', '100000'))
      .option('seed', textFlag('random seed for all other choices', 'seed of the testcase'))
      .option('out', textFlagWithDefault('folder for the testcase and files of a failing run', DEFAULT_OUT))
      .option('snapshot', snapshotFlag)
      .option('coverage', coverageFlag)
      .option('accepted', acceptedFlag)
      .option('json', switchFlag('services: print JSON'))
      .option('junit', textFlag('services: file for a JUnit XML report'))
      .epilogue(
        formatExamples(
          ['explore orrery.yaml', 'inject a fault at each kind of message in turn'],
          ['explore cluster.yaml', 'with swarm.rounds: aim faults at elections and other rare moments'],
          ['explore lock.yaml', 'try all runs with at most two packets out of order'],
          ['explore lock.yaml --deviations 3 --late 20', 'try three, each at most 20 ticks late'],
        ),
      ),
  run: async ({ testcase, deviations, late, from, runs, seed, out, time, workers, ...flags }, products) => {
    if (testcase === undefined) throw badUsage('missing argument: a scenario file');
    const options = {
      ...flags,
      testcasePath: testcase,
      maxDeviations: parseInteger(
        deviations ?? PACKET_DEFAULTS.deviations,
        '--deviations',
        0,
        MAX_DEVIATIONS,
      ),
      maxDelayTicks: parseInteger(late ?? PACKET_DEFAULTS.late, '--late', 0, MAX_TICKS),
      firstTick: parseInteger(from ?? PACKET_DEFAULTS.from, '--from', 0, MAX_TICKS),
      maxRuns: parseInteger(runs, '--runs', 1, MAX_RUNS),
      seed: seed === undefined ? undefined : parseSeed(seed),
      asksForPackets: (deviations ?? late ?? from) !== undefined,
      timeLimitMs: parseDuration(time, '--time'),
      workers: parseWorkerCount(workers, flags.queue),
      ignoresStatus: flags.ignoreStatus,
      outFolder: out,
      runFiles: async (runFlags: RunFlags) => (await import('../run-files.ts')).runFiles(runFlags, products),
    };
    const [{ openRun }, loader] = [await import('../open-run.ts'), await openLoader(products)];
    // Outside a promise callback, a baseline is measured in this process, whose snapshots then serve the search.
    const run = await runInMacrotask(() => openRun(loader, { target: testcase, seed: options.seed }));
    const own = await findOwnCommands(products, run.scenario);
    return (own.explore ?? (await import('../explore/explore.ts')).explore)(run, options);
  },
});
