/** Sequential code in simulated time, without promises. */

/** What a client does, step by step. Each step gets a function that resumes the script with its outcome. */
export type Script<Result> = Generator<(resume: (outcome?: unknown) => void) => void, Result, unknown>;

/** Only the first outcome of a step counts, such as a timeout before a late reply. */
export function runScript(script: Script<void>, outcome?: unknown): void {
  const next = script.next(outcome);
  let isResumed = false;
  next.value?.((nextOutcome) => {
    if (isResumed) return;
    isResumed = true;
    runScript(script, nextOutcome);
  });
}

/** Runs scripts side by side, until all have ended. */
export function* runTogether(scripts: readonly Script<void>[]): Script<void> {
  let runningCount = scripts.length;
  function* run(script: Script<void>, resume: () => void): Script<void> {
    yield* script;
    if (--runningCount === 0) resume();
  }
  if (runningCount > 0)
    yield (resume) => {
      for (const script of scripts) runScript(run(script, resume));
    };
}

export function* sleep(
  clock: { schedule(delayTicks: number, callback: () => void): void },
  ticks: number,
): Script<void> {
  yield (resume) => clock.schedule(Math.max(1, ticks), resume);
}

/** Shares the items among workers, which are numbered from 1 and take one item at a time. */
export function* mapTogether<Item, Result>(
  items: readonly Item[],
  workerCount: number,
  work: (item: Item, worker: number, index: number) => Script<Result>,
): Script<readonly Result[]> {
  const [entries, results] = [items.entries(), [] as Result[]];
  function* run(worker: number): Script<void> {
    for (const [index, item] of entries) results[index] = yield* work(item, worker, index);
  }
  yield* runTogether(Array.from({ length: workerCount }, (_, index) => run(index + 1)));
  return results;
}
