import { must } from '../../lib/assert.ts';
import type { SweepReport } from '../../report/sweep-result.ts';
import { combineDigests } from '../../sweep/summary.ts';
import type { SweepSummary } from '../../sweep/sweep.ts';
import { version } from '../home.ts';
import { formatRunCommand } from '../testcase/open-run.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { isUnlimited } from './resume.ts';

/** Adds to the summary of a sweep what its reader needs: names, files, commands and one verdict. */
export function createSweepReport(summary: SweepSummary, loadedTestcases: readonly Testcase[]): SweepReport {
  const { seeds, ended, left } = summary;
  const testcases = summary.testcases.map((tally, number) => {
    const { file, name } = must(loadedTestcases[number], `testcase ${number}`);
    const again = (seed: number): string => formatRunCommand(file, seed);
    return { testcase: name, file, ...tally, again };
  });
  return {
    version,
    seeds,
    ended,
    testcases,
    left: isUnlimited(seeds) ? undefined : left,
    verdict: summarizeVerdict(summary),
    digest: combineDigests(summary.testcases),
  };
}

/** The worst verdict of all runs. A sweep that was stopped, or whose claims were vacuous, is undecided at best. */
function summarizeVerdict({ testcases, ended }: SweepSummary): SweepReport['verdict'] {
  if (testcases.some(({ crashed }) => crashed > 0)) return 'crashed';
  if (testcases.some(({ broken }) => broken > 0)) return 'broken';
  if (
    testcases.some(
      (testcase) => testcase.undecided > 0 || testcase.runs === 0 || testcase.unjudged.length > 0,
    )
  )
    return 'undecided';
  return ended === 'stopped' ? 'undecided' : 'holds';
}
