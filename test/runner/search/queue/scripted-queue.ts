import { setTimeout as pause } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import type { TestcaseText } from '../../../../src/runner/open/testcase.ts';
import { Broker } from '../../../../src/runner/search/queue/broker.ts';
import { QueueDispatcher } from '../../../../src/runner/search/queue/dispatcher.ts';
import { QueueWorker, type QueueWorkerOptions } from '../../../../src/runner/search/queue/queue-worker.ts';
import type { Executor } from '../../../../src/runner/search/sweep/backlog.ts';
import type { Build } from '../../../../src/runner/search/sweep/build.ts';
import { scriptedTestcase, spawnScriptedWorker, type WorkerScript } from '../sweep/scripted-worker.ts';

export const BUILD: Build = { version: '1', program: 'p', digest: 'd', node: 'n' };

export async function connect(
  t: ExecutionContext,
  url: string,
  onConnectionChange = (_: boolean) => {},
): Promise<Broker> {
  const broker = await Broker.connect(url, onConnectionChange);
  t.teardown(() => broker.close());
  return broker;
}

/** Runs scripted testcases through the queue `id`. */
export function queueExecutor(
  broker: Broker,
  scripts: readonly WorkerScript[],
  id = 'sweep-a',
  since = 0,
): Executor {
  const testcases = scripts.map((script) => scriptedTestcase(script));
  const sweep = {
    kind: 'sweep',
    id,
    name: id,
    build: BUILD,
    testcases,
    runTimeoutMs: 60_000,
    since,
  } as const;
  return (backlog, onResult) =>
    new QueueDispatcher(broker, sweep, backlog, onResult, { onNote: () => {}, onProcessCount: () => {} });
}

/** Starts a queue worker with scripted processes, which runs until `stop` or the end of the test. */
export function startQueueWorker(
  t: ExecutionContext,
  broker: Broker,
  options: Partial<QueueWorkerOptions> = {},
) {
  const stopper = new AbortController();
  const ended = new QueueWorker(broker, {
    build: BUILD,
    processes: 1,
    leaseMs: 1_000,
    spawn: spawnScriptedWorker,
    stop: stopper.signal,
    openTestcase: (testcase) => testcase as TestcaseText,
    log: () => {},
    ...options,
  }).run();
  const stop = async (): Promise<void> => {
    stopper.abort();
    await ended.catch(() => {});
  };
  t.teardown(() => Promise.race([stop(), pause(3_000)]));
  return { ended, stop };
}
