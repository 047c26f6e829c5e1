/** Implements `sweep --shrink`: writes a minimal testcase for each group of similar failures. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { makeFolder } from '../../base/os/make-folder.ts';
import { formatExplainHint } from '../../runner/open/open-run.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { SweepReport } from '../../runner/report/sweep-result.ts';
import { parseFingerprint } from '../../runner/run/fingerprint.ts';
import type { FailureGroup } from '../../runner/sweep/summary.ts';
import { isScenarioFile } from '../../runner/open/parse/testcase.ts';
import { err } from '../output.ts';
import { type ShrinkRequest, shrinkInWorker } from './shrink-in-worker.ts';

/** Limit on the number of failure groups to shrink, since each is slow. */
const MAX_GROUPS = 20;
/** Limit on candidate runs while shrinking one failure. */
const MAX_RUNS = 1_000;

/**
 * Shrinks the first seed of each failure group, in parallel worker processes. Skips groups whose file already
 * exists.
 * @returns the paths of the shrunk testcases, including those left by an earlier sweep
 */
export async function shrinkFailures(
  report: SweepReport,
  testcases: readonly Testcase[],
  folder: string,
  { workers, runTimeoutMs }: { readonly workers: number; readonly runTimeoutMs: number },
): Promise<readonly string[]> {
  printMissedPoints(report);
  const jobs = planShrinking(report, testcases, folder, runTimeoutMs);
  const pendingJobs = jobs.filter(({ outputPath }) => !existsSync(outputPath));
  const drainPendingJobs = async (): Promise<void> => {
    for (let job = pendingJobs.shift(); job !== undefined; job = pendingJobs.shift()) {
      // The worker stops by itself at the time limit, unless a single run hangs. Then it is killed.
      const shrunk = await shrinkInWorker(job, runTimeoutMs);
      if (shrunk === undefined) continue;
      makeFolder(dirname(job.outputPath));
      writeFileSync(job.outputPath, shrunk.text);
    }
  };
  // Each of these loops runs one worker process at a time, and they share the list of jobs.
  await Promise.all(Array.from({ length: workers }, drainPendingJobs));
  return jobs.map(({ outputPath }) => outputPath).filter((outputPath) => existsSync(outputPath));
}

/** Classic testcases fail by missing points, which cannot be shrunk. Points to `explain` instead. */
function printMissedPoints({ testcases }: SweepReport): void {
  for (const { file, testcase, groups } of testcases) {
    const brokenGroup = groups.find(({ kind }) => kind === 'broken');
    if (brokenGroup === undefined || isScenarioFile(file)) continue;
    const [seed = 0] = brokenGroup.seeds;
    err.line(`${testcase}: missed points cannot be shrunk; ${formatExplainHint(file, seed)}`);
  }
}

function planShrinking(
  report: SweepReport,
  testcases: readonly Testcase[],
  folder: string,
  timeLimitMs: number,
): readonly ShrinkRequest[] {
  return report.testcases
    .flatMap(({ groups }, index) => {
      const { source, name, kind } = must(testcases[index], 'testcase', index);
      if (kind === 'classic') return [];
      return groups.filter(canShrink).map(({ failure: fingerprint, seeds: [seed = 0] }): ShrinkRequest => {
        const { checker } = parseFingerprint(fingerprint);
        const outputPath = join(folder, 'shrunk', `${name.replaceAll('/', '-')}-${seed}-${checker}.yaml`);
        return {
          kind: 'shrink',
          testcase: source,
          name,
          seed,
          checker,
          outputPath,
          maxRuns: MAX_RUNS,
          timeBudgetMs: timeLimitMs,
        };
      });
    })
    .slice(0, MAX_GROUPS);
}

/** A group cannot be shrunk if its runs only failed because an expected violation did not occur. */
export function canShrink({ kind, failure }: Pick<FailureGroup, 'kind' | 'failure'>): boolean {
  // Then the reason is a passing verdict: `linearizable` for the register checker, `holds` for all others.
  return kind === 'broken' && !['holds', 'linearizable'].includes(parseFingerprint(failure).reason);
}
