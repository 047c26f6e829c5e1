/** `grade` for stores, with its workers and files. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { Budget } from '../../base/os/budget.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { unlessSystemError } from '../../base/os/system-error.ts';
import { formatJson, OUT_ADVICE } from '../../runner/drive/result-files.ts';
import { saveCoverage } from '../../runner/drive/save-coverage.ts';
import type { SearchSettings } from '../../runner/drive/settings.ts';
import { isUserError } from '../../runner/open/internal-error.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { pageParts } from '../../runner/report/pages/page-parts.ts';
import { clearCodeFacts } from '../../runner/search/pool/code-facts.ts';
import { createBaselineWorker, measureBaselines } from '../../runner/search/pool/measure-baselines.ts';
import { LostWorkerError } from '../../runner/search/pool/worker-pool.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { createWorkers } from '../workers/task-workers.ts';
import { RUNS_FOLDER } from './describe-failure.ts';
import { placeFindings, readFindings, saveFindings } from './grade-findings.ts';
import { createGradeExecutor, toGrader } from './grade-tasks.ts';
import { readNearFinding } from './read-finding.ts';
import { formatGradePage } from './report/page.ts';
import type { EarlierSummary, GradedStore, GradeReport, StoreTable, TableRow } from './report/report.ts';
import { createGradeReport, summarizeEarlier } from './report/report.ts';
import { formatGradeMarkdown } from './report/text-files.ts';
import { checkSavedRuns, type SavedRunTask } from './saved-runs.ts';
import type { SavedRun } from './search/earlier-cause.ts';
import { StoreGrading } from './search/grade-store.ts';
import type { GradingOptions } from './search/grader.ts';
import type { Row } from './search/row.ts';
import { loadStore, type NamedStore } from './stores.ts';

export interface GradeSearch
  extends SearchSettings,
    Pick<GradingOptions, 'rowNames' | 'onBegin' | 'onPromisedDone' | 'onMixedSearch'> {
  readonly outFolder: string;
  /** By default, the seed of each scenario. */
  readonly firstSeed: number | undefined;
  readonly seedCount: number | undefined;
  /** Whether the grading of a store ends at its first broken promise that is not accepted. */
  readonly failsFast?: boolean;
  readonly onStart: (name: string, grading: StoreGrading, earlierCauses: number) => void;
  /** Called when the saved run of an earlier cause has been played. */
  readonly onSavedRun?: (name: string, cause: EarlierSummary) => void;
  /** @param row the one that has had another run, if the table shows it */
  readonly onRun: (table: StoreTable, row: TableRow | undefined) => void;
  /** Called when an internal error has ended the grading of one of several stores. */
  readonly onBug: (error: unknown) => void;
  /** Calls `run` with the settings that say where the runs of a store take place. */
  readonly withWorkers: (
    testcase: Testcase,
    seed: number,
    run: (settings: SearchSettings) => Promise<void>,
  ) => Promise<void>;
}

/** Without a limit, a store gets its whole table, and then more runs until this time is over. */
export const DEFAULT_TIME_MS = 60_000;

/** Grades one store after the other. Returns their tables, and the path of the page. */
export async function gradeStores(
  stores: readonly NamedStore[],
  search: GradeSearch,
): Promise<{ readonly report: GradeReport; readonly page: string }> {
  const root = join(search.outFolder, 'grade');
  const folder = join(root, stores.length === 1 ? (stores[0]?.name ?? '') : '');
  const page = join(folder, 'index.html');
  const graded = stores.map(
    (store): GradedStore => ({ ...store, ...readFindings(store, root), isFinished: false }),
  );
  const parts = pageParts();
  const save = (): GradeReport => {
    const { report, timelines } = createGradeReport(graded, search.signal?.aborted === true);
    for (const [index, store] of graded.entries()) saveFindings(store, report.stores[index], root);
    writeFile(page, formatGradePage(report, timelines, parts), OUT_ADVICE);
    writeFile(join(folder, 'grade.md'), formatGradeMarkdown(report), OUT_ADVICE);
    writeFile(join(folder, 'grade.json'), formatJson(report), OUT_ADVICE);
    return report;
  };
  for (const [index, entry] of graded.entries()) {
    if (search.signal?.aborted) break;
    const stop = new AbortController();
    const onRun = ({ situation }: Row): void => {
      const table = must(save().stores[index], 'a table');
      const row = table.rows.find(({ name }) => name === situation.name);
      search.onRun(table, row);
      if (search.failsFast && table.verdict === 'failed') stop.abort();
    };
    clearCodeFacts();
    try {
      await gradeStore(entry, search, stop.signal, onRun);
      if (stop.signal.aborted || search.signal?.aborted)
        entry.grading?.remarks.push(
          stop.signal.aborted ? '--fail-fast has ended the grading' : 'the grading was interrupted',
        );
    } catch (error) {
      if (search.signal?.aborted) break;
      if (stop.signal.aborted) continue;
      // One store of a class that cannot run must not cost the others their tables.
      if (stores.length === 1) throw error;
      entry.error = isUserError(error) ? error.message : `a bug in Orrery has ended the grading: ${error}`;
      if (!isUserError(error)) search.onBug(error);
    } finally {
      if (entry.grading?.cannotServe === false)
        entry.codeCoverage = saveCoverage(join(root, entry.name, 'lcov.info'));
    }
  }
  return { report: save(), page };
}

