/** The worker side of a distributed sweep: takes batches of seeds from Redis and runs them in a local pool. */

import type { ChildProcess } from 'node:child_process';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TestcaseText } from '../../../open/testcase.ts';
import type { Batch } from '../batch.ts';
import { BatchFeeder, createBatchWorkers } from '../batch-feeder.ts';
import type { Broker } from './broker.ts';
import { QueueInbox } from './inbox.ts';
import { formatWorkerName, type PartialResult } from './job.ts';
import { deleteWorkerKeys } from './leftovers.ts';
import {
  type Build,
  describeMismatch,
  needsOtherProcessor,
  type QueuedSweep,
  SweepRegistry,
} from './sweep-registry.ts';

export interface QueueWorkerOptions {
  /** This machine's build. Only sweeps with a matching build are served. */
  readonly build: Build;
  /** Number of worker processes. */
  readonly processes: number;
  /** Starts a process that calls `serveTasks`, in place of this program. */
  readonly spawn?: () => ChildProcess;
  /** How long a job's lock may go unrenewed before the job is given to another machine. */
  readonly leaseMs: number;
  /** Aborting it stops the worker once its current batches are done. */
  readonly stop: AbortSignal;
  /** Does other work while no sweep has any. */
  readonly onIdle?: () => Promise<void>;
  /** Called before the worker serves a sweep. Returns its testcases, or undefined if this machine must stay out. */
  readonly openSweep: (sweep: QueuedSweep) => readonly TestcaseText[] | undefined;
}

/** Thrown if there are open sweeps but none matches this build. The message describes one mismatch. */
export class OtherBuildError extends Error {
  override readonly name = 'OtherBuildError';
  readonly advice: string;

  constructor({ name, build }: QueuedSweep, localBuild: Build) {
    super(`cannot work for sweep ${name} of another build: ${describeMismatch(build, localBuild)}`);
    this.advice = needsOtherProcessor(build, localBuild)
      ? `start the worker on ${build.processor}`
      : 'install the same build here';
  }
}

const POLL_INTERVAL_MS = 500;
/** A job may stall this many times before it fails, and the dispatcher reruns it seed by seed. */
const MAX_STALLED_COUNT = 2;

/**
 * Runs batches until stopped, preferring the oldest sweep that has any waiting.
 * @throws OtherBuildError if there are open sweeps, but none from this build
 */
export async function runQueueWorker(broker: Broker, options: QueueWorkerOptions): Promise<void> {
  const refused: string[] = [];
  while (!options.stop.aborted) {
    const { build } = options;
    // Also join a sweep with only active jobs: BullMQ only recovers stalled jobs while a worker is attached.
    const sweep =
      (await findSweep(broker, build, 'waiting', refused)) ??
      (await findSweep(broker, build, 'active', refused));
    if (sweep === undefined) {
      await options.onIdle?.();
      await sleepUnlessAborted(POLL_INTERVAL_MS, options.stop);
    } else {
      const testcases = options.openSweep(sweep);
      if (testcases === undefined) refused.push(sweep.id);
      else await workForSweep(broker, { ...sweep, testcases }, options, refused);
    }
  }
}

/** Finds the oldest compatible sweep, other than `exceptIds`, that has jobs in the given state. */
async function findSweep(
  broker: Broker,
  build: Build,
  jobState: 'waiting' | 'active',
  exceptIds: readonly string[],
): Promise<QueuedSweep | undefined> {
  const sweeps = await new SweepRegistry(broker).list();
  const compatibleSweeps = sweeps.filter((sweep) => describeMismatch(sweep.build, build) === undefined);
  const [oldest] = sweeps;
  if (oldest !== undefined && compatibleSweeps.length === 0) throw new OtherBuildError(oldest, build);
  for (const sweep of compatibleSweeps) {
    if (exceptIds.includes(sweep.id)) continue;
    const queue = broker.openQueue(sweep.id);
    const jobCount = await queue.getJobCountByTypes(jobState);
    await queue.close();
    if (jobCount > 0) return sweep;
  }
  return undefined;
}

/** Serves a sweep until it closes, the worker is stopped, or this machine is idle and another has work. */
async function workForSweep(
  broker: Broker,
  sweep: Omit<QueuedSweep, 'testcases'> & { readonly testcases: readonly TestcaseText[] },
  options: QueueWorkerOptions,
  refused: readonly string[],
): Promise<void> {
  const { processes, spawn, leaseMs, stop } = options;
  const inbox = new QueueInbox(() => pool.assignIdleWorkers());
  const workers = createBatchWorkers(sweep.testcases, {
    size: processes,
    spawn,
    timeoutMs: sweep.runTimeoutMs,
  });
  const pool = new BatchFeeder(inbox, workers, (result, durationMs) =>
    inbox.recordResult(result, durationMs),
  );
  const worker = broker.openWorker<Batch, readonly PartialResult[]>(
    sweep.id,
    (batch) => inbox.runBatch(batch),
    {
      name: formatWorkerName(hostname(), process.pid, processes),
      // Prefetch one batch, so that no process waits for Redis.
      concurrency: processes + 1,
      lockDuration: leaseMs,
      stalledInterval: leaseMs,
      maxStalledCount: MAX_STALLED_COUNT,
    },
  );
  try {
    await Promise.race([pool.ended, waitUntilDone(broker, sweep.id, inbox, options, refused)]);
    // Close gracefully, finishing the current batches, unless the sweep no longer needs them.
    if (stop.aborted || (await new SweepRegistry(broker).has(sweep.id))) await worker.close();
  } finally {
    pool.stop();
    await worker.close(/* force */ true);
  }
  if (!stop.aborted) await deleteWorkerKeys(broker, sweep.id);
}

/** Resolves when this worker should leave the sweep; see `workForSweep`. */
async function waitUntilDone(
  broker: Broker,
  sweepId: string,
  inbox: QueueInbox,
  options: QueueWorkerOptions,
  refused: readonly string[],
): Promise<void> {
  const registry = new SweepRegistry(broker);
  while (!options.stop.aborted) {
    await sleepUnlessAborted(POLL_INTERVAL_MS, options.stop);
    if (!(await registry.has(sweepId))) return;
    if (
      inbox.isIdle &&
      (await findSweep(broker, options.build, 'waiting', [sweepId, ...refused])) !== undefined
    )
      return;
  }
}

function sleepUnlessAborted(durationMs: number, signal: AbortSignal): Promise<void> {
  return sleep(durationMs, undefined, { signal }).catch(() => {});
}
