/** `grade` for stores, with its workers and files. */

import { join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { Budget } from '../../base/os/budget.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { isUserError } from '../open/internal-error.ts';
import type { NamedStore } from '../open/stores.ts';
import { loadStore } from '../open/stores.ts';
import { formatGradePage } from '../report/grade/page.ts';
import type { GradedStore, GradeReport, StoreTable, TableRow } from '../report/grade/report.ts';
import { createGradeReport } from '../report/grade/report.ts';
import { formatGradeMarkdown } from '../report/grade/text-files.ts';
import { pageParts } from '../report/pages/page-parts.ts';
import { StoreGrading } from '../search/grade/grade-store.ts';
import type { Row } from '../search/grade/row.ts';
import { toGrader } from './grade-tasks.ts';
import { measureBaselines } from './measure-baselines.ts';
import { formatJson, OUT_ADVICE } from './result-files.ts';
import type { SearchSettings } from './settings.ts';
import { createWorkers } from './task-workers.ts';

export interface GradeSearch extends SearchSettings {
  readonly outFolder: string;
  /** By default, the seed of each scenario. */
  readonly firstSeed: number | undefined;
  readonly seedCount: number | undefined;
  readonly onStart: (name: string, scenario: Scenario) => void;
  /** @param row the one that has had another run */
  readonly onRun: (table: StoreTable, row: TableRow) => void;
}

/** Without a limit, a store gets its whole table, and then more runs until this time is over. */
const DEFAULT_TIME_MS = 60_000;

/** Grades one store after the other. Returns their tables, and the path of the page. */
export async function gradeStores(
  stores: readonly NamedStore[],
  search: GradeSearch,
): Promise<{ readonly report: GradeReport; readonly page: string }> {
  const folder = join(search.outFolder, 'grade', stores.length === 1 ? (stores[0]?.name ?? '') : '');
  const page = join(folder, 'index.html');
  const graded: GradedStore[] = [];
  const parts = pageParts();
  const save = (): GradeReport => {
    const { report, timelines } = createGradeReport(graded, search.signal?.aborted === true);
    writeFile(page, formatGradePage(report, timelines, parts), OUT_ADVICE);
    writeFile(join(folder, 'grade.md'), formatGradeMarkdown(report), OUT_ADVICE);
    writeFile(join(folder, 'grade.json'), formatJson(report), OUT_ADVICE);
    return report;
  };
  const onRun = ({ situation }: Row): void => {
    const table = must(save().stores.at(-1), 'a table');
    search.onRun(
      table,
      must(
        table.rows.find(({ name }) => name === situation.name),
        'a row',
      ),
    );
  };
  for (const store of stores) {
    if (search.signal?.aborted) break;
    const entry: GradedStore = { ...store, isFinished: false };
    graded.push(entry);
    try {
      await gradeStore(entry, search, onRun);
    } catch (error) {
      if (search.signal?.aborted) break;
      // One store of a class that cannot run must not cost the others their tables.
      if (stores.length === 1 || !isUserError(error)) throw error;
      entry.error = error.message;
    }
  }
  return { report: save(), page };
}

async function gradeStore(store: GradedStore, search: GradeSearch, onRun: (row: Row) => void): Promise<void> {
  const { name, file } = store;
  const { signal, seedCount, timeLimitMs } = search;
  const budget = new Budget(timeLimitMs ?? DEFAULT_TIME_MS, signal);
  const { testcase, swarm } = loadStore(file);
  const firstSeed = search.firstSeed ?? testcase.seed;
  const predecessor = await measureBaselines([testcase], { signal });
  const scenario = testcase.build(firstSeed);
  search.onStart(name, scenario);
  const workers = createWorkers('grade', testcase, firstSeed, search, predecessor);
  try {
    store.swarm = swarm;
    store.grading = new StoreGrading(scenario, {
      graders: workers.map((worker) => toGrader(worker, join(search.outFolder, 'grade', name))),
      firstSeed,
      seedCount,
      budget,
      fillsTable: timeLimitMs === undefined || seedCount !== undefined,
      signal,
      accepted: search.getAccepted(file),
      onRun,
    });
    await store.grading.run();
    store.isFinished = !budget.isStopped;
  } finally {
    for (const worker of workers) worker.close();
  }
}
