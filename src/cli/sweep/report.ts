import { must } from '../../base/lib/assert.ts';
import { version } from '../../base/os/home.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { SweepReport } from '../../runner/report/sweep-result.ts';
import { isUnlimited } from '../../runner/sweep/bounds.ts';
import { combineDigests } from '../../runner/sweep/summary.ts';
import type { SweepSummary } from '../../runner/sweep/sweep.ts';

/** Adds testcase names, reproduction commands and an overall verdict to the counts of a sweep. */
export function createSweepReport(summary: SweepSummary, loadedTestcases: readonly Testcase[]): SweepReport {
  const { seeds, ended, left: remainingRuns } = summary;
  const testcases = summary.testcases.map((counts, index) => {
    const { file, loss, name } = must(loadedTestcases[index], `testcase ${index}`);
    return {
      testcase: name,
      file,
      ...counts,
      commandFor: (seed: number) => formatRunCommand({ file, loss }, seed),
    };
  });
  return {
    version,
    seeds,
    ended,
    testcases,
    left: isUnlimited(seeds) ? undefined : remainingRuns,
    verdict: summarizeVerdict(summary),
    digest: combineDigests(summary.testcases),
  };
}

/**
 * Returns the worst verdict of any run. A sweep is at best undecided if it was interrupted, if a testcase
 * never ran, or if a check had nothing to judge under any seed.
 */
function summarizeVerdict({ testcases, ended: endReason }: SweepSummary): SweepReport['verdict'] {
  if (testcases.some(({ crashed: crashCount }) => crashCount > 0)) return 'crashed';
  if (testcases.some(({ broken: failureCount }) => failureCount > 0)) return 'broken';
  const isInconclusive = testcases.some(
    ({ undecided: undecidedCount, runs, unjudged: idleChecks }) =>
      undecidedCount > 0 || runs === 0 || idleChecks.length > 0,
  );
  return isInconclusive || endReason === 'stopped' ? 'undecided' : 'holds';
}
