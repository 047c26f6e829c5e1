/** Formats a sweep with `--set` as a table, with a line for each combination of values. */

import type { SweepReport } from '../sweep-result.ts';
import type { Paint } from '../terminal/paint.ts';
import { type Cell, formatTable, INDENT_CELL } from '../terminal/table.ts';
import { chooseFacts, formatConstantFacts, formatStatistic, type MainFact } from './main-facts.ts';

/** More facts than this go into several tables, so that each fits a terminal. */
const MAX_COLUMNS = 7;

export function formatExperimentTable(sweep: SweepReport, paint: Paint): readonly string[] {
  const { differing, constant } = chooseFacts(sweep);
  const tableCount = Math.max(1, Math.ceil(differing.length / MAX_COLUMNS));
  const width = Math.ceil(differing.length / tableCount);
  const tables = Array.from({ length: tableCount }, (_, index) => [
    ...(index === 0 ? [] : ['']),
    ...formatColumns(sweep, differing.slice(index * width, (index + 1) * width), paint),
  ]);
  const notes = [
    'A cell has the median of the runs, and the worst run in parentheses.',
    ...formatConstantFacts(constant),
  ];
  return [...tables.flat(), ...notes.map((note) => `  ${paint.faint(note)}`)];
}

function formatColumns(
  { testcases }: SweepReport,
  facts: readonly MainFact[],
  paint: Paint,
): readonly string[] {
  const fileCount = new Set(testcases.map(({ file }) => file)).size;
  const names = [...(fileCount > 1 ? ['file'] : []), ...Object.keys(testcases[0]?.set ?? {}), 'passed'];
  const headings = [
    [...names.map(() => ''), ...facts.map(({ title }) => title[0])],
    [...names, ...facts.map(({ title }) => title[1])],
  ];
  const rows = testcases.map((row): readonly Cell[] => [
    INDENT_CELL,
    ...[...(fileCount > 1 ? [row.file] : []), ...Object.values(row.set ?? {})].map((text) => ({ text })),
    {
      text: `${row.held}/${row.runs}`,
      paint: row.held === row.runs && row.unjudged.length === 0 ? paint.good : paint.bad,
    },
    ...facts.map((fact) => ({ text: formatStatistic(row.facts?.[fact.name], fact) })),
  ]);
  return formatTable([
    ...headings.map((texts) => [INDENT_CELL, ...texts.map((text) => ({ text, paint: paint.faint }))]),
    ...rows,
  ]);
}
