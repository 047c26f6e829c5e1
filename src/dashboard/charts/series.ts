import { getKindCode, NONE, OUTCOMES } from '../../explore/recorded/event-log.ts';
import type { RecordCounts } from '../../explore/recorded/stored-records.ts';
import type { Branch } from '../branches/branch.ts';
import { compareRingViews } from '../ring/views.ts';

/** A line chart. */
export interface Chart {
  readonly title: string;
  readonly unit: string;
  /** The times of the values, ascending. */
  readonly at: readonly number[];
  readonly lines: readonly {
    readonly name: string;
    readonly colour: string;
    readonly values: readonly (number | null)[];
  }[];
}

/** The number of points of a chart of operations. */
const MAX_BUCKETS = 80;
/** The number of points of the chart of agreement. */
const MAX_SAMPLES = 160;

/** The index of `suspected` in `OPINIONS`. */
const SUSPECTED = 2;
const REQUESTED = getKindCode('requested');

/** Charts the replies to clients by outcome, and their latency. */
export function operationCharts({ playback, times }: Branch): readonly Chart[] {
  const { log } = playback;
  const bucketTicks = Math.max(1, Math.ceil((times.lastTick + 1) / MAX_BUCKETS));
  const count = Math.ceil((times.lastTick + 1) / bucketTicks);
  const replyCounts = OUTCOMES.map(() => new Array<number>(count).fill(0));
  const latencies: number[][] = Array.from({ length: count }, () => []);
  for (let at = 0; at < log.length; at += 1) {
    const end = log.partner[at] as number;
    if (log.kind[at] !== REQUESTED || end === NONE) continue;
    const bucket = Math.floor((log.tick[end] as number) / bucketTicks);
    const column = replyCounts[log.peer[end] as number];
    if (column !== undefined) column[bucket] = (column[bucket] ?? 0) + 1;
    latencies[bucket]?.push((log.tick[end] as number) - (log.tick[at] as number));
  }
  for (const latenciesInBucket of latencies) latenciesInBucket.sort((a, b) => a - b);
  const ticks = Array.from({ length: count }, (_, nth) => nth * bucketTicks);
  const percentile = (share: number) =>
    latencies.map((all) => all[Math.min(all.length - 1, Math.floor(all.length * share))] ?? null);
  return [
    {
      title: 'Answers',
      unit: `in ${bucketTicks} ticks`,
      at: ticks,
      lines: OUTCOMES.map((name, row) => ({
        name,
        colour: ['good', 'bad', 'doubt'][row] ?? 'ink',
        values: replyCounts[row] ?? [],
      })),
    },
    {
      title: 'How long answers took',
      unit: 'ticks',
      at: ticks,
      lines: [
        { name: 'median', colour: 'node-0', values: percentile(0.5) },
        { name: 'p95', colour: 'node-1', values: percentile(0.95) },
        { name: 'p99', colour: 'node-3', values: percentile(0.99) },
      ],
    },
  ];
}

/** Charts how far the nodes disagree: suspicions, and nodes with another view of the ring than most. */
export function agreementChart({ playback, timeline, times }: Branch): Chart {
  const step = Math.max(1, Math.ceil((times.lastTick + 1) / MAX_SAMPLES));
  const ticks = Array.from({ length: Math.ceil((times.lastTick + 1) / step) }, (_, nth) => nth * step);
  const { rows } = timeline;
  const suspicions: number[] = [];
  const stale: number[] = [];
  for (const tick of ticks) {
    const state = timeline.at(times.before(tick + 1));
    stale.push(compareRingViews(state, rows, playback.ring).stale.size);
    let count = 0;
    state.opinions.forEach((opinion, cell) => {
      if (opinion === SUSPECTED && state.lives[Math.floor(cell / rows.count)] === 'up') count += 1;
    });
    suspicions.push(count);
  }
  return {
    title: 'Agreement',
    unit: 'suspicions, and nodes that see another ring than most',
    at: ticks,
    lines: [
      { name: 'suspicions', colour: 'doubt', values: suspicions },
      { name: 'other rings', colour: 'bad', values: stale },
    ],
  };
}

/** More lines than this could not be told apart. */
const MAX_LINES = 16;

/** Charts the number of records on each of the first hosts. */
export function balanceChart({ ticks, records, hosts }: RecordCounts): Chart {
  const lineCount = Math.min(hosts, MAX_LINES);
  return {
    title: 'Balance',
    unit: 'records of each node',
    at: [...ticks],
    lines: Array.from({ length: lineCount }, (_, host) => ({
      name: `n${host + 1}`,
      colour: `node-${host % 8}`,
      values: [...ticks].map((_, row) => records[row * hosts + host] ?? null),
    })),
  };
}
