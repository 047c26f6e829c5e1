import { draw, type RandomStream } from '../../../base/lib/random.ts';
import type { AnyLogEntry } from '../../trace/kinds.ts';

/**
 * What a booting node reads from its disk, plus a report of the damage. A "torn" write was cut short by a
 * crash; a "corrupt" entry was durable but has since been damaged (bit rot).
 */
export interface Recovery {
  /** The snapshot's entries followed by the log's. Corrupt entries are replaced by placeholders. */
  readonly entries: readonly AnyLogEntry[];
  /** The index of the next entry to append. Indexes of corrupt entries are not reused. */
  readonly nextIndex: number;
  /** The index of the torn log entry that was discarded, if any. That entry was never acknowledged. */
  readonly tornIndex: number | undefined;
  /** The indexes of corrupt log entries, ascending. */
  readonly corruptIndexes: readonly number[];
  /** Whether a torn snapshot was discarded, and the rows (from 1) of corrupt entries in the intact snapshot. */
  readonly snapshot: { readonly isTorn: boolean; readonly corruptRows: readonly number[] };
}

/** Counts the torn writes and corrupt entries of log and snapshot, as fields of a `disk-damaged` event. */
export function countDamage({ tornIndex, corruptIndexes, snapshot }: Recovery) {
  return {
    torn: (tornIndex === undefined ? 0 : 1) + (snapshot.isTorn ? 1 : 0),
    rotten: corruptIndexes.length + snapshot.corruptRows.length,
  };
}

/** A durable entry. `index` and `row` together key the random draw that decides whether it gets corrupted. */
interface StoredEntry {
  readonly entry: AnyLogEntry;
  /** The position in the snapshot, from 1, or `LOG_ROW`. */
  readonly row: number;
  /** The index in the log. For a snapshot entry, the index at which the log continues. */
  readonly index: number;
  /** The tick at which it became durable. */
  readonly durableSince: number;
  isCorrupt: boolean;
  /** Caches this entry's draw from each stream, so that it stays the same when the run is reseeded midway. */
  cachedDraws: Map<RandomStream, number> | undefined;
}

/** The `row` of every log entry. Snapshot rows start at 1. */
const LOG_ROW = 0;

/** The disk's content just before a snapshot replaced it at tick `replacedAt`. Kept to restore older backups. */
interface ReplacedContent {
  readonly replacedAt: number;
  readonly snapshot: readonly StoredEntry[];
  readonly log: readonly StoredEntry[];
}

/**
 * The durable data on a simulated disk: one snapshot and the log entries after it. It survives crashes and
 * can move to another host. `HostDisk` wraps it and adds pending writes and latency.
 */
export class DiskContent {
  /** How many ticks of history to keep for restoring backups. 0 keeps none. */
  readonly maxBackupAgeTicks: number;
  #history: readonly ReplacedContent[] = [];
  #snapshot: readonly StoredEntry[] = [];
  /** The entries after the snapshot. */
  #log: StoredEntry[] = [];
  #nextIndex = 0;
  #hasTornEntry = false;
  #hasTornSnapshot = false;

  constructor(maxBackupAgeTicks: number) {
    this.maxBackupAgeTicks = maxBackupAgeTicks;
  }

  /** The index that the next log entry will get. */
  get nextIndex(): number {
    return this.#nextIndex;
  }

  write(entry: AnyLogEntry, now: number): void {
    this.#log.push(createStoredEntry(entry, { index: this.#nextIndex, row: LOG_ROW, durableSince: now }));
    this.#nextIndex += 1;
  }

