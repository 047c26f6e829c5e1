import { must } from '../../lib/assert.ts';
import type { Story } from '../explain/story.ts';
import type { EventLog } from './event-log.ts';
import { NONE } from './event-log.ts';
import type { RunFindings } from './finding.ts';
import type { OperationBar, Playback } from './playback.ts';
import type { Holding, StoredRecords } from './stored-records.ts';

/** A run together with every text that the page displays. Used for reports, which cannot simulate or check runs. */
export interface RecordedRun {
  readonly playback: Playback;
  readonly findings: RunFindings;
  /** The explanations of the first findings, in their order. */
  readonly stories: readonly Story[];
  /** The texts of events, each text once. */
  readonly texts: readonly string[];
  /** For each event, the index of its text in `texts`. */
  readonly textOf: Int32Array<ArrayBuffer>;
  /** The run as a testcase file; '' for a run of a real cluster, which has none. */
  readonly scenario: string;
  /** Undefined if only the events of the run were recorded. */
  readonly stored?: StoredRecords;
}

type Column = Exclude<keyof EventLog, 'length'> | 'text';

/** An operation in JSON form, where null stands for infinity. */
type PlainBar = Omit<OperationBar, 'to'> & { readonly to: number | null };

interface PlainRecords {
  readonly hosts: number;
  readonly ticks: readonly number[];
  readonly records: readonly number[];
  readonly holdings: readonly (readonly [key: string, holdings: readonly Holding[]])[];
}

interface PlainRun extends Pick<RecordedRun, 'findings' | 'stories' | 'texts' | 'scenario'> {
  /** The rest of the playback. The name `film` is part of the released JSON format. */
  readonly film: Omit<Playback, 'log' | 'operations'>;
  readonly operations: readonly PlainBar[];
  readonly columns: Readonly<Record<Column, readonly number[]>>;
  readonly stored?: PlainRecords;
}

/** Formats a run as JSON that compresses well: numbers are small, and equal for similar events. */
export function formatRecordedRun({ playback, textOf, stored, ...rest }: RecordedRun): string {
  const { log, operations, ...others } = playback;
  const plain: PlainRun = {
    ...rest,
    ...(stored === undefined ? {} : { stored: toPlainRecords(stored) }),
    film: others,
    operations: operations.map((bar) => ({ ...bar, to: Number.isFinite(bar.to) ? bar.to : null })),
    columns: {
      kind: [...log.kind],
      tick: Array.from(log.tick, (tick, row) => tick - (log.tick[row - 1] ?? 0)),
      node: [...log.node],
      peer: [...log.peer],
      message: [...log.message],
      partner: Array.from(log.partner, (partner, row) => (partner === NONE ? 0 : partner - row)),
      text: newTextsAsZero(textOf),
    },
  };
  return JSON.stringify(plain);
}

/**
 * Writes 0 for each new text, and the number plus 1 for a known one. Texts are numbered in the order of their first use,
 * so a reader can count the new ones.
 */
function newTextsAsZero(textOf: Int32Array): readonly number[] {
  let nextNumber = 0;
  return Array.from(textOf, (text) => {
    if (text !== nextNumber) return text + 1;
    nextNumber += 1;
    return 0;
  });
}

/** Reads what `formatRecordedRun` wrote. */
export function parseRecordedRun(json: string): RecordedRun {
  const { film, operations, columns, stored, ...rest } = JSON.parse(json) as PlainRun;
  const tick = Int32Array.from(columns.tick);
  for (let row = 1; row < tick.length; row += 1)
    tick[row] = must(tick[row], 'a tick') + must(tick[row - 1], 'a tick');
  let newTexts = 0;
  return {
    ...rest,
    ...(stored === undefined ? {} : { stored: fromPlainRecords(stored) }),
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
        partner: Int32Array.from(columns.partner, (distance, row) =>
          distance === 0 ? NONE : row + distance,
        ),
      },
    },
    textOf: Int32Array.from(columns.text, (text) => {
      if (text > 0) return text - 1;
      newTexts += 1;
      return newTexts - 1;
    }),
  };
}

function toPlainRecords({ counts, holdings }: StoredRecords): PlainRecords {
  const { ticks, records, hosts } = counts;
  return { hosts, ticks: [...ticks], records: [...records], holdings: [...holdings] };
}

function fromPlainRecords({ hosts, ticks, records, holdings }: PlainRecords): StoredRecords {
  return {
    counts: { hosts, ticks: Int32Array.from(ticks), records: Int32Array.from(records) },
    holdings: new Map(holdings),
  };
}
