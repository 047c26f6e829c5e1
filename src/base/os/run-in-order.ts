export interface OrderedWork<Task, Result> {
  /** Each does one task at a time. */
  readonly workers: readonly ((task: Task) => Promise<Result>)[];
  /** Asked before each task. */
  readonly shouldStop: () => boolean;
  /** Once it aborts, no task is begun, and one that fails only counts as not done. */
  readonly signal?: AbortSignal | undefined;
  readonly onResult: (task: Task, result: Result) => void;
}

/** Shares tasks among workers, and hands over their results in the order of the tasks. Returns how many were done. */
export async function runInOrder<Task, Result>(
  tasks: readonly Task[],
  { workers, shouldStop, signal, onResult }: OrderedWork<Task, Result>,
): Promise<number> {
  const results = new Map<number, Result>();
  let [begunCount, handledCount] = [0, 0];
  const work = async (run: (task: Task) => Promise<Result>): Promise<void> => {
    while (begunCount < tasks.length && !signal?.aborted && !shouldStop()) {
      const index = begunCount++;
      try {
        results.set(index, await run(tasks[index] as Task));
      } catch (error) {
        if (!signal?.aborted) throw error;
      }
      for (; results.has(handledCount); results.delete(handledCount++))
        onResult(tasks[handledCount] as Task, results.get(handledCount) as Result);
    }
  };
  await Promise.all(workers.map(work));
  return handledCount;
}