  /** Replaces the current snapshot, and drops all log entries with an index below `upTo`. */
  writeSnapshot(upTo: number, entries: readonly AnyLogEntry[], now: number): void {
    if (this.maxBackupAgeTicks > 0) {
      const recentHistory = this.#history.filter(
        ({ replacedAt }) => replacedAt >= now - this.maxBackupAgeTicks,
      );
      this.#history = [...recentHistory, { replacedAt: now, snapshot: this.#snapshot, log: this.#log }];
    }
    this.#snapshot = entries.map((entry, offset) =>
      createStoredEntry(entry, { index: upTo, row: offset + 1, durableSince: now }),
    );
    this.#log = this.#log.filter(({ index }) => index >= upTo);
  }

  /** Returns an independent copy of the content as it was at the end of `tick`. */
  copyAt(tick: number): DiskContent {
    const copy = new DiskContent(this.maxBackupAgeTicks);
    // Share this disk's state just long enough to roll it back, then clone the entries, which rot mutates.
    copy.#history = this.#history;
    copy.#snapshot = this.#snapshot;
    copy.#log = this.#log;
    copy.rollBackTo(tick);
    copy.#history = [];
    copy.#snapshot = copy.#snapshot.map((storedEntry) => ({ ...storedEntry }));
    copy.#log = copy.#log.map((storedEntry) => ({ ...storedEntry }));
    return copy;
  }

  /** Rolls the content back to the end of `tick`, like restoring a backup taken then. */
  rollBackTo(tick: number): void {
    // The first content that was replaced after `tick` is the one that was current then.
    const { snapshot, log } = this.#history.find(({ replacedAt }) => replacedAt > tick) ?? {
      snapshot: this.#snapshot,
      log: this.#log,
    };
    this.#history = this.#history.filter(({ replacedAt }) => replacedAt <= tick);
    this.#snapshot = snapshot;
    this.#log = log.filter(({ durableSince }) => durableSince <= tick);
    const lastEntry = this.#log.at(-1);
    // Snapshot entries carry the index at which the log continues.
    this.#nextIndex = lastEntry === undefined ? (snapshot[0]?.index ?? 0) : lastEntry.index + 1;
    this.#hasTornEntry = false;
    this.#hasTornSnapshot = false;
  }

  /** Simulates a half-written entry at the end of the log. */
  tearLastEntry(): void {
    this.#hasTornEntry = true;
  }

  /** Simulates a half-written snapshot next to the last complete one. */
  tearSnapshot(): void {
    this.#hasTornSnapshot = true;
  }

  /** Permanently corrupts each entry with probability `threshold / 2^32`. Repeated calls pick the same entries. */
  corrupt(random: RandomStream, threshold: number): void {
    if (threshold === 0) return;
    for (const storedEntry of [...this.#snapshot, ...this.#log])
      if (drawOnce(storedEntry, random) < threshold) storedEntry.isCorrupt = true;
  }

  /**
   * Reads the disk as a booting node would: discards torn writes, and replaces corrupt entries.
   * @param salvageEntry returns the part of a corrupt snapshot entry that can still be read
   */
  recover(salvageEntry: (entry: AnyLogEntry) => AnyLogEntry = () => UNREADABLE): Recovery {
    const tornIndex = this.#hasTornEntry ? this.#nextIndex : undefined;
    const isTorn = this.#hasTornSnapshot;
    this.#hasTornEntry = false;
    this.#hasTornSnapshot = false;
    return {
      entries: [
        ...this.#snapshot.map(({ entry, isCorrupt }) => (isCorrupt ? salvageEntry(entry) : entry)),
        ...this.#log.map(({ entry, isCorrupt }) => (isCorrupt ? UNREADABLE : entry)),
      ],
      nextIndex: this.#nextIndex,
      tornIndex,
      corruptIndexes: this.#log.filter(({ isCorrupt }) => isCorrupt).map(({ index }) => index),
      snapshot: {
        isTorn,
        corruptRows: this.#snapshot.filter(({ isCorrupt }) => isCorrupt).map(({ row }) => row),
      },
    };
  }
}

/** Placeholder for a corrupt entry. Not even its key is known. */
const UNREADABLE: AnyLogEntry = { kind: 'lost', key: undefined };

function createStoredEntry(
  entry: AnyLogEntry,
  position: Pick<StoredEntry, 'index' | 'row' | 'durableSince'>,
): StoredEntry {
  return { entry, ...position, isCorrupt: false, cachedDraws: undefined };
}

/** Returns the entry's random draw, whose coordinates are its index and row. The other two are unused. */
function drawOnce(storedEntry: StoredEntry, random: RandomStream): number {
  storedEntry.cachedDraws ??= new Map();
  const value = storedEntry.cachedDraws.get(random) ?? draw(random, storedEntry.index, storedEntry.row, 0, 0);
  storedEntry.cachedDraws.set(random, value);
  return value;
}
