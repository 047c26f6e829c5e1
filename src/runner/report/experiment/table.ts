/** Formats a sweep with `--set` as a table, with a line for each combination of values. */

import {
  FACT_NAMES,
  type FactName,
  type FactStatistic,
  type FactValue,
} from '../../search/sweep/fact-tally.ts';
import { formatCsv } from '../csv.ts';
import type { SweepReport, SweptTestcaseReport } from '../sweep-result.ts';
import type { Paint } from '../terminal/paint.ts';
import { type Cell, formatTable, INDENT_CELL } from '../terminal/table.ts';

export interface MainFact {
  readonly name: FactName;
  /** The two lines of its column's heading. */
  readonly title: readonly [string, string];
  /** Shares are shown in percent. */
  readonly scale?: 100;
}

const MAIN_FACTS: readonly MainFact[] = [
  { name: 'lostKeys', title: ['lost', 'keys'] },
  { name: 'falseRemovals', title: ['false', 'removals'] },
  { name: 'detectionTicks', title: ['ticks to', 'notice'] },
  { name: 'repairTicks', title: ['ticks to', 'repair'] },
  { name: 'successShare', title: ['% of', 'requests ok'], scale: 100 },
  { name: 'messagesPerNodeTick', title: ['messages per', 'node and tick'] },
  { name: 'largestRingShare', title: ['fullest node,', '% of ring'], scale: 100 },
  { name: 'largestKeyShare', title: ['fullest node,', '% of copies'], scale: 100 },
];

/** Leaves out the facts that no run could measure, such as those of keys in a membership testcase. */
export function listMainFacts({ testcases }: SweepReport): readonly MainFact[] {
  return MAIN_FACTS.filter(({ name }) =>
    testcases.some(({ facts }) => facts?.[name === 'lostKeys' ? 'successShare' : name] !== undefined),
  );
}

export function formatExperimentTable(sweep: SweepReport, paint: Paint): readonly string[] {
  const { testcases } = sweep;
  const facts = listMainFacts(sweep);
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
  return [
    ...formatTable([
      ...headings.map((texts) => [INDENT_CELL, ...texts.map((text) => ({ text, paint: paint.faint }))]),
      ...rows,
    ]),
    `  ${paint.faint('A cell has the median of the runs, and the worst run in parentheses.')}`,
  ];
}

function formatStatistic(statistic: FactStatistic | undefined, { scale }: MainFact): string {
  if (statistic === undefined) return '–';
  const { median, worst, never } = statistic;
  const format = (value: FactValue): string =>
    value === 'never' ? value : formatFigure(value * (scale ?? 1));
  return `${format(median)} (${never > 0 ? `never in ${never}` : format(worst)})`;
}

/** Keeps three significant digits, and all digits before the point. */
export function formatFigure(value: number): string {
  return `${value >= 100 ? Math.round(value) : Number(value.toPrecision(3))}`;
}

export function formatExperimentCsv({ testcases }: SweepReport): string {
  const rows = testcases.map(listColumns);
  return formatCsv([
    (rows[0] ?? []).map(([name]) => name),
    ...rows.map((row) => row.map(([, value]) => value)),
  ]);
}

function listColumns(row: SweptTestcaseReport): readonly (readonly [name: string, value: string | number])[] {
  const { file, set = {}, runs, held, facts = {}, runsWithLostKeys = '', runsWithSplitGroup = '' } = row;
  const passShare = runs === 0 ? '' : Number((held / runs).toFixed(6));
  return [
    ...Object.entries({ file, ...set, runs, passed: held, passShare, runsWithLostKeys, runsWithSplitGroup }),
    ['runsWithUnnoticedCrash', facts.detectionTicks?.never ?? ''],
    ['runsWithUnrepairedKeys', facts.repairTicks?.never ?? ''],
    ...FACT_NAMES.flatMap((name) => [
      [`${name}Median`, facts[name]?.median ?? ''] as const,
      [`${name}Worst`, facts[name]?.worst ?? ''] as const,
    ]),
  ];
}
