import { formatCount } from '../../base/lib/words.ts';
import { getKindCode, NO_EVENT, OUTCOMES } from '../../runner/report/recording/event-log.ts';
import type { RecordCounts } from '../../runner/report/recording/stored-records.ts';
import type { CopySample } from '../../runner/report/session/sample-copies.ts';
import type { Branch } from '../branches/branch.ts';
import { compareRingViews } from '../ring/views.ts';
import { hostColorName } from '../style/palette.ts';
import { countOpinions } from '../world/world-state.ts';

/** The data of a line chart, rendered by `line-chart.vue`. */
export interface Chart {
  readonly title: string;
  readonly subtitle: string;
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
const OUTCOME_COLORS = ['good', 'bad', 'warning'];
const REQUESTED = getKindCode('requested');

/** Divides a run into at most `maxCount` buckets of equal length, and returns the first tick of each. */
function divideRun({ times: { lastTick } }: Branch, maxCount: number) {
  const bucketTicks = Math.max(1, Math.ceil((lastTick + 1) / maxCount));
  const length = Math.ceil((lastTick + 1) / bucketTicks);
  return { bucketTicks, startTicks: Array.from({ length }, (_, index) => index * bucketTicks) };
}

/** Builds two charts of client operations: replies by outcome, and latency percentiles. */
export function buildOperationCharts(branch: Branch): readonly Chart[] {
  const { log } = branch.playback;
  const { bucketTicks, startTicks } = divideRun(branch, MAX_BUCKETS);
  const replyCounts = OUTCOMES.map(() => startTicks.map(() => 0));
  const latencies = startTicks.map((): number[] => []);
  for (let eventIndex = 0; eventIndex < log.length; eventIndex += 1) {
    // The `partner` of a request is its reply, whose `peer` column holds the index of its outcome.
    const replyEvent = log.partner[eventIndex] as number;
    if (log.kind[eventIndex] !== REQUESTED || replyEvent === NO_EVENT) continue;
    const bucket = Math.floor((log.tick[replyEvent] as number) / bucketTicks);
    const countsOfOutcome = replyCounts[log.peer[replyEvent] as number];
    if (countsOfOutcome !== undefined) countsOfOutcome[bucket] = (countsOfOutcome[bucket] ?? 0) + 1;
    latencies[bucket]?.push((log.tick[replyEvent] as number) - (log.tick[eventIndex] as number));
  }
  const replyLines = OUTCOMES.map((name, outcomeIndex) => ({
    name,
    color: OUTCOME_COLORS[outcomeIndex] ?? 'ink',
    values: replyCounts[outcomeIndex] ?? [],
  }));
  return [
    {
      title: 'Replies',
      subtitle: `per ${formatCount(bucketTicks, 'tick')}`,
      times: startTicks,
      lines: replyLines,
    },
    { title: 'Latency', subtitle: 'ticks', times: startTicks, lines: buildPercentileLines(latencies) },
  ];
}

function buildPercentileLines(latenciesByBucket: readonly (readonly number[])[]): Chart['lines'] {
  const sortedBuckets = latenciesByBucket.map((latencies) => latencies.toSorted((a, b) => a - b));
  const percentile = (fraction: number) =>
    sortedBuckets.map((sorted) => sorted[Math.floor(sorted.length * fraction)] ?? null);
  return [
    { name: 'median', color: 'node-0', values: percentile(0.5) },
    { name: 'p95', color: 'node-1', values: percentile(0.95) },
    { name: 'p99', color: 'node-3', values: percentile(0.99) },
  ];
}

/** Builds a chart of the number of suspicions, and of nodes whose ring differs from the most common one. */
export function buildAgreementChart(branch: Branch): Chart {
  const { playback, timeline } = branch;
  const { startTicks } = divideRun(branch, MAX_SAMPLES);
  const suspicionCounts: number[] = [];
  const dissenterCounts: number[] = [];
  for (const tick of startTicks) {
    const state = timeline.stateAt(branch.times.countBefore(tick + 1));
    dissenterCounts.push(compareRingViews(state, timeline.rows, playback.ring).dissentingRows.size);
    suspicionCounts.push(
      state.nodeStates.reduce((sum, _, row) => sum + countOpinions(state, row).suspectingCount, 0),
    );
  }
  return {
    title: 'Agreement',
    subtitle: 'suspicions, and nodes whose ring differs from the majority',
    times: startTicks,
    lines: [
      { name: 'suspicions', color: 'warning', values: suspicionCounts },
      { name: 'dissenting nodes', color: 'bad', values: dissenterCounts },
    ],
  };
}

/** Builds a chart of the keys by their number of copies, unless the run never has a key. */
export function buildCopyCharts(samples: readonly CopySample[]): readonly Chart[] {
  const first = samples.find(({ keyCounts }) => keyCounts.some((count) => count > 0));
  if (first === undefined) return [];
  const replicas = first.keyCounts.length - 1;
  const lines = first.keyCounts.map((_, copies) => ({
    name: `${copies === 0 ? 'no copy' : formatCount(copies, 'copy', 'copies')}:`,
    color: copies === replicas ? 'good' : (['bad', 'family-repair'][copies] ?? hostColorName(copies - 1)),
    values: samples.map(({ keyCounts }) => keyCounts[copies] ?? 0),
  }));
  const subtitle = 'keys by their current copies on running nodes';
  return [{ title: 'Copies', subtitle, times: samples.map(({ tick }) => tick), lines: lines.reverse() }];
}

/** More lines than this would be indistinguishable. */
const MAX_LINES = 16;

/** Builds a chart of the number of records stored on each of the first `MAX_LINES` hosts. */
export function buildBalanceChart({ ticks, records, hosts: hostCount }: RecordCounts): Chart {
  const lineCount = Math.min(hostCount, MAX_LINES);
  return {
    title: 'Balance',
    subtitle: 'records of each node',
    times: [...ticks],
    lines: Array.from({ length: lineCount }, (_, hostIndex) => ({
      name: `n${hostIndex + 1}`,
      color: hostColorName(hostIndex + 1),
      values: [...ticks].map((_, sampleIndex) => records[sampleIndex * hostCount + hostIndex] ?? null),
    })),
  };
}
