/** The tables of `grade` for READMEs and for spreadsheets. */

import { describeCaveats } from '../../../runner/report/caveats.ts';
import { describeCodeCoverage } from '../../../runner/report/code-coverage.ts';
import { formatCsv } from '../../../runner/report/csv.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { COLUMNS } from '../search/checks.ts';
import { describeUnseen, listCauses } from './causes.ts';
import type { Grid, GridCell } from './grid.ts';
import { COLUMN_TITLES, createComparison, createGrid, formatGridCell } from './grid.ts';
import type { GradeReport } from './report.ts';
import { describeVerdict, LEGEND, listTableNotes } from './sentences.ts';

export function formatGradeMarkdown({ stores, version }: GradeReport): string {
  const blocks = [
    stores.length > 1 ? formatMarkdownGrid(createComparison(stores)) : [],
    ...stores.flatMap((table) => [
      [`## ${escapeMarkdown(table.file)}`],
      formatMarkdownGrid(createGrid(table)),
      [
        ...listCauses(table).map(
          ({ heading, title, lines, quotes }) => `${heading}: ${[title, ...lines, ...quotes].join('; ')}`,
        ),
        ...describeUnseen(table),
        ...listTableNotes(table),
        ...describeCaveats(table.caveats),
        ...(table.codeCoverage ? describeCodeCoverage(table.codeCoverage) : []),
        `${table.verdict}: ${describeVerdict(table)}`,
      ].map((text) => `- ${escapeMarkdown(text)}`),
    ]),
    [`Graded by Orrery ${version}. ${LEGEND}`],
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');
}

function formatMarkdownGrid([header, ...rows]: Grid): readonly string[] {
  if (header === undefined) return [];
  const formatRow = (cells: readonly GridCell[]): string =>
    `| ${header.map((_, index) => escapeMarkdown(formatGridCell(cells[index] ?? { text: '' }))).join(' | ')} |`;
  return [formatRow(header), `|${' --- |'.repeat(header.length)}`, ...rows.map(formatRow)];
}

function escapeMarkdown(text: string): string {
  return sanitize(text)
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[\\`*_[\]<>|&~#$]/g, '\\$&');
}

/** Has one line for each store and situation. */
export function formatGradeCsv({ stores }: GradeReport): string {
  const header = [
    ...[
      'store',
      'verdict of the store',
      'situation',
      'promised',
      ...COLUMNS.map((column) => COLUMN_TITLES[column]),
    ],
    ...['model', 'served percent', 'recovery ms', 'runs', 'writes', 'remark'],
  ];
  const lines = stores.flatMap(({ name, verdict, rows, failures, error = '' }) => {
    if (rows.length === 0) return [[name, verdict, ...header.slice(3).fill(''), error]];
    return rows.map(({ title, promised, cells, model = '', servedPercent = '', recoveryMs = '', ...row }) => {
      const remarks = Object.values(cells).flatMap(
        ({ reason, failures: numbers }) =>
          reason ?? failures.flatMap(({ number, key }) => (numbers.includes(number) ? [key] : [])),
      );
      return [
        ...[name, verdict, title, promised ? 'yes' : 'no', ...COLUMNS.map((column) => cells[column].verdict)],
        ...[
          model,
          servedPercent,
          recoveryMs,
          row.runs,
          row.writesReadBack,
          row.notApplicable ?? [...new Set(remarks)].join('; '),
        ],
      ];
    });
  });
  return formatCsv([header, ...lines]);
}
