import type { RunMeasurements } from '../../explore/run-measurer.ts';
import type { Paint } from './paint.ts';
import { formatTable } from './table.ts';

/** The measurements of one run of a scenario, either simulated or on real processes. */
export interface MeasuredRun {
  readonly name: string;
  readonly measured: RunMeasurements;
  /** Number of messages between nodes. */
  readonly messages: number;
  /** Duration of the run. */
  readonly ticks: number;
}

/** Two values are flagged only if they differ by more than this factor, since runs vary. */
const NOTABLE_FACTOR = 3;
/** Values up to this size are never flagged: a few ticks or percent are noise. */
const MIN_NOTABLE = 5;

/**
 * Formats the metrics of a simulated and a real run side by side for `orrery torture`, flagging large
 * differences.
 */
export function formatComparison(runs: readonly [MeasuredRun, MeasuredRun], paint: Paint): readonly string[] {
  const [first, second] = runs;
  const header = ['', first.name, second.name, ''].map((text) => ({ text, paint: paint.strong }));
  const rows = ROWS.map(({ name, measure, unit }) => {
    const [firstValue, secondValue] = [measure(first), measure(second)];
    const isNotable =
      firstValue !== undefined && secondValue !== undefined && differNotably(firstValue, secondValue);
    return [
      { text: `  ${name}` },
      { text: formatFigure(firstValue, unit), right: true },
      { text: formatFigure(secondValue, unit), right: true },
      { text: isNotable ? 'far apart' : '', paint: paint.bad },
    ];
  });
  return formatTable([header, ...rows]);
}

/** A metric to compare. `measure` returns undefined if the run has no data for it. */
interface Row {
  readonly name: string;
  readonly unit: '' | '%';
  readonly measure: (run: MeasuredRun) => number | undefined;
}

/** Creates a row for a percentile of delays. `getDelays` returns them in ascending order. */
const delayRow = (
  name: string,
  getDelays: (measured: RunMeasurements) => readonly number[],
  percent: number,
): Row => ({
  name: `${name}, ${percent} % within, ticks`,
  unit: '',
  measure: ({ measured }) => percentile(getDelays(measured), percent),
});

/** Creates a row for the share of all requests that `getCount` counts. */
const percentageRow = (name: string, getCount: (measured: RunMeasurements) => number): Row => ({
  name,
  unit: '%',
  measure: ({ measured }) =>
    measured.requested === 0 ? undefined : (100 * getCount(measured)) / measured.requested,
});

const ROWS: readonly Row[] = [
  { name: 'operations', unit: '', measure: ({ measured }) => measured.requested },
  percentageRow('ok', ({ ok }) => ok),
  percentageRow('failed', ({ failed }) => failed),
  percentageRow('unknown', ({ unknown }) => unknown),
  delayRow('reads', ({ reads }) => reads, 50),
  delayRow('reads', ({ reads }) => reads, 99),
  delayRow('writes', ({ writes }) => writes, 50),
  delayRow('writes', ({ writes }) => writes, 99),
  // A tick counts as one millisecond.
  { name: 'messages a second', unit: '', measure: ({ messages, ticks }) => (1_000 * messages) / ticks },
  {
    name: 'messages an operation',
    unit: '',
    measure: ({ messages, measured }) =>
      measured.requested === 0 ? undefined : messages / measured.requested,
  },
  delayRow('a crash is suspected', ({ suspected }) => suspected, 50),
  delayRow('a crash is suspected', ({ suspected }) => suspected, 99),
  delayRow('a crashed node is removed', ({ removed }) => removed, 50),
];

/** Returns the nearest-rank percentile, or undefined if there are no values. */
function percentile(sortedValues: readonly number[], percent: number): number | undefined {
  return sortedValues[Math.max(0, Math.ceil((sortedValues.length * percent) / 100) - 1)];
}

function differNotably(a: number, b: number): boolean {
  const [smaller, larger] = a < b ? [a, b] : [b, a];
  return larger > MIN_NOTABLE && larger > NOTABLE_FACTOR * smaller;
}

function formatFigure(value: number | undefined, unit: string): string {
  if (value === undefined) return '–';
  const text = value >= 100 || Number.isInteger(value) ? value.toFixed(0) : value.toFixed(1);
  return unit === '' ? text : `${text} ${unit}`;
}
