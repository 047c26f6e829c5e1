/** Shrinks the failures of one run of a search. */

import { Budget } from '../../../base/os/budget.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import { formatKey } from '../../../runner/search/accepted/failure-key.ts';
import { describeRegression } from '../../../runner/shrink/regression.ts';
import { type ShrinkResult, shrink } from '../../../runner/shrink/shrink.ts';
import { measureSize } from '../../../runner/shrink/size.ts';
import type { Scenario } from '../../../scenario/scenario.ts';

export interface FindingsToShrink {
  readonly keys: readonly string[];
  /** For each finding. */
  readonly maxRuns: number;
  /** For all together. */
  readonly timeBudgetMs: number;
}

/** Plain data, which a worker can send. */
export interface ShrunkFinding extends Pick<ShrinkResult, 'before' | 'after' | 'isMinimal'> {
  readonly key: string;
  readonly scenario: Omit<Scenario, 'system'>;
  readonly digest: string | undefined;
}

/** The last candidate, and its confirmation with the full time for recovery. */
const RESERVED_RUNS = 3;

/** The failures of one run mostly have one cause, so each begins with the result of the last, if that shows it. */
export function shrinkFindings(
  original: Scenario,
  testcase: string,
  { keys, maxRuns, timeBudgetMs }: FindingsToShrink,
): readonly ShrunkFinding[] {
  const budget = new Budget(timeBudgetMs);
  const results: ShrunkFinding[] = [];
  let smallest: Scenario | undefined;
  for (const [index, key] of keys.entries())
    for (const start of [smallest, original]) {
      if (start === undefined || (start === original && budget.isSpent)) continue;
      const shouldStop = budget.reserveSteps(RESERVED_RUNS + keys.length - 1 - index);
      const shrunk = shrink(start, key, {
        getFingerprint: ({ identity }) => formatKey(identity),
        shouldStop,
        runs: shouldStop() ? 1 : maxRuns,
      });
      if (shrunk === undefined) continue;
      const { after, isMinimal, failure } = shrunk;
      const { system: _, ...scenario } = describeRegression(
        { ...shrunk, failure: maskSecrets(failure) },
        { testcase, seed: original.seed },
      );
      results.push({
        key,
        scenario,
        digest: failure.digest,
        before: measureSize(original),
        after,
        isMinimal,
      });
      smallest = { ...shrunk.scenario, expectations: original.expectations };
      break;
    }
  return results;
}
