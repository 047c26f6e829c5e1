import { must } from '../../../base/lib/assert.ts';
import type { Story } from '../../explain/story.ts';
import { type EventLog, NO_EVENT } from './event-log.ts';
import type { RunFindings } from './finding.ts';
import type { OperationBar, Playback } from './playback.ts';
import type { Holding, StoredRecords } from './stored-records.ts';

/** A run with all display text precomputed, for pages that cannot simulate it, such as HTML reports. */
export interface RecordedRun {
  readonly playback: Playback;
  readonly findings: RunFindings;
  /** Step-by-step explanations of the first few findings, in the same order. */
  readonly stories: readonly Story[];
  /** The distinct event texts. */
  readonly texts: readonly string[];
  /** For each event, the index of its text in `texts`. */
  readonly textOf: Int32Array<ArrayBuffer>;
  /** The text of the scenario file, or '' for a run of a real cluster. */
  readonly scenario: string;
  /** What each node stored over time. Undefined if only the events were recorded. */
  readonly stored?: StoredRecords;
}

type Column = Exclude<keyof EventLog, 'length'> | 'text';

/** An `OperationBar` for JSON, with null in place of `Infinity`. */
type SerializedBar = Omit<OperationBar, 'to'> & { readonly to: number | null };

/** `StoredRecords` and its `RecordCounts` for JSON, with plain arrays in place of typed arrays and maps. */
interface SerializedRecords {
  readonly hosts: number;
  readonly ticks: readonly number[];
  readonly records: readonly number[];
  readonly holdings: readonly (readonly [key: string, holdings: readonly Holding[]])[];
}

interface SerializedRun extends Pick<RecordedRun, 'findings' | 'stories' | 'texts' | 'scenario'> {
  /** The rest of the playback. The name `film` is part of the released JSON format. */
  readonly film: Omit<Playback, 'log' | 'operations'>;
  readonly operations: readonly SerializedBar[];
  readonly columns: Readonly<Record<Column, readonly number[]>>;
  readonly stored?: SerializedRecords;
}

/**
 * Serializes a run as JSON that compresses well. To keep the numbers small and repetitive, ticks are stored
 * as deltas, and each event's partner (such as the delivery of a send) as a row offset, with 0 for none.
 */
export function formatRecordedRun({ playback, textOf, stored, ...rest }: RecordedRun): string {
  const { log, operations, ...playbackRest } = playback;
  const serialized: SerializedRun = {
    ...rest,
    ...(stored === undefined ? {} : { stored: toSerializedRecords(stored) }),
    film: playbackRest,
    operations: operations.map((bar) => ({ ...bar, to: Number.isFinite(bar.to) ? bar.to : null })),
    columns: {
      kind: [...log.kind],
      tick: Array.from(log.tick, (tick, row) => tick - (log.tick[row - 1] ?? 0)),
      node: [...log.node],
      peer: [...log.peer],
      message: [...log.message],
      partner: Array.from(log.partner, (partner, row) => (partner === NO_EVENT ? 0 : partner - row)),
      text: encodeTextIndexes(textOf),
    },
  };
  return JSON.stringify(serialized);
}

/**
 * Encodes the first use of a text as 0, and each later use as its index plus 1. Texts are indexed in order of
 * first use, so the decoder recovers the index by counting zeros: `[0, 1, 0, 2]` becomes `[0, 0, 1, 0]`.
 */
function encodeTextIndexes(textIndexes: Int32Array): readonly number[] {
  let nextNewIndex = 0;
  return Array.from(textIndexes, (textIndex) => {
    if (textIndex !== nextNewIndex) return textIndex + 1;
    nextNewIndex += 1;
    return 0;
  });
}

/** The inverse of `formatRecordedRun`. */
export function parseRecordedRun(json: string): RecordedRun {
  const { film, operations, columns, stored, ...rest } = JSON.parse(json) as SerializedRun;
  const tick = Int32Array.from(columns.tick);
  // Sum up the deltas.
  for (let row = 1; row < tick.length; row += 1)
    tick[row] = must(tick[row], 'a tick') + must(tick[row - 1], 'a tick');
  return {
    ...rest,
    ...(stored === undefined ? {} : { stored: fromSerializedRecords(stored) }),
    playback: {
      ...film,
      operations: operations.map((bar) => ({ ...bar, to: bar.to ?? Number.POSITIVE_INFINITY })),
      log: {
        length: tick.length,
        kind: Uint8Array.from(columns.kind),
        tick,
        node: Int32Array.from(columns.node),
        peer: Int32Array.from(columns.peer),
        message: Uint8Array.from(columns.message),
        partner: Int32Array.from(columns.partner, (offset, row) => (offset === 0 ? NO_EVENT : row + offset)),
      },
    },
    textOf: decodeTextIndexes(columns.text),
  };
}

function decodeTextIndexes(codes: readonly number[]): Int32Array<ArrayBuffer> {
  let nextNewIndex = 0;
  return Int32Array.from(codes, (code) => {
    if (code > 0) return code - 1;
    nextNewIndex += 1;
    return nextNewIndex - 1;
  });
}

function toSerializedRecords({ counts, holdings }: StoredRecords): SerializedRecords {
  const { ticks, records, hosts } = counts;
  return { hosts, ticks: [...ticks], records: [...records], holdings: [...holdings] };
}

function fromSerializedRecords({ hosts, ticks, records, holdings }: SerializedRecords): StoredRecords {
  return {
    counts: { hosts, ticks: Int32Array.from(ticks), records: Int32Array.from(records) },
    holdings: new Map(holdings),
  };
}