/** @param stop aborts at the broken promise that ends a grading with `failsFast` */
async function gradeStore(
  store: GradedStore,
  search: GradeSearch,
  stop: AbortSignal,
  onRun: (row: Row) => void,
): Promise<void> {
  const { name, file, earlier = [] } = store;
  const { signal: interruption, seedCount, timeLimitMs, rowNames, onBegin, onPromisedDone } = search;
  const signal = AbortSignal.any([stop, interruption ?? stop]);
  const budget = new Budget(timeLimitMs ?? DEFAULT_TIME_MS, signal);
  const startMs = performance.now();
  const { testcase, swarm } = loadStore(file);
  const firstSeed = search.firstSeed ?? testcase.seed;
  const showProgress = (activity: string): void =>
    search.onProgress?.(
      () => `  ${sanitize(name)}: ${activity}, ${Math.round((performance.now() - startMs) / 1000)} s so far`,
    );
  const first = createBaselineWorker<SavedRunTask>({ signal: interruption, outFolder: search.outFolder });
  const source = testcase.unmeasured ?? testcase.source;
  const toObstacle = (error: unknown): SavedRun => {
    if (error instanceof LostWorkerError && !interruption?.aborted) return { obstacle: error.message };
    first.close();
    throw error;
  };
  showProgress('playing the saved runs');
  await checkSavedRuns(
    earlier,
    (finding) => first.run({ source, finding, rowNames }).catch(toObstacle) as Promise<SavedRun | null>,
    (cause) => search.onSavedRun?.(name, summarizeEarlier(cause, earlier)),
  );
  showProgress('measuring the baseline');
  const predecessor = await measureBaselines([testcase], { signal: interruption }, first);
  const scenario = testcase.build(firstSeed);
  const grade = async (settings: SearchSettings): Promise<void> => {
    const workers = createWorkers(
      'grade',
      createGradeExecutor,
      testcase,
      firstSeed,
      { ...settings, signal: interruption },
      predecessor,
    );
    // The workers of a queue finish their runs.
    const closing = settings.executors ? undefined : stop;
    const folder = join(search.outFolder, 'grade', name);
    unlessSystemError(() => rmSync(join(folder, RUNS_FOLDER), { recursive: true }));
    store.swarm = swarm;
    const options: GradingOptions = {
      graders: workers.map((worker) => toGrader(worker, file, folder, closing)),
      firstSeed,
      seedCount,
      budget,
      fillsTable: timeLimitMs === undefined || seedCount !== undefined,
      signal,
      interruption,
      accepted: search.getAccepted(file),
      earlier,
      onBegin,
      onRun,
      rowNames,
      onPromisedDone,
      onMixedSearch: search.onMixedSearch,
    };
    try {
      store.grading = new StoreGrading(scenario, options);
      placeFindings(earlier, store.grading, (path, warn) => readNearFinding(path, testcase, warn));
      search.onStart(name, store.grading, earlier.filter(({ places }) => places.length > 0).length);
      await store.grading.run();
    } finally {
      for (const worker of workers) worker.close();
    }
    store.isFinished = !budget.isStopped;
  };
  // With a queue, no worker takes over the process that has measured the baseline.
  await search.withWorkers(testcase, firstSeed, grade).finally(() => predecessor?.child.kill('SIGKILL'));
}
