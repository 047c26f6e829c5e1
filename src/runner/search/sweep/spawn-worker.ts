import { type ChildProcess, fork } from 'node:child_process';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../../base/os/home.ts';
import type { TestcaseText } from '../../open/testcase.ts';
import type { Executor } from './backlog.ts';
import { WorkerPool } from './worker-pool.ts';

export interface SpawnOptions {
  readonly stderr?: 'inherit' | 'ignore' | undefined;
  /** Aborting it kills the process. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Forks this program as a sweep worker with an IPC channel. The worker exits when its stdin closes, so it
 * cannot outlive this process. It does not inherit Node flags, such as a debugger's or test runner's.
 */
export function spawnWorker({ stderr = 'inherit', signal }: SpawnOptions = {}): ChildProcess {
  return fork(APPLICATION_FILE, ['sweep-worker'], {
    stdio: ['pipe', 'ignore', stderr, 'ipc'],
    execArgv: WORKER_FLAGS,
    signal,
  });
}

export interface LocalWorkerOptions {
  /** Maximum number of processes. Fewer are started if there are fewer runs. */
  readonly workers: number;
  /** A run that takes longer counts as crashed. */
  readonly runTimeoutMs: number;
  readonly stderr?: 'inherit' | 'ignore';
}

/** Creates an executor that runs a sweep's batches in worker processes on this machine. */
export function createLocalExecutor(
  testcases: readonly { readonly source: TestcaseText }[],
  { workers, runTimeoutMs, stderr }: LocalWorkerOptions,
): Executor {
  return (backlog, onResult) =>
    new WorkerPool(backlog, {
      size: Math.min(workers, backlog.remainingRuns),
      spawn: () => spawnWorker({ stderr }),
      testcases: testcases.map(({ source }) => source),
      runTimeoutMs,
      onResult,
    });
}
