/** Returns a function that lends the next free worker to a piece of work, in the order of the calls. */
export function shareWorkers<Worker>(
  workers: readonly Worker[],
): <Result>(work: (worker: Worker) => Promise<Result>) => Promise<Result> {
  const idle = workers.toReversed();
  const waiting: ((worker: Worker) => void)[] = [];
  return async (work) => {
    const worker = await (idle.pop() ?? new Promise<Worker>((resolve) => waiting.push(resolve)));
    try {
      return await work(worker);
    } finally {
      const next = waiting.shift();
      if (next === undefined) idle.push(worker);
      else next(worker);
    }
  };
}
