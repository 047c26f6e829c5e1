import { Budget } from '../../../base/os/budget.ts';
import { err } from '../../../cli/output.ts';

const LOG_INTERVAL_MS = 10_000;

/** Returns what to ask before each run of a search. It shows the progress, and says whether time is left. */
export function limitRuns(activity: string, timeMs: number): () => boolean {
  const budget = new Budget(timeMs);
  let log = new Budget(LOG_INTERVAL_MS);
  return () => {
    const text = `  ${activity}: ${Math.ceil(budget.leftMs / 1000)} s left to begin runs`;
    err.showProgress(text);
    if (log.isSpent && !err.isTerminal) err.line(text);
    if (log.isSpent) log = new Budget(LOG_INTERVAL_MS);
    return !budget.isSpent;
  };
}
