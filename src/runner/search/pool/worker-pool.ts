/**
 * The worker processes of all searches: they run seeds and trials, and shrink failures. A worker starts its process at
 * its first task, and a new one after that process was lost. The searches hand out the tasks, since they know which
 * worker has the right snapshot, and what a lost task has already reported.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { on, setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';
import { EXIT } from '../../../base/os/exit-status.ts';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../../base/os/home.ts';
import { UserError } from '../../../base/os/user-error.ts';
import {
  checkSpareProcessIds,
  countOomKills,
  hasMemoryLimit,
  OUT_OF_MEMORY,
  toShortage,
} from '../../../systems/process/shortage.ts';
import { ShortageError } from '../../../systems/sandbox/tracer-error.ts';
import { mergeCodeFacts } from './code-facts.ts';
import { END_OF_JOB, type Executor, type WorkerMessage } from './serve-tasks.ts';

export interface PoolOptions {
  readonly size: number;
  /** A process that reports nothing of its task for this long is killed. */
  readonly timeoutMs?: number | undefined;
  /** How often a task is begun if its process is killed each time. */
  readonly maxAttempts?: number;
  /** Aborting it closes all workers. */
  readonly signal?: AbortSignal | undefined;
  readonly stderr?: 'inherit' | 'ignore' | undefined;
  /** Starts a process that calls `serveTasks`, in place of this program. */
  readonly spawn?: (() => ChildProcess) | undefined;
  /** The first worker takes over this process, unless it has ended. */
  readonly predecessor?: RetiredWorker | undefined;
}

/** A process that waits for another job. It does not keep this one alive. */
interface RetiredWorker {
  readonly child: ChildProcess;
  readonly printedNotes: Set<string>;
}

/** The process of a worker has ended during a task. */
export class LostWorkerError extends Error {
  /** Whether a signal that the pool did not send has ended it, so that another attempt may succeed. */
  readonly wasKilled: boolean;

  constructor(message: string, wasKilled: boolean) {
    super(message);
    this.wasKilled = wasKilled;
  }
}

export const STUCK_WORKER = 'the worker was stuck';
const MAX_ATTEMPTS = 3;
/** This is generous because processes start slowly on a busy machine. */
const START_TIMEOUT_MS = 60_000;
/** `setTimeout` fires at once for a longer delay. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** @param getJob returns what the worker with this index loads before its first task */
export function createPool<Task, Result, Progress = never>(
  getJob: (index: number) => object,
  options: PoolOptions,
): readonly Executor<Task, Result, Progress>[] {
  const { child, printedNotes = new Set<string>() } = options.predecessor ?? {};
  return Array.from(
    { length: options.size },
    (_, index) => new PoolWorker(getJob(index), options, printedNotes, index === 0 ? child : undefined),
  );
}

export class PoolWorker<Task, Result, Progress> implements Executor<Task, Result, Progress> {
  readonly #job: object;
  readonly #options: PoolOptions;
  /** All workers have the same notes, so they share this. */
  readonly #printedNotes: Set<string>;
  /** Undefined before the first task, and after the process was lost. */
  #child: ChildProcess | undefined;
  /** Takes the place of the first new process. */
  #inherited: ChildProcess | undefined;
  #isClosed = false;
  #oomKillsAtStart = 0;
  #oomLossCount = 0;

  constructor(job: object, options: PoolOptions, printedNotes: Set<string>, inherited?: ChildProcess) {
    this.#inherited = inherited;
    this.#job = job;
    this.#options = options;
    this.#printedNotes = printedNotes;
    if (options.signal !== undefined) setMaxListeners(0, options.signal);
    options.signal?.addEventListener('abort', this.close);
  }

