import { availableParallelism } from 'node:os';
import type { Argv } from 'yargs';
import { parseDuration, parseInteger } from '../parse-number.ts';
import { badUsage } from '../user-error.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand, formatExamples, textFlag, textFlagWithDefault } from './flags.ts';

const MAX_WORKERS = 1024;
/** Much longer than a busy machine is likely to stall this process. */
const DEFAULT_LEASE = '10s';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .option('queue', textFlag('URL of Redis: redis://host:6379'))
    .option('workers', textFlag('number of worker processes', 'one per core'))
    .option(
      'lease',
      textFlagWithDefault('reassign the batches of this machine if it is silent this long', DEFAULT_LEASE),
    )
    .epilogue(
      formatExamples(
        ['worker --queue redis://10.0.0.5', 'run batches on all cores, until Ctrl-C'],
        ['sweep testcases --seeds 1000000 --queue redis://10.0.0.5', 'start such a sweep'],
      ),
    );

/**
 * The `worker` command: runs batches from a Redis queue, for sweeps started elsewhere with `sweep --queue`.
 */
export const workerCommand = defineCommand({
  command: 'worker',
  describe: 'run batches of sweeps started with --queue, on any machine',
  builder: declareFlags,
  run: async ({ queue, workers, lease }) => {
    if (queue === undefined) throw badUsage('--queue is missing; allowed: redis://host:6379');
    const { checkQueueUrl } = await import('../sweep/redis.ts');
    const flags = {
      queue: checkQueueUrl(queue),
      workers:
        workers === undefined ? availableParallelism() : parseInteger(workers, '--workers', 1, MAX_WORKERS),
      leaseMs: parseDuration(lease, '--lease'),
    };
    const { runWorkerCommand } = await import('../sweep/queue-worker.ts');
    return runWorkerCommand(flags);
  },
});
