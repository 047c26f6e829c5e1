import { parseInteger } from '../../../base/os/parse-number.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import {
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from '../../../cli/flags.ts';
import { claimRun } from '../../../cli/product.ts';
import { TOPOLOGIES, WORKLOAD_NAMES } from '../../../scenario/maelstrom/call-workload.ts';

const MAX_PORT = 65_535;
const DEFAULT_NODE_COUNT = '5';

/** The `maelstrom test` command: simulates a program written for Jepsen's Maelstrom, with the same flags. */
export const maelstromCommand = defineCommand({
  command: 'maelstrom [action] [args..]',
  follows: 'check',
  describe: 'test programs that were written for Maelstrom',
  builder: (parser) =>
    parser
      .positional('action', { type: 'string', describe: 'test, or serve to show the last run in a browser' })
      .positional('args', { type: 'string', array: true, describe: 'arguments of the program, after --' })
      .option('workload', {
        alias: 'w',
        ...textFlagWithDefault('kind of requests that clients send', 'lin-kv'),
        choices: WORKLOAD_NAMES,
      })
      .option('bin', textFlag('program that runs a node'))
      .option(
        'node-count',
        textFlag('number of nodes, named n0, n1 and so on; overrides --nodes', `"${DEFAULT_NODE_COUNT}"`),
      )
      .option('nodes', textFlag('names of the nodes, such as n1,n2,n3'))
      .option('time-limit', textFlagWithDefault('seconds in which clients send requests', '60'))
      .option('rate', textFlagWithDefault('requests per second, across all clients', '5'))
      .option('concurrency', textFlagWithDefault('number of clients; 3n means three per node', '1n'))
      .option('latency', textFlagWithDefault('mean delay of a message, in ms', '0'))
      .option('latency-dist', {
        ...textFlagWithDefault('distribution of delays', 'constant'),
        choices: ['constant', 'uniform', 'exponential'] as const,
      })
      .option('nemesis', { ...textFlag('kind of faults to inject'), choices: ['partition'] as const })
      .option('nemesis-interval', textFlagWithDefault('mean seconds from one fault to the next', '10'))
      .option('topology', {
        ...textFlagWithDefault('neighbours, for broadcast', 'grid'),
        choices: TOPOLOGIES,
      })
      .option('availability', textFlag('fraction of requests that must succeed: 0 to 1, or "total" for all'))
      .option(
        'consistency-models',
        textFlagWithDefault('comma-separated isolation levels of transactions', 'strict-serializable'),
      )
      .option('key-count', textFlagWithDefault('number of keys that transactions use at a time', '10'))
      .option('max-txn-length', textFlagWithDefault('maximum number of steps in a transaction', '4'))
      .option('max-writes-per-key', textFlagWithDefault('writes to a key before it is replaced', '16'))
      .option('test-count', textFlagWithDefault('number of runs, each with the next seed', '1'))
      .option('seed', textFlagWithDefault('random seed of the first run', '1'))
      .option('out', textFlagWithDefault('folder for the files of each run', DEFAULT_OUT))
      .option('port', textFlagWithDefault('port for serve on 127.0.0.1; 0: any free port', '0'))
      .option('log-stderr', switchFlag('print what nodes write to stderr'))
      // Maelstrom logs sends and receipts separately. The trace has both, so either flag turns it on.
      .option('log-net-send', switchFlag('write each message to trace.ndjson'))
      .option('log-net-recv', switchFlag('write each message to trace.ndjson'))
      .epilogue(
        formatExamples(
          ['maelstrom test -w echo --bin ./node.py --node-count 1', 'run a program as one node'],
          [
            'maelstrom test -w broadcast --bin ./node --nemesis partition',
            'partition the network periodically',
          ],
        ),
      ),
  run: async ({ action, args = [], bin, ...flags }, products) => {
    if (action === 'serve') {
      const port = parseInteger(flags.port, '--port', 0, MAX_PORT);
      const { findLatestRun } = await import('../maelstrom/latest-run.ts');
      const [run, own] = await claimRun(products, { target: findLatestRun(flags.out), seed: undefined });
      const { playInBrowser } = await import('../../../cli/play/play-in-browser.ts');
      return (own.play ?? playInBrowser)(run, { changes: [], port });
    }
    if (action !== 'test')
      throw badUsage(
        `${action === undefined ? 'missing action' : `unknown action '${action}'`}; allowed: maelstrom test, maelstrom serve`,
      );
    if (bin === undefined) throw badUsage('missing --bin FILE, the executable that runs a node');
    const { runMaelstromTests } = await import('../maelstrom/test-programs.ts');
    const nodeCount = flags.nodeCount ?? (flags.nodes === undefined ? DEFAULT_NODE_COUNT : undefined);
    return runMaelstromTests({ ...flags, nodeCount, bin, args });
  },
});
