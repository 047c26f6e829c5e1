import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatTable } from '../../../runner/report/terminal/table.ts';
import { percentile, type RunMeasurements } from '../../../store/facts/run-measurer.ts';

/** The measurements of one run of a scenario, either simulated or on real processes. */
export interface MeasuredRun {
  readonly name: string;
  readonly measured: RunMeasurements;
  /** The number of messages between nodes. */
  readonly messageCount: number;
  /** The duration of the run. */
  readonly tickCount: number;
}

/** Two values are flagged only if they differ by more than this factor, since runs vary. */
const NOTABLE_FACTOR = 3;
/** Values up to this size are never flagged: a few ticks or percent are noise. */
const MIN_NOTABLE = 5;

/** Formats a simulated and a real run side by side for `orrery torture`, flagging large differences. */
export function formatComparison(runs: readonly [MeasuredRun, MeasuredRun], paint: Paint): readonly string[] {
  const [first, second] = runs;
  const header = ['', first.name, second.name, ''].map((text) => ({ text, paint: paint.strong }));
  const rows = METRICS.map(({ name, measure, unit }) => {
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
interface Metric {
  readonly name: string;
  readonly unit: '' | '%';
  readonly measure: (run: MeasuredRun) => number | undefined;
}

/** Creates the metric for a percentile of delays. `getDelays` returns them in ascending order. */
const delayMetric = (
  name: string,
  getDelays: (measured: RunMeasurements) => readonly number[],
  percent: number,
): Metric => ({
  name: `${name} p${percent} (ticks)`,
  unit: '',
  measure: ({ measured }) => percentile(getDelays(measured), percent),
});

/** Creates the metric for the share of all requests that `getCount` counts. */
const percentageMetric = (name: string, getCount: (measured: RunMeasurements) => number): Metric => ({
  name,
  unit: '%',
  measure: ({ measured }) =>
    measured.requestCount === 0 ? undefined : (100 * getCount(measured)) / measured.requestCount,
});

const METRICS: readonly Metric[] = [
  { name: 'operations', unit: '', measure: ({ measured }) => measured.requestCount },
  percentageMetric('ok', ({ okCount }) => okCount),
  percentageMetric('failed', ({ failedCount }) => failedCount),
  percentageMetric('unknown', ({ unknownCount }) => unknownCount),
  delayMetric('read latency', ({ readLatencies }) => readLatencies, 50),
  delayMetric('read latency', ({ readLatencies }) => readLatencies, 99),
  delayMetric('write latency', ({ writeLatencies }) => writeLatencies, 50),
  delayMetric('write latency', ({ writeLatencies }) => writeLatencies, 99),
  // A tick counts as one millisecond.
  {
    name: 'messages per second',
    unit: '',
    measure: ({ messageCount, tickCount }) => (1_000 * messageCount) / tickCount,
  },
  {
    name: 'messages per operation',
    unit: '',
    measure: ({ messageCount, measured }) =>
      measured.requestCount === 0 ? undefined : messageCount / measured.requestCount,
  },
  delayMetric('time to suspect a crash', ({ suspicionDelays }) => suspicionDelays, 50),
  delayMetric('time to suspect a crash', ({ suspicionDelays }) => suspicionDelays, 99),
  delayMetric('time to remove a crashed node', ({ removalDelays }) => removalDelays, 50),
];

function differNotably(a: number, b: number): boolean {
  const [smaller, larger] = a < b ? [a, b] : [b, a];
  return larger > MIN_NOTABLE && larger > NOTABLE_FACTOR * smaller;
}

function formatFigure(value: number | undefined, unit: string): string {
  if (value === undefined) return '–';
  const text = value >= 100 || Number.isInteger(value) ? value.toFixed(0) : value.toFixed(1);
  return unit === '' ? text : `${text} ${unit}`;
}
