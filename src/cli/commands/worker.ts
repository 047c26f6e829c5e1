import { parseDuration } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { defineCommand, formatExamples, textFlag, textFlagWithDefault } from '../flags.ts';
import { parseWorkerCount } from '../parse-number.ts';
import { openLoader } from '../product.ts';

/** Much longer than a busy machine is likely to stall this process. */
const DEFAULT_LEASE = '10s';

/** The `worker` command: runs jobs from Redis, for searches that were started elsewhere with `--queue`. */
export const workerCommand = defineCommand({
  command: 'worker',
  describe: 'run jobs for a search that was started with --queue',
  builder: (parser) =>
    parser
      .option('queue', textFlag('Redis URL, such as redis://host:6379'))
      .option('workers', textFlag('number of worker processes', 'one per core'))
      .option(
        'lease',
        textFlagWithDefault('timeout after which a silent worker loses its jobs to others', DEFAULT_LEASE),
      )
      .epilogue(
        formatExamples(
          ['worker --queue redis://10.0.0.5', 'run jobs on all cores, until Ctrl-C'],
          ['sweep testcases --seeds 1000000 --queue redis://10.0.0.5', 'start a sweep for the workers'],
        ),
      ),
  run: async ({ queue, workers, lease }, products) => {
    if (queue === undefined) throw badUsage('--queue is missing; allowed: redis://host:6379');
    const { checkQueueUrl } = await import('../sweep/redis.ts');
    const flags = {
      queueUrl: checkQueueUrl(queue),
      workers: parseWorkerCount(workers),
      leaseMs: parseDuration(lease, '--lease'),
    };
    const { runWorkerCommand } = await import('../sweep/queue-worker.ts');
    return runWorkerCommand(flags, await openLoader(products));
  },
});
