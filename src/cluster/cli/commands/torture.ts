import { EXIT_BY_VERDICT } from '../../../base/os/exit-status.ts';
import { parseDuration, parseInteger } from '../../../base/os/parse-number.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import {
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../../../cli/flags.ts';
import { parseSeed } from '../../../cli/parse-number.ts';
import { openLoader } from '../../../cli/product.ts';
import { locateTestcase } from '../../../runner/open/examples.ts';
import { DEFAULT_STORAGE, STORAGES } from '../../server/storage/engine.ts';

/** Each node is a real process on this machine. */
const MAX_NODES = 20;

/** The `torture` command: runs a scenario's workload and faults against real node processes. */
export const tortureCommand = defineCommand({
  command: 'torture [scenario]',
  describe: 'run a scenario on real processes, and check what clients saw',
  builder: (parser) =>
    parser
      .positional('scenario', {
        type: 'string',
        describe: 'scenario file whose profile field is lan or drill',
      })
      .option('nodes', textFlag(`number of processes, 1 to ${MAX_NODES}`, 'hosts of the scenario'))
      .option('time', textFlag('duration, such as 60s or 10m; the faults are adapted to fill it'))
      .option('seed', textFlag('random seed', 'seed of the scenario'))
      .option(
        'storage',
        textFlagWithDefault(`storage engine of the nodes: ${STORAGES.join(', ')}`, DEFAULT_STORAGE),
      )
      .option(
        'out',
        textFlagWithDefault('folder for the files of the run, in torture/<scenario>/<seed>/', DEFAULT_OUT),
      )
      .option('compare', switchFlag('simulate the same run afterwards, and compare both'))
      .option('keep', switchFlag('keep data, logs and flight records of the nodes even if the run passes'))
      .epilogue(
        formatExamples(
          ['torture testcases/torture/kills-one-after-the-other.yaml', 'kill one node after the other'],
          ['torture storm.yaml --time 60s --nodes 5', 'run a scenario of your own for a minute'],
        ),
      ),
  run: async ({ scenario, nodes, time, seed, storage, out, keep, compare, color }, products) => {
    if (scenario === undefined) throw badUsage('missing argument: a scenario file');
    if (!STORAGES.some((storageName) => storageName === storage))
      throw badUsage(`--storage is '${storage}'; allowed: ${STORAGES.join(', ')}`);
    const { runTorture } = await import('../torture/torture.ts');
    const flags = {
      file: locateTestcase(scenario),
      nodeCount: nodes === undefined ? undefined : parseInteger(nodes, '--nodes', 1, MAX_NODES),
      timeMs: time === undefined ? undefined : parseDuration(time, '--time'),
      seed: seed === undefined ? undefined : parseSeed(seed),
      storage,
      outFolder: out,
      keep,
      compare,
      color,
    };
    return EXIT_BY_VERDICT[await runTorture(flags, await openLoader(products))];
  },
});
