/** `sweep --shrink`: after a sweep, writes a small testcase for each kind of failure. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseFingerprint } from '../../explore/fingerprint.ts';
import { must } from '../../lib/assert.ts';
import type { SweepReport } from '../../report/sweep-result.ts';
import { isScenarioFile } from '../../scenario/read.ts';
import type { FailureGroup } from '../../sweep/summary.ts';
import { makeFolder } from '../make-folder.ts';
import { err } from '../output.ts';
import { formatExplainHint } from '../testcase/open-run.ts';
import type { Testcase } from '../testcase/testcase.ts';
import type { ShrinkRequest } from './shrink-in-worker.ts';
import { shrinkInWorker } from './shrink-in-worker.ts';

/** Maximum number of failures to shrink: it takes long, and nobody reads more. */
const MAX_FAILURES = 20;
/** Maximum number of runs for shrinking one failure. */
const MAX_RUNS = 1_000;

type ShrinkJob = Omit<ShrinkRequest, 'runs' | 'timeMs'>;

/**
 * Shrinks the first run of each kind of failure, in separate processes.
 * @returns the files of shrunk testcases, including those of earlier sweeps
 */
export async function shrinkFailures(
  report: SweepReport,
  testcases: readonly Testcase[],
  folder: string,
  { workers, runTimeoutMs }: { readonly workers: number; readonly runTimeoutMs: number },
): Promise<readonly string[]> {
  printMissedPoints(report);
  const jobs = planShrinking(report, testcases, folder);
  const queue = jobs.filter(({ path }) => !existsSync(path));
  const shrinkQueued = async (): Promise<void> => {
    for (let job = queue.shift(); job !== undefined; job = queue.shift()) {
      const shrunk = await shrinkInWorker({ ...job, runs: MAX_RUNS, timeMs: runTimeoutMs }, runTimeoutMs);
      if (shrunk === undefined) continue;
      makeFolder(dirname(job.path));
      writeFileSync(job.path, shrunk.text);
    }
  };
  await Promise.all(Array.from({ length: workers }, shrinkQueued));
  return jobs.map(({ path }) => path).filter((path) => existsSync(path));
}

/** Prints how to explain the failures of classic testcases: missed points, which cannot be shrunk. */
function printMissedPoints({ testcases }: SweepReport): void {
  for (const { file, testcase, groups } of testcases) {
    const missed = groups.find(({ kind }) => kind === 'broken');
    if (missed === undefined || isScenarioFile(file)) continue;
    const [seed = 0] = missed.seeds;
    err.line(`${testcase}: missed points cannot be shrunk; ${formatExplainHint(file, seed)}`);
  }
}

function planShrinking(
  report: SweepReport,
  testcases: readonly Testcase[],
  folder: string,
): readonly ShrinkJob[] {
  return report.testcases
    .flatMap(({ testcase, groups }, number) => {
      const { source, kind } = must(testcases[number], 'testcase', number);
      if (kind === 'classic') return [];
      return groups.filter(canShrink).map(({ failure, seeds: [seed = 0] }): ShrinkJob => {
        const { checker } = parseFingerprint(failure);
        const file = `${testcase.replaceAll('/', '-')}-${seed}-${checker}.yaml`;
        return {
          kind: 'shrink',
          testcase: source,
          name: testcase,
          seed,
          checker,
          path: join(folder, 'shrunk', file),
        };
      });
    })
    .slice(0, MAX_FAILURES);
}

/**
 * Whether a group of failures can be shrunk. It cannot if the testcase expects a checker to fail, but it passes.
 */
export function canShrink({ kind, failure }: Pick<FailureGroup, 'kind' | 'failure'>): boolean {
  return kind === 'broken' && !['holds', 'linearizable'].includes(parseFingerprint(failure).reason);
}
