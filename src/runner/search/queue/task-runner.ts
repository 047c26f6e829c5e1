import { must } from '../../../base/lib/assert.ts';
import { EXIT } from '../../../base/os/exit-status.ts';
import { UserError } from '../../../base/os/user-error.ts';
import {
  type CodeFacts,
  clearCodeFacts,
  getCodeFacts,
  setMeasuresCoverage,
  takeCodeNews,
} from '../pool/code-facts.ts';
import type { Executor, TaskReply } from '../pool/serve-tasks.ts';
import { createPool, type PoolOptions } from '../pool/worker-pool.ts';
import type { QueuedTaskSearch } from './registry.ts';

export interface TaskJob {
  /** The search gives tasks that need the same snapshots to the same executor. */
  readonly executor: number;
  readonly task: unknown;
}

export interface TaskJobResult extends TaskReply {
  readonly code?: CodeFacts | undefined;
}

/** Runs the tasks of a search, at most one for each process. An error of a task is its result, since a failed job would lose the exit status. */
export function createTaskJobRunner(
  { job: { search, file, seed }, measuresCoverage }: QueuedTaskSearch,
  workerName: string,
  options: PoolOptions,
): Executor<{ readonly id: string; readonly data: TaskJob }, TaskJobResult> {
  setMeasuresCoverage(measuresCoverage);
  clearCodeFacts();
  const pool = createPool(() => ({ search, file, seed }), options);
  /** The longest idle comes first. */
  const idle = new Set(pool);
  const lastWorkers = new Map<number, Executor>();
  /** If one of these jobs comes again, its result was lost, and with it the facts. */
  const jobsWithCode = new Set<string>();
  const toErrorReply = (error: Error): TaskReply => {
    const status = error instanceof UserError ? error.status : EXIT.undecided;
    return { error: { status, message: `${workerName}: ${error.message}` } };
  };
  return {
    run: async ({ id, data: { executor, task } }) => {
      const last = lastWorkers.get(executor);
      const worker = last && idle.has(last) ? last : must(idle.values().next().value, 'an idle process');
      lastWorkers.set(executor, worker);
      idle.delete(worker);
      const reply = await worker.run(task).then((result) => ({ result }), toErrorReply);
      idle.add(worker);
      const code = jobsWithCode.has(id) ? getCodeFacts() : takeCodeNews();
      if (code !== undefined) jobsWithCode.add(id);
      return { ...reply, code };
    },
    close: () => {
      for (const worker of pool) worker.close();
      setMeasuresCoverage(false);
    },
  };
}
