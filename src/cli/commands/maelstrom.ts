import type { Argv } from 'yargs';
import { TOPOLOGIES, WORKLOAD_NAMES } from '../../scenario/maelstrom/call-workload.ts';
import { badUsage } from '../user-error.ts';
import type { GlobalFlags } from './flags.ts';
import {
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  switchFlag,
  textFlag,
  textFlagWithDefault,
} from './flags.ts';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('action', { type: 'string', describe: 'action to take; must be test' })
    .positional('args', { type: 'string', array: true, describe: 'arguments of the program, after --' })
    .option('workload', {
      alias: 'w',
      ...textFlagWithDefault('kind of requests that clients send', 'lin-kv'),
      choices: WORKLOAD_NAMES,
    })
    .option('bin', textFlag('program that runs a node'))
    .option('node-count', textFlagWithDefault('number of nodes, n0 to nN', '5'))
    .option('time-limit', textFlagWithDefault('seconds in which clients send requests', '60'))
    .option('rate', textFlagWithDefault('requests per second, across all clients', '5'))
    .option('concurrency', textFlagWithDefault('number of clients; 3n: three for each node', '1n'))
    .option('latency', textFlagWithDefault('mean delay of a message, in ms', '0'))
    .option('latency-dist', {
      ...textFlagWithDefault('distribution of delays', 'constant'),
      choices: ['constant', 'uniform', 'exponential'] as const,
    })
    .option('nemesis', { ...textFlag('kind of faults to inject'), choices: ['partition'] as const })
    .option('nemesis-interval', textFlagWithDefault('mean seconds from one fault to the next', '10'))
    .option('topology', { ...textFlagWithDefault('neighbours, for broadcast', 'grid'), choices: TOPOLOGIES })
    .option('availability', textFlag('minimum share of requests that succeed, or total'))
    .option(
      'consistency-models',
      textFlagWithDefault('isolation level of transactions', 'strict-serializable'),
    )
    .option('key-count', textFlagWithDefault('number of keys that transactions use at a time', '10'))
    .option('max-txn-length', textFlagWithDefault('maximum number of steps in a transaction', '4'))
    .option('max-writes-per-key', textFlagWithDefault('writes to a key before it is replaced', '16'))
    .option('test-count', textFlagWithDefault('number of runs, each with the next seed', '1'))
    .option('seed', textFlagWithDefault('random seed of the first run', '1'))
    .option('out', textFlagWithDefault('folder for the files of each run', DEFAULT_OUT))
    .option('log-stderr', switchFlag('print what nodes write to stderr'))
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
    );

/**
 * The `maelstrom test` command: simulates a program written for Jepsen's Maelstrom workbench, accepting
 * Maelstrom's own flags.
 */
export const maelstromCommand = defineCommand({
  command: 'maelstrom [action] [args..]',
  describe: 'test programs that were written for Maelstrom',
  builder: declareFlags,
  run: async ({ action, args = [], bin, color, ...flags }) => {
    if (action !== 'test')
      throw badUsage(`maelstrom ${action ?? 'alone'} does nothing; allowed: maelstrom test`);
    if (bin === undefined)
      throw badUsage('no program is named; allowed: --bin FILE, an executable file that runs a node');
    const { runMaelstromTests } = await import('../maelstrom/test-programs.ts');
    return runMaelstromTests({ ...flags, bin, args, colour: color });
  },
});
