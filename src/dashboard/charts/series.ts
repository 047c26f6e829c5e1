import { getKindCode, NONE, OUTCOMES } from '../../explore/recorded/event-log.ts';
import type { RecordCounts } from '../../explore/recorded/stored-records.ts';
import type { Branch } from '../branches/branch.ts';
import { compareRingViews } from '../ring/views.ts';
import { nodeColor } from '../style/palette.ts';
import { OPINION } from '../world/world-state.ts';

/** The data of a line chart, rendered by `line-chart.vue`. */
export interface Chart {
  readonly title: string;
  readonly unit: string;
  /** The x values (times), ascending. Each line has one value per entry; null is a gap. */
  readonly times: readonly number[];
  readonly lines: readonly {
    readonly name: string;
    readonly color: string;
    readonly values: readonly (number | null)[];
  }[];
}

/** The maximum number of points in the operation charts. */
const MAX_BUCKETS = 80;
/** The maximum number of points in the agreement chart. */
const MAX_SAMPLES = 160;

/** Colors in the order of `OUTCOMES`. */
const OUTCOME_COLORS = ['good', 'bad', 'doubt'];
const REQUESTED = getKindCode('requested');

/** Builds two charts of client operations: replies by outcome, and latency percentiles. */
export function buildOperationCharts({ playback, times }: Branch): readonly Chart[] {
  const { log } = playback;
  const bucketTicks = Math.max(1, Math.ceil((times.lastTick + 1) / MAX_BUCKETS));
  const bucketCount = Math.ceil((times.lastTick + 1) / bucketTicks);
  const replyCounts = OUTCOMES.map(() => new Array<number>(bucketCount).fill(0));
  const latencies: number[][] = Array.from({ length: bucketCount }, () => []);
  for (let eventIndex = 0; eventIndex < log.length; eventIndex += 1) {
    const replyEvent = log.partner[eventIndex] as number;
    if (log.kind[eventIndex] !== REQUESTED || replyEvent === NONE) continue;
    const bucket = Math.floor((log.tick[replyEvent] as number) / bucketTicks);
    // For a reply, the `peer` column holds the outcome.
    const countsOfOutcome = replyCounts[log.peer[replyEvent] as number];
    if (countsOfOutcome !== undefined) countsOfOutcome[bucket] = (countsOfOutcome[bucket] ?? 0) + 1;
    latencies[bucket]?.push((log.tick[replyEvent] as number) - (log.tick[eventIndex] as number));
  }
  for (const latenciesInBucket of latencies) latenciesInBucket.sort((a, b) => a - b);
  const ticks = Array.from({ length: bucketCount }, (_, index) => index * bucketTicks);
  const percentile = (fraction: number) =>
    latencies.map(
      (sorted) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? null,
    );
  return [
    {
      title: 'Answers',
      unit: `in ${bucketTicks} ticks`,
      times: ticks,
      lines: OUTCOMES.map((name, outcome) => ({
        name,
        color: OUTCOME_COLORS[outcome] ?? 'ink',
        values: replyCounts[outcome] ?? [],
      })),
    },
    {
      title: 'How long answers took',
      unit: 'ticks',
      times: ticks,
      lines: [
        { name: 'median', color: 'node-0', values: percentile(0.5) },
        { name: 'p95', color: 'node-1', values: percentile(0.95) },
        { name: 'p99', color: 'node-3', values: percentile(0.99) },
      ],
    },
  ];
}

/**
 * Builds a chart of disagreement over time: the number of suspicions, and of nodes whose ring differs from
 * the most common one.
 */
export function buildAgreementChart({ playback, timeline, times }: Branch): Chart {
  const sampleTicks = Math.max(1, Math.ceil((times.lastTick + 1) / MAX_SAMPLES));
  const ticks = Array.from(
    { length: Math.ceil((times.lastTick + 1) / sampleTicks) },
    (_, index) => index * sampleTicks,
  );
  const { rows } = timeline;
  const suspicions: number[] = [];
  const staleCounts: number[] = [];
  for (const tick of ticks) {
    const state = timeline.stateAt(times.countBefore(tick + 1));
    staleCounts.push(compareRingViews(state, rows, playback.ring).staleRows.size);
    let suspicionCount = 0;
    state.opinions.forEach((opinion, cell) => {
      const observerRow = Math.floor(cell / rows.count);
      if (opinion === OPINION.suspected && state.nodeStates[observerRow] === 'up') suspicionCount += 1;
    });
    suspicions.push(suspicionCount);
  }
  return {
    title: 'Agreement',
    unit: 'suspicions, and nodes that see another ring than most',
    times: ticks,
    lines: [
      { name: 'suspicions', color: 'doubt', values: suspicions },
      { name: 'other rings', color: 'bad', values: staleCounts },
    ],
  };
}

/** More lines than this would be indistinguishable. */
const MAX_LINES = 16;

/** Builds a chart of the number of records stored on each of the first `MAX_LINES` hosts. */
export function buildBalanceChart({ ticks, records, hosts: hostCount }: RecordCounts): Chart {
  const lineCount = Math.min(hostCount, MAX_LINES);
  return {
    title: 'Balance',
    unit: 'records of each node',
    times: [...ticks],
    lines: Array.from({ length: lineCount }, (_, hostIndex) => ({
      name: `n${hostIndex + 1}`,
      color: nodeColor(hostIndex + 1),
      values: [...ticks].map((_, sampleIndex) => records[sampleIndex * hostCount + hostIndex] ?? null),
    })),
  };
}
