/** Chooses the facts that the table and the chart of an experiment show. */

import type { FactName, FactStatistic, FactValue } from '../../search/sweep/fact-tally.ts';
import type { SweepReport } from '../sweep-result.ts';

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
  { name: 'copiesMoved', title: ['copies', 'moved'] },
  { name: 'joinTicks', title: ['ticks until all', 'know of a join'] },
  { name: 'successShare', title: ['% of', 'requests ok'], scale: 100 },
  { name: 'refusalShare', title: ['% refused by', 'their condition'], scale: 100 },
  { name: 'staleReadShare', title: ['% of', 'reads stale'], scale: 100 },
  { name: 'readTicksP50', title: ['read ticks,', 'median'] },
  { name: 'writeTicksP50', title: ['write ticks,', 'median'] },
  { name: 'readTicksP99', title: ['read ticks,', 'p99'] },
  { name: 'writeTicksP99', title: ['write ticks,', 'p99'] },
  { name: 'bytesPerNodeTick', title: ['bytes per', 'node and tick'] },
  { name: 'messagesPerNodeTick', title: ['messages per', 'node and tick'] },
  { name: 'largestRingShare', title: ['fullest node,', '% of ring'], scale: 100 },
  { name: 'largestKeyShare', title: ['fullest node,', '% of copies'], scale: 100 },
];

/** Figures that lie within this part of the largest one count as equal. */
const TOLERANCE = 0.1;
/** Between 95 % and 100 % of successes, there is much to see. */
const SUCCESS_TOLERANCE = 0.02;

interface ChosenFacts {
  readonly differing: readonly MainFact[];
  /** Each of the others with its figure. */
  readonly constant: readonly string[];
}

/** Leaves out the facts that no run could measure, such as those of keys in a membership testcase. */
export function chooseFacts({ testcases }: SweepReport): ChosenFacts {
  const measured = MAIN_FACTS.filter(({ name }) =>
    testcases.some(({ facts }) => facts?.[name === 'lostKeys' ? 'successShare' : name] !== undefined),
  );
  const listRows = ({ name }: MainFact): readonly (FactStatistic | undefined)[] =>
    testcases.map(({ facts }) => facts?.[name]);
  const constant = testcases.length === 1 ? [] : measured.filter((fact) => isConstant(listRows(fact), fact));
  return {
    differing: measured.filter((fact) => !constant.includes(fact)),
    constant: constant.map((fact) => `${fact.title.join(' ')} = ${formatRange(listRows(fact), fact)}`),
  };
}

/** The worst run varies by chance, so it only matters if it shows what the median hides: a `never`, or any flaw at all. */
function isConstant(rows: readonly (FactStatistic | undefined)[], { name }: MainFact): boolean {
  const [flawless, tolerance] = name === 'successShare' ? [1, SUCCESS_TOLERANCE] : [0, TOLERANCE];
  const medians: number[] = [];
  for (const row of rows) {
    if (row === undefined || row.never > 0 || (row.median === flawless && row.worst !== flawless))
      return false;
    medians.push(Number(row.median));
  }
  return Math.min(...medians) >= (1 - tolerance) * Math.max(...medians);
}

function formatRange(rows: readonly (FactStatistic | undefined)[], { scale }: MainFact): string {
  const medians = rows.map((row) => Number(row?.median) * (scale ?? 1));
  return [...new Set([Math.min(...medians), Math.max(...medians)].map(formatFigure))].join(' to ');
}

export function formatConstantFacts(constant: readonly string[]): readonly string[] {
  return constant.length === 0 ? [] : [`About the same in all rows: ${constant.join('; ')}.`];
}

export function formatStatistic(statistic: FactStatistic | undefined, { scale }: MainFact): string {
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
