import { Budget } from '../../../base/os/budget.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { identifyRun } from '../../explain/identity/failures.ts';
import type { Loader } from '../../open/load.ts';
import type { Testcase, TestcaseText } from '../../open/testcase.ts';
import { dropSnapshots } from '../../run/snapshots.ts';
import { shrinkFailure } from './shrink-run.ts';

/** Identifies the run to shrink, and limits the effort. */
export interface ShrinkPlan {
  readonly seed: number;
  /** The checker that must keep failing, or `protocol` for an error thrown by a custom protocol. */
  readonly checker: string;
  /** Where the caller will save the result. Paths inside the testcase are made relative to it. */
  readonly outputPath: string;
  readonly maxRuns: number;
  /** After this time, the smallest scenario so far is used. */
  readonly timeBudgetMs: number;
}

export interface ShrinkTask extends ShrinkPlan {
  readonly source: TestcaseText;
  /** The name of the testcase. */
  readonly name: string;
}

export function runShrinkTask(
  { source, name, ...plan }: ShrinkTask,
  prepareTestcase: Loader['prepareTestcase'],
): Promise<string | undefined> {
  return runInMacrotask(() => {
    const testcase = { ...prepareTestcase(source), name };
    const text = shrinkSeed(testcase, plan);
    dropSnapshots(testcase.build(plan.seed));
    return text;
  });
}

/** Returns the text of the shrunk testcase, or `undefined` if the run does not fail the checker. */
export function shrinkSeed(testcase: Testcase, plan: ShrinkPlan): string | undefined {
  const { seed, checker, outputPath, maxRuns, timeBudgetMs } = plan;
  const { scenario, failures } = identifyRun(testcase.build(seed), checker);
  const failure = failures.find(({ identity }) => identity.checker === checker);
  if (failure === undefined) return undefined;
  const budget = new Budget(timeBudgetMs);
  const shouldStop = (): boolean => budget.isSpent;
  return shrinkFailure({ ...testcase, scenario }, failure, outputPath, { runs: maxRuns, shouldStop }).text;
}
