import type { ExitStatus } from '../../base/os/exit-status.ts';
import type { GradeSearch } from '../../runner/drive/grade-search.ts';
import { gradeStores } from '../../runner/drive/grade-search.ts';
import { formatJson } from '../../runner/drive/result-files.ts';
import type { NamedStore } from '../../runner/open/stores.ts';
import { createGrid, summarizeRow } from '../../runner/report/grade/grid.ts';
import type { StoreTable, TableRow } from '../../runner/report/grade/report.ts';
import { formatGradeReport, formatGrid } from '../../runner/report/grade/terminal.ts';
import { formatGradeCsv } from '../../runner/report/grade/text-files.ts';
import { formatBaseline } from '../../runner/report/terminal/baseline.ts';
import { formatHeadline } from '../../runner/report/terminal/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { err } from '../output.ts';
import { choosePaint } from '../paint.ts';
import type { SearchFlags } from '../search-console.ts';
import { EXIT_BY_SEARCH_VERDICT, SearchConsole } from '../search-console.ts';

export interface StoreGradeOptions extends SearchFlags, Pick<GradeSearch, 'firstSeed' | 'seedCount'> {
  readonly format: 'json' | 'csv' | 'text';
}

/** Implements `grade` for the scenarios of stores. On a terminal, the table fills in as the results come. */
export async function printStoreGrades(
  stores: readonly NamedStore[],
  options: StoreGradeOptions,
): Promise<ExitStatus> {
  const { format, outFolder, firstSeed, seedCount } = options;
  const paint = await choosePaint(options.color);
  const terminal = new SearchConsole({ ...options, json: format !== 'text' });
  const onStart = (name: string, scenario: Scenario): void =>
    terminal.print([formatHeadline(name, scenario.title, scenario.seed, paint), ...formatBaseline(scenario)]);
  const onRun = (table: StoreTable, row: TableRow): void => {
    if (err.isTerminal) err.showProgress(['', ...formatGrid(createGrid(table), paint)].join('\n'));
    else if (row.runs === 1) err.lines([`  ${row.title}: ${summarizeRow(table, row).text}`]);
  };
  const { report, page } = await terminal.attend(() =>
    gradeStores(stores, { ...terminal.settings, outFolder, firstSeed, seedCount, onStart, onRun }),
  );
  terminal.printResult(
    formatGradeReport(report, page, paint),
    format === 'csv' ? formatGradeCsv(report) : formatJson(report),
  );
  terminal.warnOfAcceptedKeys();
  return EXIT_BY_SEARCH_VERDICT[report.verdict];
}
