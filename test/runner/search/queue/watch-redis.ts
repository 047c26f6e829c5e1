import type { ChildProcess } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import type { Broker } from '../../../../src/runner/search/queue/broker.ts';
import { SearchRegistry } from '../../../../src/runner/search/queue/registry.ts';

/** Stops the process of a `worker` command with SIGSTOP, at a moment when it holds a job. */
export async function freezeAmidJob(broker: Broker, worker: ChildProcess): Promise<void> {
  const signal = AbortSignal.timeout(120_000);
  for (;;) {
    while (!(await holdsJob(broker, worker))) await pause(5, undefined, { signal });
    worker.kill('SIGSTOP');
    // A result may be on its way.
    await pause(100);
    if (await holdsJob(broker, worker)) return;
    worker.kill('SIGCONT');
  }
}

/** Waits until workers have noticed the end of a search, and returns the keys that are left in Redis. */
export async function listKeysLeft({ redis }: Broker): Promise<readonly string[]> {
  let keys: readonly string[] = [];
  for (let look = 0; look < 10; look += 1) {
    await pause(1_000);
    keys = await redis.keys('*');
    if (keys.length === 0) break;
  }
  return keys;
}

async function holdsJob(broker: Broker, { pid }: ChildProcess): Promise<boolean> {
  const [search] = await new SearchRegistry(broker).list();
  if (search === undefined) return false;
  const queue = broker.openQueue(search.id);
  const jobs = await queue.getActive().finally(() => queue.close());
  return jobs.some((job) => job?.processedBy?.includes(`/${pid}/`));
}
