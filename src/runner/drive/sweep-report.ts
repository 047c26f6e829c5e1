import { join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { version } from '../../base/os/home.ts';
import { relativeToCwd } from '../open/examples.ts';
import { formatRunCommand } from '../open/run-command.ts';
import type { Testcase } from '../open/testcase.ts';
import { formatExperimentChart } from '../report/experiment/chart.ts';
import { formatExperimentCsv, formatSeedsCsv } from '../report/experiment/csv-tables.ts';
import { formatJUnit } from '../report/sweep-junit.ts';
import { formatSweepJson, type SweepReport } from '../report/sweep-result.ts';
import { formatProgress, type SweepThroughput } from '../report/terminal/sweep.ts';
import type { AcceptedKeys } from '../search/accepted/accepted-keys.ts';
import { isUnlimited } from '../search/sweep/bounds.ts';
import { CHART_FILE, SEEDS_FILE, TABLE_FILE } from '../search/sweep/fact-tally.ts';
import { summaryPath } from '../search/sweep/resume.ts';
import { combineDigests, type TestcaseSummary } from '../search/sweep/summary.ts';
import type { SweepProgress, SweepSummary } from '../search/sweep/sweep.ts';
import { OUT_ADVICE, ResultFiles } from './result-files.ts';
import { saveCoverage } from './save-coverage.ts';
import type { SearchSettings } from './settings.ts';

/** Keeps the progress and the files of a sweep current. */
export class SweepReporter {
  /** The number of processes that are connected to the queue, if there is one. */
  workerCount: number | undefined;
  readonly #testcases: readonly Testcase[];
  readonly #settings: SearchSettings;
  readonly #accepted: readonly AcceptedKeys[];
  readonly #files: ResultFiles<SweepReport>;
  readonly #startedAt = performance.now();
  #resumedCount: number | undefined;
  #runCount = 0;
  readonly #lcovFile: string;
  #codeCoverage: SweepReport['codeCoverage'];

  constructor(testcases: readonly Testcase[], folder: string, settings: SearchSettings) {
    this.#testcases = testcases;
    this.#settings = settings;
    this.#lcovFile = join(folder, 'lcov.info');
    this.#accepted = testcases.map(({ file }) => settings.getAccepted(file));
    this.#files = new ResultFiles({ [summaryPath(folder)]: formatSweepJson }, settings.junitFile, (report) =>
      formatJUnit(report, this.throughput.elapsedMs),
    );
    if (testcases[0]?.set === undefined) return;
    this.#files.add(join(folder, TABLE_FILE), formatExperimentCsv, OUT_ADVICE);
    this.#files.add(join(folder, SEEDS_FILE), formatSeedsCsv, OUT_ADVICE);
    this.#files.add(
      join(folder, CHART_FILE),
      (report) => formatExperimentChart(report, relativeToCwd),
      OUT_ADVICE,
    );
  }

  /** Of this process, without the results of a resumed journal. */
  get throughput(): SweepThroughput {
    return { runs: this.#runCount, elapsedMs: performance.now() - this.#startedAt };
  }

  addProgress(progress: SweepProgress): void {
    const { onProgress, timeLimitMs } = this.#settings;
    this.#resumedCount ??= progress.done;
    this.#runCount = progress.done - this.#resumedCount;
    onProgress?.(() =>
      formatProgress(progress, this.throughput, { timeLimitMs, workerCount: this.workerCount }),
    );
  }

  createReport(summary: SweepSummary): SweepReport {
    return {
      ...createSweepReport(summary, this.#testcases, this.#accepted),
      codeCoverage: this.#codeCoverage,
    };
  }

  update(soFar: SweepSummary): void {
    this.#files.update(this.createReport(soFar));
  }

  finish(summary: SweepSummary): void {
    this.#codeCoverage = saveCoverage(this.#lcovFile);
    this.#files.finish(this.createReport(summary));
  }
}

/** Adds testcase names, reproduction commands and an overall verdict to the counts of a sweep. */
function createSweepReport(
  summary: SweepSummary,
  loadedTestcases: readonly Testcase[],
  accepted: readonly AcceptedKeys[],
): SweepReport {
  const { seeds, ended, left: remainingRuns } = summary;
  const testcases = summary.testcases.map((counts, index) => {
    const testcase = must(loadedTestcases[index], `testcase ${index}`);
    const { file, set, name } = testcase;
    return {
      testcase: name,
      file,
      ...(set && { set }),
      ...counts,
      groups: counts.groups.map(({ releasedKeys = [], ...group }) =>
        group.kind === 'broken' && accepted[index]?.acceptsFailure(group.failure, [...releasedKeys.values()])
          ? { ...group, isAccepted: true as const }
          : group,
      ),
      commandFor: (seed: number) => formatRunCommand(testcase, seed),
    };
  });
  return {
    version,
    seeds,
    ended,
    testcases,
    left: isUnlimited(seeds) ? undefined : remainingRuns,
    verdict: summarizeVerdict({ ...summary, testcases }),
    digest: combineDigests(summary.testcases),
  };
}

/**
 * Returns the worst verdict of any run. A sweep is at best undecided if it was interrupted, if a testcase
 * never passed, or if a check had nothing to judge under any seed.
 */
function summarizeVerdict({ testcases, ended: endReason }: SweepSummary): SweepReport['verdict'] {
  if (testcases.some(({ crashed: crashCount }) => crashCount > 0)) return 'crashed';
  if (testcases.some(hasUnknownFailure)) return 'broken';
  const isInconclusive = testcases.some(
    ({ undecided: undecidedCount, held, unjudged: idleChecks }) =>
      undecidedCount > 0 || held === 0 || idleChecks.length > 0,
  );
  return isInconclusive || endReason === 'stopped' ? 'undecided' : 'holds';
}

function hasUnknownFailure({ broken, groups }: TestcaseSummary): boolean {
  const failures = groups.filter(({ kind }) => kind === 'broken');
  return broken > 0 && !(failures.length > 0 && failures.every(({ isAccepted }) => isAccepted));
}