  async run(task: Task, onProgress?: (progress: Progress) => void): Promise<Result> {
    const { timeoutMs = Infinity, maxAttempts = MAX_ATTEMPTS } = this.#options;
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#request(
          this.#child ?? (await this.#start(timeoutMs)),
          task,
          timeoutMs,
          onProgress,
        );
      } catch (error) {
        if (!(error instanceof LostWorkerError && error.wasKilled)) throw toShortage(error);
        // One kill may come from a burst of some other program. After the second, the search itself needs too much.
        if ((hasMemoryLimit() || countOomKills() > this.#oomKillsAtStart) && ++this.#oomLossCount > 1)
          throw new ShortageError(OUT_OF_MEMORY);
        if (attempt >= maxAttempts) throw error;
      }
    }
  }

  readonly close = (): void => {
    this.#isClosed = true;
    this.#options.signal?.removeEventListener('abort', this.close);
    (this.#child ?? this.#inherited)?.kill('SIGKILL');
  };

  /** Closes this worker between two tasks, but leaves its process to a later pool. */
  retire(): RetiredWorker | undefined {
    const child = this.#child;
    this.#child = undefined;
    this.close();
    if (child === undefined) return undefined;
    for (const handle of [child, child.channel, child.stdin as Socket | null]) handle?.unref();
    return { child, printedNotes: this.#printedNotes };
  }

  async #start(timeoutMs: number): Promise<ChildProcess> {
    const { signal, stderr = 'inherit', spawn = () => spawnWorker(stderr) } = this.#options;
    for (let attempt = 1; ; attempt += 1) {
      if (this.#isClosed || signal?.aborted) throw new UserError(EXIT.undecided, 'the search was stopped');
      this.#oomKillsAtStart = countOomKills();
      const inherited = this.#inherited?.connected ? this.#inherited : undefined;
      this.#inherited = undefined;
      inherited?.ref();
      const child = inherited ?? spawn();
      this.#child = child.once('exit', () => {
        this.#child = undefined;
      });
      try {
        await this.#request(child, inherited && END_OF_JOB, START_TIMEOUT_MS);
        await this.#request(child, this.#job, Math.max(timeoutMs, START_TIMEOUT_MS));
        return child;
      } catch (error) {
        if (!(error instanceof LostWorkerError)) throw error;
        if (attempt < MAX_ATTEMPTS) continue;
        const problem = `workers exit before they are ready: ${error.message}`;
        // Node aborts if it cannot reserve its memory.
        throw error.wasKilled ? new ShortageError(`${problem}; lower --workers`) : new Error(problem);
      }
    }
  }

  /** Sends a job or a task, if there is one, and waits for the reply. */
  async #request(
    child: ChildProcess,
    request: unknown,
    timeoutMs: number,
    onProgress?: (progress: Progress) => void,
  ): Promise<Result> {
    const timer = setTimeout(() => child.kill('SIGKILL'), Math.min(timeoutMs, MAX_DELAY_MS));
    try {
      // If the process is gone or could not be spawned, the loop ends or throws.
      if (child.connected && request !== undefined) child.send(request as object, () => {});
      for await (const [message] of on(child, 'message', { close: ['exit'] }) as AsyncIterable<
        [WorkerMessage]
      >) {
        timer.refresh();
        if (message.kind === 'note') this.#printOnce(message.text);
        else if (message.kind === 'code') mergeCodeFacts(message.facts);
        else if (message.kind === 'progress') onProgress?.(message.progress as Progress);
        else if (message.error === undefined) return message.result as Result;
        else throw new UserError(message.error.status, message.error.message);
      }
    } finally {
      clearTimeout(timer);
    }
    if (!this.#isClosed) checkSpareProcessIds();
    const { killed: wasStuck, signalCode, exitCode } = child;
    const reason = wasStuck ? STUCK_WORKER : `the worker died of ${signalCode ?? `status ${exitCode}`}`;
    throw new LostWorkerError(reason, !wasStuck && signalCode !== null);
  }

  #printOnce(note: string): void {
    if (!this.#printedNotes.has(note)) process.stderr.write(note);
    this.#printedNotes.add(note);
  }
}

/**
 * Forks this program. The worker exits when its stdin closes, so it cannot outlive this process. It does not inherit
 * Node flags, such as a debugger's or test runner's.
 */
function spawnWorker(stderr: 'inherit' | 'ignore'): ChildProcess {
  return fork(APPLICATION_FILE, ['sweep-worker'], {
    stdio: ['pipe', 'ignore', stderr, 'ipc'],
    execArgv: WORKER_FLAGS,
  });
}
