/** Both ends of the workers of `race` and `explore`, which do one task at a time. */

import { setMaxListeners } from 'node:events';
import { must } from '../../base/lib/assert.ts';
import { UserError } from '../../base/os/user-error.ts';
import { getErrorStatus, isUserError } from '../open/internal-error.ts';
import { loadTestcase, prepareTestcase } from '../open/load.ts';
import type { Testcase, TestcaseText } from '../open/testcase.ts';
import { createLocalExecutor } from '../search/race/executors.ts';
import { spawnWorker } from '../search/sweep/spawn-worker.ts';
import { createExploreExecutor } from './explore-tasks.ts';
import type { Executor, SearchSettings } from './settings.ts';

const EXECUTORS = { race: createLocalExecutor, explore: createExploreExecutor };

export type SearchName = keyof typeof EXECUTORS;
type ExecutorOf<Name extends SearchName> = ReturnType<(typeof EXECUTORS)[Name]>;

type Start = { readonly search: SearchName; readonly seed: number } & (
  | { readonly source: TestcaseText; readonly name: string }
  /** On another machine, which has the project too. */
  | { readonly file: string }
);

export interface TaskRequest {
  readonly kind: 'task';
  /** Only in the first request. */
  readonly start?: Start;
  readonly task: unknown;
}

export interface TaskReply {
  readonly result?: unknown;
  readonly error?: Pick<UserError, 'status' | 'message'>;
}

/** A single worker is this process, unless that must stay free to notice the signal. */
export function createWorkers<Name extends SearchName>(
  search: Name,
  testcase: Testcase,
  seed: number,
  { workers, signal, executors }: SearchSettings,
): readonly ExecutorOf<Name>[] {
  const { source, name } = testcase;
  const create = (): Executor =>
    workers === 1 && signal === undefined
      ? EXECUTORS[search](testcase, seed)
      : spawnExecutor({ search, source, name, seed }, signal);
  return (executors ?? Array.from({ length: workers }, create)) as ExecutorOf<Name>[];
}

export function spawnExecutor(start: Start, signal: AbortSignal | undefined): Executor {
  const worker = spawnWorker();
  const close = (): void => void worker.stdin?.end();
  if (signal !== undefined) setMaxListeners(0, signal);
  signal?.addEventListener('abort', close);
  let isFirst = true;
  const run = (task: unknown): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const onExit = (): void => reject(new Error('a worker process has ended'));
      worker.once('exit', onExit).once('message', ({ result, error }: TaskReply) => {
        worker.off('exit', onExit);
        if (error === undefined) resolve(result);
        else reject(new UserError(error.status, error.message));
      });
      worker.send({ kind: 'task', task, ...(isFirst && { start }) }, (error) => error && onExit());
      isFirst = false;
    });
  return { run, close };
}

let ownExecutor: Executor | undefined;

export async function handleTaskRequest({ start, task }: TaskRequest): Promise<TaskReply> {
  try {
    if (start !== undefined) {
      // `timeout` signals the whole process group, but the parent decides when workers stop.
      process.on('SIGTERM', () => {});
      ownExecutor = EXECUTORS[start.search](
        'file' in start ? loadTestcase(start.file) : { ...prepareTestcase(start.source), name: start.name },
        start.seed,
      );
    }
    return { result: await must(ownExecutor, 'a scenario').run(task) };
  } catch (error) {
    if (!isUserError(error)) throw error;
    return {
      error: { status: getErrorStatus(error), message: error.message },
    };
  }
}
