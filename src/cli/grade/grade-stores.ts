import { formatCount } from '../../base/lib/words.ts';
import type { ExitStatus } from '../../base/os/exit-status.ts';
import type { GradeSearch } from '../../runner/drive/grade-search.ts';
import { DEFAULT_TIME_MS, gradeStores } from '../../runner/drive/grade-search.ts';
import { formatJson } from '../../runner/drive/result-files.ts';
import type { NamedStore } from '../../runner/open/stores.ts';
import { failsStore, listCauses, summarizeCause } from '../../runner/report/grade/causes.ts';
import { createGrid, summarizeRow } from '../../runner/report/grade/grid.ts';
import { formatGradeReport, formatGrid } from '../../runner/report/grade/terminal.ts';
import { formatGradeCsv } from '../../runner/report/grade/text-files.ts';
import { formatBaseline } from '../../runner/report/terminal/baseline.ts';
import { formatHeadline } from '../../runner/report/terminal/run.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { err } from '../output.ts';
import { choosePaint } from '../paint.ts';
import type { SearchFlags } from '../search-console.ts';
import { EXIT_BY_SEARCH_VERDICT, SearchConsole } from '../search-console.ts';
import { checkQueueUrl, connectToRedis } from '../sweep/redis.ts';
import { withQueue } from '../sweep/search-queue.ts';

export interface StoreGradeOptions
  extends SearchFlags,
    Pick<GradeSearch, 'firstSeed' | 'seedCount' | 'rowNames'> {
  readonly format: 'json' | 'csv' | 'text';
}

const LOG_INTERVAL_MS = 10_000;
const LONG_RUN_MS = 30_000;

/** Implements `grade` for the scenarios of stores. On a terminal, the table fills in as the results come. */
export async function printStoreGrades(
  stores: readonly NamedStore[],
  options: StoreGradeOptions,
): Promise<ExitStatus> {
  const { format, outFolder, firstSeed, seedCount, rowNames, queue } = options;
  // A wrong address is an error of the command, and not of each store.
  if (queue !== undefined) (await connectToRedis(checkQueueUrl(queue))).close();
  const paint = await choosePaint(options.color);
  const terminal = new SearchConsole({ ...options, json: format !== 'text' });
  const { settings } = terminal;
  // This limits the wait for workers, so that a store which all of them refuse does not hold up the next.
  const waiting = { ...settings, timeLimitMs: Math.max(settings.timeLimitMs ?? 0, DEFAULT_TIME_MS) };
  const bugs: unknown[] = [];
  /** By the ID of the cause. Two causes may read alike. */
  const announced = new Map<string, string>();
  const announce = (...lines: readonly string[]): void => {
    err.clearProgress();
    err.lines(lines);
  };
  /** A log also says when a run takes long. On a terminal, that would replace the table. */
  const showProgress = (text: string): void => {
    const startMs = performance.now();
    settings.onProgress?.(() => {
      const nowMs = performance.now();
      return nowMs - startMs < LONG_RUN_MS || err.isTerminal
        ? text
        : `  still running, ${(Math.floor(nowMs / LONG_RUN_MS) * LONG_RUN_MS) / 1000} s so far`;
    });
  };
  const search: GradeSearch = {
    ...{ ...settings, outFolder, firstSeed, seedCount, rowNames },
    withWorkers: (testcase, seed, run) =>
      withQueue(options, { search: 'grade', testcase, seed }, waiting, run),
    onStart: (name, { scenario, plannedRuns }, earlierCauses) => {
      announced.clear();
      showProgress('');
      terminal.print([
        formatHeadline(name, scenario.title, scenario.seed, paint),
        ...formatBaseline(scenario),
      ]);
      const place = `${sanitize(name)}, store ${stores.findIndex((store) => store.name === name) + 1} of ${stores.length}: `;
      if (!err.isTerminal)
        err.line(`  ${stores.length > 1 ? place : ''}${formatCount(plannedRuns, 'run')} planned so far`);
      if (earlierCauses > 0) err.line(`  first looking for ${formatCount(earlierCauses, 'earlier cause')}`);
    },
    onRun: (table, row, plannedRuns) => {
      for (const { first } of listCauses(table)) {
        const id = first.diagnosis?.id ?? first.key;
        if (!failsStore(first) || announced.has(id)) continue;
        const line = sanitize(`  found in "${first.situation}": ${summarizeCause(first)}`);
        const isAlike = [...announced.values()].includes(line);
        announce(isAlike ? `${line}; ${sanitize(first.text)}` : line, `      ${first.command}`);
        announced.set(id, line);
      }
      showProgress('');
      if (err.isTerminal) return err.showProgress(['', ...formatGrid(createGrid(table), paint)].join('\n'));
      const count = `${table.rows.reduce((sum, { runs }) => sum + runs, 0)} of ${plannedRuns} runs`;
      const { text, tone } = summarizeRow(table, row);
      if (row.runs === 1)
        err.lines([`  ${row.title}: ${tone === 'warning' ? 'not decided yet' : text} (${count})`]);
      else showProgress(`  ${sanitize(table.name)}: ${count}`);
    },
    onPromisedDone: () =>
      announce(
        `  the promised rows${rowNames ? ' that were chosen' : ''} are done, and have shown ${formatCount(announced.size, 'cause')} of failure`,
      ),
    onBug: (error) => bugs.push(error),
  };
  const { report, page } = await terminal.attend(() => gradeStores(stores, search), LOG_INTERVAL_MS);
  terminal.printResult(
    formatGradeReport(report, page, paint),
    format === 'csv' ? formatGradeCsv(report) : formatJson(report),
  );
  terminal.warnOfAcceptedKeys();
  if (bugs.length > 0) throw bugs[0];
  return EXIT_BY_SEARCH_VERDICT[report.verdict];
}
