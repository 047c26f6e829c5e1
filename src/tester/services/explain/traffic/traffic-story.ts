import type { StoryLine } from '../../../../runner/explain/steps/line.ts';
import type { RunTraffic } from './run-traffic.ts';
import { listStoryRows, type StoryRow } from './story-rows.ts';

/** A failure of services, told in requests and statements. */
export interface TrafficStory {
  /** What has failed, and where: `no deposit is lost (wallet.js:31)`. */
  readonly failure: string;
  /** Names the pattern, if the traffic shows one. */
  readonly sentence: string | undefined;
  /** The titles of the lanes. */
  readonly columns: readonly string[];
  readonly rows: readonly StoryRow[];
  /** What the reader must know to trust the rows. */
  readonly notes: readonly string[];
}

/** A longer story loses its earliest steps, except for the decisive ones. */
const MAX_ROWS = 40;

export function tellTraffic(traffic: RunTraffic): TrafficStory {
  const { failure, clash, focus, exchanges } = traffic;
  const lanes = focus?.lanes.flatMap((id) => traffic.lanes[id] ?? []) ?? [];
  const allRows = listStoryRows(traffic);
  const omitted = new Set(
    allRows.filter(({ weight }) => weight !== 'strong').slice(0, Math.max(0, allRows.length - MAX_ROWS)),
  );
  const hasInferred = lanes.some((lane) =>
    lane.exchanges.some((id) => exchanges[id]?.causeIs === 'inferred' && exchanges[id].role !== 'setup'),
  );
  return {
    failure: `${failure?.text}${failure?.source === undefined ? '' : ` (${failure.source})`}`,
    sentence: clash?.sentence,
    columns: lanes.map(({ title }) => title),
    rows: allRows.filter((row) => !omitted.has(row)),
    notes: [
      ...(omitted.size > 0 ? [`earlier steps left out: ${omitted.size}`] : []),
      ...(hasInferred
        ? ['some statements are put under a request because no other was being served then']
        : []),
      ...noteLostOrigins(traffic),
    ],
  };
}

/** Returns a note if statements in focus lack their source lines. */
export function noteLostOrigins({ focus, lanes, exchanges }: RunTraffic): readonly string[] {
  const isLost = focus?.lanes.some((lane) =>
    lanes[lane]?.exchanges.some((id) => exchanges[id]?.isOriginLost),
  );
  return isLost
    ? ['some source lines are missing: they come from a second run, which took another course']
    : [];
}

/** Words the rows as sentences, for a reader that has no columns. */
export function toStoryLines({ rows, columns }: TrafficStory): readonly StoryLine[] {
  return rows.map(({ at: { tick, eventIndex }, column, text, remarks, weight }) => ({
    tick,
    eventIndex,
    weight,
    text: `${column === undefined ? '' : `${columns[column]}: `}${text}${remarks.length === 0 ? '' : ` (${remarks.join('; ')})`}`,
  }));
}
