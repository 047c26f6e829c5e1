import type { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';

/** Receives the entries of a log during recovery. The engine may write its snapshot afterward. */
export type RecoveryTarget = Pick<DurableState, 'apply' | 'toSnapshot'>;

/** Where the log that an engine recovered at startup ends, with counts of the damage that it found. */
export interface Recovery {
  /** The index of the next entry to append. */
  readonly nextIndex: number;
  /** How many incomplete writes were discarded from the end of the log. They were never acknowledged. */
  readonly tornCount: number;
  /** The number of acknowledged entries that are unreadable. Each is replaced by a `lost` entry. */
  readonly corruptCount: number;
}

/**
 * A storage engine for a node's write-ahead log and snapshots. `GroupCommit` is the caller: it never overlaps
 * two `write` calls or two `writeSnapshot` calls, but a write may overlap a snapshot.
 *
 * Once `write` resolves, its entries are durable: every later `recover` reads them, no matter when the
 * process is killed. Of an unfinished write, `recover` may read any prefix, but never part of an entry.
 */
export interface Engine {
  /**
   * Applies the latest snapshot and the entries after it to an empty `target` as it reads them, because a log may
   * not fit in the heap. Called once, before any other method.
   */
  recover(target?: RecoveryTarget): Promise<Recovery>;
  /** Appends entries, starting at log index `firstIndex`. Resolves when they are durable. */
  write(firstIndex: number, entries: readonly LogEntry[]): Promise<void>;
  /** Replaces all entries before index `upTo` with a snapshot. Resolves when the snapshot is durable. */
  writeSnapshot(upTo: number, entries: Iterable<LogEntry>): Promise<void>;
  close(): Promise<void>;
}

/** The names of the on-disk storage engines. */
export const STORAGES = ['log', 'lmdb', 'json'] as const;

export type StorageName = (typeof STORAGES)[number];

export const DEFAULT_STORAGE = 'log' satisfies StorageName;
