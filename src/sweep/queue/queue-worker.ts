/** The side of a queue that does the work: takes batches from Redis, and runs them in a worker pool. */
import type { ChildProcess } from 'node:child_process';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Batch } from '../batch.ts';
import { WorkerPool } from '../worker-pool.ts';
import type { Broker } from './broker.ts';
import { QueueInbox } from './inbox.ts';
import type { PartialResult } from './job.ts';
import { formatWorkerName } from './job.ts';
import { deleteWorkerKeys } from './leftovers.ts';
import type { Build, QueuedSweep } from './sweep-registry.ts';
import { describeMismatch, SweepRegistry } from './sweep-registry.ts';

export interface QueueWorkerOptions {
  readonly build: Build;
  /** Number of worker processes. */
  readonly processes: number;
  /** Starts a process that runs `serveRequests`. */
  readonly spawn: () => ChildProcess;
  /** Time without a renewal after which the batches of a machine go to others. */
  readonly leaseMs: number;
  /** Ends the worker once its current batches are done. */
  readonly stop: AbortSignal;
  readonly onSweep: (sweep: QueuedSweep) => void;
}

/** No open sweep matches this build. The message names one of them and the difference. */
export class OtherBuildError extends Error {
  override readonly name = 'OtherBuildError';
}

const POLL_INTERVAL_MS = 500;
/** Number of workers that may be lost with a batch before it runs seed by seed. */
const MAX_LOST_WORKERS = 2;

/**
 * Runs batches of open sweeps until it is stopped: always for the oldest sweep that has any.
 * @throws OtherBuildError where sweeps are open, but none of this build
 */
export async function runQueueWorker(broker: Broker, options: QueueWorkerOptions): Promise<void> {
  while (!options.stop.aborted) {
    const { build } = options;
    // Batches that another worker has lost are handed out to workers of the same queue only.
    const sweep = (await findSweep(broker, build, 'waiting')) ?? (await findSweep(broker, build, 'active'));
    if (sweep === undefined) await pause(POLL_INTERVAL_MS, options.stop);
    else {
      options.onSweep(sweep);
      await workForSweep(broker, sweep, options);
    }
  }
}

/** Finds the oldest sweep of this build with batches in a state. @param exceptId a sweep to ignore */
async function findSweep(
  broker: Broker,
  build: Build,
  batchState: 'waiting' | 'active',
  exceptId?: string,
): Promise<QueuedSweep | undefined> {
  const sweeps = await new SweepRegistry(broker).list();
  const matching = sweeps.filter((sweep) => describeMismatch(sweep.build, build) === undefined);
  const [oldest] = sweeps;
  if (oldest !== undefined && matching.length === 0)
    throw new OtherBuildError(
      `cannot work for sweep ${oldest.name} of another build: ${describeMismatch(oldest.build, build)}`,
    );
  for (const sweep of matching) {
    if (sweep.id === exceptId) continue;
    const queue = broker.openQueue(sweep.id);
    const batchCount = await queue.getJobCountByTypes(batchState);
    await queue.close();
    if (batchCount > 0) return sweep;
  }
  return undefined;
}

/** Runs batches of a sweep until it is closed, until only other sweeps have batches, or until this worker is stopped. */
async function workForSweep(broker: Broker, sweep: QueuedSweep, options: QueueWorkerOptions): Promise<void> {
  const { processes, spawn, leaseMs, stop } = options;
  const inbox = new QueueInbox(() => pool.assignIdleWorkers());
  const pool = new WorkerPool(inbox, {
    size: processes,
    spawn,
    testcases: sweep.testcases,
    runTimeoutMs: sweep.runTimeoutMs,
    onResult: (result, millis) => inbox.recordResult(result, millis),
  });
  const worker = broker.openWorker<Batch, readonly PartialResult[]>(
    sweep.id,
    (batch) => inbox.runBatch(batch),
    {
      name: formatWorkerName(hostname(), process.pid, processes),
      // One more batch than processes, so that no process waits for Redis.
      concurrency: processes + 1,
      lockDuration: leaseMs,
      stalledInterval: leaseMs,
      maxStalledCount: MAX_LOST_WORKERS,
    },
  );
  try {
    await Promise.race([pool.ended, waitUntilDone(broker, sweep.id, inbox, options)]);
    // Finishes the current batches, unless the sweep is closed and needs them no more.
    if (stop.aborted || (await new SweepRegistry(broker).has(sweep.id))) await worker.close();
  } finally {
    pool.stop();
    await worker.close(true);
  }
  if (!stop.aborted) await deleteWorkerKeys(broker, sweep.id);
}

async function waitUntilDone(
  broker: Broker,
  id: string,
  inbox: QueueInbox,
  options: QueueWorkerOptions,
): Promise<void> {
  const registry = new SweepRegistry(broker);
  while (!options.stop.aborted) {
    await pause(POLL_INTERVAL_MS, options.stop);
    if (!(await registry.has(id))) return;
    if (inbox.isIdle && (await findSweep(broker, options.build, 'waiting', id)) !== undefined) return;
  }
}

/** @param signal ends the pause early */
function pause(millis: number, signal: AbortSignal): Promise<void> {
  return sleep(millis, undefined, { signal }).catch(() => {});
}
