import type { RandomStream } from '../../lib/random.ts';
import { draw } from '../../lib/random.ts';
import type { AnyLogEntry } from '../../trace/custom-protocol.ts';

/** The content of a disk as a node finds it at its start, and the damage. */
export interface Recovery {
  /** The snapshot, then the log, in order. `lost` stands for each unreadable entry. */
  readonly entries: readonly AnyLogEntry[];
  /** The index of the next entry to append. Indexes of corrupt entries are not reused. */
  readonly nextIndex: number;
  /** The index of an incomplete entry that was cut off. It was never acknowledged. */
  readonly torn: number | undefined;
  /** The indexes of durable entries that are unreadable, in order. */
  readonly rotten: readonly number[];
  /** Whether an incomplete snapshot was deleted, and the positions of unreadable entries in the complete one. */
  readonly snapshot: { readonly torn: boolean; readonly rotten: readonly number[] };
}

/** Numbers of incomplete entries and snapshots, and of unreadable entries. */
export function countDamage({ torn, rotten, snapshot }: Recovery): {
  readonly torn: number;
  readonly rotten: number;
} {
  return {
    torn: (torn === undefined ? 0 : 1) + (snapshot.torn ? 1 : 0),
    rotten: rotten.length + snapshot.rotten.length,
  };
}

/** A durable entry. `index` and `row` are the coordinates of the random number that decides whether it rots. */
interface StoredEntry {
  readonly entry: AnyLogEntry;
  readonly row: number;
  readonly index: number;
  /** The tick at which it became durable. */
  readonly durableSince: number;
  rotten: boolean;
  /** The random number of each stream for this entry. It stays the same even if the stream gets a new key. */
  drawnNumbers: Map<RandomStream, number> | undefined;
}

/** The row of all entries in the log. Rows of a snapshot count from 1. */
const IN_LOG = 0;

/** The content before a snapshot replaced it, from which copies of that time are restored. */
interface ReplacedContent {
  readonly until: number;
  readonly snapshot: readonly StoredEntry[];
  readonly log: readonly StoredEntry[];
}

/** The durable content of a disk: it survives crashes, and moves with the disk to another host. */
export class DiskContent {
  /** How many ticks back copies of the disk can be restored; 0: not at all. */
  readonly maxCopyAge: number;
  #replaced: readonly ReplacedContent[] = [];
  #snapshot: readonly StoredEntry[] = [];
  /** The entries after the snapshot. */
  #log: StoredEntry[] = [];
  #nextIndex = 0;
  #hasTornEntry = false;
  #hasTornSnapshot = false;

  constructor(maxCopyAge: number) {
    this.maxCopyAge = maxCopyAge;
  }

  /** The index of the next entry. */
  get nextIndex(): number {
    return this.#nextIndex;
  }

  write(entry: AnyLogEntry, now: number): void {
    this.#log.push(createStoredEntry(entry, { index: this.#nextIndex, row: IN_LOG, durableSince: now }));
    this.#nextIndex += 1;
  }

  /** Replaces the snapshot and all entries before `upTo`, which are deleted at once. */
  writeSnapshot(upTo: number, entries: readonly AnyLogEntry[], now: number): void {
    if (this.maxCopyAge > 0) {
      const restorable = this.#replaced.filter(({ until }) => until >= now - this.maxCopyAge);
      this.#replaced = [...restorable, { until: now, snapshot: this.#snapshot, log: this.#log }];
    }
    this.#snapshot = entries.map((entry, row) =>
      createStoredEntry(entry, { index: upTo, row: row + 1, durableSince: now }),
    );
    this.#log = this.#log.filter(({ index }) => index >= upTo);
  }

  /** A copy of the content at the end of a tick. */
  copyAt(tick: number): DiskContent {
    const copy = new DiskContent(this.maxCopyAge);
    copy.#replaced = this.#replaced;
    copy.#snapshot = this.#snapshot;
    copy.#log = this.#log;
    copy.restoreCopy(tick);
    copy.#replaced = [];
    copy.#snapshot = copy.#snapshot.map((stored) => ({ ...stored }));
    copy.#log = copy.#log.map((stored) => ({ ...stored }));
    return copy;
  }

  /** Restores a copy that was made at the end of a tick. */
  restoreCopy(tick: number): void {
    const { snapshot, log } = this.#replaced.find(({ until }) => until > tick) ?? {
      snapshot: this.#snapshot,
      log: this.#log,
    };
    this.#replaced = this.#replaced.filter(({ until }) => until <= tick);
    this.#snapshot = snapshot;
    this.#log = log.filter(({ durableSince }) => durableSince <= tick);
    this.#nextIndex = (this.#log.at(-1)?.index ?? (snapshot[0]?.index ?? 0) - 1) + 1;
    this.#hasTornEntry = false;
    this.#hasTornSnapshot = false;
  }

  /** Leaves an incomplete entry after the last complete one, with a wrong checksum. */
  tear(): void {
    this.#hasTornEntry = true;
  }

  /** Leaves an incomplete snapshot beside the last complete one. */
  tearSnapshot(): void {
    this.#hasTornSnapshot = true;
  }

  /** Corrupts the share `threshold / 2^32` of the entries for good. Each entry keeps its random number. */
  corrupt(random: RandomStream, threshold: number): void {
    if (threshold === 0) return;
    for (const stored of [...this.#snapshot, ...this.#log])
      if (drawOnce(stored, random) < threshold) stored.rotten = true;
  }

  /**
   * Reads all entries and verifies their checksums. Cuts off an incomplete last entry, and ignores an
   * incomplete snapshot.
   * @param unreadable what is still known of an unreadable entry of a snapshot
   */
  recover(unreadable: (entry: AnyLogEntry) => AnyLogEntry = () => UNREADABLE): Recovery {
    const torn = this.#hasTornEntry ? this.#nextIndex : undefined;
    const tornSnapshot = this.#hasTornSnapshot;
    this.#hasTornEntry = false;
    this.#hasTornSnapshot = false;
    return {
      entries: [
        ...this.#snapshot.map(({ entry, rotten }) => (rotten ? unreadable(entry) : entry)),
        ...this.#log.map(({ entry, rotten }) => (rotten ? UNREADABLE : entry)),
      ],
      nextIndex: this.#nextIndex,
      torn,
      rotten: this.#log.filter(({ rotten }) => rotten).map(({ index }) => index),
      snapshot: {
        torn: tornSnapshot,
        rotten: this.#snapshot.filter(({ rotten }) => rotten).map(({ row }) => row),
      },
    };
  }
}

/** Nothing is known of an unreadable entry in the log, not even its key. */
const UNREADABLE: AnyLogEntry = { kind: 'lost', key: undefined };

function createStoredEntry(
  entry: AnyLogEntry,
  position: Pick<StoredEntry, 'index' | 'row' | 'durableSince'>,
): StoredEntry {
  return { entry, ...position, rotten: false, drawnNumbers: undefined };
}

function drawOnce(stored: StoredEntry, random: RandomStream): number {
  stored.drawnNumbers ??= new Map();
  const number = stored.drawnNumbers.get(random) ?? draw(random, stored.index, stored.row, 0, 0);
  stored.drawnNumbers.set(random, number);
  return number;
}
