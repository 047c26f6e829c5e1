import { parseDuration, parseInteger } from '../../../base/os/parse-number.ts';
import { defineCommand, formatExamples, switchFlag, textFlagWithDefault } from '../../../cli/flags.ts';
import { declareNodeAddressFlags } from './client.ts';

export const benchCommand = defineCommand({
  command: 'bench',
  describe: 'measure throughput and latency of a running cluster',
  builder: (parser) =>
    declareNodeAddressFlags(parser)
      .option('clients', textFlagWithDefault('concurrent clients', '16'))
      .option('time', textFlagWithDefault('duration, such as 30s or 5m', '10s'))
      .option('mix', textFlagWithDefault('weights of read, write, delete, cas and txn', 'read=1,write=1'))
      .option('level', {
        choices: ['one', 'quorum', 'linearizable', 'cas'] as const,
        requiresArg: true,
        defaultDescription: "the node's",
        describe: 'consistency level of read, write and delete',
      })
      .option('keys', textFlagWithDefault('number of keys, which are removed afterward', '1000'))
      .option('value-bytes', textFlagWithDefault('size of each value', '100'))
      .option('txn-keys', textFlagWithDefault('keys that each transaction writes', '2'))
      .option('json', switchFlag('print the results as JSON'))
      .epilogue(
        formatExamples(['bench --mix read=9,txn=1 --clients 50', 'send mostly reads, and some transactions']),
      ),
  run: async ({ clients, time, mix, level, keys, valueBytes, txnKeys, json, ...flags }) => {
    const { parseMix, runBench } = await import('../client/bench.ts');
    const keyCount = parseInteger(keys, '--keys', 1, 1_000_000);
    const plan = {
      clientCount: parseInteger(clients, '--clients', 1, 1_000),
      durationMs: parseDuration(time, '--time'),
      mix: parseMix(mix),
      level,
      keyCount,
      valueBytes: parseInteger(valueBytes, '--value-bytes', 0, 64 * 1024 * 1024),
      keysPerTransaction: Math.min(keyCount, parseInteger(txnKeys, '--txn-keys', 1, 64)),
    };
    const { createClient } = await import('../client/request.ts');
    return runBench(createClient(flags, { connections: plan.clientCount }), plan, { json });
  },
});
