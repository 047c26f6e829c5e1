import type { ChildProcess } from 'node:child_process';
import { fork } from 'node:child_process';
import type { Executor } from '../../sweep/backlog.ts';
import type { TestcaseText } from '../../sweep/worker.ts';
import { WorkerPool } from '../../sweep/worker-pool.ts';
import { programFile, WORKER_FLAGS } from '../home.ts';

export interface SpawnOptions {
  readonly stderr?: 'inherit' | 'ignore' | undefined;
  /** Kills the process. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Starts this program as a worker, with a channel to it. The worker exits when its standard input closes, which happens
 * however this process ends. It does not inherit flags of Node, such as those of a debugger or a test runner.
 */
export function spawnWorker({ stderr = 'inherit', signal }: SpawnOptions = {}): ChildProcess {
  return fork(programFile(), ['sweep-worker'], {
    stdio: ['pipe', 'ignore', stderr, 'ipc'],
    execArgv: WORKER_FLAGS,
    signal,
  });
}

export interface LocalWorkerOptions {
  /** Maximum number of processes; there are never more than runs. */
  readonly workers: number;
  /** A run that takes longer counts as crashed. */
  readonly runTimeoutMs: number;
  readonly stderr?: 'inherit' | 'ignore';
}

/** Runs a sweep in processes of this machine. */
export function createLocalExecutor(
  testcases: readonly { readonly source: TestcaseText }[],
  { workers, runTimeoutMs, stderr }: LocalWorkerOptions,
): Executor {
  return (backlog, onResult) =>
    new WorkerPool(backlog, {
      size: Math.min(workers, backlog.left),
      spawn: () => spawnWorker({ stderr }),
      testcases: testcases.map(({ source }) => source),
      runTimeoutMs,
      onResult,
    });
}
