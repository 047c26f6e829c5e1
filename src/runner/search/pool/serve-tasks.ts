/**
 * The worker's end of the pool. The first message that a worker gets is its job, which says what to load. Each later
 * message is a task. The worker replies to one message before it gets the next.
 */

import { redirectNotes } from '../../../base/os/notes.ts';
import type { UserError } from '../../../base/os/user-error.ts';
import { toShortage } from '../../../systems/process/shortage.ts';
import { getErrorStatus, isUserError } from '../../open/internal-error.ts';
import { type CodeFacts, takeCodeNews } from './code-facts.ts';

/** Does one task at a time. Tasks, results and progress are plain data. */
export interface Executor<Task = unknown, Result = unknown, Progress = never> {
  run(task: Task, onProgress?: (progress: Progress) => void): Promise<Result>;
  close(): void;
}

export interface TaskReply {
  readonly result?: unknown;
  readonly error?: Pick<UserError, 'status' | 'message'>;
}

export type WorkerMessage =
  | ({ readonly kind: 'reply' } & TaskReply)
  | { readonly kind: 'progress'; readonly progress: unknown }
  | { readonly kind: 'code'; readonly facts: CodeFacts }
  /** A line for the user, such as why a program has no snapshot. */
  | { readonly kind: 'note'; readonly text: string };

export type TaskHandler = Pick<Executor<unknown, unknown, unknown>, 'run'>;

/** After this message, the next one is a job again. */
export const END_OF_JOB = 'end-of-job';

/** Tells a worker to read a job and one task from its standard input, and to print the result. Its parent can then block. */
export const ONE_TASK_VARIABLE = 'ORRERY_ONE_TASK';

/** Serves the parent process. An error that the user cannot fix is our bug, and ends this process with its stack trace. */
export function serveTasks<Job>(prepare: (job: Job) => Promise<TaskHandler>): void {
  // A send only fails if the parent is gone, and then this process ends anyway.
  const post = (message: WorkerMessage): void => void process.send?.(message, undefined, undefined, () => {});
  const send = (message: WorkerMessage): void => {
    const facts = takeCodeNews();
    if (facts !== undefined) post({ kind: 'code', facts });
    post(message);
  };
  redirectNotes((text) => post({ kind: 'note', text }));
  // This first reply comes unasked, and shows that Node has started.
  send({ kind: 'reply' });
  let handler: TaskHandler | undefined;
  process.on('message', async (message) => {
    if (message === END_OF_JOB) {
      handler = undefined;
      return send({ kind: 'reply' });
    }
    try {
      const result = handler?.run(message, (progress) => send({ kind: 'progress', progress }));
      handler ??= await prepare(message as Job);
      send({ kind: 'reply', result: await result });
    } catch (thrown) {
      const error = toShortage(thrown);
      if (!isUserError(error)) throw error;
      send({ kind: 'reply', error: { status: getErrorStatus(error), message: error.message } });
    }
  });
}
